// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.pdfwriter.compress.CompressParameters;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;

/** A report as PDF, on A4 in landscape. A table repeats its headings on each page. */
final class PdfReport implements ReportLayout {
  private static final PDRectangle PAPER =
      new PDRectangle(
          /* width= */ PDRectangle.A4.getHeight(), /* height= */ PDRectangle.A4.getWidth());
  private static final float MARGIN = 40;
  private static final float WIDTH = PAPER.getWidth() - 2 * MARGIN;
  private static final float TOP = PAPER.getHeight() - MARGIN;
  private static final float TEXT = 9;
  private static final float CELL = 7.5f;
  private static final float LEADING = 1.3f;
  private static final float PADDING = 3;

  /** A row that is higher may begin on one page and end on the next. */
  private static final int LINES_KEPT_TOGETHER = 12;

  private final PDDocument document;
  private final PdfTypesetter type;
  private PDPageContentStream page;
  private float y = TOP;

  private PdfReport(PDDocument document) throws IOException {
    this.document = document;
    this.type = new PdfTypesetter(document);
    this.page = addPage();
  }

  static byte[] write(Report report) {
    try (PDDocument document = new PDDocument()) {
      PdfReport pdf = new PdfReport(document);
      pdf.lay(report, Report.HOW_TO_CHECK);
      pdf.page.close();
      pdf.footers(report.title() + ", " + report.about().get("Period"));
      document.getDocumentInformation().setTitle(report.title());
      document.getDocumentCatalog().setLanguage("en");
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      document.save(out, CompressParameters.NO_COMPRESSION);
      return anchored(out.toString(StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException("the PDF cannot be made", e);
    }
  }

  /**
   * The anchor is a comment before the last keyword. There it moves no object, and readers still
   * find that keyword near the end of the file.
   */
  private static byte[] anchored(String pdf) {
    int end = pdf.lastIndexOf("startxref");
    return (pdf.substring(0, end) + "%" + SignedReport.ANCHOR + "\n" + pdf.substring(end))
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void title(String text) {
    draw(() -> block(text, 17, /* bold= */ true, 0));
    y -= 8;
  }

  @Override
  public void summary(Report report) {
    ReportSummary.lay(report, this);
    if (!report.lines().flatMap(line -> line.cells().stream()).allMatch(type::canDraw)) {
      paragraph(
          "Some text is in a script that this PDF cannot display, and appears as Unicode code"
              + " points. The HTML, CSV and JSON formats show it as written.");
    }
  }

  @Override
  public void heading(String text) {
    y -= 14;
    draw(() -> {
      makeRoom(130);
      block(text, 12.5f, /* bold= */ true, 0);
      fill(0, MARGIN, y - 2, WIDTH, 0.7f);
    });
    y -= 3;
  }

  @Override
  public void subheading(String text) {
    y -= 8;
    draw(() -> {
      makeRoom(65);
      block(text, TEXT + 0.5f, /* bold= */ true, 0);
    });
    y -= 2;
  }

  @Override
  public void paragraph(String text) {
    y -= 3;
    draw(() -> block(text, TEXT, /* bold= */ false, 0));
  }

  @Override
  public void warning(String text) {
    y -= 4;
    draw(() -> block(text, TEXT, /* bold= */ true, 9));
  }

  @Override
  public void table(List<String> headings, List<List<String>> rows) {
    float[] widths = widths(headings, rows);
    draw(() -> {
      Drawing top = () -> headings(headings, widths);
      top.run();
      for (List<String> row : rows) {
        row(wrap(row, widths), widths, top);
      }
    });
    y -= 3;
  }

  /** Narrow columns get what they need, and the wide ones share the rest. */
  private float[] widths(List<String> headings, List<List<String>> rows) {
    float[] needs = new float[rows.get(0).size()];
    for (List<String> row : Stream.concat(Stream.of(headings), rows.stream()).toList()) {
      for (int i = 0; i < row.size(); i++) {
        needs[i] = Math.max(needs[i], type.width(row.get(i), CELL) + 2 * PADDING + 1);
      }
    }
    List<Integer> narrowFirst =
        IntStream.range(0, needs.length)
            .boxed()
            .sorted(Comparator.comparingDouble(i -> needs[i]))
            .toList();
    float[] widths = new float[needs.length];
    float left = WIDTH;
    int open = needs.length;
    for (int column : narrowFirst) {
      widths[column] = Math.min(needs[column], left / open--);
      left -= widths[column];
    }
    for (int i = headings.isEmpty() ? 1 : 0, sharers = widths.length - i; i < widths.length; i++) {
      widths[i] += left / sharers;
    }
    return widths;
  }

  private List<List<String>> wrap(List<String> row, float[] widths) {
    return IntStream.range(0, row.size())
        .mapToObj(i -> type.wrap(row.get(i), CELL, widths[i] - 2 * PADDING))
        .toList();
  }

  private void headings(List<String> headings, float[] widths) throws IOException {
    if (!headings.isEmpty()) {
      List<List<String>> cells = wrap(headings, widths);
      float height = lines(cells) * CELL * LEADING + 2 * PADDING;
      fill(0.9f, MARGIN, y - height, WIDTH, height);
      row(cells, widths, () -> {});
    }
  }

  private void row(List<List<String>> cells, float[] widths, Drawing onNewPage) throws IOException {
    int lines = lines(cells);
    if (makeRoom(Math.min(lines, LINES_KEPT_TOGETHER) * CELL * LEADING + 2 * PADDING)) {
      onNewPage.run();
    }
    y -= PADDING - 1;
    for (int line = 0; line < lines; line++) {
      if (makeRoom(CELL * LEADING)) {
        onNewPage.run();
      }
      y -= CELL * LEADING;
      float x = MARGIN + PADDING;
      for (int i = 0; i < widths.length; x += widths[i++]) {
        if (line < cells.get(i).size()) {
          type.show(page, cells.get(i).get(line), CELL, x, y + 1.5f);
        }
      }
    }
    y -= PADDING + 1;
    fill(0.75f, MARGIN, y, WIDTH, 0.4f);
  }

  private static int lines(List<List<String>> cells) {
    return cells.stream().mapToInt(List::size).max().orElse(0);
  }

  /** Text over the whole width. If it is indented, a bar stands beside it. */
  private void block(String text, float size, boolean bold, float indent) throws IOException {
    for (String line : type.wrap(text, size, WIDTH - indent)) {
      makeRoom(size * LEADING);
      y -= size * LEADING;
      if (indent > 0) {
        fill(0, MARGIN, y - 1, 3, size * LEADING);
      }
      // The font has one weight, so bold letters get an outline.
      page.setLineWidth(size / 30);
      page.setRenderingMode(bold ? RenderingMode.FILL_STROKE : RenderingMode.FILL);
      type.show(page, line, size, MARGIN + indent, y + 2);
      page.setRenderingMode(RenderingMode.FILL);
    }
  }

  private void fill(float gray, float x, float bottom, float width, float height)
      throws IOException {
    page.setNonStrokingColor(gray);
    page.addRect(x, bottom, width, height);
    page.fill();
    page.setNonStrokingColor(0f);
  }

  /** Begins a new page if this one has less room, and says whether it did. */
  @CanIgnoreReturnValue
  private boolean makeRoom(float height) throws IOException {
    if (y - height >= MARGIN) {
      return false;
    }
    page.close();
    page = addPage();
    y = TOP;
    return true;
  }

  private PDPageContentStream addPage() throws IOException {
    PDPage next = new PDPage(PAPER);
    document.addPage(next);
    return new PDPageContentStream(document, next);
  }

  private void footers(String text) throws IOException {
    int number = 0;
    for (PDPage each : document.getPages()) {
      String count = "Page " + ++number + " of " + document.getNumberOfPages();
      try (PDPageContentStream footer =
          new PDPageContentStream(document, each, PDPageContentStream.AppendMode.APPEND, true)) {
        type.show(footer, type.wrap(text, CELL, WIDTH - 80).get(0), CELL, MARGIN, MARGIN / 2);
        type.show(footer, count, CELL, MARGIN + WIDTH - type.width(count, CELL), MARGIN / 2);
      }
    }
  }

  private static void draw(Drawing drawing) {
    try {
      drawing.run();
    } catch (IOException e) {
      throw new UncheckedIOException("the PDF cannot be made", e);
    }
  }

  @FunctionalInterface
  private interface Drawing {
    void run() throws IOException;
  }
}
