// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages of Protocol Buffers that are a text in JSON, and not an object. */
enum TextForm {
  TIMESTAMP("A time as in RFC 3339, such as 2030-01-31T12:00:00Z.") {
    @Override
    String write(Message message) {
      Timestamp time = (Timestamp) message;
      return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toString();
    }

    @Override
    Optional<Message> read(String text) {
      Instant time;
      try {
        time = OffsetDateTime.parse(text).toInstant();
      } catch (DateTimeParseException e) {
        return Optional.empty();
      }
      long seconds = time.getEpochSecond();
      return seconds < YEAR_1 || seconds >= YEAR_10000
          ? Optional.empty()
          : Optional.of(
              Timestamp.newBuilder().setSeconds(seconds).setNanos(time.getNano()).build());
    }
  },

  DURATION("Seconds with the letter s, such as 3600s or 0.5s.") {
    @Override
    String write(Message message) {
      Duration span = (Duration) message;
      int nanos = span.getNanos();
      int digits = nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1000 == 0 ? 6 : 9;
      BigDecimal seconds = BigDecimal.valueOf(nanos, 9).add(BigDecimal.valueOf(span.getSeconds()));
      return seconds.setScale(digits).toPlainString() + "s";
    }

    @Override
    Optional<Message> read(String text) {
      if (!SECONDS.matcher(text).matches()) {
        return Optional.empty();
      }
      BigDecimal seconds = new BigDecimal(text.substring(0, text.length() - 1));
      int nanos = seconds.remainder(BigDecimal.ONE).movePointRight(9).intValue();
      return Math.abs(seconds.longValue()) > SECONDS_OF_10000_YEARS
          ? Optional.empty()
          : Optional.of(
              Duration.newBuilder().setSeconds(seconds.longValue()).setNanos(nanos).build());
    }
  },

  FIELD_MASK("Names of fields, separated by commas.") {
    @Override
    String write(Message message) {
      return ((FieldMask) message)
          .getPathsList().stream()
              .map(WORD::matcher)
              .map(words -> words.replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT)))
              .collect(Collectors.joining(","));
    }

    @Override
    Optional<Message> read(String text) {
      if (text.length() > MAX_MASK) {
        return Optional.empty();
      }
      FieldMask.Builder mask = FieldMask.newBuilder();
      Stream.of(text.split(",", -1))
          .filter(path -> !path.isEmpty())
          .map(path -> path.replaceAll("(?<=.)[A-Z]", "_$0").toLowerCase(Locale.ROOT))
          .forEach(mask::addPaths);
      return Optional.of(mask.build());
    }
  };

  private static final long YEAR_1 = -62_135_596_800L;
  private static final long YEAR_10000 = 253_402_300_800L;
  private static final long SECONDS_OF_10000_YEARS = 315_576_000_000L;
  private static final int MAX_MASK = 4096;
  private static final Pattern SECONDS = Pattern.compile("-?[0-9]{1,12}(\\.[0-9]{1,9})?s");
  private static final Pattern WORD = Pattern.compile("_([a-z])");

  private final String description;

  TextForm(String description) {
    this.description = description;
  }

  /** Null for a message that is an object. */
  static @Nullable TextForm of(Descriptor type) {
    return switch (type.getFullName()) {
      case "google.protobuf.Timestamp" -> TIMESTAMP;
      case "google.protobuf.Duration" -> DURATION;
      case "google.protobuf.FieldMask" -> FIELD_MASK;
      default -> null;
    };
  }

  String description() {
    return description;
  }

  abstract String write(Message message);

  /** Empty if the text has not this form. */
  abstract Optional<Message> read(String text);
}
