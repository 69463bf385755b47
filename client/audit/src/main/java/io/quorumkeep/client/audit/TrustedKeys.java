// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.signers.MLDSASigner;

/**
 * The keys of clusters and witnesses that somebody trusts. A checkpoint needs a signature of each
 * type for which its cluster has a key here, and one of each witness here.
 *
 * <p>Whatever is not in order is refused with an {@link IllegalArgumentException} that says why.
 */
public record TrustedKeys(List<VerifierKey> keys) {
  public TrustedKeys {
    keys = List.copyOf(keys);
  }

  /** Reads one key from each line, but for empty lines and those that begin with {@code #}. */
  public static TrustedKeys parse(String text) {
    List<VerifierKey> keys = new ArrayList<>();
    List<String> lines = text.lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
          keys.add(VerifierKey.parse(lines.get(i)));
        }
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
      }
    }
    return new TrustedKeys(keys.stream().distinct().toList());
  }

  /** The same without the keys of witnesses. */
  public TrustedKeys ofClusters() {
    return new TrustedKeys(keys.stream().filter(key -> !isOfWitness(key)).toList());
  }

  /** The keys whose signatures count for a note that was {@link #verify(SignedNote) verified}. */
  public List<VerifierKey> signersOf(SignedNote note) {
    return keysFor(Checkpoint.parse(note.text()).origin()).stream()
        .filter(key -> note.signatures().stream().anyMatch(key::isNamedBy))
        .toList();
  }

  /** Whether a cluster has a key here. */
  public boolean knows(String origin) {
    return keys.stream().anyMatch(key -> !isOfWitness(key) && key.name().equals(origin));
  }

  /** Returns what a note says, if all signatures are there and good. */
  public Checkpoint verify(SignedNote note) {
    Checkpoint checkpoint = Checkpoint.parse(note.text());
    requireSigned(note, checkpoint.origin(), "checkpoint");
    return checkpoint;
  }

  /** Returns the checkpoint of a proof, if that is signed and covers the record. */
  public Checkpoint verify(RecordProof proof) {
    Checkpoint checkpoint = verify(proof.note());
    if (!proof.leadsTo(checkpoint)) {
      throw new IllegalArgumentException(
          "the record and its inclusion path do not hash to the signed root");
    }
    return checkpoint;
  }

  /** Returns what a successor notice says, if it has the signatures that a checkpoint needs. */
  public SuccessorNotice verifySuccessor(SignedNote note) {
    SuccessorNotice notice = SuccessorNotice.parse(note.text());
    requireSigned(note, notice.origin(), "notice");
    return notice;
  }

  private void requireSigned(SignedNote note, String origin, String kind) {
    if (!knows(origin)) {
      throw new IllegalArgumentException("no trusted key belongs to " + origin);
    }
    Set<String> needed = new TreeSet<>();
    Set<String> found = new TreeSet<>();
    for (VerifierKey key : keysFor(origin)) {
      String signer = key.signer();
      needed.add(signer);
      for (SignedNote.Line line : note.signatures()) {
        if (key.isNamedBy(line)) {
          if (!verifies(key, note.text(), line.signature())) {
            throw new IllegalArgumentException("the signature of " + signer + " is wrong");
          }
          found.add(signer);
        }
      }
    }
    needed.removeAll(found);
    if (!needed.isEmpty()) {
      throw new IllegalArgumentException(
          "the " + kind + " has no signature by a trusted key of " + String.join(", ", needed));
    }
  }

  private List<VerifierKey> keysFor(String origin) {
    return keys.stream().filter(key -> isOfWitness(key) || key.name().equals(origin)).toList();
  }

  private static boolean isOfWitness(VerifierKey key) {
    return key.type() == VerifierKey.Type.COSIGNATURE;
  }

  private static boolean verifies(VerifierKey key, String text, byte[] signature) {
    if (key.type() != VerifierKey.Type.ML_DSA_65) {
      return key.verifiesEd25519(text, signature);
    }
    byte[] message = text.getBytes(UTF_8);
    MLDSASigner verifier = new MLDSASigner();
    verifier.init(false, new MLDSAPublicKeyParameters(MLDSAParameters.ml_dsa_65, key.publicKey()));
    verifier.update(message, 0, message.length);
    return verifier.verifySignature(signature);
  }
}
