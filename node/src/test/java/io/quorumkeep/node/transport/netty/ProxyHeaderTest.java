// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.testing.Patience;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A header is a line of version 1, or the hexadecimal bytes after the signature of version 2. */
class ProxyHeaderTest {
  @ParameterizedTest
  @CsvSource({
    "PROXY TCP4 192.0.2.7 10.0.0.1 65535 7443, 192.0.2.7:65535",
    "PROXY TCP6 2001:db8::7 ::1 9 7443, 2001:db8:0:0:0:0:0:7:9",
    "PROXY TCP6 ::ffff:192.0.2.7 ::1 9 7443, 192.0.2.7:9",
    "PROXY UNKNOWN, null",
    "2111000c c0000207 0a000001 ffff 1d13, 192.0.2.7:65535",
    "21110010 c0000207 0a000001 0009 1d13 04000100, 192.0.2.7:9",
    "21210024 20010db8000000000000000000000007 00000000000000000000000000000001 0009 1d13,"
        + " 2001:db8:0:0:0:0:0:7:9",
    "2011000c c0000207 0a000001 0009 1d13, null",
    "20000000, null"
  })
  void givenHeader_whenItArrivesByteByByte_thenItCountsOnceItIsWhole(String text, String source) {
    byte[] header = bytes(text);
    for (int length = 0; length < header.length; length++) {
      assertThat(ProxyHeader.parse(Arrays.copyOf(header, length))).isNull();
    }

    ProxyHeader read =
        Objects.requireNonNull(ProxyHeader.parse(Arrays.copyOf(header, header.length + 200)));

    assertThat(SourceAddresses.of(read.source())).isEqualTo(source);
    assertThat(read.length()).isEqualTo(header.length);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POST / HTTP/1.1",
        "PROXY TCP4 dead.beef 10.0.0.1 9 7443",
        "PROXY TCP4 192.0.2.7 10.0.0.1 65536 7443",
        "PROXY TCP4 192.0.2.7",
        "31110000",
        "2111ffff",
        "21110004 c0000207",
        "2112000c c0000207 0a000001 0009 1d13"
      })
  void givenWrongHeader_whenRead_thenItIsRefused(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> ProxyHeader.parse(bytes(text)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.0.0.0/0", "::/0", "lb.example.org", "10.0.0.1/8"})
  void givenWrongNetwork_whenConfigured_thenTheErrorNamesTheSetting(String network) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> NodeSettings.proxyProtocol(List.of(network)))
        .withMessageStartingWith("proxyProtocol.from has " + network);
  }

  @Test
  void givenManyConnections_whenTheyCloseOrSendTheirHeaders_thenLaterOnesAreAccepted() {
    ProxyProtocol proxies = NodeSettings.proxyProtocol(List.of("127.0.0.1", "::1"));
    List<String> callers = new ArrayList<>();

    for (int i = 0; i < 2_200; i++) {
      EmbeddedChannel connection =
          new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
              return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
            }
          };
      proxies.accept(
          connection,
          Patience.LIMIT,
          () -> callers.add(SourceAddresses.of(ProxyProtocol.callerOf(connection))));
      if (i % 2 == 0) {
        connection.writeInbound(
            Unpooled.wrappedBuffer(bytes("PROXY TCP4 192.0.2.7 10.0.0.1 9 7443")));
      }
      connection.finishAndReleaseAll();
    }

    assertThat(callers).hasSize(1_100).containsOnly("192.0.2.7:9");
  }

  private static byte[] bytes(String text) {
    return text.startsWith("P")
        ? (text + "\r\n").getBytes(StandardCharsets.US_ASCII)
        : HexFormat.of().parseHex("0d0a0d0a000d0a515549540a" + text.replace(" ", ""));
  }
}
