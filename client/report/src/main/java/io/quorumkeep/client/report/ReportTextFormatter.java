// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.Times;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats times, names and caller-supplied text for reports. */
final class ReportTextFormatter {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern KEY = Pattern.compile("namespaces/([^/]+)/keys/(.+)");
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
  private static final int MOST_CHARACTERS = 2_000;

  private ReportTextFormatter() {}

  static String time(Instant time) {
    return TIME.format(time);
  }

  /** A time that may be absent. */
  static String time(Timestamp time, String absent) {
    return time.equals(Timestamp.getDefaultInstance()) ? absent : time(Times.instant(time));
  }

  /** A key as the command line names it, such as {@code pay/card}; anything else as it is. */
  static String name(String resource) {
    Matcher key = KEY.matcher(resource);
    return key.matches() ? key.group(1) + "/" + key.group(2) : resource;
  }

  /** The value of a detail, with {@code 10d} for {@code PT240H}, and blanks after commas. */
  static String value(String detail) {
    if (!detail.matches("PT(?=\\d)(\\d{1,9}H)?(\\d\\d?M)?(\\d\\d?(\\.\\d{1,9})?S)?")) {
      return detail.replaceAll(",(?=\\S)", ", ");
    }
    if (detail.matches("PT\\d+H") && Duration.parse(detail).toHoursPart() == 0) {
      return Duration.parse(detail).toDays() + "d";
    }
    return detail.substring(2).toLowerCase(Locale.ROOT);
  }

  /** {@code AES_256} for {@code KEY_ALGORITHM_AES_256}. */
  static String constant(Enum<?> value, String prefix) {
    return value.name().startsWith(prefix) ? value.name().substring(prefix.length()) : value.name();
  }

  static String constants(List<? extends Enum<?>> values, String prefix) {
    return values.stream().map(value -> constant(value, prefix)).collect(Collectors.joining(", "));
  }

  /**
   * Shows characters that would hide or reorder the text around them, and ends what is too long.
   */
  static String visible(String text) {
    String shown = INVISIBLE.matcher(text).replaceAll(one -> codePoint(one.group().codePointAt(0)));
    return shown.codePointCount(0, shown.length()) <= MOST_CHARACTERS
        ? shown
        : shown.substring(0, shown.offsetByCodePoints(0, MOST_CHARACTERS)) + " [cut]";
  }

  static String codePoint(int codePoint) {
    return String.format(Locale.ROOT, "[U+%04X]", codePoint);
  }
}
