// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.text.Base64Form;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value in the JSON body of a request. A text stays where it is in the body until it is asked
 * for, so a secret that is read by {@link #base64} or {@link #utf8} never becomes a Java string.
 * Read all that you need before the body is overwritten.
 *
 * <p>A value of the wrong kind is an {@link HttpRefusal} with the code 400. It names the field, and
 * never repeats the value.
 */
public final class JsonValue {
  /** What JSON can hold. A field that is not there counts as null. */
  public enum Kind {
    NULL,
    FLAG,
    NUMBER,
    TEXT,
    LIST,
    OBJECT
  }

  private static final int MAX_DEPTH = 16;
  private static final int MAX_TOKENS = 200_000;
  private static final int MAX_NAME = 1024;
  private static final int MAX_SHOWN_NAME = 64;
  private static final String ONE_OBJECT = "the body must be one JSON object in UTF-8";

  /** So short that no number takes long to convert. */
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?[0-9]{1,40}(\\.[0-9]{1,40})?([eE][-+]?[0-9]{1,2})?");

  private static final JsonFactory PARSERS =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CHARSET_DETECTION)
          .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxTokenCount(MAX_TOKENS)
                  .maxNameLength(MAX_NAME)
                  .build())
          .build();

  private final @Nullable JsonValue parent;

  /** The name in the parent. The items of a list have none. */
  private final @Nullable String name;

  private Kind kind = Kind.NULL;
  private @Nullable JsonText text;
  private String literal = "";
  private List<JsonValue> items = List.of();
  private Map<String, JsonValue> fields = Map.of();

  private JsonValue(@Nullable JsonValue parent, @Nullable String name) {
    this.parent = parent;
    this.name = name;
  }

  /** The one object that a body holds. An empty body counts as an object without fields. */
  public static JsonValue parse(byte[] body) {
    JsonValue root = new JsonValue(null, null);
    if (body.length == 0) {
      root.kind = Kind.OBJECT;
      return root;
    }
    if (!UnsafeByteOperations.unsafeWrap(body).isValidUtf8()) {
      throw HttpRefusal.invalid("", ONE_OBJECT);
    }
    // What the parser says of a fault can quote the body, so it is not passed on.
    try (JsonParser parser = PARSERS.createParser(body)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        root.read(parser, body);
        if (parser.nextToken() == null) {
          return root;
        }
      }
    } catch (StreamConstraintsException e) {
      throw HttpRefusal.invalid(
          "",
          (ONE_OBJECT + ", at most " + MAX_DEPTH + " levels deep, with at most " + MAX_TOKENS)
              + (" names and values, and no name longer than " + MAX_NAME + " bytes"));
    } catch (IOException e) {
      throw HttpRefusal.invalid("", ONE_OBJECT);
    }
    throw HttpRefusal.invalid("", ONE_OBJECT);
  }

  /** A text from a path or a query, to be read like one in a body. */
  public static JsonValue of(String name, String text) {
    JsonValue value = new JsonValue(null, name);
    value.kind = Kind.TEXT;
    value.text = JsonText.plain(text.getBytes(StandardCharsets.UTF_8));
    return value;
  }

  private JsonValue read(JsonParser parser, byte[] body) throws IOException {
    switch (parser.currentToken()) {
      case START_OBJECT -> {
        kind = Kind.OBJECT;
        fields = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
          JsonValue field = new JsonValue(this, parser.currentName());
          parser.nextToken();
          if (fields.put(field.name, field.read(parser, body)) != null) {
            throw field.refusal("may be given only once");
          }
        }
      }
      case START_ARRAY -> {
        kind = Kind.LIST;
        items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          JsonValue item = new JsonValue(this, null);
          items.add(item);
          item.read(parser, body);
        }
      }
      case VALUE_STRING -> {
        // The parser checks a text as it steps over it, and copies none that it is not asked for.
        kind = Kind.TEXT;
        text = JsonText.quoted(body, (int) parser.currentTokenLocation().getByteOffset());
      }
      case VALUE_NULL -> kind = Kind.NULL;
      default -> {
        kind = parser.currentToken().isBoolean() ? Kind.FLAG : Kind.NUMBER;
        literal = parser.getText();
      }
    }
    return this;
  }

  public Kind kind() {
    return kind;
  }

  /** False if the field is not there, or null. */
  public boolean isPresent() {
    return kind != Kind.NULL;
  }

  /** A field of this object, which may not be present. */
  public JsonValue get(String field) {
    JsonValue value = fields().get(field);
    return value == null ? new JsonValue(this, field) : value;
  }

  /** The fields of this object in their order; none if it is not present. */
  public Map<String, JsonValue> fields() {
    if (isPresent() && kind != Kind.OBJECT) {
      throw refusal("must be an object");
    }
    return Collections.unmodifiableMap(fields);
  }

  /** The items of this list; none if it is not present. */
  public List<JsonValue> list() {
    if (isPresent() && kind != Kind.LIST) {
      throw refusal("must be a list");
    }
    return Collections.unmodifiableList(items);
  }

  /** A text that must be present, and is no secret. A number or a flag counts as it is written. */
  public String text() {
    if (!isPresent()) {
      throw refusal("is required");
    }
    return literal.isEmpty() ? new String(utf8(), StandardCharsets.UTF_8) : literal;
  }

  public String text(String usual) {
    return isPresent() ? text() : usual;
  }

  /** A whole number, with or without quotes. */
  public long number(long usual) {
    if (!isPresent()) {
      return usual;
    }
    String digits = kind == Kind.TEXT ? text() : literal;
    if (NUMBER.matcher(digits).matches()) {
      BigDecimal number = new BigDecimal(digits);
      if (number.compareTo(BigDecimal.valueOf(number.longValue())) == 0) {
        return number.longValue();
      }
    }
    throw refusal("must be a whole number that fits the field");
  }

  /** True or false, with or without quotes. */
  public boolean flag(boolean usual) {
    if (!isPresent()) {
      return usual;
    }
    return switch (kind == Kind.TEXT ? text() : literal) {
      case "true" -> true;
      case "false" -> false;
      default -> throw refusal("must be true or false");
    };
  }

  /** A text in a new array, which the caller can overwrite; empty if it is not present. */
  public byte[] utf8() {
    if (!isPresent()) {
      return new byte[0];
    }
    byte[] bytes = text == null ? null : text.utf8();
    if (bytes == null) {
      throw refusal("must be a string");
    }
    return bytes;
  }

  /**
   * What a text in base64 stands for, in either alphabet, with or without padding; empty if it is
   * not present. No other copy of these bytes is left.
   */
  public ByteString base64() {
    return base64(Base64Form.EITHER);
  }

  /** The same for the base64 of another protocol. */
  public ByteString base64(Base64Form form) {
    return UnsafeByteOperations.unsafeWrap(base64Bytes(form));
  }

  byte[] base64Bytes(Base64Form form) {
    if (isPresent() && kind != Kind.TEXT) {
      throw refusal("must be base64");
    }
    byte[] letters = utf8();
    byte[] bytes = form.decode(letters);
    Arrays.fill(letters, (byte) 0);
    if (bytes == null) {
      throw refusal("must be " + form.rule());
    }
    return bytes;
  }

  /** Says what is wrong with this value, in words that follow its name, such as "must be even". */
  public HttpRefusal refusal(String problem) {
    String shown = shownName();
    return HttpRefusal.invalid(shown, "\"" + shown + "\" " + problem);
  }

  /** The list, if this is one of its items; otherwise this value. */
  JsonValue holder() {
    return name == null && parent != null ? parent : this;
  }

  /** As much of the full name as an error repeats. */
  String shownName() {
    String path = path();
    return path.substring(0, Math.min(path.length(), MAX_SHOWN_NAME));
  }

  private String path() {
    if (parent == null) {
      return name == null ? "" : name;
    }
    String above = parent.path();
    if (name == null) {
      return above + "[" + parent.items.indexOf(this) + "]";
    }
    return above.isEmpty() ? name : above + "." + name;
  }
}
