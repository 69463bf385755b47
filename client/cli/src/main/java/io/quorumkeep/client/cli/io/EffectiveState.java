// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.GetKeyAtResponse;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The effective state of a version or grant, where it differs from what its fields suggest. */
public final class EffectiveState {
  private EffectiveState() {}

  /** Of the version in a response; empty if there is none, or if its own state says it all. */
  static Optional<String> ofVersionIn(Message answer) {
    if (answer instanceof GetKeyResponse now) {
      return of(now.getKey(), now.getVersion());
    }
    return answer instanceof GetKeyAtResponse then
        ? of(then.getKey(), then.getVersion())
        : Optional.empty();
  }

  private static Optional<String> of(Key key, KeyVersion version) {
    if (version.getState() == KeyState.KEY_STATE_DESTROYED) {
      return Optional.empty();
    }
    List<String> limits = new ArrayList<>();
    if (key.getState() != KeyState.KEY_STATE_ACTIVE && key.getState() != version.getState()) {
      limits.add(name(key.getState()) + ", because the key is");
      if (version.getState() != KeyState.KEY_STATE_ACTIVE) {
        limits.add("the version is also " + name(version.getState()));
      }
    }
    if (version.hasKmipState()) {
      limits.add(name(version.getKmipState()) + ", by its KMIP dates");
    }
    Stream.of(key.getScheduledDestructionTime(), version.getScheduledDestructionTime())
        .filter(time -> !time.equals(Timestamp.getDefaultInstance()))
        .map(Times::instant)
        .min(Instant::compareTo)
        .ifPresent(time -> limits.add("UNUSABLE, to be destroyed at " + time));
    return limits.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", limits));
  }

  private static String name(KeyState state) {
    return state.name().replace("KEY_STATE_", "");
  }

  public static boolean isExpired(Grant grant, Instant now) {
    return grant.getConditions().hasExpireTime()
        && !Times.instant(grant.getConditions().getExpireTime()).isAfter(now);
  }
}
