// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.bc.KeyPairFormat;
import org.jspecify.annotations.Nullable;

/** Key pairs on curves, and post-quantum ones. */
record KeyPairKind(String label, KeyPairFormat format) implements KeyKind {
  @Override
  public SecretBytes generate(EntropySource entropy) {
    return SecretBytes.takeOwnership(format.generate(entropy));
  }

  @Override
  public void check(SecretBytes material) {
    material.lend(pkcs8 -> {
      format.check(pkcs8);
      return true;
    });
  }

  @Override
  public SecretBytes portable(SecretBytes material) {
    return SecretBytes.takeOwnership(material.lend(format::withoutPublicKey));
  }

  @Override
  public @Nullable SecretBytes expand(SecretBytes material) {
    byte[] expanded = material.lend(format::expand);
    return expanded == null ? null : SecretBytes.takeOwnership(expanded);
  }

  @Override
  public byte[] publicKey(SecretBytes material) {
    return material.lend(format::publicKey);
  }
}
