// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.domain.key.KeyTrait;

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

  /** The same in Vault's format, which leaves out a context that derives no key. */
  byte[] authenticatedByVault(KeyHandle key) {
    boolean isUnbound = context.length != 0 && !key.usages().has(KeyTrait.DERIVED);
    if (isUnbound && associatedData.length == 0 && key.hasFieldConditions()) {
      throw refused(
          "context",
          "Vault's format does not authenticate the context of a key that is not derived, so it"
              + " cannot meet a grant's conditions");
    }
    // Otherwise a ciphertext with a header would decrypt as one of Vault's.
    if (Ciphertext.readOrNull(associatedData) != null) {
      throw new InvalidCryptoInputException();
    }
    return associatedData;
  }

  static RequestRejectedException refused(String field, String why) {
    return RequestRejectedException.ofField(ErrorCatalog.INVALID_ARGUMENT, field, why);
  }
}
