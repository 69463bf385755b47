// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.OffHeapSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.UnwrapException;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The seal that opens when enough people enter their shares of an unseal key. Sealing needs nobody,
 * because it is done with the public half.
 *
 * <p>Shares that were entered are kept off the heap until they are enough, or {@link #forget}. They
 * can only be tried together: one share tells neither its owner nor anybody else whether it is
 * true.
 */
public final class ShamirSeal implements Seal {
  private final Supplier<UnsealKey> source;
  private final UnsealKey.Tools tools;
  private final SortedMap<Integer, OffHeapSecret> entered = new TreeMap<>();
  private volatile UnsealKey key;
  private volatile Predicate<String> isRetired = fingerprint -> false;
  private @Nullable OffHeapSecret seed;

  /**
   * Takes the shares of a key.
   *
   * @param source where the key is read, now and at each {@link #rotate}
   */
  public ShamirSeal(Supplier<UnsealKey> source, UnsealKey.Tools tools) {
    this.source = source;
    this.tools = tools;
    this.key = source.get();
  }

  public UnsealKey key() {
    return key;
  }

  /** From now on, nothing is sealed for a key whose fingerprint passes this test. */
  public void refuse(Predicate<String> retired) {
    isRetired = retired;
  }

  /** Throws {@link UnsealException} if the key is retired. */
  public void requireTrusted() {
    var unused = unlessRetired(key);
  }

  private UnsealKey unlessRetired(UnsealKey wanted) {
    if (isRetired.test(wanted.fingerprint())) {
      throw new UnsealException(
          "the unseal key " + wanted.name() + " is retired; install the current one");
    }
    return wanted;
  }

  /** The numbers of the shares that were entered and are not forgotten. */
  public synchronized List<Integer> entered() {
    return List.copyOf(entered.keySet());
  }

  /**
   * Takes one share.
   *
   * @param text is wiped
   * @return its number
   * @throws UnsealException if it is no share of this key, or if it is the last that was missing
   *     and they do not fit together. Then all are forgotten
   */
  public synchronized int enter(byte[] text) {
    UnsealShare share;
    try {
      share = UnsealShare.decode(text);
    } finally {
      Arrays.fill(text, (byte) 0);
    }
    if (!share.isOf(key)) {
      share.close();
      throw new UnsealException(
          "this share does not belong to the unseal key " + key.name() + ", which is in use here");
    }
    OffHeapSecret before = entered.put(share.index(), share.value());
    if (before != null) {
      before.close();
    }
    if (entered.size() >= key.threshold() && seed == null) {
      join();
    }
    return share.index();
  }

  /** Whether the shares that were entered open what is sealed. */
  public synchronized boolean isComplete() {
    return seed != null;
  }

  /**
   * Divides the same key again, after enough shares were entered.
   *
   * @param receiver is lent the text of each new share, in their order; it is wiped afterwards
   * @throws UnsealException if there are too few shares
   */
  public synchronized UnsealKey divide(int threshold, int shares, Consumer<byte[]> receiver) {
    OffHeapSecret known = seed;
    if (known == null) {
      throw new UnsealException(missing());
    }
    UnsealKey next = new UnsealKey(threshold, shares, key.publicKey());
    return known.lend(bytes -> {
      next.divide(bytes, tools.sharing(), receiver);
      return next;
    });
  }

  private String missing() {
    return (key.threshold() - entered.size()) + " more shares are required";
  }

  /** Forgets the shares that were entered. */
  @Override
  public synchronized void forget() {
    entered.values().forEach(OffHeapSecret::close);
    entered.clear();
    if (seed != null) {
      seed.close();
      seed = null;
    }
  }

  @Override
  public synchronized void rotate() {
    UnsealKey next = unlessRetired(source.get());
    if (!next.equals(key)) {
      forget();
      key = next;
    }
  }

  private void join() {
    SortedMap<Integer, byte[]> values = new TreeMap<>();
    entered.forEach((index, value) -> values.put(index, value.lend(byte[]::clone)));
    SecretBytes joined = tools.sharing().join(values);
    values.values().forEach(value -> Arrays.fill(value, (byte) 0));
    boolean fits =
        joined.lend(bytes -> Arrays.equals(tools.box().publicKey(bytes), key.publicKey()));
    if (!fits) {
      joined.close();
      forget();
      throw new UnsealException(
          "the shares do not match, so at least one is wrong: enter all of them again");
    }
    seed = OffHeapSecret.take(joined);
  }

  @Override
  public byte[] seal(SecretBytes plaintext, byte[] associatedData) {
    return tools.box().seal(unlessRetired(key).publicKey(), plaintext, associatedData);
  }

  @Override
  public synchronized SecretBytes unseal(byte[] sealed, byte[] associatedData) {
    if (seed == null) {
      throw new UnsealException(missing());
    }
    try {
      return seed.lend(bytes -> tools.box().open(bytes, sealed, associatedData));
    } catch (UnwrapException e) {
      throw new UnsealException("wrong unseal key, or the bytes were changed", e);
    }
  }

  @Override
  public void close() {
    forget();
  }

  @Override
  public String toString() {
    return "ShamirSeal(" + key + ", redacted)";
  }
}
