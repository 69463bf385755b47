// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * This node's own copy of the epoch secrets, sealed under the root key.
 *
 * <p>It is outside the log, the store, snapshots and backups, has a fixed size and is overwritten
 * in place: a file written beside it and renamed would leave the secrets of a forgotten epoch in
 * free blocks. Flash storage and copy-on-write file systems keep old blocks all the same; encrypt
 * such disks.
 *
 * <p>Two slots hold the same. Writing number n begins with slot n mod 2 and touches the other one
 * only when that is on the disk. So the slot that is written first is always the one that was
 * written last before, the only one that a crash or a failed write can have damaged, and the other
 * one is whole.
 *
 * <p>One process owns the file. Safe from any thread.
 */
public final class EpochFile implements EpochStore {

  private final Path path;
  private final EpochSlotStorage disk;
  private final Seal seal;

  /** Of what is on the disk. The seal is ahead of that until a write has succeeded. */
  private volatile List<String> openers = List.of();

  private final SealMarkerFile lock;
  private @Nullable EpochFileSlot latest;

  /** Takes over what is on {@code disk}, and brings both slots up to date. */
  EpochFile(Path path, EpochSlotStorage disk, Seal seal) throws IOException {
    this.path = path;
    this.disk = disk;
    this.seal = seal;
    this.lock = SealMarkerFile.beside(path);
    this.latest = recover(disk.read());
  }

  /**
   * Opens the file, or makes an empty one, and repairs the slot that a crash left behind. Does not
   * unseal anything.
   *
   * @throws EpochFileException if it is open to others, or whole in neither slot
   */
  public static EpochFile open(Path path, Seal seal) {
    try {
      return new EpochFile(path, FileSlotStorage.open(path), seal);
    } catch (IOException e) {
      throw new EpochFileException("cannot open the epoch file " + path, e);
    }
  }

  /** Zeroizes a corrupt file in place, so that its secrets do not remain in free blocks. */
  public static void wipe(Path path) {
    try {
      FileSlotStorage.wipe(path);
    } catch (IOException e) {
      throw new EpochFileException("cannot overwrite the epoch file " + path, e);
    }
  }

  /** Durably forgets that a seal of the cluster has locked this file, which must not be open. */
  public static void clearSealMarker(Path path) {
    try {
      SealMarkerFile.beside(path).write(0);
    } catch (IOException e) {
      throw new EpochFileException("cannot read the seal marker of " + path, e);
    }
  }

  /** Returns the cluster that an intact slot names, or "" if there is none. Changes nothing. */
  public static String clusterIdOf(Path path) {
    EpochFileSlot slot = newestSlotOf(path);
    return slot == null ? "" : slot.clusterId();
  }

  static @Nullable EpochFileSlot newestSlotOf(Path path) {
    try (InputStream file = Files.newInputStream(path)) {
      EpochFileSlot newest = null;
      for (int i = 0; i < 2; i++) {
        byte[] slot = Arrays.copyOf(file.readNBytes(EpochFileSlot.BYTES), EpochFileSlot.BYTES);
        newest = newer(newest, EpochFileSlot.decode(slot));
      }
      return newest;
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException e) {
      throw new EpochFileException("cannot read the epoch file " + path, e);
    }
  }

  @Override
  public synchronized String clusterId() {
    return latest == null ? "" : latest.clusterId();
  }

