// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Times as protobuf messages. */
public final class TimeMessages {
  private TimeMessages() {}

  public static Timestamp of(Instant time) {
    return Timestamp.newBuilder()
        .setSeconds(time.getEpochSecond())
        .setNanos(time.getNano())
        .build();
  }

  public static Duration of(java.time.Duration duration) {
    return Duration.newBuilder()
        .setSeconds(duration.getSeconds())
        .setNanos(duration.getNano())
        .build();
  }

  /** Sets a time that there is; the end of time is none. */
  static void ifAny(@Nullable Instant time, Consumer<Timestamp> setter) {
    if (time != null && !time.equals(Instant.MAX)) {
      setter.accept(of(time));
    }
  }
}
