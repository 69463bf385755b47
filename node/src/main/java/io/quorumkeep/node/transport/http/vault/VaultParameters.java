// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.transport.http.HttpCall;
import io.quorumkeep.text.Base64Form;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the parameters of a request, and ensures that none is silently ignored. */
final class VaultParameters {
  private static final List<byte[]> NULL = utf8("null", "null\n");
  private static final List<byte[]> UNSET = utf8("", "0", "false");
  private static final Pattern PERIOD =
      Pattern.compile(
          "(?:([0-9]{1,6})d)?(?:([0-9]{1,7}(?:\\.[0-9]{1,2})?)h)?"
              + "(?:([0-9]{1,9}(?:\\.[0-9])?)m)?(?:([0-9]{1,10})s?)?");
  private static final List<Integer> SECONDS_OF_UNITS = List.of(86_400, 3_600, 60, 1);

  private static final Map<String, String> REFUSED =
      Map.of(
          "nonce",
          "is not supported, because a nonce must never repeat: omit it, and use a convergent"
              + " key for equal ciphertexts",
          "allow_plaintext_backup",
          "is not supported: omit it, and use \"quorumkeep backup\", which is encrypted");

  private VaultParameters() {}

  /** The body of a call. The Go client writes null where it has no parameters. */
  static JsonValue of(HttpCall call) {
    byte[] body = call.body();
    boolean isNull = NULL.stream().anyMatch(text -> Arrays.equals(text, body));
    return JsonValue.parse(isNull ? new byte[0] : body);
  }

  private static List<byte[]> utf8(String... texts) {
    return Stream.of(texts).map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
  }

  /**
   * Refuses each field that is set and not known. Many clients send all that Vault has, with empty
   * values, and some repeat the name of the key, which {@link TransitCall#requireOwnName} checks.
   */
  static void requireOnly(JsonValue object, Set<String> known) {
    requireOnly(object, known, Set.of());
  }

  static void requireOnly(JsonValue object, Set<String> known, Set<String> knownToo) {
    object
        .fields()
        .forEach((name, value) -> {
          boolean isKnown = known.contains(name) || knownToo.contains(name) || name.equals("name");
          if (!isKnown && isSet(value)) {
            throw value.refusal(REFUSED.getOrDefault(name, "is not supported here: omit it"));
          }
        });
  }

  /**
   * A parameter that may be given in a second place too, such as the path. The two must agree.
   *
   * @param other what the second place says; may be empty
   * @param usual the default, which generated clients send beside what their user said
   */
  static JsonValue merge(JsonValue value, String name, String other, String usual) {
    if (other.isEmpty()) {
      return value;
    }
    if (isSet(value) && !value.text().equals(other) && !value.text().equals(usual)) {
      throw value.refusal("differs from another part of the request: specify it once");
    }
    return JsonValue.of(name, other);
  }

  /** The {@code key_version} of a body or an item; 0 stands for the latest. */
  static int version(JsonValue object, int usual) {
    JsonValue value = object.get("key_version");
    long version = value.number(usual);
    if (version < 0 || version > Integer.MAX_VALUE) {
      throw value.refusal("must be 0 or a version number");
    }
    return (int) version;
  }

  /** The text of a parameter that must be one of these. The first is the default. */
  static String oneOf(JsonValue value, String... choices) {
    String text = value.text("");
    if (!text.isEmpty() && !Arrays.asList(choices).contains(text)) {
      throw value.refusal("must be " + String.join(" or ", choices));
    }
    return text.isEmpty() ? choices[0] : text;
  }

  /** The bytes of a parameter in base64 that may be empty, but must be there. */
  static ByteString bytes(JsonValue value) {
    if (!value.isPresent()) {
      throw value.refusal("is required");
    }
    return value.base64(Base64Form.STANDARD_LINES);
  }

  /** A length of time; 0 if it is not given. */
  static long seconds(JsonValue period) {
    Matcher parts = PERIOD.matcher(period.text(""));
    if (!parts.matches()) {
      throw period.refusal("must be seconds, or a duration such as 30d or 1h30m");
    }
    long seconds = 0;
    for (int i = 0; i < SECONDS_OF_UNITS.size(); i++) {
      String digits = parts.group(i + 1);
      BigDecimal unit = BigDecimal.valueOf(SECONDS_OF_UNITS.get(i));
      // The pattern has only fractions that give whole seconds.
      seconds += digits == null ? 0 : new BigDecimal(digits).multiply(unit).longValueExact();
    }
    return seconds;
  }

  /** A code of HTTP that the caller wants to get in place of the usual one. */
  static int code(JsonValue value, int usual) {
    long code = value.number(0);
    // 204 and 205 may have no body, and 3xx would send the client elsewhere.
    if (code != 0 && (code < 200 || code > 599 || code == 204 || code == 205 || code / 100 == 3)) {
      throw value.refusal("must be an HTTP status code that allows a response body, such as 207");
    }
    return code == 0 ? usual : (int) code;
  }

  static boolean isSet(JsonValue value) {
    return switch (value.kind()) {
      case NULL -> false;
      case FLAG -> value.flag(false);
      case NUMBER -> !value.text().equals("0");
      case TEXT -> isSet(value.utf8());
      case LIST -> !value.list().isEmpty();
      case OBJECT -> !value.fields().isEmpty();
    };
  }

  /** It may be a secret under a wrong name. */
  private static boolean isSet(byte[] text) {
    boolean isSet = UNSET.stream().noneMatch(unset -> Arrays.equals(unset, text));
    Arrays.fill(text, (byte) 0);
    return isSet;
  }
}
