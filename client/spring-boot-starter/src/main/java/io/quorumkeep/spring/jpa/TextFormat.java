// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.UnknownHostException;
import java.sql.Time;
import java.sql.Timestamp;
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
import java.time.format.DateTimeFormatter;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.TemporalJavaType;
import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * The text of a Java type, as docs/reference/column-format.md specifies it. These are the texts
 * that release 0.4 got from Hibernate, wherever those could be read back.
 *
 * @param canonical the one text of all values that SQL counts as equal
 * @param variants other texts that equal values commonly have, where they are not canonical
 */
@SuppressWarnings("JavaUtilDate") // Applications have such attributes.
record TextFormat<T>(
    Class<T> type,
    Function<T, String> text,
    Function<String, T> parser,
    Function<T, String> canonical,
    List<Function<T, String>> variants) {
  private static final int MAX_SCALE_LOOKED_UP = 8;
  private static final int MAX_PADDING = 1_000;

  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSSSSS", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final List<TextFormat<?>> ALL =
      List.of(
          of(String.class, text -> text),
          of(char[].class, String::new, String::toCharArray),
          of(Character.class, TextFormat::character),
          of(Boolean.class, TextFormat::truth),
          of(Byte.class, Byte::valueOf),
          of(Short.class, Short::valueOf),
          of(Integer.class, Integer::valueOf),
          of(Long.class, Long::valueOf),
          of(BigInteger.class, BigInteger::new),
          of(Float.class, Float::valueOf)
              .withCanonical(value -> rounded(value, 9))
              .withVariant(value -> shortest(value)),
          of(Double.class, Double::valueOf)
              .withCanonical(value -> rounded(value, 17))
              .withVariant(value -> shortest(value)),
          decimal(),
          of(UUID.class, UUID::fromString),
          of(Instant.class, Instant::parse),
          of(LocalDate.class, LocalDate::parse),
          of(LocalTime.class, DateTimeFormatter.ISO_LOCAL_TIME::format, LocalTime::parse),
          of(
              LocalDateTime.class,
              DateTimeFormatter.ISO_LOCAL_DATE_TIME::format,
              text -> LocalDateTime.parse(text, DateTimeFormatter.ISO_DATE_TIME)),
          of(OffsetTime.class, DateTimeFormatter.ISO_OFFSET_TIME::format, OffsetTime::parse)
              .withOffsets(OffsetTime::withOffsetSameInstant),
          of(
                  OffsetDateTime.class,
                  DateTimeFormatter.ISO_OFFSET_DATE_TIME::format,
                  OffsetDateTime::parse)
              .withOffsets(OffsetDateTime::withOffsetSameInstant),
          of(
                  ZonedDateTime.class,
                  DateTimeFormatter.ISO_ZONED_DATE_TIME::format,
                  ZonedDateTime::parse)
              .withOffsets(ZonedDateTime::withZoneSameInstant)
              .withEach(
                  ZoneId.getAvailableZoneIds().stream(),
                  (time, zone) -> time.withZoneSameInstant(ZoneId.of(zone))),
          of(
              Duration.class,
              span -> String.format(Locale.ROOT, "%d%09d", span.getSeconds(), span.getNano()),
              text ->
                  Duration.ofSeconds(
                      Long.parseLong(text.substring(0, text.length() - 9)),
                      Long.parseLong(text.substring(text.length() - 9)))),
          of(
              Year.class,
              DateTimeFormatter.ofPattern("uuuu", Locale.ROOT)::format,
              text -> Year.of(Integer.parseInt(text))),
          of(ZoneId.class, ZoneId::getId, ZoneId::of),
          of(ZoneOffset.class, ZoneOffset::getId, ZoneOffset::of),
          of(TimeZone.class, TimeZone::getID, TimeZone::getTimeZone),
          of(Locale.class, TextFormat::locale),
          of(Currency.class, Currency::getCurrencyCode, Currency::getInstance),
          of(InetAddress.class, InetAddress::getHostAddress, TextFormat::address)
              .withVariant(InetAddress::toString),
          of(URL.class, URL::toExternalForm, TextFormat::url),
          of(Class.class, type -> type.getName(), name -> ClassUtils.resolveClassName(name, null)));

  /** Null if the type has no specified text. */
  static @Nullable TextFormat<?> of(JavaType<?> type) {
    Class<?> javaClass = type.getJavaTypeClass();
    if (!type.getClass().getName().startsWith("org.hibernate.")) {
      // The application has chosen the text.
      return null;
    }
    if (type instanceof TemporalJavaType<?> temporal
        && (javaClass == Calendar.class || Date.class.isAssignableFrom(javaClass))) {
      TextFormat<Date> date = date(temporal);
      return javaClass != Calendar.class
          ? date
          : of(
              Calendar.class,
              value -> date.text.apply(value.getTime()),
              text ->
                  new Calendar.Builder()
                      .setCalendarType("gregory")
                      .setInstant(date.parser.apply(text))
                      .build());
    }
    return ALL.stream().filter(each -> each.type == javaClass).findFirst().orElse(null);
  }

  private static <T> TextFormat<T> of(Class<T> type, Function<String, T> parser) {
    return of(type, String::valueOf, parser);
  }

  static <T> TextFormat<T> of(Class<T> type, Function<T, String> text, Function<String, T> parser) {
    return new TextFormat<>(type, text, parser, text, List.of());
  }

  private TextFormat<T> withCanonical(Function<T, String> one) {
    return new TextFormat<>(type, text, parser, one, variants);
  }

  private TextFormat<T> withVariant(Function<T, String> variant) {
    return withVariants(Stream.of(variant));
  }

  private TextFormat<T> withVariants(Stream<Function<T, String>> more) {
    return new TextFormat<>(
        type, text, parser, canonical, Stream.concat(variants.stream(), more).toList());
  }

  private <P> TextFormat<T> withEach(Stream<P> parameters, BiFunction<T, P, T> equal) {
    return withVariants(parameters.map(each -> value -> text.apply(equal.apply(value, each))));
  }

  /** Civil time is offset by quarters of an hour, from -12:00 to +14:00. */
  private TextFormat<T> withOffsets(BiFunction<T, ZoneOffset, T> shifted) {
    return withCanonical(time -> text.apply(shifted.apply(time, ZoneOffset.UTC)))
        .withEach(
            IntStream.rangeClosed(-12 * 4, 14 * 4)
                .mapToObj(quarters -> ZoneOffset.ofTotalSeconds(quarters * 900)),
            shifted);
  }

  private static TextFormat<BigDecimal> decimal() {
    return of(BigDecimal.class, BigDecimal::new)
        .withCanonical(value -> value.stripTrailingZeros().toString())
        .withEach(
            IntStream.rangeClosed(0, MAX_SCALE_LOOKED_UP).boxed(),
            (value, scale) -> padded(value.stripTrailingZeros(), scale));
  }

  static BigDecimal padded(BigDecimal value, int scale) {
    return value.scale() < scale && value.scale() > -MAX_PADDING
        ? value.setScale(scale, RoundingMode.UNNECESSARY)
        : value;
  }

  /** Java 19 changed what {@code Double.toString} returns for some values. */
  private static String rounded(double value, int digits) {
    return Double.isFinite(value)
        ? new BigDecimal(value)
            .round(new MathContext(digits, RoundingMode.HALF_EVEN))
            .stripTrailingZeros()
            .toString()
        : Double.toString(value);
  }

  /** As a database casts it to text: 2 instead of 2.0. */
  private static String shortest(Number value) {
    return Double.isFinite(value.doubleValue())
        ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString()
        : value.toString();
  }

  /** As in JDBC, a date or a time of day is in the JVM's time zone. */
  private static TextFormat<Date> date(TemporalJavaType<?> type) {
    return switch (type.getPrecision()) {
      case DATE ->
          of(
              Date.class,
              value -> new java.sql.Date(value.getTime()).toLocalDate().toString(),
              text -> java.sql.Date.valueOf(LocalDate.parse(text)));
      case TIME ->
          of(
              Date.class,
              value ->
                  DateTimeFormatter.ISO_LOCAL_TIME.format(
                      new Timestamp(value.getTime()).toLocalDateTime()),
              text ->
                  new Time(
                      Timestamp.valueOf(LocalTime.parse(text).atDate(LocalDate.EPOCH)).getTime()));
      case TIMESTAMP -> {
        // Which class an attribute of the type Date gets depends on the version of Hibernate.
        boolean isTimestamp = type.fromString(TIMESTAMP.format(Instant.EPOCH)) instanceof Timestamp;
        yield of(
            Date.class,
            value ->
                TIMESTAMP.format(
                    value instanceof Timestamp
                        ? value.toInstant()
                        : Instant.ofEpochMilli(value.getTime())),
            text -> {
              Instant instant = TIMESTAMP.parse(text, Instant::from);
              return isTimestamp ? Timestamp.from(instant) : Date.from(instant);
            });
      }
    };
  }

  private static Character character(String text) {
    Assert.isTrue(text.length() == 1, "not one character");
    return text.charAt(0);
  }

  private static Boolean truth(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> true;
      case "false", "f", "0" -> false;
      default -> throw new IllegalArgumentException("not a Boolean");
    };
  }

  /** The inverse of {@code Locale.toString}: script and extensions follow {@code _#}. */
  @SuppressWarnings("deprecation") // Java 17 has no Locale.of.
  private static Locale locale(String text) {
    String[] halves = text.split("_#", 2);
    String[] parts = halves[0].split("_", 3);
    Locale base =
        new Locale(parts[0], parts.length > 1 ? parts[1] : "", parts.length > 2 ? parts[2] : "");
    if (halves.length == 1 || base.hasExtensions()) {
      return base;
    }
    Locale rest = Locale.forLanguageTag("und-" + halves[1].replace('_', '-'));
    Locale.Builder whole = new Locale.Builder().setLocale(base).setScript(rest.getScript());
    rest.getExtensionKeys().forEach(key -> whole.setExtension(key, rest.getExtension(key)));
    return whole.build();
  }

  /** Release 0.4 wrote {@code host/address}. In brackets, no text goes to the name resolver. */
  @SuppressWarnings("AddressSelection") // a literal has one address
  private static InetAddress address(String text) {
    String literal = text.substring(text.indexOf('/') + 1);
    try {
      return InetAddress.getByName("[" + (literal.contains(":") ? "" : "::ffff:") + literal + "]");
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @SuppressWarnings("deprecation") // A URL need not be a valid URI.
  private static URL url(String text) {
    try {
      return new URL(text);
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(e);
    }
  }
}
