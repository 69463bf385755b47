// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.certmanager.api.model.v1.Certificate;
import io.fabric8.certmanager.api.model.v1.Issuer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicy;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.gatewayapi.v1alpha2.TLSRoute;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.openshift.api.model.Route;
import io.fabric8.openshift.api.model.monitoring.v1.PodMonitor;
import io.fabric8.openshift.api.model.monitoring.v1.PrometheusRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Renders the chart as "helm template" does, into typed objects. Fields that no type has fail. */
final class HelmChart {
  static final Path DIRECTORY = Path.of("helm/quorumkeep").toAbsolutePath();

  private static final Path WITHOUT_HOOKS =
      withoutHooks("chart-without-hooks", DIRECTORY.resolve("values.yaml"));

  private static final Map<String, Class<? extends HasMetadata>> KINDS =
      Map.ofEntries(
          Map.entry("v1/ConfigMap", ConfigMap.class),
          Map.entry("v1/PersistentVolumeClaim", PersistentVolumeClaim.class),
          Map.entry("v1/Pod", Pod.class),
          Map.entry("v1/Service", Service.class),
          Map.entry("v1/ServiceAccount", ServiceAccount.class),
          Map.entry(
              "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicy",
              ValidatingAdmissionPolicy.class),
          Map.entry(
              "admissionregistration.k8s.io/v1/ValidatingAdmissionPolicyBinding",
              ValidatingAdmissionPolicyBinding.class),
          Map.entry("apps/v1/Deployment", Deployment.class),
          Map.entry("apps/v1/StatefulSet", StatefulSet.class),
          Map.entry("autoscaling/v2/HorizontalPodAutoscaler", HorizontalPodAutoscaler.class),
          Map.entry("batch/v1/CronJob", CronJob.class),
          Map.entry("batch/v1/Job", Job.class),
          Map.entry("gateway.networking.k8s.io/v1alpha2/TLSRoute", TLSRoute.class),
          Map.entry("route.openshift.io/v1/Route", Route.class),
          Map.entry("networking.k8s.io/v1/NetworkPolicy", NetworkPolicy.class),
          Map.entry("rbac.authorization.k8s.io/v1/Role", Role.class),
          Map.entry("rbac.authorization.k8s.io/v1/RoleBinding", RoleBinding.class),
          Map.entry("policy/v1/PodDisruptionBudget", PodDisruptionBudget.class),
          Map.entry("cert-manager.io/v1/Certificate", Certificate.class),
          Map.entry("cert-manager.io/v1/Issuer", Issuer.class),
          Map.entry("monitoring.coreos.com/v1/PodMonitor", PodMonitor.class),
          Map.entry("monitoring.coreos.com/v1/PrometheusRule", PrometheusRule.class));
  private static final ObjectMapper YAML =
      new ObjectMapper(new YAMLFactory()).setAnnotationIntrospector(new NoUnknownFields());

  private static final String WITNESS_KEY =
      "witness+9ce3e2be+BNdamAGCsQq31Uv+08lkBzoO4XLz2qYjJa8CGmj3B1Ea";

  private HelmChart() {}

  /** Renders with the values of a file in src/test/values, and with others over them. */
  static Rendered render(String values, String kubeVersion, Map<String, Object> others) {
    String text = render(WITHOUT_HOOKS, values, kubeVersion, others);
    if (others.isEmpty()) {
      keep(values, text);
    }
    return parse(text);
  }

  static String text(String values, Map<String, Object> others) {
    return render(WITHOUT_HOOKS, values, "1.33.0", others);
  }

  /** Renders with the defaults of another chart, as "helm upgrade --reuse-values" does. */
  static Rendered renderWithDefaults(Path defaults, String values, String kubeVersion) {
    Path chart = withoutHooks("chart-with-other-defaults", defaults);
    return parse(render(chart, values, kubeVersion, Map.of()));
  }

