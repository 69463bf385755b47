// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.NoteText;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.audit.CanonicalEncoding;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.AuditRecord;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The file of a report, taken apart as docs/guides/report.md describes. This knows no format: each
 * has an anchor line where it does no harm, and the proofs stand before it in lines of the same
 * form.
 */
public final class SignedReport {
  /** No file of a report is longer. */
  public static final int MOST_BYTES = 256 << 20;

  /** What the anchor line of a format has. */
  static final String ANCHOR = "quorumkeep-proof:";

  private static final int LINE_CHARACTERS = 4_096;
  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]+");

  private final byte[] content;
  private final RecordProof signature;
  private final byte[] citations;

  /**
   * What a good report proves.
   *
   * @param signature the audit record of its digest
   * @param checkpoint which covers that record
   * @param records those that it cites
   */
  public record Proven(AuditRecord signature, Checkpoint checkpoint, List<AuditRecord> records) {
    /** As it was signed. */
    public String title() {
      return new AuditRecordView(signature).detail("title");
    }
  }

  /**
   * The last line with {@link #ANCHOR}.
   *
   * @param start where it begins
   * @param before up to and with the anchor
   * @param after the rest, with its line feed
   */
  private record AnchorLine(int start, String before, String after) {
    static AnchorLine in(String file) {
      int at = file.lastIndexOf(ANCHOR);
      int end = file.indexOf('\n', at) + 1;
      if (at < 0 || end == 0) {
        throw new IllegalArgumentException("it has no signature");
      }
      int start = file.lastIndexOf('\n', at) + 1;
      int split = at + ANCHOR.length();
      return new AnchorLine(start, file.substring(start, split), file.substring(split, end));
    }

    /** What a line has between the two halves of this one; empty if it is no proof line. */
    String charactersOf(String line) {
      int end = line.length() - after.length();
      if (end < before.length() || !line.startsWith(before) || !line.endsWith(after)) {
        return "";
      }
      String characters = line.substring(before.length(), end);
      return BASE64.matcher(characters).matches() ? characters : "";
    }
  }

  SignedReport(byte[] content, RecordProof signature, byte[] citations) {
    this.content = content;
    this.signature = signature;
    this.citations = citations;
  }

  /**
   * Checks the signature of a file, and the proof of every record that it carries.
   *
   * @throws ReportException if anything is not as it was signed by a cluster that is trusted
   */
  public static Proven check(byte[] file, TrustedKeys trusted) {
    try {
      return parse(file).verify(trusted);
    } catch (IllegalArgumentException e) {
      throw new ReportException("the report is invalid: " + e.getMessage(), e);
    }
  }

  static String digest(byte[] bytes) {
    return HexFormat.of().formatHex(Hashing.sha256(bytes));
  }

  byte[] file() {
    AnchorLine anchor = AnchorLine.in(new String(content, ISO_8859_1));
    ByteArrayOutputStream proofs = new ByteArrayOutputStream();
    proofs.writeBytes(signature.toString().getBytes(UTF_8));
    proofs.write(0);
    proofs.writeBytes(citations);
    byte[] encoded = Base64.getEncoder().encode(proofs.toByteArray());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(content, 0, anchor.start());
    for (int at = 0; at < encoded.length; at += LINE_CHARACTERS) {
      out.writeBytes(anchor.before().getBytes(ISO_8859_1));
      out.write(encoded, at, Math.min(LINE_CHARACTERS, encoded.length - at));
      out.writeBytes(anchor.after().getBytes(ISO_8859_1));
    }
    out.write(content, anchor.start(), content.length - anchor.start());
    return out.toByteArray();
  }

  static SignedReport parse(byte[] file) {
    // One character for each byte.
    String text = new String(file, ISO_8859_1);
    AnchorLine anchor = AnchorLine.in(text);
    Deque<String> lines = new ArrayDeque<>();
    int start = anchor.start();
    while (start > 0) {
      int previous = text.lastIndexOf('\n', start - 2) + 1;
      String characters = anchor.charactersOf(text.substring(previous, start));
      if (characters.isEmpty()) {
        break;
      }
      if (characters.length() > LINE_CHARACTERS
          || (characters.length() < LINE_CHARACTERS && !lines.isEmpty())) {
        throw new IllegalArgumentException("a line of its signature has the wrong length");
      }
      lines.addFirst(characters);
      start = previous;
    }
    byte[] proofs = NoteText.bytes(String.join("", lines));
    int split = endOfPart(proofs, 0);
    if (split == proofs.length) {
      throw new IllegalArgumentException("its signature is missing or damaged");
    }
    byte[] content = Arrays.copyOf(file, file.length - (anchor.start() - start));
    System.arraycopy(file, anchor.start(), content, start, file.length - anchor.start());
    return new SignedReport(
        content,
        RecordProof.parse(new String(proofs, 0, split, UTF_8)),
        Arrays.copyOfRange(proofs, split + 1, proofs.length));
  }

  byte[] content() {
    return content;
  }

  RecordProof signature() {
    return signature;
  }

  byte[] citations() {
    return citations;
  }

  private Proven verify(TrustedKeys trusted) {
    AuditRecordView signed = new AuditRecordView(CanonicalEncoding.decode(signature.canonical()));
    if (!signed.did("SIGN_REPORT")) {
      throw new IllegalArgumentException(
          "record " + signed.sequence() + " is not a report signature");
    }
    if (!signed.detail("content_sha256").equals(digest(content))) {
      throw new IllegalArgumentException("it was changed after it was signed");
    }
    if (!signed.detail("citations_sha256").equals(digest(citations))) {
      throw new IllegalArgumentException("its records were changed after it was signed");
    }
    Checkpoint checkpoint = trusted.verify(signature);
    return new Proven(signed.record(), checkpoint, records(trusted, checkpoint.origin()));
  }

  private List<AuditRecord> records(TrustedKeys trusted, String origin) {
    int end = endOfPart(citations, 0);
    String note = new String(citations, 0, end, UTF_8);
    Checkpoint checkpoint = trusted.verify(SignedNote.parse(note));
    if (!checkpoint.origin().equals(origin)) {
      throw new IllegalArgumentException(
          "its records and its signature are from different clusters");
    }
    List<AuditRecord> records = new ArrayList<>();
    while (end < citations.length) {
      int start = end + 1;
      end = endOfPart(citations, start);
      RecordProof proof =
          RecordProof.parse(new String(citations, start, end - start, UTF_8) + note);
      if (!proof.note().toString().equals(note) || !proof.leadsTo(checkpoint)) {
        throw new IllegalArgumentException(
            "record " + proof.sequence() + " does not match the audit trail");
      }
      records.add(CanonicalEncoding.decode(proof.canonical()));
    }
    return records;
  }

  private static int endOfPart(byte[] parts, int start) {
    int end = start;
    while (end < parts.length && parts[end] != 0) {
      end++;
    }
    return end;
  }
}
