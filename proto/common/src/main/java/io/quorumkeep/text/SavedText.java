// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.text;

import io.quorumkeep.backup.PieceStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Text in UTF-8, or in UTF-16 as Windows PowerShell writes it, each with or without a byte order
 * mark. A stream may be compressed by gzip, too.
 */
public final class SavedText {
  private static final char MARK = '\uFEFF';
  private static final byte[] UTF_8_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};
  private static final int FIRST_BYTES = 4;
  private static final int BUFFER = 1 << 16;

  private SavedText() {}

  /** The text of a small file, without a byte order mark. */
  public static String of(byte[] file) {
    return decode(file).toString();
  }

  /** The same in an array of its own, which the caller can wipe. */
  public static CharBuffer decode(byte[] file) {
    CharBuffer text = charset(file).decode(ByteBuffer.wrap(file));
    boolean isMarked = text.length() > 0 && text.charAt(0) == MARK;
    return (isMarked ? text.subSequence(1, text.length()) : text).slice();
  }

  /**
   * The text of a stream of any length, in UTF-8 and without a byte order mark.
   *
   * @param in is closed with what this returns
   */
  public static InputStream open(InputStream in) throws IOException {
    Start start = new Start(in);
    byte[] first = start.peek(FIRST_BYTES);
    if (first.length > 1 && first[0] == (byte) 0x1f && first[1] == (byte) 0x8b) {
      return open(new GZIPInputStream(start, BUFFER));
    }
    Charset charset = charset(first);
    if (!charset.equals(StandardCharsets.UTF_8)) {
      return new Recoded(start, charset);
    }
    if (Arrays.equals(first, 0, Math.min(3, first.length), UTF_8_MARK, 0, 3)) {
      start.skipNBytes(UTF_8_MARK.length);
    }
    return start;
  }

  /** Text begins with a character of ASCII, so a zero beside it tells UTF-16 without a mark. */
  private static Charset charset(byte[] start) {
    if (start.length < 2) {
      return StandardCharsets.UTF_8;
    }
    int first = start[0] & 0xff;
    int second = start[1] & 0xff;
    if ((first == 0xff && second == 0xfe) || (first != 0 && second == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return (first == 0xfe && second == 0xff) || (first == 0 && second != 0)
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  /** The beginning of a stream can be looked at. */
  private static final class Start extends PushbackInputStream {
    Start(InputStream in) {
      super(in, FIRST_BYTES);
    }

    byte[] peek(int length) throws IOException {
      byte[] first = readNBytes(length);
      unread(first);
      return first;
    }

    /**
     * Waits for a response. Java takes a compressed file for complete if nothing is available after
     * one of its parts, though a pipe may only be slow.
     */
    @Override
    public int available() throws IOException {
      return peek(1).length;
    }
  }

  /** Text of another encoding, in UTF-8. */
  private static final class Recoded extends PieceStream {
    private final Reader text;
    private final char[] characters = new char[BUFFER];
    private int kept;
    private boolean begun;

    Recoded(InputStream in, Charset charset) {
      this.text = new InputStreamReader(in, charset);
    }

    @Override
    protected byte @Nullable [] next() throws IOException {
      int read = text.read(characters, kept, characters.length - kept);
      int length = kept + Math.max(0, read);
      if (length == 0) {
        return null;
      }
      int from = !begun && characters[0] == MARK ? 1 : 0;
      begun = true;
      // Half of a pair has no encoding by itself.
      boolean half = read > 0 && Character.isHighSurrogate(characters[length - 1]);
      int end = half ? length - 1 : length;
      byte[] bytes = new String(characters, from, end - from).getBytes(StandardCharsets.UTF_8);
      kept = length - end;
      characters[0] = characters[length - 1];
      return bytes;
    }

    @Override
    public void close() throws IOException {
      super.close();
      text.close();
    }
  }
}
