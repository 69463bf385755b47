// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.api.operations.RequestFieldParser;
import io.quorumkeep.node.api.operations.RequestRejectedException;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyUseKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts and decrypts. What a secret key encrypts has a header ({@link Ciphertext}). What a
 * public key encrypts has none, so that others who hold the public key can do the same without this
 * cluster.
 */
final class EncryptionOperations {
  private static final byte[] NO_NONCE = new byte[EncryptionScheme.NONCE_BYTES];

  private EncryptionOperations() {}

  static byte[] encrypt(
      KeyHandle key, boolean deterministic, byte[] associatedData, byte[] plaintext) {
    EncryptionScheme scheme = scheme(key, deterministic);
    if (!key.algorithm().isSecretKey()) {
      return scheme.encrypt(key.material(), key.nonce(), key.entropy(), associatedData, plaintext);
    }
    byte[] header = Ciphertext.header(key.name(), scheme.number());
    byte[] body =
        scheme.encrypt(
            key.material(),
            deterministic ? NO_NONCE : key.nonce(),
            key.entropy(),
            Ciphertext.bound(header, associatedData),
            plaintext);
    return Ciphertext.bound(header, body);
  }

  private static EncryptionScheme scheme(KeyHandle key, boolean deterministic) {
    for (EncryptionScheme scheme : key.schemes(EncryptionScheme.class)) {
      if (scheme.deterministic() == deterministic) {
        return scheme;
      }
    }
    throw RequestRejectedException.ofField(
        ErrorCatalog.INVALID_ARGUMENT,
        "deterministic",
        "a key of type " + key.label() + " does not support deterministic encryption");
  }

  static byte[] decrypt(KeyHandle key, byte[] associatedData, byte[] ciphertext) {
    if (!key.algorithm().isSecretKey()) {
      return key.scheme(EncryptionScheme.class).decrypt(key.material(), associatedData, ciphertext);
    }
    List<EncryptionScheme> taken = key.schemes(EncryptionScheme.class);
    Ciphertext read = Ciphertext.read(ciphertext);
    EncryptionScheme scheme = SchemeRegistry.encryption(read.scheme());
    if (!read.name().equals(key.name()) || !taken.contains(scheme)) {
      throw new InvalidCryptoInputException();
    }
    return scheme.decrypt(
        key.material(), Ciphertext.bound(read.header(), associatedData), read.body());
  }

  /**
   * The version that a ciphertext was made with.
   *
   * @param asked what the caller says; may be empty if the ciphertext has a header
   */
  static CommandBody.Use use(KeyUseKind kind, String asked, byte[] ciphertext) {
    KeyVersionName name =
        asked.isEmpty()
            ? Ciphertext.read(ciphertext).name()
            : version(RequestFieldParser.keyVersionName(asked), Ciphertext.readOrNull(ciphertext));
    return new CommandBody.Use(name.key(), name.version(), kind, 0, 0);
  }

  /** The version that the header names, if it is one of what the caller named. */
  private static KeyVersionName version(KeyVersionName named, @Nullable Ciphertext read) {
    return read != null
            && read.name().key().equals(named.key())
            && (named.version() == 0 || named.version() == read.name().version())
        ? read.name()
        : named;
  }
}
