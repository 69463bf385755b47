// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.quorumkeep.node.transport.netty.CallObserver;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;

/** What stock gRPC clients and proxies do by themselves. */
class StockClientTest {
  private static final String SETTINGS = "000000040000000000";
  private static final String PING = "000008060000000000" + "00".repeat(8);
  private static final int PING_TYPE = 6;
  private static final int GOAWAY_TYPE = 7;

  @Test
  void givenBearerToken_whenItComesWithAValidCertificate_thenTheCallIsRefused() {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "bearer x");
    try (ApiFixture api = ApiFixture.start()) {
      var cluster =
          ClusterServiceGrpc.newBlockingStub(api.admin())
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));

      assertThatThrownBy(
              () -> cluster.getClusterStatus(GetClusterStatusRequest.getDefaultInstance()))
          .hasMessageStartingWith("UNAUTHENTICATED")
          .hasMessageContaining("authorization header");
    }
  }

  /** gRPC's client pings at most every ten seconds, so this writes the frames itself. */
  @Test
  void givenConnectionWithoutCalls_whenItPingsWithinTheLimit_thenItStaysOpen() throws IOException {
    Duration limit = Duration.ofMillis(1);
    ApiLimits limits =
        new ApiLimits(4_096, 4_096, 8, 8, 8, 8, Patience.LIMIT, limit, Patience.LIMIT);
    try (ApiFixture api = ApiFixture.start(limits, CallObserver.NONE);
        SSLSocket socket =
            (SSLSocket)
                api.pki()
                    .tls(api.pki().client("admin"))
                    .getSocketFactory()
                    .createSocket(InetAddress.getLoopbackAddress(), api.server().port())) {
      SSLParameters http2 = socket.getSSLParameters();
      http2.setApplicationProtocols(new String[] {"h2"});
      socket.setSSLParameters(http2);
      socket
          .getOutputStream()
          .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      socket.getOutputStream().write(HexFormat.of().parseHex(SETTINGS));
      List<Integer> responses = new CopyOnWriteArrayList<>();

      await()
          .pollInterval(limit.multipliedBy(20))
          .until(() -> responses.add(ping(socket)) && responses.size() == 8);

      assertThat(responses).containsOnly(PING_TYPE);
    }
  }

  /** Returns the type of the frame that answers it. */
  private static int ping(SSLSocket socket) throws IOException {
    socket.getOutputStream().write(HexFormat.of().parseHex(PING));
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int type;
    do {
      int lengthAndType = in.readInt();
      type = lengthAndType & 0xff;
      in.skipNBytes(1 + Integer.BYTES + (lengthAndType >>> Byte.SIZE));
    } while (type != PING_TYPE && type != GOAWAY_TYPE);
    return type;
  }
}
