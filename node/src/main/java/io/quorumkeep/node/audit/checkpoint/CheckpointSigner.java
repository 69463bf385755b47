// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.crypto.algorithm.SignatureScheme;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.checkpoint.CheckpointKey;
import io.quorumkeep.node.domain.checkpoint.CheckpointToSign;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.keys.material.ExpandedKeyCache;
import io.quorumkeep.node.keys.material.KeyMaterialService;
import io.quorumkeep.node.keys.material.KeyUseResult;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.store.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Signs the checkpoints that the log has allowed, and tells the public keys for them. */
public final class CheckpointSigner {
  private static final int LISTED_VERSIONS = 32;

  /** A witness may not have been given the newest keys yet. */
  private static final int NOTICE_VERSIONS = 8;

  private final KeyMaterialService materials;
  private final ExpandedKeyCache expanded;
  private final StateReader state;
  private final EntropySource entropy;

  public CheckpointSigner(KeyMaterialService materials, StateReader state, EntropySource entropy) {
    this.materials = materials;
    this.expanded = new ExpandedKeyCache(materials);
    this.state = state;
    this.entropy = entropy;
  }

  /** The command that asks the log, with material for the keys that do not exist yet. */
  public CommandBody.SignCheckpoint request() {
    return new CommandBody.SignCheckpoint(
        materialIfMissing(CheckpointKey.ED25519), materialIfMissing(CheckpointKey.ML_DSA));
  }

  /**
   * Signs a checkpoint.
   *
   * @throws RequestFailedException if a key does not open here
   */
  public SignedNote sign(Checkpoint checkpoint, List<CheckpointToSign.Signer> signers) {
    return sign(checkpoint.origin(), checkpoint.text(), signers);
  }

  /**
   * Signs a notice for a restore. It has no signatures if the cluster never had checkpoint keys.
   */
  public SignedNote sign(SuccessorNotice notice) {
    return sign(notice.origin(), notice.text(), newestSigners(NOTICE_VERSIONS));
  }

  private SignedNote sign(String origin, String text, List<CheckpointToSign.Signer> signers) {
    List<SignedNote.Line> lines = new ArrayList<>();
    for (CheckpointToSign.Signer signer : signers) {
      SignatureScheme scheme =
          SchemeRegistry.forKey(SignatureScheme.class, signer.kind().algorithm().label()).get(0);
      byte[] signature = lend(signer, key -> scheme.sign(key, entropy, text.getBytes(UTF_8)));
      int id = verifierKey(origin, signer).id();
      lines.add(new SignedNote.Line(origin, id, signature));
    }
    return new SignedNote(text, lines);
  }

  /** The last versions of both keys, the newest first, without those that are compromised. */
  public List<ListedKey> verifierKeys(String origin) {
    return newestSigners(LISTED_VERSIONS).stream()
        .map(signer -> new ListedKey(verifierKey(origin, signer), signer.version().imported()))
        .toList();
  }

  /** A public key, and whether a caller chose its private key. */
  public record ListedKey(VerifierKey key, boolean isImported) {}

  private List<CheckpointToSign.Signer> newestSigners(int versions) {
    List<CheckpointToSign.Signer> signers = new ArrayList<>();
    for (CheckpointKey kind : CheckpointKey.values()) {
      Key key = state.key(kind.keyName());
      if (key == null) {
        continue;
      }
      for (KeyVersion version : state.newestVersions(key, versions)) {
        if (version.state() != KeyState.COMPROMISED) {
          signers.add(new CheckpointToSign.Signer(kind, key, version));
        }
      }
    }
    return signers;
  }

  private VerifierKey verifierKey(String origin, CheckpointToSign.Signer signer) {
    byte[] der = lend(signer, material -> expanded.publicKey(use(signer), () -> material));
    return VerifierKey.ofDer(
        origin,
        signer.kind() == CheckpointKey.ED25519
            ? VerifierKey.Type.ED25519
            : VerifierKey.Type.ML_DSA_65,
        der);
  }

  private byte[] lend(
      CheckpointToSign.Signer signer, Function<SecretBytes, byte @Nullable []> borrower) {
    materials.requireTested(signer.kind().algorithm());
    return materials.use(() -> {
      try (SecretBytes material = materials.openOrNull(use(signer))) {
        if (material == null) {
          throw new RequestFailedException(materials.unopened(signer.version()));
        }
        return Objects.requireNonNull(borrower.apply(material));
      }
    });
  }

  private static KeyUseResult.Allowed use(CheckpointToSign.Signer signer) {
    return new KeyUseResult.Allowed(0, signer.key(), signer.version());
  }

  private @Nullable WrappedMaterial materialIfMissing(CheckpointKey kind) {
    return state.key(kind.keyName()) != null
        ? null
        : materials.generate(kind.keyName(), 1, kind.algorithm(), CheckpointKey.usages());
  }
}
