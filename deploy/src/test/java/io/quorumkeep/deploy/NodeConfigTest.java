// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lays out the files of a pod as its volumes say, and has a node read its configuration there. */
class NodeConfigTest {
  private static final String ETC = "/etc/quorumkeep";
  private static final Pattern ROW = Pattern.compile("\\| `([a-zA-Z.]+)` \\|.*");

  @TempDir Path etc;

  @ParameterizedTest
  @CsvSource({
    "smallest, quorumkeep-0",
    "single, quorumkeep-0",
    "production, quorumkeep-0",
    "own-certificates, quorumkeep-0",
    "everything, quorumkeep-0",
    "literal, quorumkeep-0",
    "smallest, quorumkeep-3", // not among the first members
    "listeners, quorumkeep-listener-0"
  })
  void givenPod_whenItsNodeReadsTheConfiguration_thenItIsAccepted(String values, String name)
      throws IOException {
    NodeConfig read = read(HelmChart.render(values, "1.33.0", Map.of()), name);

    assertThat(read.self())
        .hasToString(
            String.format(
                Locale.ROOT,
                "Member[node=%1$s, peerAddress=%1$s.%2$s:7444, clientAddress=%1$s.%2$s:7443]",
                name,
                "quorumkeep-nodes.keys.svc"));
    assertThat(read.dataDirectory()).isEqualTo(Path.of("/var/lib/quorumkeep/data"));
    assertThat(read.peer().certificate()).isEqualTo(etc.resolve("peer/" + name + "/tls.crt"));
    assertThat(read.operations().listen()).hasToString("0.0.0.0:7445");
    assertThat(String.valueOf(read.http()).contains("0.0.0.0:7446"))
        .isEqualTo(values.equals("everything"));
    assertThat(read.http().allowTls12()).isEqualTo(values.equals("everything"));
    assertThat(read.kmip())
        .isEqualTo(
            values.equals("everything")
                ? new NodeConfig.Kmip(new HostAndPort("0.0.0.0", 5696), true, true)
                : new NodeConfig.Kmip(null, false, false));
    assertThat(read.bootstrap().abandoned()).hasSize(values.equals("everything") ? 1 : 0);
  }

  @Test
  void givenShippedProductionValues_whenTheNodeReadsThem_thenEverySafeguardIsConfigured()
      throws IOException {
    NodeConfig read = read(HelmChart.render("shipped", "1.36.0", Map.of()), "quorumkeep-0");

    assertThat(read.seal().passphraseFile()).isNull();
    assertThat(read.seal().kms().keys()).hasSize(1);
    assertThat(read.audit().kafka()).isNotNull();
    assertThat(read.audit().evidence().witnesses()).hasSize(1);
    assertThat(read.archive().recipients()).hasSize(1);
    assertThat(read.issuers()).singleElement().returns(true, issuer -> issuer.people());
    assertThat(read.site().name()).isEqualTo("eu-west-1a");
  }

  @Test
  void givenTextThatLooksLikeANumber_whenTheNodeReadsIt_thenItIsAsTyped() throws IOException {
    NodeConfig read = read(HelmChart.render("literal", "1.33.0", Map.of()), "quorumkeep-0");

    assertThat(read.cluster()).isEqualTo(new NodeConfig.Cluster("2026.10", "1e5"));
    assertThat(read.seal().tokens())
        .singleElement()
        .returns(Long.MAX_VALUE, NodeConfig.Hsm::slot)
        .returns("0042", NodeConfig.Hsm::key);
    assertThat(read.audit().kafka())
        .returns("1.0", NodeConfig.Kafka::topic)
        .returns(
            Map.of(
                "ssl.keystore.password", "0123456",
                "ssl.key.password", "1e5",
                "ssl.truststore.password", "null",
                "sasl.login.connect.timeout.ms", "10000000"),
            NodeConfig.Kafka::properties);
    assertThat(read.store().blockCacheBytes()).isEqualTo(1L << 40);
    assertThat(read.erasure().daily()).isFalse();
  }

  @Test
  void givenKmsSealsAndExternalMembers_whenTheNodeReadsThem_thenFilesAndAddressesFit()
      throws IOException {
    NodeConfig read = read(HelmChart.render("platform", "1.33.0", Map.of()), "quorumkeep-0");

    assertThat(read.seal().toString())
        .contains(etc.resolve("kms/ca.crt").toString(), etc.resolve("vault-0/token").toString());
    assertThat(read.self().peerAddress()).hasToString("quorumkeep-0.west.example.org:7444");
    assertThat(read.members())
        .contains(read.self())
        .last()
        .returns("east-0", NodeConfig.Member::node);
    assertThat(read.bootstrap().joinOnly()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "1, 1", "2, 2", "5, 3"})
  @Tag("slow")
  void givenReplicas_whenTheNodeReadsItsMembers_thenItWaitsForNoMissingPod(
      int replicas, int members) throws IOException {
    HelmChart.Rendered chart = HelmChart.render("smallest", "1.33.0", Map.of("replicas", replicas));

    assertThat(read(chart, "quorumkeep-0").members()).hasSize(members);
  }

