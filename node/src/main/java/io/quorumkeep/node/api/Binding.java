// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.domain.key.KeyTrait;
import java.util.function.UnaryOperator;

/** What a ciphertext is bound to beside its key version. It decrypts only with the same values. */
record Binding(byte[] associatedData, byte[] context) {

  static Binding of(ByteString associatedData, ByteString context) {
    return new Binding(associatedData.toByteArray(), context.toByteArray());
  }

  /** The key for the cipher: the one derived for the context, or else the version's own. */
  SecretBytes material(KeyHandle key) {
    PlaintextKey derived = key.derived(context);
    return derived == null ? key.material() : derived.material();
  }

  /**
   * The caller's data that the cipher authenticates. A context that derives no key counts as that.
   */
  byte[] authenticated(KeyHandle key) {
    if (context.length == 0 || key.usages().has(KeyTrait.DERIVED)) {
      return associatedData;
    }
    if (associatedData.length != 0) {
      throw refused(
          "context",
          "the key is not derived, so \"context\" counts as associated data: give only one of the"
              + " two");
    }
    return context;
  }

  /** The same for a new ciphertext in Vault's format. */
  byte[] authenticatedWithoutHeader(KeyHandle key) {
    return Feature.BOUND_VAULT_CONTEXT.isEnabledAt(key.featureLevel())
        ? unlessHeader(authenticated(key))
        : authenticatedByVault(key);
  }

  /**
   * Decrypts a ciphertext in Vault's format. One from Vault, or from an earlier feature level, is
   * not bound to a context that derives no key.
   */
  byte[] decryptWithoutHeader(KeyHandle key, UnaryOperator<byte[]> decrypt) {
    if (!hasPlainContext(key) || associatedData.length != 0) {
      return decrypt.apply(authenticatedByVault(key));
    }
    try {
      return decrypt.apply(unlessHeader(context));
    } catch (InvalidCryptoInputException notBound) {
      return decrypt.apply(authenticatedByVault(key));
    }
  }

  private boolean hasPlainContext(KeyHandle key) {
    return context.length != 0 && !key.usages().has(KeyTrait.DERIVED);
  }

  /** What Vault authenticates: it leaves out a context that derives no key. */
  private byte[] authenticatedByVault(KeyHandle key) {
    if (hasPlainContext(key) && associatedData.length == 0 && key.hasFieldConditions()) {
      throw refused(
          "context",
          "Vault's format does not authenticate the context of a key that is not derived, so it"
              + " cannot meet a grant's conditions");
    }
    return unlessHeader(associatedData);
  }

  /** Otherwise a ciphertext with a header would decrypt as one of Vault's. */
  private static byte[] unlessHeader(byte[] data) {
    if (Ciphertext.readOrNull(data) != null) {
      throw new InvalidCryptoInputException();
    }
    return data;
  }

  static RequestRejectedException refused(String field, String why) {
    return RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, why);
  }
}
