// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.NoteText;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.ReferenceTree;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.common.Hashing;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.signers.MLDSASigner;

/**
 * Signs checkpoints of a trail, as a cluster does. The tree begins with record 3.
 *
 * @param keyVersion with the origin, it decides the keys
 */
public record SignedTrail(String origin, int keyVersion, List<ClaimedRecord> records) {
  private static final int BEFORE_TREE = 2;

  /** Forty records. */
  public static SignedTrail honest() {
    return new SignedTrail(Checkpoint.originOf(AuditTrails.CLUSTER), 1, AuditTrails.trail(40));
  }

  /** The same cluster with the same keys, which tells another past. */
  public SignedTrail forked() {
    return new SignedTrail(origin, keyVersion, AuditTrails.forgedTrail(records.size()));
  }

  public SignedTrail rotated() {
    return new SignedTrail(origin, keyVersion + 1, records);
  }

  /** A file of trusted keys. */
  public String keys() {
    return ed25519Key() + "\n" + mlDsaKey() + "\n";
  }

  public Checkpoint checkpoint(int size) {
    int sequence = BEFORE_TREE + size;
    return new Checkpoint(
        origin,
        size,
        tree(size).root(),
        sequence,
        head(sequence),
        Hashing.sha256(head(sequence)),
        Instant.parse("2030-01-01T00:00:00Z").plusSeconds(size));
  }

  public SignedNote note(int size) {
    return sign(checkpoint(size));
  }

  public SignedNote sign(Checkpoint checkpoint) {
    return sign(checkpoint.text());
  }

  public SignedNote sign(String text) {
    Signer ed25519 = new Ed25519Signer();
    ed25519.init(true, ed25519());
    Signer mlDsa = new MLDSASigner();
    mlDsa.init(true, mlDsa());
    return new SignedNote(
        text, List.of(line(ed25519Key(), ed25519, text), line(mlDsaKey(), mlDsa, text)));
  }

  public RecordProof proof(int sequence, int size) {
    int index = sequence - BEFORE_TREE - 1;
    return new RecordProof(
        head(sequence - 1),
        records.get(sequence - 1).record().getCanonical().toByteArray(),
        index,
        tree(size).path(index),
        note(size));
  }

  /** What a cluster sends to a witness. */
  public String offer(int oldSize, int size) {
    String proof = NoteText.lines(tree(size).consistency(oldSize));
    return "old " + oldSize + "\n" + proof + "\n" + note(size);
  }

  private ReferenceTree tree(int size) {
    return new ReferenceTree(
        records.subList(BEFORE_TREE, BEFORE_TREE + size).stream()
            .map(claimed -> claimed.record().getChainHead().toByteArray())
            .toList());
  }

  private byte[] head(int sequence) {
    return records.get(sequence - 1).record().getChainHead().toByteArray();
  }

  private byte[] seed() {
    return Hashing.sha256((origin + keyVersion).getBytes(UTF_8));
  }

  private Ed25519PrivateKeyParameters ed25519() {
    return new Ed25519PrivateKeyParameters(seed());
  }

  private MLDSAPrivateKeyParameters mlDsa() {
    return new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_65, seed());
  }

  private VerifierKey ed25519Key() {
    return new VerifierKey(
        origin, VerifierKey.Type.ED25519, ed25519().generatePublicKey().getEncoded());
  }

  private VerifierKey mlDsaKey() {
    return new VerifierKey(origin, VerifierKey.Type.ML_DSA_65, mlDsa().getPublicKey());
  }

  private static SignedNote.Line line(VerifierKey key, Signer signer, String text) {
    byte[] message = text.getBytes(UTF_8);
    signer.update(message, 0, message.length);
    try {
      return new SignedNote.Line(key.name(), key.id(), signer.generateSignature());
    } catch (CryptoException e) {
      throw new IllegalStateException("cannot sign", e);
    }
  }
}
