// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The place of a text in a body. It is decoded here, and not by the parser, whose buffers would
 * keep a secret.
 */
final class JsonText {
  private static final int UNICODE_ESCAPE = 6;

  private final byte[] body;
  private final int start;
  private final int end;
  private final boolean escaped;

  private JsonText(byte[] body, int start, int end, boolean escaped) {
    this.body = body;
    this.start = start;
    this.end = end;
    this.escaped = escaped;
  }

  static JsonText plain(byte[] utf8) {
    return new JsonText(utf8, 0, utf8.length, false);
  }

  /** The text that begins with this quote. It may be read only after the parser has accepted it. */
  static JsonText quoted(byte[] body, int quote) {
    boolean escaped = false;
    int end = quote + 1;
    for (; end < body.length && body[end] != '"'; end++) {
      if (body[end] == '\\') {
        escaped = true;
        end++;
      }
    }
    return new JsonText(body, quote + 1, end, escaped);
  }

  /** Null if an escape stands for half a character. */
  byte @Nullable [] utf8() {
    if (!escaped) {
      return Arrays.copyOfRange(body, start, end);
    }
    ByteBuffer out = ByteBuffer.allocate(end - start);
    try {
      for (int at = start; at < end; ) {
        if (body[at] != '\\') {
          out.put(body[at++]);
        } else if (body[at + 1] != 'u') {
          out.put(unescaped(body[at + 1]));
          at += 2;
        } else {
          int units = unicode(at, out);
          if (units == 0) {
            return null;
          }
          at += units * UNICODE_ESCAPE;
        }
      }
      return Arrays.copyOf(out.array(), out.position());
    } finally {
      Arrays.fill(out.array(), (byte) 0);
    }
  }

  private static byte unescaped(byte letter) {
    return switch (letter) {
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      default -> letter;
    };
  }

  /** Writes one character, and tells how many escapes it took: 0 if they make no character. */
  private int unicode(int at, ByteBuffer out) {
    char[] units = {unit(at), 0};
    if (units[0] < 0x80) {
      out.put((byte) units[0]);
      return 1;
    }
    int next = at + UNICODE_ESCAPE;
    boolean pair =
        Character.isHighSurrogate(units[0]) && body[next] == '\\' && body[next + 1] == 'u';
    units[1] = pair ? unit(next) : 0;
    int count = pair ? 2 : 1;
    CharBuffer character = CharBuffer.wrap(units, 0, count);
    boolean broken = StandardCharsets.UTF_8.newEncoder().encode(character, out, true).isError();
    Arrays.fill(units, (char) 0);
    return broken ? 0 : count;
  }

  private char unit(int at) {
    int unit = 0;
    for (int i = 2; i < UNICODE_ESCAPE; i++) {
      unit = unit * 16 + Character.digit(body[at + i], 16);
    }
    return (char) unit;
  }
}
