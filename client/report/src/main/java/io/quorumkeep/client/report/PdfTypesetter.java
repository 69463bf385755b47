// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.fontbox.ttf.CmapLookup;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.font.PDType0Font;

/**
 * Measures, breaks and draws text in the font that comes with PDFBox, so that no font of the
 * machine is needed. It has Latin, Greek and Cyrillic letters. Other characters are shown by their
 * numbers.
 */
final class PdfTypesetter {
  private static final String FONT = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";

  /** A line that has no blank to end at may end after one of these. */
  private static final String BREAKS = "/_-,.";

  private final PDType0Font font;
  private final CmapLookup glyphs;
  private final Map<Integer, Float> widths = new HashMap<>();

  PdfTypesetter(PDDocument document) throws IOException {
    try (InputStream file = Objects.requireNonNull(PDDocument.class.getResourceAsStream(FONT))) {
      TrueTypeFont parsed = new TTFParser().parse(new RandomAccessReadBuffer(file));
      // Ligatures would make other letters of the text that somebody copies.
      parsed.setEnableGsub(false);
      document.registerTrueTypeFontForClosing(parsed);
      this.glyphs = parsed.getUnicodeCmapLookup();
      this.font = PDType0Font.load(document, parsed, /* embedSubset= */ true);
    }
  }

  float width(String text, float size) {
    return (float) drawable(text).codePoints().mapToDouble(this::width).sum() * size;
  }

  /** At least one line, and none that is wider than {@code room}. */
  List<String> wrap(String given, float size, float room) {
    String text = drawable(given);
    List<String> lines = new ArrayList<>();
    int start = 0;
    do {
      int end = endOfLine(text, start, room / size);
      lines.add(text.substring(start, end).strip());
      start = end;
    } while (start < text.length());
    return lines;
  }

  /** Draws a line that {@link #wrap} made. */
  void show(PDPageContentStream page, String line, float size, float x, float y)
      throws IOException {
    page.beginText();
    page.setFont(font, size);
    page.newLineAtOffset(x, y);
    page.showText(line);
    page.endText();
  }

  private int endOfLine(String text, int start, float room) {
    int afterBlank = 0;
    int afterBreak = 0;
    float used = 0;
    for (int at = start; at < text.length(); at++) {
      char next = text.charAt(at);
      used += width(next);
      if (next == ' ') {
        afterBlank = at + 1;
      } else if (used > room && at > start) {
        return afterBlank > 0 ? afterBlank : afterBreak > 0 ? afterBreak : at;
      } else if (BREAKS.indexOf(next) >= 0) {
        afterBreak = at + 1;
      }
    }
    return text.length();
  }

  boolean canDraw(String text) {
    return drawable(text).equals(text);
  }

  private String drawable(String text) {
    StringBuilder out = new StringBuilder(text.length());
    text.codePoints()
        .forEach(one -> {
          // PDFBox writes from left to right only.
          if (Character.isBmpCodePoint(one)
              && Character.getDirectionality(one) != Character.DIRECTIONALITY_RIGHT_TO_LEFT
              && glyphs.getGlyphId(one) != 0) {
            out.append((char) one);
          } else {
            out.append(ReportTextFormatter.codePoint(one));
          }
        });
    return out.toString();
  }

  /** Of a character that the font has, at the size 1. */
  private float width(int character) {
    return widths.computeIfAbsent(
        character,
        unused -> {
          try {
            return font.getStringWidth(Character.toString(character)) / 1_000;
          } catch (IOException e) {
            throw new UncheckedIOException("the font cannot be read", e);
          }
        });
  }
}
