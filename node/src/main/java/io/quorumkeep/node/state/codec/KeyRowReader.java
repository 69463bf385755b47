// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Label;
import io.quorumkeep.node.domain.key.Cryptoperiod;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeySchedule;
import io.quorumkeep.node.domain.key.KeyState;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.Revocation;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.node.domain.key.RotationPolicy;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.key.UsageBudget;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.VersionLimits;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that each use of a key needs, several times as fast as {@link MessageCodec}. The
 * numbers are those of the fields in {@code log.proto}. {@link StorageCodec} leaves any row that
 * fails here to {@code MessageCodec}.
 */
final class KeyRowReader {
  private static final KeyAlgorithm[] ALGORITHMS =
      byNumber(KeyAlgorithm.values(), KeyAlgorithm::number);
  private static final KeyState[] STATES = byNumber(KeyState.values(), KeyState::number);
  private static final RevocationReason[] REASONS =
      byNumber(RevocationReason.values(), RevocationReason::number);

  private KeyRowReader() {}

  private static <E> E[] byNumber(E[] constants, ToIntFunction<E> number) {
    E[] byNumber =
        Arrays.copyOf(constants, 1 + Stream.of(constants).mapToInt(number).max().orElseThrow());
    Arrays.fill(byNumber, null);
    for (E constant : constants) {
      byNumber[number.applyAsInt(constant)] = constant;
    }
    return byNumber;
  }

  private static <E> E constant(E[] byNumber, int number) {
    return Objects.requireNonNull(byNumber[number]);
  }

  static Key key(OrderedReader in) {
    return in.end(
        new Key(
            in.leave(in.enter(1), new KeyName(in.string(1), in.string(2))),
            constant(ALGORITHMS, in.int32(2)),
            new KeyUsages(in.int32(3)),
            constant(STATES, in.int32(4)),
            in.int32(5),
            in.time(6),
            in.string(7),
            in.leave(in.enter(8), attributes(in)),
            in.leave(
                in.enter(9),
                new KeySchedule(in.optionalTime(1), in.optionalTime(2), in.optionalTime(3))),
            revocation(in, 10),
            in.int64(11),
            in.int32(12),
            in.int32(13)));
  }

  private static KeyAttributes attributes(OrderedReader in) {
    return new KeyAttributes(
        in.leave(in.enter(1), new UsagePeriods(in.optionalPeriod(1), in.optionalPeriod(2))),
        in.hasMessage(2) ? labels(in, 2) : List.of(),
        in.string(3),
        in.string(4),
        in.bool(5),
        in.bool(6),
        in.bool(7),
        in.leave(in.enter(8), new RotationPolicy(in.optionalPeriod(1), in.int64(2), in.int64(3))),
        in.leave(in.enter(9), new UsageBudget(in.int64(1), in.int64(2))),
        in.leave(in.enter(10), new VersionLimits(in.bool(1), in.int32(2), in.int32(3))),
        in.bool(11),
        in.string(12),
        in.string(13));
  }

  private static List<Label> labels(OrderedReader in, int field) {
    List<Label> labels = new ArrayList<>();
    while (in.hasMessage(field)) {
      labels.add(in.leave(in.enter(field), new Label(in.string(1), in.string(2))));
    }
    return labels;
  }

  private static @Nullable Revocation revocation(OrderedReader in, int field) {
    return in.hasMessage(field)
        ? in.leave(
            in.enter(field), new Revocation(constant(REASONS, in.int32(1)), in.optionalTime(2)))
        : null;
  }

  static KeyVersion version(OrderedReader in) {
    return in.end(
        new KeyVersion(
            in.int32(1),
            constant(STATES, in.int32(2)),
            in.time(3),
            in.hasMessage(4)
                ? in.leave(in.enter(4), new Cryptoperiod(in.time(1), in.time(2), in.time(3)))
                : null,
            revocation(in, 5),
            in.hasMessage(6)
                ? in.leave(in.enter(6), new WrappedMaterial(in.int32(1), in.bytes(2)))
                : null,
            in.optionalTime(7),
            in.int32(8),
            in.hasMessage(9) ? StorageCodec.ARCHIVE.decode(in.bytes(9)) : null,
            in.bool(10),
            in.hasMessage(11) ? StorageCodec.METADATA.decode(in.bytes(11)) : null));
  }

  static Usage usage(OrderedReader in) {
    return in.end(new Usage(in.int64(1), in.int64(2), in.int64(3), in.time(4), in.int64(5)));
  }
}
