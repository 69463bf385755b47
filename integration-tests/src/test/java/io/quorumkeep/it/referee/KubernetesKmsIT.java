// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.ShellJob;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.RotateKeyRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real API server encrypts its secrets, set up as docs/guides/kubernetes-kms.md says. */
@RealClients
@Tag("long")
class KubernetesKmsIT {
  private static final String CLIENT = "kubernetes-production";
  private static final String KEY = "namespaces/kubernetes/keys/production";
  private static final String OBJECTS = "/api/v1/namespaces/default/";
  private static final String TEXT = "what-nobody-may-read";
  private static final String BASE64 = Base64.getEncoder().encodeToString(TEXT.getBytes(UTF_8));
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** With no other modules than the image has, and with the memory of the static pod. */
  private static final String AS_IN_THE_IMAGE =
      """
      echo $$ >provider.pid
      eval "$(grep '^modules' deploy/bin/image)"
      jars=$(readlink deploy)/../client/cli/target
      exec "$JAVA_HOME/bin/java" --limit-modules "$modules" -XX:+UseSerialGC -XX:MaxRAM=256m \\
        -XX:MinRAMPercentage=30 -cp "$jars/*:$jars/lib/*" io.quorumkeep.client.cli.QuorumkeepCli\
      """;

  private final int operationsPort = Ports.free(1).get(0);
  private ThirdPartyClients user;
  private LocalCluster nodes;
  private Path socket;
  private ShellJob provider;
  private KubeApiServer api;
  private int written;

  @BeforeEach
  void start(SharedCluster cluster, ThirdPartyClients workstation) throws Exception {
    user = workstation;
    nodes = cluster.local();
    socket = user.home().resolve("kms.sock");
    user.sh(new DocCodeBlocks("guides/kubernetes-kms.md").sh(""));
    nodes.addClient(CLIENT);
    startProvider();
    Path example =
        ThirdPartyClients.PROJECT.resolve(
            "deploy/helm/quorumkeep/files/kubernetes-kms/encryption.yaml");
    Path settings =
        user.write(
            "encryption.yaml",
            Files.readString(example).replace("/run/quorumkeep-kms/kms.sock", socket.toString()));
    api = new KubeApiServer(user, "--encryption-provider-config " + settings);
    api.awaitReady();
  }

  /** One story, because each start of an API server takes long. */
  @Test
  void givenApiServer_whenKeyAndNodesChange_thenItsSecretsFollowTheKey(SharedCluster cluster) {
    String first = writeSecret();
    api.create(OBJECTS + "configmaps", object("plain", TEXT));
    assertThat(api.stored("configmaps/default/plain")).as("what is not encrypted").contains(TEXT);
    assertThat(api.stored("secrets/default/" + first))
        .startsWith("k8s:enc:kms:v2:quorumkeep:")
        .contains(KEY + "/versions/1@")
        .doesNotContain(TEXT, BASE64);

    cluster.whileLeaderIsDead(() -> {
      cluster.admin().rotateKey(RotateKeyRequest.newBuilder().setName(KEY).build());
      awaitSecretUnder(KEY + "/versions/2@");
    });
    String second = "secret-" + written;

    user.sh("quorumkeep key suspend kubernetes/production --reason drill");
    assertReadable(first, second);
    api.restart();
    assertThat(api.get(OBJECTS + "secrets/" + first).statusCode()).isEqualTo(500);
    assertThat(api.get("/readyz").body()).contains("[-]kms-providers failed");
    assertThat(user.sh("curl -s 127.0.0.1:" + operationsPort + "/readyz")).contains("SUSPENDED");

    provider.close();
    assertThat(socket).as("what a killed provider leaves").exists();
    startProvider();
    user.sh("quorumkeep key reactivate kubernetes/production --reason drill");
    api.awaitReady();
    assertReadable(first, second, writeSecret());

    assertThat(cluster.records(KEY))
        .filteredOn(record -> record.getPrincipal().equals(LocalCluster.principal(CLIENT)))
        .extracting(record -> record.getOperation() + " " + record.getReason())
        .contains("ENCRYPT ", "DECRYPT ", "ENCRYPT KEY_STATE_FORBIDS");
    user.sh("kill $(cat provider.pid)");
    provider.awaitEnd(TIMEOUT);
    assertThat(socket).doesNotExist();
  }

  private void startProvider() {
    provider =
        user.start(
            String.join(
                " ",
                AS_IN_THE_IMAGE,
                "kubernetes-kms kubernetes/production",
                "--socket=" + socket,
                "--operations=127.0.0.1:" + operationsPort,
                "--cert=" + nodes.clientCertificate(CLIENT),
                "--key=" + nodes.clientKey(CLIENT)));
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(provider.output()).contains("listens on unix://"));
  }

  /** Asking whether it is ready, as a kubelet does, makes it ask the provider every 20 seconds. */
  private void awaitSecretUnder(String version) {
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> {
          assertThat(api.get("/readyz").statusCode()).isEqualTo(200);
          assertThat(api.stored("secrets/default/" + writeSecret())).contains(version);
        });
  }

  private String writeSecret() {
    String name = "secret-" + ++written;
    api.create(OBJECTS + "secrets", object(name, BASE64));
    return name;
  }

  private void assertReadable(String... secrets) {
    for (String name : secrets) {
      assertThat(api.get(OBJECTS + "secrets/" + name).body()).contains(BASE64);
    }
  }

  private static String object(String name, String value) {
    return "{\"metadata\": {\"name\": \"" + name + "\"}, \"data\": {\"a\": \"" + value + "\"}}";
  }
}
