// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.dev.cluster.Checkout;
import java.util.List;

/**
 * For nodes that compute RSA or SLH-DSA keys. With only the C1 compiler, RSA takes seven times as
 * long.
 */
public final class FastCrypto {
  /** These flags enable C2 for cryptography alone. */
  public static final List<String> FLAGS =
      List.of(
          "-XX:TieredStopAtLevel=4",
          "-XX:CompilerThreadPriority=0",
          "@" + Checkout.root().resolve(".mvn/test-compiler.flags"),
          "-XX:CompilerDirectivesFile=" + Checkout.root().resolve(".mvn/test-compiler.json"));

  private FastCrypto() {}
}
