// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.security.SecureRandom;
import java.security.SecureRandomSpi;

/**
 * An {@link EntropySource} in the form that libraries ask for. All that they draw comes from it, so
 * a test or a simulation decides what they draw.
 */
public final class EntropyRandom extends SecureRandom {
  private static final long serialVersionUID = 1L;

  public EntropyRandom(EntropySource entropy) {
    super(new Source(entropy), /* provider= */ null);
  }

  private static final class Source extends SecureRandomSpi {
    private static final long serialVersionUID = 1L;

    private final transient EntropySource entropy;

    Source(EntropySource entropy) {
      this.entropy = entropy;
    }

    @Override
    protected void engineSetSeed(byte[] seed) {
      // The source needs no seed, and takes none from a library.
    }

    @Override
    protected void engineNextBytes(byte[] target) {
      entropy.fill(target);
    }

    @Override
    protected byte[] engineGenerateSeed(int count) {
      return entropy.bytes(count);
    }
  }
}
