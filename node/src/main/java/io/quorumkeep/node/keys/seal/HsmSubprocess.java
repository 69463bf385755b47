// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs each HSM request in a separate, short-lived process.
 *
 * <p>Many libraries of HSMs look for them only when a process first uses the library, and Java can
 * neither load a library again nor end the threads that wait for an HSM. So a process that once did
 * not find an HSM may never find it. A new one does, and a library that hangs or crashes does not
 * take the node with it.
 *
 * <p>Both sides say one thing, over a socket in a directory that only this user can enter.
 */
public final class HsmSubprocess {
  private static final int MESSAGE_BYTES = 16 * 1024;
  private static final long TIMEOUT_SECONDS = 60;
  private static final List<String> JAVA_OPTIONS =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** How a response begins. */
  private static final byte DONE = 0;

  private static final byte REFUSED = 1;
  private static final byte WRONG_PIN = 2;

  private HsmSubprocess() {}

  /** Does the same as {@link HsmRequest#run}. */
  static byte[] run(HsmRequest request, byte[] input) {
    // Off the heap, where the GC leaves no copy.
    ByteBuffer message = ByteBuffer.allocateDirect(MESSAGE_BYTES);
    try {
      write(request, input, message);
      exchange(message);
      return readAnswer(message);
    } catch (IOException e) {
      throw new UnsealException(
          "the HSM subprocess exited, or took longer than "
              + TIMEOUT_SECONDS
              + " seconds. If it crashed, the preceding log lines show why",
          e);
    } finally {
      message.clear().put(new byte[MESSAGE_BYTES]);
    }
  }

  private static void exchange(ByteBuffer message) throws IOException {
    Path directory = Files.createTempDirectory("quorumkeep-token");
    Path socket = directory.resolve("socket");
    try (ServerSocketChannel gateway = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      gateway.bind(UnixDomainSocketAddress.of(socket));
      Process process = start(socket);
      var unused =
          process
              .onExit()
              .completeOnTimeout(process, TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .thenAccept(late -> end(late, gateway));
      try (SocketChannel other = gateway.accept()) {
        send(other, message);
        receive(other, message);
      }
    } finally {
      Files.deleteIfExists(socket);
      Files.delete(directory);
    }
  }

  private static Process start(Path socket) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+DisableAttachMechanism",
                "-cp",
                System.getProperty("java.class.path"),
                HsmSubprocess.class.getName(),
                socket.toString())
            .inheritIO();
    // They are meant for the node, such as an agent or a port to watch it.
    builder.environment().keySet().removeAll(JAVA_OPTIONS);
    return builder.start();
  }

  /** Whoever waits for the process is told by the end of the channels. */
  private static void end(Process process, ServerSocketChannel gateway) {
    process.destroyForcibly();
    try {
      gateway.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The process of the HSM begins here. It needs the name of the socket. */
  public static void main(String[] arguments) throws IOException {
    try (SocketChannel node = SocketChannel.open(UnixDomainSocketAddress.of(arguments[0]))) {
      ByteBuffer message = ByteBuffer.allocate(MESSAGE_BYTES);
      receive(node, message);
      answer(message);
      send(node, message);
    }
  }

  private static void answer(ByteBuffer message) {
    HsmSettings settings =
        new HsmSettings(
            Path.of(text(message)), message.getLong(), text(message), Path.of(text(message)));
    HsmRequest request =
        new HsmRequest(settings, message.get() != 0, bytes(message), bytes(message));
    byte[] input = bytes(message);
    byte status = DONE;
    byte[] answer;
    try {
      answer = request.run(input);
    } catch (UnsealException e) {
      status = e instanceof Pkcs11Session.WrongPinException ? WRONG_PIN : REFUSED;
      answer = String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
    }
    put(message.clear().put(status), answer);
  }

  private static void write(HsmRequest request, byte[] input, ByteBuffer message) {
    HsmSettings settings = request.settings();
    try {
      put(message, settings.library().toString()).putLong(settings.slot());
      put(put(message, settings.key()), settings.pinFile().toString());
      message.put((byte) (request.encrypts() ? 1 : 0));
      put(put(put(message, request.nonce()), request.associatedData()), input);
    } catch (BufferOverflowException e) {
      throw new UnsealException("too much data for the HSM: " + input.length + " bytes", e);
    }
  }

  private static byte[] readAnswer(ByteBuffer message) {
    byte status = message.get();
    if (status == DONE) {
      return bytes(message);
    }
    String reason = text(message);
    throw status == WRONG_PIN
        ? new Pkcs11Session.WrongPinException(reason)
        : new UnsealException(reason);
  }

  private static ByteBuffer put(ByteBuffer message, String text) {
    return put(message, text.getBytes(StandardCharsets.UTF_8));
  }

  private static ByteBuffer put(ByteBuffer message, byte[] bytes) {
    return message.putInt(bytes.length).put(bytes);
  }

  private static String text(ByteBuffer message) {
    return new String(bytes(message), StandardCharsets.UTF_8);
  }

  private static byte[] bytes(ByteBuffer message) {
    byte[] bytes = new byte[message.getInt()];
    message.get(bytes);
    return bytes;
  }

  /** A message is always as long as the buffer. */
  private static void send(ByteChannel to, ByteBuffer message) throws IOException {
    message.clear();
    while (message.hasRemaining()) {
      to.write(message);
    }
  }

  private static void receive(ByteChannel from, ByteBuffer message) throws IOException {
    message.clear();
    while (message.hasRemaining()) {
      if (from.read(message) < 0) {
        throw new IOException("the other process exited");
      }
    }
    message.flip();
  }
}
