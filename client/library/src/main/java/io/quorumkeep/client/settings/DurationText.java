// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.settings;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes durations as people write them: {@code 500ms}, {@code 1h30m}, {@code 90 days},
 * or ISO 8601.
 *
 * <p>Each unit always has the same length, so there are no months and no years. A capital M is
 * refused, because it may stand for either minutes or months.
 */
public enum DurationText {
  WEEKS("w", "(?i:w|weeks?)", Duration.ofDays(7)),
  DAYS("d", "(?i:d|days?)", Duration.ofDays(1)),
  HOURS("h", "(?i:h|hrs?|hours?)", Duration.ofHours(1)),
  MINUTES("m", "m|(?i:mins?|minutes?)", Duration.ofMinutes(1)),
  SECONDS("s", "(?i:s|secs?|seconds?)", Duration.ofSeconds(1)),
  MILLISECONDS("ms", "(?i:ms|millis|milliseconds?)", Duration.ofMillis(1));

  /** What people are told to write. */
  public static final String FORM =
      "a number with ms, s, m (minutes), h, d or w, such as 500ms, 1h30m or 90d; months and years"
          + " in days";

  /** What a message can hold: 10,000 years. */
  private static final Duration LONGEST = Duration.ofDays(3_652_500);

  /** The units in their order, each at most once; at least one. */
  private static final Pattern SUM =
      Pattern.compile(
          Stream.of(values())
              .map(each ->
                  "(?:(?<" + each.name() + ">[0-9]{1,18})\\s*(?:" + each.spellings + ")\\s*)?")
              .collect(Collectors.joining("", "\\s*(?=[0-9])", "")));

  private final String suffix;
  private final String spellings;
  private final Duration unit;

  DurationText(String suffix, String spellings, Duration unit) {
    this.suffix = suffix;
    this.spellings = spellings;
    this.unit = unit;
  }

  public static Duration parse(String text) {
    try {
      Matcher sum = SUM.matcher(text);
      Duration span = sum.matches() ? sum(sum) : Duration.parse(text.strip());
      if (!span.isNegative() && span.compareTo(LONGEST) <= 0) {
        return span;
      }
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException("not a duration: \"" + text + "\"; use " + FORM, e);
    } catch (ArithmeticException e) {
      throw new IllegalArgumentException(tooLong(text), e);
    }
    throw new IllegalArgumentException(tooLong(text));
  }

  private static String tooLong(String text) {
    return "not a duration from 0 to " + text(LONGEST) + ": \"" + text + "\"";
  }

  private static Duration sum(Matcher parts) {
    Duration sum = Duration.ZERO;
    for (DurationText each : values()) {
      String count = parts.group(each.name());
      if (count != null) {
        sum = sum.plus(each.unit.multipliedBy(Long.parseLong(count)));
      }
    }
    return sum;
  }

  /** In the longest unit, up to days, of which it is a whole number; or else as ISO 8601. */
  public static String text(Duration span) {
    for (DurationText each : values()) {
      if (each != WEEKS
          && !span.isZero()
          && each.unit.multipliedBy(span.dividedBy(each.unit)).equals(span)) {
        return span.dividedBy(each.unit) + each.suffix;
      }
    }
    return span.toString();
  }
}
