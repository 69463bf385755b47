// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.NoteText;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.audit.witness.WitnessClient.Answer;
import io.quorumkeep.node.runtime.http.BoundedHttpClient;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A witness at an address of HTTP or HTTPS. */
public final class HttpWitnessClient implements WitnessClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int GONE = 410;
  private static final int INCONSISTENT = 422;
  private static final int METHOD_NOT_ALLOWED = 405;
  private static final Set<Integer> NO_SUCH_RESOURCE =
      Set.of(BAD_REQUEST, FORBIDDEN, NOT_FOUND, METHOD_NOT_ALLOWED);

  // By these texts a 404 of "quorumkeep witness" differs from that of a proxy without a route.
  private static final String NONE_SIGNED = "no checkpoint of this cluster was signed";
  private static final String UNKNOWN_CLUSTER = "the witness has no key of this cluster";

  private final String prefix;
  private final String nameHash;
  private final VerifierKey key;
  private final BoundedHttpClient client;

  /**
   * Makes the client of one witness.
   *
   * @param ca PEM: the CA of its certificate; null for those that Java trusts
   * @param cluster the name of the cluster with its trust domain; the witness gets only its hash
   */
  public HttpWitnessClient(String url, VerifierKey key, @Nullable Path ca, String cluster) {
    this.nameHash = hash(cluster);
    this.prefix = url.endsWith("/") ? url : url + "/";
    this.key = key;
    this.client = new BoundedHttpClient("a witness", ca, TIMEOUT, SignedNote.MAX_LENGTH);
  }

  @Override
  public VerifierKey key() {
    return key;
  }

  @Override
  public Optional<X509Certificate> certificate() {
    return client.serverChain().stream().findFirst();
  }

  @Override
  public CompletableFuture<Optional<SignedNote>> last(String origin) {
    return client
        .send(HttpRequest.newBuilder(URI.create(prefix + hash(origin) + "/checkpoint")))
        .thenApply(response ->
            response.statusCode() == NOT_FOUND && response.body().startsWith(NONE_SIGNED)
                ? Optional.empty()
                : Optional.of(SignedNote.parse(good(response))));
  }

  @Override
  public CompletableFuture<Answer> add(long oldSize, List<byte[]> proof, SignedNote checkpoint) {
    String body = "old " + oldSize + "\n" + NoteText.lines(proof) + "\n" + checkpoint;
    return client
        .send(
            HttpRequest.newBuilder(URI.create(prefix + "add-checkpoint"))
                .header("Quorumkeep-Cluster", nameHash)
                .POST(HttpRequest.BodyPublishers.ofString(body, UTF_8)))
        .thenApply(response -> answer(response, oldSize, checkpoint));
  }

  /**
   * The last checkpoint of any cluster with this name. Empty also if the witness does not know the
   * question, as those of other makers and of earlier releases.
   */
  public CompletableFuture<Optional<SignedNote>> lastOfThisName() {
    return client
        .send(HttpRequest.newBuilder(URI.create(prefix + "named/" + nameHash)))
        .thenApply(response ->
            NO_SUCH_RESOURCE.contains(response.statusCode())
                ? Optional.empty()
                : Optional.of(SignedNote.parse(good(response))));
  }

  /** Tells the witness that a cluster was replaced. Fails unless it confirms with its signature. */
  public CompletableFuture<Void> addSuccessor(SignedNote notice) {
    String origin = SuccessorNotice.parse(notice.text()).origin();
    return client
        .send(
            HttpRequest.newBuilder(URI.create(prefix + "add-successor"))
                .POST(HttpRequest.BodyPublishers.ofString(notice.toString(), UTF_8)))
        .thenAccept(response -> {
          int status = response.statusCode();
          if (NO_SUCH_RESOURCE.contains(status)) {
            throw new IllegalStateException(
                status == FORBIDDEN
                    ? "it does not trust the old cluster's checkpoint keys"
                    : "it does not support successor notices (status " + status + ")");
          }
          var unused = new Answer.Replaced(SignedNote.parse(good(response))).verify(key, origin);
        });
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Hashing.sha256(text.getBytes(UTF_8)));
  }

  private static Answer answer(HttpResponse<String> response, long oldSize, SignedNote offered) {
    int status = response.statusCode();
    String body = response.body().strip();
    // Some witnesses answer 409 to another root of the same size, with that size or with none.
    boolean isOtherRoot =
        status == CONFLICT
            && oldSize == Checkpoint.parse(offered.text()).size()
            && (body.equals(Long.toString(oldSize)) || body.isEmpty());
    if (isOtherRoot || (status == INCONSISTENT && oldSize > 0)) {
      return new Answer.Inconsistent();
    }
    return switch (status) {
      case CONFLICT -> new Answer.Holds(NoteText.number(body));
      case GONE -> new Answer.Replaced(SignedNote.parse(response.body()));
      case FORBIDDEN, NOT_FOUND -> new Answer.Distrusted(status, body.startsWith(UNKNOWN_CLUSTER));
      case BAD_REQUEST ->
          throw new IllegalStateException(
              "it returned status 400: a witness must accept checkpoints with extension lines,"
                  + " which Sunlight does not; replace it in audit.witnesses");
      default -> new Answer.Cosigned(SignedNote.parseLines(good(response)));
    };
  }

  private static String good(HttpResponse<String> response) {
    int status = response.statusCode();
    if (status == FORBIDDEN || status == NOT_FOUND) {
      throw new IllegalStateException(new Answer.Distrusted(status, false).advice());
    }
    if (status != OK) {
      throw new IllegalStateException("it returned status " + status);
    }
    return response.body();
  }
}
