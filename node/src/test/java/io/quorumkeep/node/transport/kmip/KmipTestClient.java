// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import com.google.errorprone.annotations.FormatMethod;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * One connection to a KMIP server, and scripts for it in {@link Notation}:
 *
 * <pre>{@code
 * version 1.2
 * header MaximumResponseSize=8192
 * > Locate @Name="a"
 * > Get
 * < Locate ID=$key
 * < Get fails PermissionDenied KEY_STATE_FORBIDS
 * }</pre>
 *
 * <p>Consecutive requests are one batch. A header line holds for the next message, and an indented
 * line continues the one before. A failure has its reason, and perhaps a part of its message. The
 * operation {@code -} is the refusal of a whole message.
 */
public final class KmipTestClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final Map<String, Ttlv> variables = new HashMap<>();
  private final SSLSocket socket;
  private final DataInputStream in;
  private String version = "1.4";
  private String header = "";

  /** Connects to a port on loopback. Without {@code protocols}, it offers TLS 1.2 and 1.3. */
  public KmipTestClient(SSLContext tls, int port, String... protocols) {
    try {
      socket =
          (SSLSocket) tls.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      if (protocols.length > 0) {
        socket.setEnabledProtocols(protocols);
      }
      in = new DataInputStream(socket.getInputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The message with these batch items, each an operation and its payload. */
  public static Ttlv request(String version, String... items) {
    return request(version, "", List.of(items)).encode(Map.of());
  }

  private static Field request(String version, String header, List<String> items) {
    StringBuilder text = new StringBuilder("RequestHeader{" + versionField(version) + header);
    text.append(" BatchCount=").append(items.size()).append('}');
    for (int i = 0; i < items.size(); i++) {
      String[] parts = (items.get(i) + " ").split(" ", 2);
      text.append("BatchItem{Operation=").append(parts[0]).append(itemId(i, items.size()));
      text.append(" RequestPayload{").append(parts[1]).append("}}");
    }
    return Notation.parse("RequestMessage", text.toString());
  }

  private static String versionField(String version) {
    return String.format(
        Locale.ROOT,
        "ProtocolVersion{ProtocolVersionMajor=%s} ",
        version.replace(".", " ProtocolVersionMinor="));
  }

  private static String itemId(int index, int count) {
    return count == 1 ? "" : " UniqueBatchItemID=#" + HexFormat.of().toHexDigits(index);
  }

  @FormatMethod
  void play(String script, Object... values) {
    play(String.format(Locale.ROOT, script, values));
  }

  /** Sends the requests of a script, and fails if a response differs. */
  public void play(String script) {
    List<String> requests = new ArrayList<>();
    List<String> responses = new ArrayList<>();
    for (String line : script.replaceAll("\n +", " ").lines().toList()) {
      if (!line.startsWith("<") && !responses.isEmpty()) {
        exchange(requests, responses);
      }
      String[] parts = (line + " ").split(" ", 2);
      switch (parts[0]) {
        case ">" -> requests.add(parts[1].strip());
        case "<" -> responses.add(parts[1].strip());
        case "version" -> version = parts[1].strip();
        case "header" -> header = parts[1];
        case "", "#" -> {}
        default -> throw new IllegalArgumentException("not a line of a script: " + line);
      }
    }
    if (!requests.isEmpty()) {
      exchange(requests, responses);
    }
  }

  private void exchange(List<String> requests, List<String> responses) {
    Ttlv actual = send(request(version, header, requests).encode(variables));
    StringBuilder text = new StringBuilder("ResponseHeader{" + versionField(version));
    text.append("TimeStamp=* BatchCount=").append(responses.size()).append('}');
    List<String> quoted = new ArrayList<>();
    for (int i = 0; i < responses.size(); i++) {
      String[] parts = (responses.get(i) + " ").split(" ", 2);
      text.append("BatchItem{");
      if (!parts[0].equals("-")) {
        text.append("Operation=").append(parts[0]).append(itemId(i, requests.size()));
      }
      if (parts[1].startsWith("fails ")) {
        String[] failure = parts[1].split(" ", 3);
        text.append(" ResultStatus=OperationFailed ResultReason=").append(failure[1]);
        text.append(" ResultMessage=*}");
        quoted.add(failure[2].strip());
      } else {
        text.append(" ResultStatus=Success ResponsePayload{").append(parts[1]).append("}}");
      }
    }
    String difference =
        Notation.parse("ResponseMessage", text.toString()).differenceFrom(actual, variables);
    String messages = messagesIn(actual);
    if (difference != null || !quoted.stream().allMatch(messages::contains)) {
      throw new AssertionError(requests + ": " + difference + "; the server said: " + messages);
    }
    requests.clear();
    responses.clear();
    header = "";
  }

  /** The Result Messages of a response; empty if all items succeeded. */
  public static String messagesIn(Ttlv response) {
    return response.all(Tag.BATCH_ITEM).stream()
        .map(item -> item.read(Tag.RESULT_MESSAGE, Ttlv::asText, ""))
        .collect(Collectors.joining(" "))
        .strip();
  }

  /** The value of a variable of the scripts, such as {@code $key}. */
  public Ttlv variable(String name) {
    return Objects.requireNonNull(variables.get(name), name);
  }

  public Ttlv send(Ttlv request) {
    write(request.encode());
    return read();
  }

  public void write(byte[] bytes) {
    try {
      socket.getOutputStream().write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The next response.
   *
   * @throws UncheckedIOException if the server has closed the connection
   */
  public Ttlv read() {
    try {
      long head = in.readLong();
      byte[] all = ByteBuffer.allocate(Long.BYTES + (int) head).putLong(head).array();
      in.readFully(all, Long.BYTES, (int) head);
      return TtlvDecoder.decode(ByteBuffer.wrap(all));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
