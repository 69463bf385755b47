// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.digest;

import io.quorumkeep.common.Feature;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.StateReader;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.raft.ReplicaFaultException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An incremental hash of a set of rows: the sum of their 2048-bit hashes, modulo 2^2048. This is
 * AdHash (Bellare and Micciancio, 1997). Not thread-safe.
 *
 * <p>The width resists forgery. With XOR, Gaussian elimination finds rows that cancel a change.
 * With a sum of n bits, Wagner's generalized birthday attack takes about 2^(2 sqrt n) steps: 2^32
 * for 256 bits, and 2^90 here. The hash has no key, because sealed nodes apply the log too.
 */
public final class RowDigest {
  private static final int BYTES = 256;
  private static final int BLOCK_BYTES = 64;
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final MessageDigest sha512 = newSha512();
  private final byte[] sum = new byte[BYTES];
  private final byte[] hash = new byte[BYTES];
  private final byte[] header = new byte[1 + Integer.BYTES];

  /** Adds a row, if the digest covers it. */
  public void add(Table table, byte[] key, byte[] value) {
    if (CoveredRows.includes(table, key)) {
      add(1, hash(table, key, value));
    }
  }

  void add(RowDigest other) {
    add(1, other.sum);
  }

  /** Removes a covered row. */
  void remove(Table table, byte[] key, byte[] value) {
    add(-1, hash(table, key, value));
  }

  private void add(long sign, byte[] number) {
    long carry = 0;
    for (int at = BYTES - Integer.BYTES; at >= 0; at -= Integer.BYTES) {
      carry += Integer.toUnsignedLong((int) INTS.get(sum, at));
      carry += sign * Integer.toUnsignedLong((int) INTS.get(number, at));
      INTS.set(sum, at, (int) carry);
      carry >>= Integer.SIZE;
    }
  }

  /** The short form, which nodes compare. */
  Digest fingerprint() {
    return new Digest(Hashing.sha256(encode()));
  }

  void write(KeyValueStore.Batch batch) {
    batch.put(Table.CLUSTER, RowKeys.rowDigest(), encode());
  }

  /**
   * Compares this digest, which was computed from all rows of a store, with the stored one.
   *
   * @param subject what the rows are, such as "the snapshot"
   * @throws ReplicaFaultException if they differ
   */
  public void requireStoredIn(RowReader rows, String subject) {
    if (isExpectedIn(rows) && !Arrays.equals(stored(rows), encode())) {
      throw mismatch(subject);
    }
  }

  /** Replaces the stored digest after rows were deliberately written outside the log. */
  public static void rewrite(KeyValueStore store) {
    if (isExpectedIn(store)) {
      RowDigest digest = new RowDigestScan(store).finish();
      try (KeyValueStore.Batch batch = store.begin()) {
        digest.write(batch);
        batch.commit();
      }
    }
  }

  /**
   * Checks rows that nobody is writing against their stored digest, if their level has one.
   *
   * @throws ReplicaFaultException if they differ
   */
  public static void verify(RowReader rows, String subject) {
    if (isExpectedIn(rows)) {
      new RowDigestScan(rows).finish().requireStoredIn(rows, subject);
    }
  }

  /** Neither removing the digest nor lowering the stored level turns the check off. */
  static boolean isExpectedIn(RowReader rows) {
    return stored(rows) != null
        || Feature.STORED_ROW_DIGEST.isEnabledAt(new StateReader(rows).features().featureLevel());
  }

  static ReplicaFaultException mismatch(String subject) {
    return new ReplicaFaultException(
        ReplicaFaultException.Kind.DIVERGED,
        subject + " does not match its row digest: rows were changed outside the log");
  }

  private static byte @Nullable [] stored(RowReader rows) {
    return rows.get(Table.CLUSTER, RowKeys.rowDigest());
  }

  private byte[] encode() {
    return sum.clone();
  }

  /**
   * Hashes the row once, and expands the result. No table has the number 0. The next call
   * overwrites the result.
   */
  private byte[] hash(Table table, byte[] key, byte[] value) {
    header[0] = (byte) table.number();
    INTS.set(header, 1, key.length);
    sha512.update(header);
    sha512.update(key);
    sha512.update(value);
    try {
      sha512.digest(hash, 0, BLOCK_BYTES);
      for (int at = BLOCK_BYTES; at < BYTES; at += BLOCK_BYTES) {
        sha512.update((byte) 0);
        sha512.update(hash, at - BLOCK_BYTES, BLOCK_BYTES);
        sha512.digest(hash, at, BLOCK_BYTES);
      }
    } catch (DigestException e) {
      throw new IllegalStateException("SHA-512 has " + BLOCK_BYTES + " bytes", e);
    }
    return hash;
  }

  private static MessageDigest newSha512() {
    try {
      return MessageDigest.getInstance("SHA-512");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JVM does not support SHA-512", e);
    }
  }
}
