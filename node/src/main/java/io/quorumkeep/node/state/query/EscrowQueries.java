// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import io.quorumkeep.backup.RecoveryKeyName;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.crypto.MalformedEscrowException;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.key.Archive;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.StoredEscrowCopy;
import io.quorumkeep.node.domain.offsite.RecoveryKeys;
import io.quorumkeep.node.state.query.StateQueries.Answer;
import io.quorumkeep.node.state.store.EscrowReader;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.StateReader;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads of the archive, of whoever was authorized before. */
public final class EscrowQueries {
  private static final Rejection NO_IMAGE =
      new Rejection(
          RejectionReason.IMAGE_NOT_FOUND, "the version has no escrow copy in the archive");

  private final StateReader state;
  private final EscrowReader images;
  private final EscrowSealer sealer;

  public EscrowQueries(KeyValueStore store, EscrowSealer sealer) {
    this.state = new StateReader(store);
    this.images = new EscrowReader(store);
    this.sealer = sealer;
  }

  /**
   * What came of looking at an escrow copy.
   *
   * @param intact whether the escrow copy has the digest on record and is an envelope
   * @param recipients those of the escrow copy, if it is an envelope, and those that it leaves out
   */
  public record Verification(StoredEscrowCopy image, boolean intact, List<Recipient> recipients) {
    public Verification {
      recipients = List.copyOf(recipients);
    }
  }

  /** As {@link EscrowSealer.Recipient}. */
  public record Recipient(
      String issuer, String serialNumber, boolean inImage, boolean configured) {}

  /**
   * Checks an escrow copy as this node has it.
   *
   * @param opener returns its CMS object, or null if it is damaged
   */
  public Answer<Verification> verify(
      KeyVersionName name, Function<StoredEscrowCopy, byte @Nullable []> opener) {
    Answer<StoredEscrowCopy> found = image(name);
    StoredEscrowCopy image = found.value();
    Rejection rejection = found.rejection();
    return image == null || rejection != null
        ? Answer.refused(rejection == null ? NO_IMAGE : rejection)
        : Answer.of(verified(image, opener.apply(image)));
  }

  /**
   * Escrow copies of a namespace, or of one key in it, by key and version.
   *
   * @param key null for all keys of the namespace
   * @param after the version after which to begin; null for the first
   */
  public List<StoredEscrowCopy> list(
      String namespace,
      @Nullable KeyName key,
      @Nullable KeyVersionName after,
      int limit,
      Visibility visibility) {
    return images.images(
        new EscrowReader.Range(namespace, key == null ? "" : key.key(), after),
        limit,
        name -> visibility.sees(Permission.READ_ARCHIVE, name));
  }

  /** The escrow copy of a version. */
  public Answer<StoredEscrowCopy> image(KeyVersionName name) {
    StoredEscrowCopy image = images.image(name.key(), name.version());
    if (image != null) {
      return Answer.of(image);
    }
    if (state.key(name.key()) == null) {
      return Answer.refused(new Rejection(RejectionReason.KEY_NOT_FOUND, "no key has this name"));
    }
    return Answer.refused(
        state.version(name.key(), name.version()) == null
            ? new Rejection(RejectionReason.KEY_VERSION_NOT_FOUND, "the key has no such version")
            : NO_IMAGE);
  }

  private Verification verified(StoredEscrowCopy stored, byte @Nullable [] content) {
    if (content == null) {
      return new Verification(stored, false, List.of());
    }
    KeyVersion version = state.version(stored.name(), stored.version());
    Archive archive = version == null ? null : version.archive();
    boolean onRecord =
        archive != null && archive.image().equals(new Digest(Hashing.sha256(content)));
    try {
      return new Verification(stored, onRecord, recipients(content, stored.archivedAt()));
    } catch (MalformedEscrowException e) {
      // That is what was asked: no envelope, so nobody opens it.
      return new Verification(stored, false, List.of());
    }
  }

  private List<Recipient> recipients(byte[] content, Instant made) {
    RecoveryKeys keys = state.offsite().recoveryKeys();
    return sealer.recipients(content).stream()
        .map(found ->
            new Recipient(
                found.issuer(),
                found.serialNumber(),
                found.inImage(),
                found.configured()
                    && !(found.inImage()
                        && sealer.names().stream()
                            .anyMatch(name ->
                                RecoveryKeyName.hasSerial(name, found.serialNumber())
                                    && keys.wasReusedSince(name, made)))))
        .toList();
  }
}
