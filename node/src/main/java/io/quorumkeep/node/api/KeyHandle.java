// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.MacSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.DerivedKeys;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyTrait;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.keys.material.KeyUseResult;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A handle to a key version, shared by the items that count as one use of it. Its material is
 * opened when it is needed, and zeroized afterwards: to verify a signature, for example, no private
 * key is opened.
 */
final class KeyHandle implements AutoCloseable {
  private final KeyUseResult.Allowed use;
  private final CommandBody.Use asked;
  private final boolean isMacSecret;
  private final KeyVersionName name;
  private final String fullName;
  private final KeyHandleProvider keys;
  private final NonceSource nonces;
  private int item;
  private List<?> wanted = List.of();
  private @Nullable PlaintextKey open;
  private @Nullable PlaintextKey expanded;
  private @Nullable PlaintextKey derived;

  KeyHandle(
      KeyUseResult.Allowed use, CommandBody.Use asked, KeyHandleProvider keys, NonceSource nonces) {
    this.use = use;
    this.asked = asked;
    this.isMacSecret =
        use.key().usages().has(KeyTrait.MAC_SECRET)
            && (asked.kind().isMac() || asked.variant() == KeyUseVariant.MAC_SECRET);
    this.name = new KeyVersionName(use.key().name(), use.version().number());
    this.fullName = name.toString();
    this.keys = keys;
    this.nonces = nonces;
  }

  /**
   * Makes nonces that never come twice: the number of an audit record is given once in the life of
   * a cluster, and items that share a record have numbers among themselves. Four bytes of the
   * cluster's id keep those of a cluster that was restored from a backup apart from those of the
   * original.
   *
   * @param clusterId the random end of the cluster's id
   */
  record NonceSource(int clusterId) {
    private static final int ITEM_SHIFT = Long.SIZE - Byte.SIZE;

    static NonceSource of(String clusterId) {
      String end = clusterId.substring(clusterId.length() - 2 * Integer.BYTES);
      return new NonceSource(Integer.parseUnsignedInt(end, 16));
    }

    /**
     * The nonce of one item.
     *
     * @param sequence the number of the audit record, which has seven bytes
     * @param number of the item among those that share the record, which has the byte before them
     */
    byte[] nonce(long sequence, int number) {
      if (sequence >>> ITEM_SHIFT != 0 || number >>> Byte.SIZE != 0) {
        throw new IllegalStateException("item " + number + " of record " + sequence);
      }
      return ByteBuffer.allocate(EncryptionScheme.NONCE_BYTES)
          .putInt(clusterId)
          .putLong((long) number << ITEM_SHIFT | sequence)
          .array();
    }
  }

  /** Another item has its turn. Its number among those that share the use is part of its nonce. */
  void beginItem(int number) {
    item = number;
    wanted = List.of();
  }

  /** The caller takes only the schemes of these names; all if there are none. */
  void limitTo(List<?> schemeNames) {
    wanted = schemeNames;
  }

  /** The usual way to do something with a key of this kind, among those that the caller takes. */
  <T extends Scheme> T scheme(Class<T> purpose) {
    return schemes(purpose).get(0);
  }

  /** The ways to do something that the caller takes, the usual one first. There is at least one. */
  <T extends Scheme> List<T> schemes(Class<T> purpose) {
    List<T> all = SchemeRegistry.forKey(purpose, label());
    if (asked.kind() == KeyUseKind.SIGN
        && variant() != KeyUseVariant.PKCS1
        && algorithm().withPkcs1() != null) {
      // The log has not judged this padding.
      all = all.stream().filter(each -> !SigningOperations.isPkcs1(each.name())).toList();
    }
    List<T> taken =
        wanted.isEmpty() ? all : all.stream().filter(each -> wanted.contains(each.name())).toList();
    if (taken.isEmpty()) {
      throw RequestRejectedException.of(
          ErrorCatalog.KEY_USAGE_FORBIDS,
          all.isEmpty()
              ? "the cluster cannot do this with a key of type " + label()
              : ("a key of type " + label() + " supports this only with ")
                  + all.stream().map(Scheme::name).collect(Collectors.joining(", ")));
    }
    return taken;
  }

  int featureLevel() {
    return keys.featureLevel();
  }

  KeyUsages usages() {
    return use.key().usages();
  }

  KeyVersionName name() {
    return name;
  }

  Instant createdAt() {
    return use.version().createdAt();
  }

  /** The name as a text. */
  String fullName() {
    return fullName;
  }

  KeyAlgorithm algorithm() {
    return use.key().algorithm();
  }

  /** The type of the secret that this use gets. */
  String label() {
    return isMacSecret ? MacSecret.KEY_TYPE : algorithm().label();
  }

  KeyUseVariant variant() {
    return asked.variant();
  }

  boolean isImported() {
    return use.version().imported();
  }

  boolean readsVaultFormat() {
    return asked.variant().readsVaultFormat(use.key(), use.version());
  }

  boolean hasCompactCiphertexts() {
    return use.key().attributes().compactCiphertexts() || usages().has(KeyTrait.CONVERGENT);
  }

  /** Whether a grant asks for fields in the associated data of this use. */
  boolean hasFieldConditions() {
    return asked.fieldsMet() != null;
  }

  /**
   * The key for a context, which lives until the next item; null if this key is not derived.
   *
   * @throws RequestRejectedException if it is, and the context is empty
   */
  @Nullable PlaintextKey derived(byte[] context) {
    if (!usages().has(KeyTrait.DERIVED)) {
      return null;
    }
    if (context.length == 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "context",
          "missing 'context' for key derivation: this key is derived, so each request needs one");
    }
    closeDerived();
    derived = new PlaintextKey(label(), DerivedKeys.material(open(), context), entropy());
    return derived;
  }

  private void closeDerived() {
    if (derived != null) {
      derived.close();
    }
  }

  /** The number of the audit record of the use. */
  long sequence() {
    return use.sequence();
  }

  /** The lease that the use was granted, if it asked for one. */
  Optional<Duration> lease() {
    return Optional.ofNullable(use.lease());
  }

  /** The key itself. */
  PlaintextKey open() {
    if (open == null) {
      open = keys.open(use, isMacSecret);
    }
    return open;
  }

  SecretBytes material() {
    return open().material();
  }

  /** The private key in the form that takes the least time to use. */
  SecretBytes privateKey() {
    if (expanded == null) {
      SecretBytes found = keys.expanded().privateKey(use, this::material);
      expanded = found == null ? open() : new PlaintextKey(label(), found, entropy());
    }
    return expanded.material();
  }

  EntropySource entropy() {
    return keys.entropy();
  }

  byte[] nonce() {
    return nonces.nonce(sequence(), item);
  }

  /** The public key; a secret key has none, and the request is refused. */
  byte[] publicKey() {
    byte[] publicKey = keys.expanded().publicKey(use, this::material);
    if (publicKey == null) {
      throw RequestRejectedException.of(
          ErrorCatalog.KEY_USAGE_FORBIDS, "a key of type " + label() + " has no public key");
    }
    return publicKey;
  }

  @Override
  public void close() {
    closeDerived();
    if (open != null) {
      open.close();
    }
    if (expanded != null) {
      expanded.close();
    }
  }
}
