// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.crypto.SecretBytes;
import java.util.List;
import java.util.stream.Stream;

/** The real sealer, to recipients that a test may change. */
public final class TestSealer implements EscrowSealer {
  private volatile CmsEscrowSealer sealer;
  private volatile Runnable beforeEach = () -> {};

  public TestSealer(RecoveryFixture... recipients) {
    this.sealer = sealer(recipients);
  }

  /** Seals to these from now on. */
  public void to(RecoveryFixture... recipients) {
    sealer = sealer(recipients);
  }

  /** From now on, this happens before each escrow copy. */
  public void beforeEach(Runnable action) {
    beforeEach = action;
  }

  private static CmsEscrowSealer sealer(RecoveryFixture... recipients) {
    return new CmsEscrowSealer(Stream.of(recipients).map(RecoveryFixture::certificate).toList());
  }

  @Override
  public boolean isConfigured() {
    return sealer.isConfigured();
  }

  @Override
  public List<String> names() {
    return sealer.names();
  }

  @Override
  public byte[] seal(SecretBytes payload) {
    beforeEach.run();
    return sealer.seal(payload);
  }

  @Override
  public List<Recipient> recipients(byte[] image) {
    return sealer.recipients(image);
  }

  @Override
  public List<String> fingerprints() {
    return sealer.fingerprints();
  }
}
