// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.MerkleProofs;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.node.audit.witness.WitnessClient;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A witness in memory that follows the protocol, and trusts every cluster. */
final class InMemoryWitness implements WitnessClient {
  private final KeyPair pair = newPair();
  private final VerifierKey key =
      VerifierKey.ofDer(
          "witness.test", VerifierKey.Type.COSIGNATURE, pair.getPublic().getEncoded());
  private Optional<SignedNote> last = Optional.empty();
  private volatile boolean reachable = true;

  void reachable(boolean is) {
    reachable = is;
  }

  /** The last record that it knows of; 0 before the first checkpoint. */
  synchronized long sequence() {
    return last.map(note -> Checkpoint.parse(note.text()).sequence()).orElse(0L);
  }

  @Override
  public VerifierKey key() {
    return key;
  }

  @Override
  public synchronized CompletableFuture<Optional<SignedNote>> last(String origin) {
    return reachable ? CompletableFuture.completedFuture(last) : failed("it is down");
  }

  @Override
  public synchronized CompletableFuture<Answer> add(
      long oldSize, List<byte[]> proof, SignedNote note) {
    Optional<Checkpoint> held = last.map(known -> Checkpoint.parse(known.text()));
    long size = held.map(Checkpoint::size).orElse(0L);
    Checkpoint next = Checkpoint.parse(note.text());
    if (!reachable) {
      return failed("it is down");
    }
    if (oldSize != size) {
      return CompletableFuture.completedFuture(new Answer.Holds(size));
    }
    byte[] root = held.map(Checkpoint::root).orElse(new byte[0]);
    if (!MerkleProofs.isExtension(size, root, next.size(), next.root(), proof)) {
      return CompletableFuture.completedFuture(new Answer.Inconsistent());
    }
    List<SignedNote.Line> lines = List.of(cosign(note.text()));
    last =
        Optional.of(
            new SignedNote(
                    note.text(),
                    note.signatures().stream().filter(line -> !key.isNamedBy(line)).toList())
                .and(lines));
    return CompletableFuture.completedFuture(new Answer.Cosigned(lines));
  }

  private SignedNote.Line cosign(String text) {
    try {
      Signature signer = Signature.getInstance("Ed25519");
      signer.initSign(pair.getPrivate());
      signer.update(VerifierKey.cosigned(text, 1));
      byte[] signature = ByteBuffer.allocate(72).putLong(1).put(signer.sign()).array();
      return new SignedNote.Line(key.name(), key.id(), signature);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static <T> CompletableFuture<T> failed(String why) {
    return CompletableFuture.failedFuture(new IllegalStateException(why));
  }

  private static KeyPair newPair() {
    try {
      return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
