// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.peer.v1.EpochSecret;
import io.quorumkeep.peer.v1.EpochSecretRequest;
import io.quorumkeep.peer.v1.EpochSecretResponse;
import io.quorumkeep.peer.v1.FirstSecretOffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Gives epoch secrets to other members, over the peer plane.
 *
 * <p>The bytes are the messages of {@code quorumkeep.peer.v1}. Answers and offers are encrypted
 * with a {@link EpochTransferKey} of the member that takes them. That only members get them is the
 * work of the transport. Every copy in plaintext that is made here is wiped here.
 */
public final class EpochSecretTransfer {
  private static final AtomicBoolean REHEARSED = new AtomicBoolean();

  private EpochSecretTransfer() {}

  /** Classes are loaded once per JVM. Uses its own entropy, so that simulations still replay. */
  static synchronized void rehearseOnce() {
    if (!REHEARSED.get()) {
      rehearse(new SystemEntropy());
      REHEARSED.set(true);
    }
  }

  /**
   * Gives a blank secret away and takes it back, in all ways that there are. Java loads hundreds of
   * classes for the first delivery. The GC runs while it does, and would leave copies of a real
   * secret on the heap.
   */
  private static void rehearse(EntropySource entropy) {
    String nowhere = "";
    try (EpochTransferKey key = new EpochTransferKey(entropy);
        EpochSecrets blank = new EpochSecrets()) {
      blank.add(
          EpochSecrets.CANDIDATE, SecretBytes.takeOwnership(new byte[EpochSecrets.SECRET_BYTES]));
      byte[] offer = EpochTransferKey.seal(key.publicKey(), entropy, offer(nowhere, 0, blank));
      readOffer(key.open(offer)).secrets().close();
      List<String> all = List.of(blank.fingerprint(EpochSecrets.CANDIDATE, nowhere));
      byte[] request = request(nowhere, 0, all, key.publicKey());
      accept(answer(request, nowhere, 0, blank, entropy), nowhere, key).close();
    }
  }

  /**
   * The request of a member that lacks secrets.
   *
   * @param lastSeal the last seal of the cluster that this member has applied; 0 for none
   * @param fingerprints of those
   * @param answerKey for the response; empty for one in plaintext
   */
  static byte[] request(
      String clusterId, long lastSeal, Collection<String> fingerprints, byte[] answerKey) {
    return EpochSecretRequest.newBuilder()
        .setClusterId(clusterId)
        .setLastSeal(lastSeal)
        .addAllFingerprints(fingerprints)
        .setAnswerKey(ByteString.copyFrom(answerKey))
        .build()
        .toByteArray();
  }

  /**
   * The response of a node of {@code clusterId} that holds {@code secrets}: those of them that are
   * asked for, maybe none.
   *
   * @param lastSeal the last seal of the cluster that this node has applied; 0 for none
   * @throws EpochTransferException if the request is for another cluster or not a request, or the
   *     other has applied a later seal
   */
  static byte[] answer(
      byte[] request,
      String clusterId,
      long lastSeal,
      EpochSecrets secrets,
      EntropySource entropy) {
    EpochSecretRequest asked = parse(request, EpochSecretRequest.parser());
    if (!asked.getClusterId().equals(clusterId)) {
      throw new EpochTransferException(
          "a node of cluster "
              + asked.getClusterId()
              + " asks cluster "
              + clusterId
              + " for epoch secrets");
    }
    if (asked.getLastSeal() > lastSeal) {
      throw new EpochTransferException(
          "this node has not applied seal "
              + asked.getLastSeal()
              + " yet, so it does not share secrets");
    }
    List<byte[]> copies = new ArrayList<>();
    try {
      EpochSecretResponse.Builder answer = EpochSecretResponse.newBuilder().setClusterId(clusterId);
      for (int epoch : secrets.epochs()) {
        if (asked.getFingerprintsList().contains(secrets.fingerprint(epoch, clusterId))) {
          byte[] copy = secrets.lend(epoch, byte[]::clone);
          copies.add(copy);
          // The log may have named a candidate, and this node not have applied that yet.
          answer.addSecrets(
              EpochSecret.newBuilder()
                  .setEpoch(Math.max(epoch, EpochSecrets.FIRST))
                  .setSecret(UnsafeByteOperations.unsafeWrap(copy)));
        }
      }
      return encrypted(answer.build().toByteArray(), asked.getAnswerKey(), entropy);
    } finally {
      copies.forEach(copy -> Arrays.fill(copy, (byte) 0));
    }
  }

