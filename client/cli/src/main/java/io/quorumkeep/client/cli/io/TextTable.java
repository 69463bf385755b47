// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Columns of text, as wide as they need to be, two spaces apart. */
public final class TextTable {
  private static final String GAP = "  ";

  private final List<String> headers;
  private final List<List<String>> rows = new ArrayList<>();

  public TextTable(String... headers) {
    this.headers = List.of(headers);
  }

  public TextTable row(String... cells) {
    rows.add(List.of(cells));
    return this;
  }

  /** The same with one more column, which has a cell for each row. */
  public TextTable withColumn(String header, List<String> cells) {
    TextTable wider = new TextTable(append(headers, header));
    for (int row = 0; row < rows.size(); row++) {
      wider.row(append(rows.get(row), cells.get(row)));
    }
    return wider;
  }

  private static String[] append(List<String> cells, String last) {
    return Stream.concat(cells.stream(), Stream.of(last)).toArray(String[]::new);
  }

  public void print(PrintStream out, boolean withHeaders) {
    List<List<String>> lines = new ArrayList<>();
    if (withHeaders) {
      lines.add(headers);
    }
    lines.addAll(rows);
    int[] widths = widths(lines);
    for (List<String> line : lines) {
      StringBuilder text = new StringBuilder();
      for (int column = 0; column < line.size(); column++) {
        String cell = printable(line.get(column));
        text.append(cell);
        if (column < line.size() - 1) {
          text.append(" ".repeat(widths[column] - cell.length())).append(GAP);
        }
      }
      out.println(text.toString().stripTrailing());
    }
  }

  private int[] widths(List<List<String>> lines) {
    int[] widths = new int[headers.size()];
    for (List<String> line : lines) {
      for (int column = 0; column < line.size(); column++) {
        widths[column] = Math.max(widths[column], printable(line.get(column)).length());
      }
    }
    return widths;
  }

  /** What came from elsewhere must not move the cursor or recolour the screen. */
  public static String printable(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    text.codePoints()
        .forEach(point -> {
          if (Character.isISOControl(point) || Character.getType(point) == Character.FORMAT) {
            safe.append('?');
          } else {
            safe.appendCodePoint(point);
          }
        });
    return safe.toString();
  }
}
