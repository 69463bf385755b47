// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class HelmChartTest {
  private static final List<String> VALUES =
      List.of(
          "smallest",
          "single",
          "production",
          "own-certificates",
          "everything",
          "literal",
          "listeners",
          "platform",
          "pods",
          "shipped");
  private static final List<String> VERSIONS = List.of("1.30.0", "1.33.0", "1.36.0");
  private static final String NEWEST = "1.36.0";

  static Stream<Arguments> renderings() {
    return VALUES.stream()
        .flatMap(values -> VERSIONS.stream().map(version -> Arguments.of(values, version)));
  }

  @Test
  void givenChart_whenLintedStrictly_thenItPasses() {
    LintResult result = new Helm(HelmChart.DIRECTORY).lint().strict().call();

    assertThat(result.isFailed()).as(String.join("\n", result.getMessages())).isFalse();
  }

  /** {@link HelmChart} refuses fields that Kubernetes does not know. */
  @ParameterizedTest
  @MethodSource("renderings")
  @Tag("slow")
  void givenValues_whenRendered_thenAllPodsAreRestricted(String values, String version) {
    List<PodSpec> pods = HelmChart.render(values, version, Map.of()).pods();

    assertThat(pods)
        .hasSizeGreaterThanOrEqualTo(3)
        .allSatisfy(pod -> assertThat(PodRules.broken(pod)).isEmpty());
  }

  @Test
  void givenWitnessChart_whenRendered_thenItsOnePodIsRestricted() {
    String text =
        new Helm(HelmChart.DIRECTORY.resolveSibling("quorumkeep-witness"))
            .template()
            .withName("witness")
            .withKubeVersion(NEWEST)
            .set("image.repository", "registry.example.org/quorumkeep")
            .set("tlsSecret", "witness-tls")
            .call();

    assertThat(HelmChart.parse(text).pods())
        .singleElement()
        .satisfies(pod -> assertThat(PodRules.broken(pod)).isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "smallest | backup.follow.target | s3://backups/live | needs a recovery key",
        "smallest | backup.schedule | @daily | needs a recovery key",
        "shipped | http.enabled | false | config.issuers needs http.enabled",
        "shipped | cluster.trustDomain | other.org | is not in cluster.trustDomain",
        "shipped | config.issuers[0].ca | ca.crt | nothing mounts ca.crt",
        "smallest | apply.files.a.namespaces.false.keys.card.owner | me | has the name false",
        "smallest | apply.files.a.namespaces.pay.keys.34.owner | me | has the name 34",
        "smallest | apply.files.a.namespaces.pay.keys.card.labels.maxBytes | 83 | is not text"
      })
  void givenValuesThatCannotWork_whenRendered_thenTheyAreRefused(
      String values, String key, String value, String message) {
    assertThatThrownBy(() -> HelmChart.render(values, NEWEST, Map.of(key, value)))
        .hasMessageContaining(message);
  }

  @Test
  void givenTextThatLooksLikeANumber_whenRendered_thenItStaysText() {
    HelmChart.Rendered chart = HelmChart.render("literal", NEWEST, Map.of());
    PodSpec pod = chart.main(StatefulSet.class).getSpec().getTemplate().getSpec();

    assertThat(pod.getImagePullSecrets().get(0).getName()).isEqualTo("0123");
    assertThat(pod.getPriorityClassName()).isEqualTo("on");
    assertThat(pod.getNodeSelector()).containsEntry("generation", "010");
    assertThat(pod.getVolumes())
        .filteredOn(volume -> volume.getName().equals("kafka"))
        .singleElement()
        .returns("1e5", volume -> volume.getSecret().getSecretName());
  }

  @Test
  void givenMoreReplicas_whenRendered_thenOnlyTheirNumberChanges() {
    HelmChart.Rendered three = HelmChart.render("smallest", NEWEST, Map.of("replicas", 3));
    HelmChart.Rendered five = HelmChart.render("smallest", NEWEST, Map.of("replicas", 5));

    assertThat(five).isNotEqualTo(three);
    five.main(StatefulSet.class).getSpec().setReplicas(3);
    assertThat(five).isEqualTo(three);
  }

  @Test
  void givenNodes_whenRendered_thenEachHasACertificateOfItsName() {
    List<Certificate> peers =
        HelmChart.render("smallest", NEWEST, Map.of()).all(Certificate.class).stream()
            .filter(each -> each.getMetadata().getName().matches("quorumkeep-peer-[0-9]"))
            .toList();

    assertThat(peers).hasSize(9);
    assertThat(peers.get(4).getSpec().getUris())
        .containsExactly("spiffe://quorumkeep.local/node/quorumkeep-4");
    assertThat(peers.get(4).getSpec().getDnsNames())
        .containsExactly("quorumkeep-4.quorumkeep-nodes.keys.svc");
  }

  /** Each pod belongs to one of them, or Kubernetes would not empty its machine. */
  @Test
  void givenListeners_whenRendered_thenTheirPodsBelongToNothingOfTheMembers() {
    HelmChart.Rendered chart = HelmChart.render("listeners", NEWEST, Map.of());

    for (StatefulSet set : chart.all(StatefulSet.class)) {
      Map<String, String> labels = set.getSpec().getTemplate().getMetadata().getLabels();
      assertThat(chart.all(PodDisruptionBudget.class))
          .filteredOn(budget ->
              labels
                  .entrySet()
                  .containsAll(budget.getSpec().getSelector().getMatchLabels().entrySet()))
          .extracting(budget -> budget.getMetadata().getName())
          .containsExactly(set.getMetadata().getName());
      assertThat(set.getSpec().getSelector().getMatchLabels()).isEqualTo(labels);
    }
    assertThat(chart.all(HorizontalPodAutoscaler.class))
        .extracting(scaler -> scaler.getSpec().getScaleTargetRef().getName())
        .containsExactly("quorumkeep-listener");
    assertThat(chart.named(StatefulSet.class, "quorumkeep-listener").getSpec().getReplicas())
        .isNull();
  }

  @Test
  void givenFollowReplicas_whenRendered_thenPodsMayOnlyReadTheTwoStatefulSets() {
    assertThat(HelmChart.render("smallest", NEWEST, Map.of()).all(Role.class))
        .flatExtracting(Role::getRules)
        .containsExactly(
            new PolicyRuleBuilder()
                .withApiGroups("apps")
                .withResources("statefulsets")
                .withResourceNames("quorumkeep", "quorumkeep-listener")
                .withVerbs("get")
                .build());
  }

  @Test
  void givenTargetOfBackups_whenRendered_thenTheyNeedNoVolume() {
    Map<String, Object> target = Map.of("backup.target", "elsewhere/{time}");

    assertThat(HelmChart.render("listeners", NEWEST, Map.of()).all(PersistentVolumeClaim.class))
        .hasSize(1);
    HelmChart.Rendered chart = HelmChart.render("listeners", NEWEST, target);
    assertThat(chart.all(PersistentVolumeClaim.class)).isEmpty();
    PodSpec pod =
        chart
            .all(CronJob.class)
            .get(0)
            .getSpec()
            .getJobTemplate()
            .getSpec()
            .getTemplate()
            .getSpec();
    assertThat(pod.getInitContainers()).isEmpty();
    assertThat(pod.getContainers().get(0).getCommand()).endsWith("--to", "elsewhere/{time}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gs://backups/keys", "https://pay.blob.core.windows.net/backups/keys"})
  void givenTargetInAnotherCloud_whenRendered_thenTheFollowerHasThePodIdentity(String target) {
    String annotation = "backup.serviceAccount.annotations.azure\\.workload\\.identity/client-id";

    HelmChart.Rendered chart =
        HelmChart.render(
            "single", NEWEST, Map.of("backup.follow.target", target, annotation, "app"));

    var pod = chart.all(Deployment.class).get(0).getSpec().getTemplate();
    assertThat(pod.getSpec().getContainers().get(0).getCommand()).endsWith("--to", target);
    assertThat(pod.getMetadata().getLabels()).containsEntry("azure.workload.identity/use", "true");
  }

  @Test
  void givenOnlyContinuousBackup_whenRendered_thenTheArchiverHasItsAccountAndCertificate() {
    HelmChart.Rendered chart =
        HelmChart.render("single", NEWEST, Map.of("backup.follow.target", "s3://backups/keys"));

    PodSpec pod = chart.all(Deployment.class).get(0).getSpec().getTemplate().getSpec();
    assertThat(PodRules.broken(pod)).isEmpty();
    assertThat(pod.getContainers().get(0).getCommand()).endsWith("--to", "s3://backups/keys");
    assertThat(pod.getContainers().get(0).getArgs())
        .containsExactly("--name=main", "--base-every=1d", "--keep=3");
    assertThat(chart.all(CronJob.class)).isEmpty();
    assertThat(chart.all(ServiceAccount.class))
        .anyMatch(account -> account.getMetadata().getName().equals(pod.getServiceAccountName()));
    assertThat(chart.all(Certificate.class))
        .anyMatch(certificate -> certificate.getSpec().getSecretName().equals("quorumkeep-backup"));
  }

  /** A role in a cloud must not come to the nodes as well. */
  @Test
  void givenRoleForBackups_whenRendered_thenOnlyTheirAccountHasIt() {
    String role = "arn:aws:iam::111122223333:role/backup";
    HelmChart.Rendered chart =
        HelmChart.render(
            "listeners",
            NEWEST,
            Map.of("backup.serviceAccount.annotations.eks\\.amazonaws\\.com/role-arn", role));

    assertThat(chart.all(ServiceAccount.class))
        .filteredOn(account -> account.getMetadata().getAnnotations().containsValue(role))
        .extracting(account -> account.getMetadata().getName())
        .containsExactly("quorumkeep-backup");
    assertThat(chart.pods())
        .extracting(PodSpec::getServiceAccountName)
        .containsOnlyOnce("quorumkeep-backup");
  }

  @ParameterizedTest
  @CsvSource({"http, https, 7446", "kmip, kmip, 5696"})
  void givenPlaneOrNot_whenRendered_thenPodsServicesAndPolicyAgreeOnItsPort(
      String plane, String name, int number) {
    for (boolean enabled : List.of(true, false)) {
      HelmChart.Rendered chart =
          HelmChart.render("production", NEWEST, Map.of(plane + ".enabled", enabled));
      List<String> named = new ArrayList<>();

      chart.all(StatefulSet.class).stream()
          .flatMap(set -> set.getSpec().getTemplate().getSpec().getContainers().stream())
          .flatMap(container -> container.getPorts().stream())
          .forEach(port -> named.add("pod " + port.getName() + " " + port.getContainerPort()));
      chart.all(Service.class).stream()
          .flatMap(service -> service.getSpec().getPorts().stream())
          .forEach(port -> named.add("service " + port.getTargetPort().getStrVal()));
      chart
          .main(NetworkPolicy.class)
          .getSpec()
          .getIngress()
          .get(0)
          .getPorts()
          .forEach(port -> named.add("clients " + port.getPort().getStrVal()));

      String pod = "pod " + name + " " + number;
      List<String> all = List.of(pod, pod, "service " + name, "service " + name, "clients " + name);
      assertThat(named)
          .filteredOn(port -> port.contains(name))
          .isEqualTo(enabled ? all : List.of());
    }
  }

  @Test
  void givenOtherClusters_whenRendered_thenEachGetsAStaticPodThatNeedsNoApiServer() {
    HelmChart.Rendered chart = HelmChart.render("everything", NEWEST, Map.of());
    Map<String, String> files = chart.named(ConfigMap.class, "quorumkeep-kms-staging").getData();

    PodSpec pod = HelmChart.parse(files.get("pod.yaml")).pods().get(0);

    assertThat(PodRules.broken(pod))
        .containsExactly(
            "runs as root",
            "has the user id of root",
            "shares something with its machine",
            "has a forbidden volume socket",
            "has a forbidden volume identity");
    assertThat(pod.getVolumes())
        .allMatch(volume -> volume.getHostPath() != null || volume.getEmptyDir() != null);
    assertThat(pod.getContainers().get(0).getCommand()).contains("kubernetes/staging");
    assertThat(pod.getContainers().get(0).getEnv().get(0).getValue())
        .isEqualTo("a.keys.example.org:7443,keys.example.org:7443");
    String sockets = pod.getVolumes().get(0).getHostPath().getPath();
    assertThat(files.get("encryption.yaml")).contains("unix://" + sockets + "/");
    assertThat(files.get("kubeadm.yaml")).contains("hostPath: " + sockets, "mountPath: " + sockets);
    assertThat(chart.named(Certificate.class, "quorumkeep-kms-staging").getSpec().getUris())
        .containsExactly("spiffe://quorumkeep.local/kubernetes-staging");
  }

  @Test
  void givenOtherClusterThatCannotReachTheNodes_whenRendered_thenItSaysWhatIsMissing() {
    Map<String, Object> values = new HashMap<>(Map.of("kubernetesKms.clusters[0]", "production"));

    assertThatThrownBy(() -> HelmChart.render("smallest", NEWEST, values))
        .hasMessageContaining("set kubernetesKms.nodes");
    values.put("kubernetesKms.nodes[0]", "keys.example.org:7443");
    assertThatThrownBy(() -> HelmChart.render("smallest", NEWEST, values))
        .hasMessageContaining("add keys.example.org to certificates.dnsNames");
  }

  /** The values of a release that is upgraded may have no section that came later. */
  @ParameterizedTest
  @ValueSource(strings = {"smallest", "production", "listeners"})
  @Tag("slow")
  void givenDefaultsOfTheReleasedChart_whenRendered_thenTheSamePodsRun(String values)
      throws IOException {
    try (Stream<Path> released = Files.list(Path.of("src/test/released"))) {
      assertThat(released.map(defaults -> HelmChart.renderWithDefaults(defaults, values, NEWEST)))
          .containsOnly(HelmChart.render(values, NEWEST, Map.of()));
    }
  }

  /** Helm refuses values that a closed schema does not name. */
  @Test
  void givenSchema_whenReadWithTheValues_thenItIsClosedAndNamesTheSame() throws IOException {
    JsonNode schema =
        new ObjectMapper().readTree(HelmChart.DIRECTORY.resolve("values.schema.json").toFile());
    JsonNode values =
        new YAMLMapper().readTree(HelmChart.DIRECTORY.resolve("values.yaml").toFile());

    compare("", schema, schema, values);
  }

  private static void compare(String path, JsonNode root, JsonNode schema, JsonNode values) {
    String reference = schema.path("$ref").asText();
    JsonNode resolved = reference.isEmpty() ? schema : root.at(reference.substring(1));
    if (!resolved.has("properties")) {
      return;
    }
    assertThat(resolved.path("additionalProperties")).as(path).isEqualTo(BooleanNode.FALSE);
    if (values.isEmpty()) {
      return; // what it may have is explained in a comment
    }
    for (Map.Entry<String, JsonNode> each : resolved.get("properties").properties()) {
      // The values that all jobs share are listed once, under "test".
      boolean isShared =
          path.matches("(apply|restore|backup|backup.follow)\\.")
              && root.at("/properties/test/properties").has(each.getKey());
      if (!each.getKey().equals("global") && !isShared) {
        assertThat(values.has(each.getKey())).as(path + each.getKey()).isTrue();
        compare(path + each.getKey() + ".", root, each.getValue(), values.get(each.getKey()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "replcas, 3, replcas",
    "certificates.nodes, 2, certificates.nodes must be at least 3",
    "config.limits.maxBatchComands, 3, maxBatchComands",
    "config.raft.maxClockOffset, soon, maxClockOffset",
    "seal.unsealKey, '', choose a seal provider",
    "image.repository, '', set image.repository"
  })
  void givenWrongValue_whenRendered_thenItIsNamed(String key, String value, String message) {
    assertThatThrownBy(() -> HelmChart.render("smallest", NEWEST, Map.of(key, value)))
        .hasMessageContaining(message);
  }

  /** Argo CD renders as this test does, without knowing what is installed. */
  @Test
  void givenOnlyOtherReplicas_whenRendered_thenNoPodRestarts() {
    assertThat(
            Stream.of(2, 3, 5)
                .map(replicas ->
                    HelmChart.render("production", "1.33.0", Map.of("replicas", replicas))
                        .named(StatefulSet.class, "quorumkeep")
                        .getSpec()
                        .getTemplate())
                .distinct())
        .hasSize(1);
  }

  @Test
  void givenTooLittleMemory_whenRendered_thenTheChartWarns() {
    assertThat(HelmChart.text("smallest", Map.of("resources.limits.memory", "512Mi")))
        .contains("resources.limits.memory is below 1408Mi");
    assertThat(HelmChart.text("smallest", Map.of("resources.limits.memory", "1.5Gi")))
        .doesNotContain("WARNING");
  }
}
