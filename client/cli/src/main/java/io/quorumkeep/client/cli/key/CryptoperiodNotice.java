// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import com.google.protobuf.Duration;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyUsage;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Tells whoever creates a key when it stops working, because the default periods do end. */
final class CryptoperiodNotice {
  private CryptoperiodNotice() {}

  /** Empty if the key has no cryptoperiod. */
  static Optional<String> of(Key key) {
    if (!key.hasOriginatorUsagePeriod()) {
      return Optional.empty();
    }
    boolean encrypts = key.getUsagesList().contains(KeyUsage.KEY_USAGE_ENCRYPT);
    return Optional.of(
        "version "
            + key.getCurrentVersion()
            + (encrypts ? " encrypts " : " protects data ")
            + end(key, key.getOriginatorUsagePeriod())
            + (encrypts ? ", and decrypts " : ", and processes it ")
            + (key.hasRecipientUsagePeriod()
                ? end(key, key.getRecipientUsagePeriod())
                : "without end"));
  }

  private static String end(Key key, Duration period) {
    java.time.Duration length = Times.duration(period);
    return key.getState() == KeyState.KEY_STATE_ACTIVE
        ? "until " + Times.instant(key.getCreateTime()).plus(length).truncatedTo(ChronoUnit.SECONDS)
        : "for " + DurationFormat.text(length) + " from its activation";
  }
}
