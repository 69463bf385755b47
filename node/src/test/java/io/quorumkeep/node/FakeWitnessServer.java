// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.MerkleProofs;
import io.quorumkeep.audit.NoteText;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.node.audit.witness.HttpWitnessClient;
import io.quorumkeep.node.audit.witness.WitnessClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A tlog-witness server on loopback that answers as a given implementation does. */
final class FakeWitnessServer implements AutoCloseable {
  /** In place of a status: the connection is closed without a response. */
  static final int NO_ANSWER = -1;

  /** docs/operations/witnesses.md says how they differ. */
  enum Maker {
    QUORUMKEEP,
    OMNIWITNESS,
    LITEWITNESS,
    SUNLIGHT
  }

  private record Reply(int status, String body) {}

  private final Maker maker;
  private final KeyPair pair;
  private final HttpServer server;
  private VerifierKey configured;
  private Predicate<SignedNote> trusted = note -> true;
  private @Nullable SignedNote last;
  private @Nullable Reply toGet;
  private @Nullable Reply toPost;

  FakeWitnessServer(Maker maker) {
    this.maker = maker;
    try {
      pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    configured = key();
    server.createContext("/", this::serve);
    server.start();
  }

  VerifierKey key() {
    return VerifierKey.ofDer(
        "witness.test", VerifierKey.Type.COSIGNATURE, pair.getPublic().getEncoded());
  }

  /** What a node makes of its configuration. */
  WitnessClient client() {
    return new HttpWitnessClient(
        "http://127.0.0.1:" + server.getAddress().getPort(), configured, null, "test");
  }

  /** Makes nodes expect another key than the one that signs. */
  void configure(VerifierKey other) {
    configured = other;
  }

  synchronized void trust(Predicate<SignedNote> notes) {
    trusted = notes;
  }

  /** A proxy answers every GET with this status. */
  synchronized void failGets(int status) {
    toGet = new Reply(status, "");
  }

  synchronized void failPosts(int status) {
    toPost = new Reply(status, "");
  }

  /** Answers every offer with a successor notice that {@code signer} has signed. */
  synchronized void announce(SuccessorNotice notice, FakeWitnessServer signer) {
    String text = notice.text();
    toPost = new Reply(410, new SignedNote(text, List.of(signer.cosign(text))).toString());
  }

  /** A cache keeps the present answer to GET. */
  synchronized void cacheGets() {
    toGet = get();
  }

  synchronized void repair() {
    toGet = null;
    toPost = null;
  }

  synchronized @Nullable SignedNote held() {
    return last;
  }

  synchronized void hold(@Nullable SignedNote note) {
    last = note;
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      Reply reply =
          exchange.getRequestMethod().equals("GET")
              ? (toGet == null ? get() : toGet)
              : (toPost == null ? add(request) : toPost);
      if (reply.status() != NO_ANSWER) {
        byte[] body = reply.body().getBytes(UTF_8);
        exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  private Reply get() {
    if (maker != Maker.QUORUMKEEP) {
      return new Reply(404, "404 page not found\n");
    }
    return last == null
        ? new Reply(404, "no checkpoint of this cluster was signed\n")
        : new Reply(200, last.toString());
  }

  private Reply add(String request) {
    int proof = request.indexOf('\n') + 1;
    int end = request.indexOf("\n\n") + 2;
    long old = NoteText.number(request.substring("old ".length(), proof - 1));
    SignedNote note = SignedNote.parse(request.substring(end));
    Checkpoint next = Checkpoint.parse(note.text());
    Checkpoint held = last == null ? null : Checkpoint.parse(last.text());
    if (!trusted.test(note)) {
      return distrust();
    }
    if (maker == Maker.SUNLIGHT || old > next.size()) {
      return new Reply(400, "");
    }
    long size = held == null ? 0 : held.size();
    if (old != size && (held != null || maker != Maker.OMNIWITNESS)) {
      return new Reply(409, size + "\n");
    }
    List<byte[]> hashes = NoteText.hashes(request.substring(proof, end - 1));
    if (held != null
        && !MerkleProofs.isExtension(size, held.root(), next.size(), next.root(), hashes)) {
      return new Reply(maker == Maker.OMNIWITNESS && size == next.size() ? 409 : 422, "");
    }
    SignedNote.Line line = cosign(note.text());
    List<SignedNote.Line> others =
        note.signatures().stream().filter(each -> !key().isNamedBy(each)).toList();
    last = new SignedNote(note.text(), others).and(List.of(line));
    return new Reply(200, line.toString());
  }

  private Reply distrust() {
    if (maker == Maker.QUORUMKEEP && last == null) {
      return new Reply(
          404,
          "the witness has no key of this cluster; add what 'audit keys' prints to its --trust\n");
    }
    return new Reply(maker == Maker.LITEWITNESS || last != null ? 403 : 404, "");
  }

  private SignedNote.Line cosign(String text) {
    String signed =
        maker == Maker.LITEWITNESS
            ? text.lines().limit(3).collect(Collectors.joining("\n", "", "\n"))
            : text;
    try {
      Signature signer = Signature.getInstance("Ed25519");
      signer.initSign(pair.getPrivate());
      signer.update(VerifierKey.cosigned(signed, 1));
      byte[] signature = ByteBuffer.allocate(72).putLong(1).put(signer.sign()).array();
      return new SignedNote.Line(key().name(), key().id(), signature);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
