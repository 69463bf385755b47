// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What every pod of the chart keeps to: the level "restricted" of the Pod Security Standards, and
 * some rules of our own.
 */
final class PodRules {
  private final List<String> broken = new ArrayList<>();

  private PodRules() {}

  /** Returns the rules that a pod breaks. */
  static List<String> broken(PodSpec pod) {
    PodRules rules = new PodRules();
    rules.checkPod(pod);
    Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream())
        .forEach(rules::checkContainer);
    return rules.broken;
  }

  private void checkPod(PodSpec pod) {
    PodSecurityContext context = pod.getSecurityContext();
    require(Boolean.TRUE.equals(context.getRunAsNonRoot()), "runs as root");
    require(!Objects.equals(context.getRunAsUser(), 0L), "has the user id of root");
    require("RuntimeDefault".equals(context.getSeccompProfile().getType()), "has all system calls");
    require(
        Stream.of(pod.getHostNetwork(), pod.getHostPID(), pod.getHostIPC())
            .noneMatch(Boolean.TRUE::equals),
        "shares something with its machine");
    require(Boolean.FALSE.equals(pod.getAutomountServiceAccountToken()), "has a token");
    for (Volume volume : pod.getVolumes()) {
      require(
          Stream.of(
                  volume.getConfigMap(),
                  volume.getEmptyDir(),
                  volume.getPersistentVolumeClaim(),
                  volume.getProjected(),
                  volume.getSecret())
              .anyMatch(Objects::nonNull),
          "has a forbidden volume " + volume.getName());
    }
  }

  private void checkContainer(Container container) {
    String name = "container " + container.getName() + " ";
    SecurityContext context = container.getSecurityContext();
    require(
        Boolean.FALSE.equals(context.getAllowPrivilegeEscalation()), name + "can get more rights");
    require(List.of("ALL").equals(context.getCapabilities().getDrop()), name + "has capabilities");
    require(context.getCapabilities().getAdd().isEmpty(), name + "adds capabilities");
    require(
        Boolean.TRUE.equals(context.getReadOnlyRootFilesystem()), name + "can change its image");
    require(
        container.getImage().matches("[^:@]+(:[^:@]+|@sha256:[0-9a-f]{64})")
            && !container.getImage().endsWith(":latest"),
        name + "has an image of no fixed version: " + container.getImage());
    require(
        container.getResources().getRequests().keySet().containsAll(List.of("cpu", "memory"))
            && container.getResources().getLimits().containsKey("memory"),
        name + "says not what it needs");
    require(container.getEnvFrom().isEmpty(), name + "takes its environment from elsewhere");
    require(
        container.getEnv().stream()
            .noneMatch(each ->
                each.getValueFrom() != null && each.getValueFrom().getSecretKeyRef() != null),
        name + "has a secret in its environment");
  }

  private void require(boolean kept, String otherwise) {
    if (!kept) {
      broken.add(otherwise);
    }
  }
}
