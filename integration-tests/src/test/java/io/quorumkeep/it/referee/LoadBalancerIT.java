// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.dev.cluster.ThirdPartyClients;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.raft.local.Ports;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node behind HAProxy, which connects from 127.0.0.3. Its callers are at 127.0.0.1. */
@Tag("clients")
class LoadBalancerIT {
  private static final String KEY = "namespaces/pay/keys/card";
  private static final String GRPCURL = "grpcurl -cacert $CA -cert $CERT -key $KEY ";
  private static final String CURL = "curl -fsS --cacert $CA --cert $CERT --key $KEY ";
  private static final String ENCRYPT = " quorumkeep.v1.CryptoService/Encrypt";
  private static final String CARD = "-d '{\"name\": \"" + KEY + "\", \"plaintext\": \"aGk=\"}' ";
  private static final String SAMPLED =
      "-H 'traceparent: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01' ";

  private static final List<String> SPANS = new CopyOnWriteArrayList<>();
  private static HttpServer collector;
  private static LocalCluster cluster;
  private static NodeProcess node;
  private static ThirdPartyClients user;
  private static QuorumkeepClient admin;
  private static String proxied = "";

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/v1/traces",
        exchange -> {
          SPANS.add(new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    collector.start();
    ClusterOptions options =
        ClusterOptions.oneNode()
            .withEnvironment("QUORUMKEEP_PROXY_PROTOCOL_FROM", "[127.0.0.3]")
            .withEnvironment("QUORUMKEEP_KMIP_ALLOW_TLS12", "true")
            .withEnvironment("OTEL_BSP_SCHEDULE_DELAY", "100")
            .withEnvironment(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + collector.getAddress().getPort());
    cluster =
        LocalCluster.create(directory.resolve("cluster"), options).openHttp().openKmip(0).start();
    node = cluster.nodes().get(0);
    admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
    admin.admin().createKey(CommonRequests.createKey(KEY));
    user =
        new ThirdPartyClients(directory.resolve("home"), cluster, node)
            .set("CA", cluster.clientCa())
            .set("CERT", cluster.clientCertificate(LocalCluster.ADMIN))
            .set("KEY", cluster.clientKey(LocalCluster.ADMIN))
            .set("NODE_GRPC", node.clientAddress())
            .set("NODE_HTTP", URI.create(node.url()).getAuthority())
            .set("NODE_KMIP", node.kmipAddress().orElseThrow());
    startHaproxy();
  }

  private static void startHaproxy() {
    StringBuilder config =
        new StringBuilder("defaults\n mode tcp\n maxconn 99\n source 127.0.0.3\n");
    Iterator<Integer> ports = Ports.free(3).iterator();
    for (String plane : List.of("HTTP", "KMIP", "GRPC")) {
      proxied = "127.0.0.1:" + ports.next();
      user.set(plane, proxied);
      config
          .append("listen @\n bind \"$@\"\n server node \"$NODE_@\" ".replace("@", plane))
          .append(plane.equals("HTTP") ? "send-proxy\n" : "send-proxy-v2\n");
    }
    user.write("haproxy.cfg", config.toString());
    user.start("exec /usr/sbin/haproxy -db -f haproxy.cfg");
    await().until(() -> user.attempt(GRPCURL + "$GRPC list").exitCode() == 0);
  }

  @AfterAll
  static void stop() throws IOException {
    admin.close();
    user.close();
    cluster.close();
    collector.stop(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        GRPCURL + SAMPLED + CARD + "$GRPC" + ENCRYPT,
        CURL + SAMPLED + "--json '{\"plaintext\": \"aGk=\"}' https://$HTTP/v1/" + KEY + ":encrypt"
      })
  void givenTracedCall_whenItPassesTheProxy_thenItsSpanLeadsToARecordWithTheCallersAddress(
      String call) {
    user.sh(call);

    AuditRecord record = last("ENCRYPT");
    assertThat(record.getSource()).startsWith("127.0.0.1:");
    await()
        .untilAsserted(() ->
            assertThat(SPANS)
                .anySatisfy(spans ->
                    assertThat(spans)
                        .contains(record.getRequestId(), "/Encrypt")
                        .doesNotContain(KEY)));
  }

  @Test
  void givenKmipClient_whenItPassesTheProxy_thenTheRecordHasItsAddress() {
    user.sh("quorumkeep kmip enroll pykmip --product pykmip >pykmip.conf");
    user.python(
        """
        from os import environ as env
        from kmip.pie.client import ProxyKmipClient, enums
        host, port = env["KMIP"].split(":")
        with ProxyKmipClient(host, int(port), config_file="pykmip.conf") as client:
            client.create(enums.CryptographicAlgorithm.AES, 256)
        """);

    assertThat(last("CREATE_KEY").getResource()).isNotEqualTo(KEY);
    assertThat(last("CREATE_KEY").getSource()).startsWith("127.0.0.1:");
  }

  @ParameterizedTest
  @CsvSource({
    "--interface 127.0.0.3 --haproxy-protocol, true",
    "--interface 127.0.0.3, false",
    "--haproxy-protocol, false"
  })
  void givenDirectConnection_whenOnlyOneOfAddressAndHeaderIsAProxys_thenItIsClosed(
      String flags, boolean works) {
    assertThat(user.attempt(CURL + flags + " https://$NODE_HTTP/v1/cluster/node").exitCode() == 0)
        .isEqualTo(works);
  }

  @Test
  void givenJavaClient_whenItAsksThroughTheProxy_thenItLearnsTheClusterAndItsOwnAddress() {
    try (QuorumkeepClient client =
        cluster.client(LocalCluster.ADMIN, proxied, ChaosInvariants.TIMEOUT)) {
      var status = client.admin().getNodeStatus(GetNodeStatusRequest.getDefaultInstance());

      assertThat(status.getClusterId()).isNotEmpty();
      assertThat(status.getCallerAddress()).isEqualTo("127.0.0.1");
    }
  }

  @Test
  void givenConfigurationOfAnOlderRelease_whenATokenComesOverGrpc_thenTheNodeWarns() {
    user.sh(GRPCURL + "-H 'authorization: Bearer garbage' " + CARD + "$GRPC" + ENCRYPT);

    await()
        .untilAsserted(() ->
            assertThat(node.output())
                .content()
                .containsOnlyOnce("grpc.refuseBearerTokens")
                .doesNotContain("garbage"));
  }

  @Test
  void givenTheGuide_whenGrpcurlRuns_thenItNeedsNoSchema() {
    assertThat(
            user.sh(
                "set -a; source ~/.config/quorumkeep/client.env\n"
                    + new DocCodeBlocks("guides/other-languages.md").sh("grpcurl")))
        .contains("quorumkeep.v1.KeyService", "\"SERVING\"");
  }

  @Test
  void givenError_whenGrpcurlPrintsIt_thenItHasItsReason() {
    assertThat(user.sh("! " + GRPCURL + CARD.replace("card", "none") + "$GRPC" + ENCRYPT + " 2>&1"))
        .contains("KEY_NOT_FOUND")
        .doesNotContain("@error");
  }

  private static AuditRecord last(String operation) {
    return admin
        .admin()
        .listAuditRecords(
            ListAuditRecordsRequest.newBuilder()
                .setOperation(operation)
                .setNewestFirst(true)
                .build())
        .getRecords(0);
  }
}
