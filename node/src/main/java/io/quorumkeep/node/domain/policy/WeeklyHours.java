// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The same hours on some days of each week.
 *
 * <p>It has a fixed offset and no time zone. The rules of zones change with the JDK, so two nodes
 * could evaluate one request differently.
 *
 * @param firstDay 0 for Monday
 * @param lastDay may be before the first, as in {@code Fri-Mon}
 * @param start minutes after midnight
 * @param end the first minute that is outside; on the next day if it is before the start
 * @param offset minutes ahead of UTC
 */
public record WeeklyHours(int firstDay, int lastDay, int start, int end, int offset) {
  private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final int MINUTES_IN_DAY = 24 * 60;
  private static final String DAY = String.join("|", DAYS);
  private static final String TIME = "(?:[01]?[0-9]|2[0-3]):[0-5][0-9]";
  private static final Pattern FORM =
      Pattern.compile(
          "(?<first>"
              + DAY
              + ")(?:-(?<last>"
              + DAY
              + "))? (?<start>"
              + TIME
              + ")-(?<end>24:00|"
              + TIME
              + ") (?:UTC|(?<sign>[+-])(?<offset>(?:0[0-9]|1[0-4]):[0-5][0-9]))",
          Pattern.CASE_INSENSITIVE);

  /**
   * Reads {@code Mon-Fri 08:00-18:00 +01:00} or {@code Sat 22:00-06:00 UTC}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static WeeklyHours parse(String text) {
    Matcher form = FORM.matcher(text);
    if (!form.matches()) {
      throw new IllegalArgumentException(
          "write days, times and the offset from UTC, as in \"Mon-Fri 08:00-18:00 +01:00\""
              + " or \"Sat 22:00-06:00 UTC\"");
    }
    int start = minutes(form.group("start"));
    int end = minutes(form.group("end"));
    if (start == end) {
      throw new IllegalArgumentException("the two times must differ; a whole day is 00:00-24:00");
    }
    int first = day(form.group("first"));
    int last = form.group("last") == null ? first : day(form.group("last"));
    int offset = form.group("offset") == null ? 0 : minutes(form.group("offset"));
    return new WeeklyHours(
        first, last, start, end, "-".equals(form.group("sign")) ? -offset : offset);
  }

  private static int day(String name) {
    return IntStream.range(0, DAYS.size())
        .filter(day -> DAYS.get(day).equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow();
  }

  private static int minutes(String time) {
    String[] parts = time.split(":", -1);
    return Integer.parseInt(parts[0]) * 60 + Integer.parseInt(parts[1]);
  }

  boolean contains(Instant time) {
    // On this clock, the hours begin at midnight. So those of one night are on one day.
    OffsetDateTime shifted = time.atOffset(ZoneOffset.UTC).plusMinutes((long) offset - start);
    int length = end > start ? end - start : end - start + MINUTES_IN_DAY;
    int day = shifted.getDayOfWeek().getValue() - 1;
    return shifted.get(ChronoField.MINUTE_OF_DAY) < length
        && Math.floorMod(day - firstDay, DAYS.size())
            <= Math.floorMod(lastDay - firstDay, DAYS.size());
  }

  /** The form that {@link #parse} reads. */
  public String text() {
    String days = DAYS.get(firstDay) + (firstDay == lastDay ? "" : "-" + DAYS.get(lastDay));
    String zone = offset == 0 ? "UTC" : ZoneOffset.ofTotalSeconds(offset * 60).getId();
    return days + " " + time(start) + "-" + time(end) + " " + zone;
  }

  private static String time(int minutes) {
    return String.format(Locale.ROOT, "%02d:%02d", minutes / 60, minutes % 60);
  }
}
