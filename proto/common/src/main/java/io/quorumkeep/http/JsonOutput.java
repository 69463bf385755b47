// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes one JSON object. A secret that is given as bytes never becomes a Java string, and the
 * result is its only copy: every buffer on the way is overwritten.
 */
public final class JsonOutput {
  private byte[] buffer = new byte[512];
  private int size;

  private JsonOutput() {}

  /** The object with these fields, in UTF-8. */
  public static byte[] object(Consumer<JsonOutput> fields) {
    JsonOutput out = new JsonOutput();
    try {
      out.objectValue(fields);
      return Arrays.copyOf(out.buffer, out.size);
    } finally {
      Arrays.fill(out.buffer, 0, out.size, (byte) 0);
    }
  }

  public JsonOutput object(String name, Consumer<JsonOutput> fields) {
    return name(name).objectValue(fields);
  }

  public JsonOutput text(String name, String text) {
    return name(name).textValue(text);
  }

  /** A text that is a secret. The caller overwrites its array. */
  public JsonOutput utf8(String name, byte[] text) {
    return name(name).quote(text);
  }

  public JsonOutput number(String name, long number) {
    return name(name).literal(Long.toString(number));
  }

  public JsonOutput flag(String name, boolean flag) {
    return name(name).literal(Boolean.toString(flag));
  }

  /** A field whose value is null. */
  public JsonOutput nothing(String name) {
    return name(name).literal("null");
  }

  /** In the standard alphabet, with padding. */
  public JsonOutput base64(String name, ByteString bytes) {
    return name(name).base64Value(bytes);
  }

  /** A list of objects. */
  public <T> JsonOutput list(
      String name, Iterable<T> items, BiConsumer<JsonOutput, T> fieldsOfEach) {
    return name(name).listValue(items, item -> objectValue(out -> fieldsOfEach.accept(out, item)));
  }

  public JsonOutput texts(String name, Iterable<String> texts) {
    return name(name).listValue(texts, this::textValue);
  }

  /** An object whose values are all texts. */
  public JsonOutput texts(String name, Map<String, String> texts) {
    return object(name, out -> texts.forEach(out::text));
  }

  /** Begins a field. One value must follow. */
  JsonOutput name(String name) {
    return textValue(name).put(':');
  }

  JsonOutput objectValue(Consumer<JsonOutput> fields) {
    fields.accept(separate().put('{'));
    return put('}');
  }

  <T> JsonOutput listValue(Iterable<T> items, Consumer<T> valueOfEach) {
    separate().put('[');
    items.forEach(valueOfEach);
    return put(']');
  }

  JsonOutput textValue(String text) {
    return quote(text.getBytes(StandardCharsets.UTF_8));
  }

  JsonOutput literal(String ascii) {
    return separate().put(ascii.getBytes(StandardCharsets.US_ASCII));
  }

  JsonOutput base64Value(ByteString bytes) {
    byte[] copy = bytes.toByteArray();
    byte[] letters = Base64.getEncoder().encode(copy);
    separate().put('"').put(letters).put('"');
    Arrays.fill(copy, (byte) 0);
    Arrays.fill(letters, (byte) 0);
    return this;
  }

  private JsonOutput quote(byte[] utf8) {
    separate().put('"');
    for (byte each : utf8) {
      if (each == '"' || each == '\\' || (each >= 0 && each < ' ')) {
        for (char letter : JsonStringEncoder.getInstance().quoteAsString("" + (char) each)) {
          put(letter);
        }
      } else {
        put(each);
      }
    }
    return put('"');
  }

  /** A comma, if a value came before in this object or list. */
  private JsonOutput separate() {
    int last = size == 0 ? '{' : buffer[size - 1];
    return last == '{' || last == '[' || last == ':' ? this : put(',');
  }

  private JsonOutput put(int one) {
    reserve(1);
    buffer[size++] = (byte) one;
    return this;
  }

  private JsonOutput put(byte[] bytes) {
    reserve(bytes.length);
    System.arraycopy(bytes, 0, buffer, size, bytes.length);
    size += bytes.length;
    return this;
  }

  private void reserve(int more) {
    if (more > buffer.length - size) {
      byte[] old = buffer;
      buffer = Arrays.copyOf(old, Math.max(2 * old.length, size + more + 256));
      Arrays.fill(old, (byte) 0);
    }
  }
}