  /** Values files have such passwords, and they work as long as Helm does not change them. */
  @Test
  void givenPasswordWithoutQuotes_whenRendered_thenItsDigitsAreTheText() throws IOException {
    HelmChart.Rendered chart =
        HelmChart.render(
            "literal",
            "1.33.0",
            Map.of("config.audit.kafka.properties.ssl\\.key\\.password", 42798));

    assertThat(read(chart, "quorumkeep-0").audit().kafka())
        .extracting(kafka -> kafka.properties().get("ssl.key.password"))
        .isEqualTo("42798");
  }

  private NodeConfig read(HelmChart.Rendered chart, String name) throws IOException {
    String set = name.replaceAll("-[0-9]$", "");
    PodSpec pod = chart.named(StatefulSet.class, set).getSpec().getTemplate().getSpec();
    Container container = pod.getContainers().get(0);
    for (VolumeMount mount : container.getVolumeMounts()) {
      if (mount.getMountPath().startsWith(ETC)) {
        Volume volume =
            pod.getVolumes().stream()
                .filter(each -> each.getName().equals(mount.getName()))
                .findFirst()
                .orElseThrow();
        fill(inEtc(mount.getMountPath()), volume, chart.main(ConfigMap.class));
      }
    }
    Path hsm = Files.createFile(etc.resolve("pkcs11.so"));
    Path config = inEtc(container.getArgs().get(2));
    Files.writeString(config, Files.readString(config).replace("/opt/hsm/pkcs11.so", hsm + ""));

    return ConfigReader.read(config, environment(container, name));
  }

  @Test
  void givenSchema_whenComparedWithTheHandbook_thenItHasTheSameKeys() throws IOException {
    JsonNode schema =
        new ObjectMapper().readTree(HelmChart.DIRECTORY.resolve("values.schema.json").toFile());
    TreeSet<String> keys = new TreeSet<>();
    leaves("", schema.at("/properties/config"), keys);

    TreeSet<String> documented = new TreeSet<>();
    for (String line : Files.readAllLines(Path.of("../docs/reference/configuration.md"))) {
      var row = ROW.matcher(line);
      if (row.matches()
          && keys.stream().anyMatch(key -> section(key).equals(section(row.group(1))))) {
        documented.add(row.group(1));
      }
    }
    assertThat(keys).isEqualTo(documented).hasSizeGreaterThan(20);
  }

  @ParameterizedTest
  @CsvSource({"seal.transit", "seal.awsKms", "seal.gcpKms", "seal.azureKeyVault", "config.issuers"})
  void givenListInTheSchema_whenComparedWithTheHandbook_thenItHasEveryField(String list)
      throws IOException {
    JsonNode fields =
        new ObjectMapper()
            .readTree(HelmChart.DIRECTORY.resolve("values.schema.json").toFile())
            .at("/properties/" + list.replace(".", "/properties/") + "/items/properties");
    Pattern row = Pattern.compile("\\| `" + list.replace("config.", "") + "\\[]\\.(\\w+)` \\|");
    String handbook = Files.readString(Path.of("../docs/reference/configuration.md"));

    assertThat(row.matcher(handbook).results().map(match -> match.group(1)))
        .isNotEmpty()
        .allMatch(fields::has);
  }

  private static String section(String key) {
    return key.replaceAll("\\..*", "");
  }

  private static void leaves(String path, JsonNode schema, Set<String> keys) {
    if (!schema.has("properties")) {
      keys.add(path);
    }
    schema
        .path("properties")
        .properties()
        .forEach(each ->
            leaves(
                path.isEmpty() ? each.getKey() : path + "." + each.getKey(),
                each.getValue(),
                keys));
  }

  private Path inEtc(String path) {
    return etc.resolve(ETC.equals(path) ? "" : path.substring(ETC.length() + 1));
  }

  private static void fill(Path directory, Volume volume, ConfigMap configuration)
      throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    if (volume.getConfigMap() != null) {
      files.putAll(configuration.getData());
    } else if (volume.getSecret() != null) {
      List.of("tls.crt", "tls.key", "ca.crt", "jaas.conf").forEach(key -> files.put(key, "secret"));
    } else {
      for (KeyToPath item : items(volume.getProjected().getSources())) {
        files.put(item.getPath(), "secret");
      }
    }
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = directory.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
  }

  private static List<KeyToPath> items(List<VolumeProjection> sources) {
    List<KeyToPath> items = new ArrayList<>();
    for (VolumeProjection source : sources) {
      if (source.getSecret() != null) {
        items.addAll(source.getSecret().getItems());
      } else {
        items.add(
            new KeyToPathBuilder().withPath(source.getServiceAccountToken().getPath()).build());
      }
    }
    return items;
  }

  /** The variables of a pod, as the kubelet would resolve them. */
  private Map<String, String> environment(Container container, String pod) {
    Map<String, String> environment = new LinkedHashMap<>();
    for (EnvVar variable : container.getEnv()) {
      String value =
          variable.getValueFrom() == null
              ? variable.getValue()
              : Map.of(
                      "metadata.name",
                      pod,
                      "metadata.labels['topology.kubernetes.io/zone']",
                      "eu-west-1a")
                  .get(variable.getValueFrom().getFieldRef().getFieldPath());
      for (Map.Entry<String, String> earlier : environment.entrySet()) {
        value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
      }
      environment.put(variable.getName(), value.replace(ETC, etc.toString()));
    }
    return environment;
  }
}
