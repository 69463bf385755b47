// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.args;

import com.google.protobuf.util.Timestamps;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.Moment;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses points in time: a timestamp, or the sequence number of an audit record. */
public final class PointInTimeParser {
  public static final String FORM = "A time as RFC 3339, or the number of an audit record.";

  /** What people are told to write. */
  static final String TIME_FORM =
      "a date, time and zone, such as 2026-03-01T12:00:00Z or 2026-03-01T13:00+01:00";

  /** What people are told to write if a record is possible too. */
  static final String MOMENT_FORM = TIME_FORM + "; or an audit record, such as 4711 or record:4711";

  private static final Pattern RECORD = Pattern.compile("(record:)?([1-9][0-9]{0,17})");

  /** A day such as 20261224, with a time or without; or seconds or milliseconds since 1970. */
  private static final Pattern LIKE_TIME =
      Pattern.compile(
          "(19|20)[0-9]{2}(0[1-9]|1[0-2])(0[1-9]|[12][0-9]|3[01])([0-9]{4}|[0-9]{6})?"
              + "|1[0-9]{9}|1[0-9]{12}");

  /** RFC 3339; the seconds may be missing, and the offset may be +01:00, +0100 or +01. */
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder()
          .appendOptional(DateTimeFormatter.ISO_INSTANT)
          .optionalStart()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .appendLiteral('T')
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .appendPattern("[' ']")
          .optionalStart()
          .appendOffset("+HH:MM", "Z")
          .optionalEnd()
          .optionalStart()
          .appendOffset("+HHmm", "Z")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private PointInTimeParser() {}

  public static Moment parse(String text) {
    Matcher record = RECORD.matcher(text);
    if (!record.matches()) {
      return Moment.newBuilder().setTime(Times.timestamp(time(text, MOMENT_FORM))).build();
    }
    if (record.group(1) == null && LIKE_TIME.matcher(text).matches()) {
      throw new UsageException(
          text + " may be a time or an audit record; write record:" + text + ", or " + TIME_FORM);
    }
    return Moment.newBuilder().setSequence(Long.parseLong(record.group(2))).build();
  }

  public static Instant time(String text) {
    return time(text, TIME_FORM);
  }

  private static Instant time(String text, String form) {
    try {
      // Many programs print a blank between the day and the time.
      Instant time = TIME.parse(text.strip().replaceFirst(" ", "T"), Instant::from);
      Timestamps.checkValid(Times.timestamp(time));
      return time;
    } catch (DateTimeException | IllegalArgumentException e) {
      throw new UsageException("not a point in time: \"" + text + "\"; use " + form, e);
    }
  }
}