  private static byte[] encrypted(byte[] answer, ByteString key, EntropySource entropy) {
    return key.isEmpty()
        ? answer
        : EpochSecretResponse.newBuilder()
            .setEncrypted(
                UnsafeByteOperations.unsafeWrap(
                    EpochTransferKey.seal(key.toByteArray(), entropy, answer)))
            .build()
            .toByteArray();
  }

  /**
   * The secrets of a response, which is wiped; the caller closes them.
   *
   * @param clusterId the cluster this node belongs to
   * @param key that of the request, or null if it had none
   * @throws EpochTransferException if another cluster answered, or the bytes are not a response
   */
  static EpochSecrets accept(byte[] answer, String clusterId, @Nullable EpochTransferKey key) {
    try {
      EpochSecretResponse response = parse(answer, EpochSecretResponse.parser());
      if (key != null && !response.getEncrypted().isEmpty()) {
        return accept(key.open(response.getEncrypted().toByteArray()), clusterId, null);
      }
      if (!clusterId.equals(response.getClusterId())) {
        throw new EpochTransferException(
            "cluster " + response.getClusterId() + " answered a node of cluster " + clusterId);
      }
      return secretsOf(response.getSecretsList());
    } finally {
      Arrays.fill(answer, (byte) 0);
    }
  }

  /** What a leader says of the secret that a new cluster is to begin with; the caller wipes it. */
  static byte[] offer(String clusterId, long term, EpochSecrets secrets) {
    return secrets.lend(
        EpochSecrets.CANDIDATE,
        secret ->
            FirstSecretOffer.newBuilder()
                .setClusterId(clusterId)
                .setTerm(term)
                .setSecret(UnsafeByteOperations.unsafeWrap(secret))
                .build()
                .toByteArray());
  }

  /**
   * What a leader offered; the caller closes the secrets.
   *
   * @param secrets one, as {@link EpochSecrets#CANDIDATE}
   */
  record Offer(String clusterId, long term, EpochSecrets secrets) {}

  /**
   * Reads an offer, and wipes it.
   *
   * @throws EpochTransferException if the bytes are not an offer
   */
  static Offer readOffer(byte[] offer) {
    try {
      FirstSecretOffer read = parse(offer, FirstSecretOffer.parser());
      EpochSecret secret =
          EpochSecret.newBuilder()
              .setEpoch(EpochSecrets.CANDIDATE)
              .setSecret(read.getSecret())
              .build();
      return new Offer(read.getClusterId(), read.getTerm(), secretsOf(List.of(secret)));
    } finally {
      Arrays.fill(offer, (byte) 0);
    }
  }

  private static EpochSecrets secretsOf(List<EpochSecret> given) {
    if (given.size() > EpochSecrets.MAX_EPOCHS) {
      throw new EpochTransferException("there are " + given.size() + " epoch secrets: too many");
    }
    EpochSecrets secrets = new EpochSecrets();
    try {
      for (EpochSecret each : given) {
        secrets.add(each.getEpoch(), SecretBytes.takeOwnership(each.getSecret().toByteArray()));
      }
      return secrets;
    } catch (IllegalArgumentException | IllegalStateException e) {
      secrets.close();
      throw new EpochTransferException("an epoch secret is malformed or duplicated");
    }
  }

  /** Parses without copying: the secrets in the message are views of {@code bytes}. */
  private static <T> T parse(byte[] bytes, Parser<T> parser) {
    try {
      // A stream over the array itself would copy, because somebody might change the array.
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
      in.enableAliasing(true);
      return parser.parseFrom(in);
    } catch (InvalidProtocolBufferException e) {
      throw new EpochTransferException("not an epoch secrets message");
    }
  }
}