  private static String render(
      Path chart, String values, String kubeVersion, Map<String, Object> others) {
    TemplateCommand command =
        new Helm(chart)
            .template()
            .withName("quorumkeep")
            .withNamespace("keys")
            .withKubeVersion(kubeVersion)
            .withValuesFile(
                values.equals("shipped")
                    ? shippedValues()
                    : Path.of("src/test/values", values + ".yaml"));
    others.forEach(command::set);
    return command.call();
  }

  /** The chart's values-production.yaml, with what its page says to add. */
  private static Path shippedValues() {
    try {
      String text =
          Files.readString(DIRECTORY.resolve("values-production.yaml"))
              .replace("witness-3fa1c07b92de+WITNESS-KEY", WITNESS_KEY)
              .replace("\nseal:\n", "\nseal:\n  unsealKey: public\n");
      Path file = Files.createTempFile(Path.of("target"), "shipped", ".yaml");
      return Files.writeString(
          file, text + "recoveryCertificates: {main: \"-----BEGIN CERTIFICATE-----\"}\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** For people who want to see it, and for {@code deploy/bin/pods.py}, which runs it. */
  private static void keep(String values, String text) {
    try {
      Path directory = Files.createDirectories(Path.of("target/rendered"));
      Files.writeString(directory.resolve(values + ".yaml"), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The library leaves hooks out, and "helm test" is one. */
  private static Path withoutHooks(String name, Path defaults) {
    Path copy = Path.of("target", name).toAbsolutePath();
    try (Stream<Path> files = Files.walk(DIRECTORY)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = copy.resolve(DIRECTORY.relativize(file));
        Files.createDirectories(target.getParent());
        Files.writeString(target, Files.readString(file).replace("helm.sh/hook", "hook"));
      }
      Files.copy(defaults, copy.resolve("values.yaml"), StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return copy;
  }

  static Rendered parse(String text) {
    List<HasMetadata> objects = new ArrayList<>();
    try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
      while (documents.hasNextValue()) {
        JsonNode document = documents.nextValue();
        if (document == null || document.isNull() || document.isMissingNode()) {
          continue;
        }
        String kind = document.path("apiVersion").asText() + "/" + document.path("kind").asText();
        Class<? extends HasMetadata> type = KINDS.get(kind);
        if (type == null) {
          throw new IllegalArgumentException("the test does not know the kind " + kind);
        }
        objects.add(YAML.treeToValue(document, type));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Rendered(objects);
  }

  /** What a chart consists of. */
  record Rendered(List<HasMetadata> objects) {
    <T extends HasMetadata> List<T> all(Class<T> type) {
      return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The only one, or the one without a suffix. */
    <T extends HasMetadata> T main(Class<T> type) {
      return named(type, "quorumkeep");
    }

    <T extends HasMetadata> T named(Class<T> type, String name) {
      return all(type).stream()
          .filter(each -> each.getMetadata().getName().equals(name))
          .findFirst()
          .orElseThrow(() -> new IllegalArgumentException("there is no " + name));
    }

    /** Of everything that runs pods. */
    List<PodSpec> pods() {
      List<PodSpec> pods = new ArrayList<>();
      all(Pod.class).forEach(pod -> pods.add(pod.getSpec()));
      all(StatefulSet.class).forEach(set -> pods.add(set.getSpec().getTemplate().getSpec()));
      all(Deployment.class).forEach(each -> pods.add(each.getSpec().getTemplate().getSpec()));
      all(Job.class).forEach(job -> pods.add(job.getSpec().getTemplate().getSpec()));
      all(CronJob.class)
          .forEach(
              job -> pods.add(job.getSpec().getJobTemplate().getSpec().getTemplate().getSpec()));
      return pods;
    }
  }

  /** The types collect unknown fields in a map. Without it, they are refused. */
  private static final class NoUnknownFields extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;

    @Override
    public Boolean hasAnySetter(Annotated annotated) {
      return false;
    }
  }
}
