// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** The forms in which a report is handed to an auditor. Each can be signed and checked. */
public enum ReportFormat {
  HTML("text/html; charset=utf-8"),
  PDF("application/pdf"),
  JSON("application/json"),
  CSV("text/csv; charset=utf-8"),
  FLAT_CSV("text/csv; charset=utf-8");

  private final String mediaType;

  ReportFormat(String mediaType) {
    this.mediaType = mediaType;
  }

  /**
   * The format that a user names, or that a file ends with.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static ReportFormat of(String name) {
    return Stream.of(values())
        .filter(format -> format.name().equalsIgnoreCase(name.replace('-', '_')))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the report format must be html, pdf, json, csv or flat-csv, not \""
                    + name
                    + "\""));
  }

  public String mediaType() {
    return mediaType;
  }

  /** Refuses before the trail is read what could not be written afterwards. */
  void requireWritable() {
    if (this == PDF && ModuleLayer.boot().findModule("java.desktop").isEmpty()) {
      throw new IllegalArgumentException(
          "PDF needs the module java.desktop, which this JVM does not have; write HTML, or run"
              + " the command outside the container image");
    }
  }

  /** The content of the file, with an anchor line for the proofs. */
  byte[] write(Report report) {
    return switch (this) {
      case HTML -> HtmlReport.write(report).getBytes(StandardCharsets.UTF_8);
      case PDF -> PdfReport.write(report);
      case JSON -> JsonReport.write(report).getBytes(StandardCharsets.UTF_8);
      case FLAT_CSV -> FlatCsvReport.write(report).getBytes(StandardCharsets.UTF_8);
      case CSV -> CsvReport.write(report).getBytes(StandardCharsets.UTF_8);
    };
  }
}
