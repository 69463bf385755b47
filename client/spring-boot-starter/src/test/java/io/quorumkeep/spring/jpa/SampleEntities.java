// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;

/**
 * One value of each supported type, in both kinds of column. Released samples hold these values.
 * Release 0.4 could not look up a time of day, so it has no searchable column.
 */
final class SampleEntities {
  private static final ZonedDateTime TIME =
      ZonedDateTime.parse("2001-02-03T04:05:06.789+01:00[Europe/Paris]");

  private SampleEntities() {}

  @Entity(name = "Randomized")
  static class Randomized {
    @Id long id;
    @Encrypted String text = "Zo\u00eb \ud83d\udd11";
    @Encrypted byte[] bytes = new byte[] {0, 1, -1};
    @Encrypted char[] chars = "pin".toCharArray();
    @Encrypted Character letter = '\u00eb';
    @Encrypted Boolean flag = true;
    @Encrypted Byte int8 = (byte) -8;
    @Encrypted Short int16 = (short) -16;
    @Encrypted Integer int32 = Integer.MIN_VALUE;
    @Encrypted Long int64 = Long.MAX_VALUE;
    @Encrypted Float float32 = 1.5f;
    @Encrypted Double float64 = -2.5e-10;
    @Encrypted BigInteger bigInteger = BigInteger.TEN.pow(30);
    @Encrypted BigDecimal bigDecimal = new BigDecimal("1234.50");
    @Encrypted UUID uuid = new UUID(1, -2);
    @Encrypted Instant instant = TIME.toInstant();
    @Encrypted LocalDate localDate = TIME.toLocalDate();
    @Encrypted LocalTime timeOfDay = TIME.toLocalTime();
    @Encrypted LocalDateTime localDateTime = TIME.toLocalDateTime();
    @Encrypted OffsetTime offsetTime = TIME.toOffsetDateTime().toOffsetTime();
    @Encrypted OffsetDateTime offsetDateTime = TIME.toOffsetDateTime();
    @Encrypted ZonedDateTime zonedDateTime = TIME;
    @Encrypted Duration duration = Duration.ofMillis(90_001);
    @Encrypted Year calendarYear = Year.from(TIME);
    @Encrypted ZoneId zoneId = TIME.getZone();
    @Encrypted ZoneOffset zoneOffset = TIME.getOffset();
    @Encrypted TimeZone timeZone = TimeZone.getTimeZone(TIME.getZone());
    @Encrypted Date utilDate = Date.from(TIME.toInstant());
    @Encrypted Calendar calendar = GregorianCalendar.from(TIME);
    @Encrypted java.sql.Date sqlDate = java.sql.Date.valueOf(TIME.toLocalDate());
    @Encrypted Time sqlTime = Time.valueOf(TIME.toLocalTime());
    @Encrypted Timestamp sqlTimestamp = Timestamp.from(TIME.toInstant());
    @Encrypted Locale locale = Locale.CANADA_FRENCH;
    @Encrypted Currency currency = Currency.getInstance("EUR");
    @Encrypted Class<?> javaClass = String.class;
    @Encrypted URL url = url();

    @Encrypted
    @Convert(converter = DayConverter.class)
    DayOfWeek converted = DayOfWeek.FRIDAY;
  }

  @Entity(name = "Searchable")
  static class Searchable {
    @Id long id;

    @Encrypted(searchable = true)
    String text = "Zo\u00eb \ud83d\udd11";

    @Encrypted(searchable = true)
    byte[] bytes = new byte[] {0, 1, -1};

    @Encrypted(searchable = true)
    char[] chars = "pin".toCharArray();

    @Encrypted(searchable = true)
    Character letter = '\u00eb';

    @Encrypted(searchable = true)
    Boolean flag = true;

    @Encrypted(searchable = true)
    Byte int8 = (byte) -8;

    @Encrypted(searchable = true)
    Short int16 = (short) -16;

    @Encrypted(searchable = true)
    Integer int32 = Integer.MIN_VALUE;

    @Encrypted(searchable = true)
    Long int64 = Long.MAX_VALUE;

    @Encrypted(searchable = true)
    Float float32 = 1.5f;

    @Encrypted(searchable = true)
    Double float64 = -2.5e-10;

    @Encrypted(searchable = true)
    BigInteger bigInteger = BigInteger.TEN.pow(30);

    @Encrypted(searchable = true)
    BigDecimal bigDecimal = new BigDecimal("1234.50");

    @Encrypted(searchable = true)
    UUID uuid = new UUID(1, -2);

    @Encrypted(searchable = true)
    Instant instant = TIME.toInstant();

    @Encrypted(searchable = true)
    LocalDate localDate = TIME.toLocalDate();

    @Encrypted(searchable = true)
    LocalDateTime localDateTime = TIME.toLocalDateTime();

    @Encrypted(searchable = true)
    OffsetDateTime offsetDateTime = TIME.toOffsetDateTime();

    @Encrypted(searchable = true)
    ZonedDateTime zonedDateTime = TIME;

    @Encrypted(searchable = true)
    Duration duration = Duration.ofMillis(90_001);

    @Encrypted(searchable = true)
    Year calendarYear = Year.from(TIME);

    @Encrypted(searchable = true)
    ZoneId zoneId = TIME.getZone();

    @Encrypted(searchable = true)
    ZoneOffset zoneOffset = TIME.getOffset();

    @Encrypted(searchable = true)
    TimeZone timeZone = TimeZone.getTimeZone(TIME.getZone());

    @Encrypted(searchable = true)
    Date utilDate = Date.from(TIME.toInstant());

    @Encrypted(searchable = true)
    Calendar calendar = GregorianCalendar.from(TIME);

    @Encrypted(searchable = true)
    java.sql.Date sqlDate = java.sql.Date.valueOf(TIME.toLocalDate());

    @Encrypted(searchable = true)
    Timestamp sqlTimestamp = Timestamp.from(TIME.toInstant());

    @Encrypted(searchable = true)
    Locale locale = Locale.CANADA_FRENCH;

    @Encrypted(searchable = true)
    Currency currency = Currency.getInstance("EUR");

    @Encrypted(searchable = true)
    Class<?> javaClass = String.class;

    @Encrypted(searchable = true)
    URL url = url();

    @Encrypted(searchable = true)
    @Convert(converter = DayConverter.class)
    DayOfWeek converted = DayOfWeek.FRIDAY;
  }

  static class DayConverter implements AttributeConverter<DayOfWeek, String> {
    @Override
    public String convertToDatabaseColumn(DayOfWeek day) {
      return day.name();
    }

    @Override
    public DayOfWeek convertToEntityAttribute(String name) {
      return DayOfWeek.valueOf(name);
    }
  }

  private static URL url() {
    try {
      return URI.create("file:/cards/1").toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException(e);
    }
  }
}