  @Override
  public synchronized EpochSecrets load() {
    EpochSecrets secrets = new EpochSecrets();
    if (latest == null) {
      return secrets;
    }
    try (SecretBytes plaintext = seal.unseal(latest.sealed(), associatedData(latest.clusterId()))) {
      plaintext.lend(bytes -> decode(bytes, secrets));
      openers = seal.openers();
      if (seal.isOutdated()) {
        overwrite(latest.clusterId(), secrets, /* without= */ -1);
      }
      return secrets;
    } catch (UnsealException e) {
      secrets.close();
      throw new UnsealException("epoch file " + path + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void store(String clusterId, EpochSecrets secrets) {
    if (!UUID.fromString(clusterId).toString().equals(clusterId)) {
      throw new IllegalArgumentException("a cluster ID must be a lowercase UUID: " + clusterId);
    }
    overwrite(clusterId, secrets, /* without= */ -1);
  }

  /** Forgetting an epoch that is gone already overwrites both slots once more. */
  @Override
  public synchronized void forget(EpochSecrets secrets, int epoch) {
    if (secrets.epochs().equals(List.of(epoch))) {
      throw new IllegalArgumentException(
          "epoch " + epoch + " is the only one and cannot be forgotten");
    }
    overwrite(clusterId(), secrets, epoch);
    secrets.remove(epoch);
  }

  @Override
  public synchronized void rotateRootKey(EpochSecrets secrets) {
    seal.rotate();
    overwrite(clusterId(), secrets, /* without= */ -1);
  }

  @Override
  public synchronized void forgetRootKey() {
    seal.forget();
  }

  @Override
  public List<String> rootKeyProviders() {
    return openers;
  }

  @Override
  public void lock(long order) {
    lock.write(order);
  }

  @Override
  public long lockedBy() {
    return lock.order();
  }

  private void overwrite(String clusterId, EpochSecrets secrets, int without) {
    EpochFileSlot before = latest;
    long generation = before == null ? 1 : before.generation() + 1;
    EpochFileSlot next =
        new EpochFileSlot(generation, clusterId, sealAll(clusterId, secrets, without));
    byte[] bytes = next.encode();
    int first = firstSlotOf(next);
    try {
      disk.write(first, bytes);
      // Even if the rest fails: the next writing must not begin with the slot that is whole now.
      latest = next;
      disk.write(1 - first, bytes);
      openers = seal.openers();
    } catch (IOException e) {
      throw new EpochFileException("cannot overwrite the epoch file " + path, e);
    }
  }

  private static int firstSlotOf(EpochFileSlot slot) {
    return (int) (slot.generation() % 2);
  }

  /**
   * Finds the newest slot that is whole, and writes it to the other one. That is done even if both
   * look the same: after a write that failed, a slot may look whole and not be on the disk.
   *
   * @return null if nothing was ever stored
   */
  private @Nullable EpochFileSlot recover(byte[] content) throws IOException {
    byte[][] slots = {
      Arrays.copyOf(content, EpochFileSlot.BYTES),
      Arrays.copyOfRange(content, EpochFileSlot.BYTES, 2 * EpochFileSlot.BYTES)
    };
    EpochFileSlot newest = newer(EpochFileSlot.decode(slots[0]), EpochFileSlot.decode(slots[1]));
    if (newest == null) {
      // The first writing ends when neither slot is blank any more.
      if (isBlank(slots[0]) || isBlank(slots[1])) {
        return null;
      }
      throw new EpochFileException.Corrupt("the epoch file " + path + " is damaged in both slots");
    }
    byte[] bytes = newest.encode();
    int at = firstSlotOf(newest);
    if (!Arrays.equals(slots[at], bytes)) {
      at = 1 - at;
    }
    byte[] other = slots[1 - at];
    boolean untouched = isBlank(other) || EpochFileSlot.decode(other) != null;
    if (untouched && !Arrays.equals(other, bytes)) {
      // The last writing went no further than this slot, and may not have reached the disk.
      disk.write(at, bytes);
    }
    disk.write(1 - at, bytes);
    return newest;
  }

  private static boolean isBlank(byte[] slot) {
    return Arrays.equals(slot, new byte[EpochFileSlot.BYTES]);
  }

  private static @Nullable EpochFileSlot newer(
      @Nullable EpochFileSlot one, @Nullable EpochFileSlot other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return other.generation() > one.generation() ? other : one;
  }

  private byte[] sealAll(String clusterId, EpochSecrets secrets, int without) {
    try {
      seal.prepare();
      try (SecretBytes secret =
          SecretBytes.takeOwnership(EpochSecretsCodec.encode(secrets, without))) {
        return seal.seal(secret, associatedData(clusterId));
      }
    } catch (UnsealException e) {
      throw new EpochFileException(
          "cannot encrypt the epoch file " + path + ": " + e.getMessage(), e);
    }
  }

  private static boolean decode(byte[] plaintext, EpochSecrets into) {
    if (!EpochSecretsCodec.decode(plaintext, into)) {
      throw new UnsealException("the unsealed bytes are not epoch secrets");
    }
    return true;
  }

  private static byte[] associatedData(String clusterId) {
    return ("quorumkeep epoch file 1 " + clusterId).getBytes(StandardCharsets.US_ASCII);
  }
}
