// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.audit.CanonicalEncoding;
import io.quorumkeep.client.audit.TrustedKeys;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.client.console.ConsoleServer;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.EvidenceServiceGrpc;
import io.quorumkeep.v1.ProveAuditRecordsRequest;
import io.quorumkeep.v1.ProveAuditRecordsResponse;
import io.quorumkeep.v1.SignReportRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an auditor is given: each format shows all of the report, and none can be changed. */
@Tag("slow")
class SignedReportTest {
  private static final Map<ReportFormat, Path> FILES = new EnumMap<>(ReportFormat.class);

  /** A word or a number, in any of the formats. In PDF, also a run of compressed bytes. */
  private static final Pattern FIELD = Pattern.compile("[^\\s,<>\"]+");

  private static ReportFixture cluster;
  private static Path trust;
  private static TrustedKeys trusted;

  @BeforeAll
  static void makeReports(@TempDir Path home) throws IOException {
    cluster = new ReportFixture(home);
    trust = cluster.trust();
    trusted = TrustedKeys.parse(Files.readString(trust));
    for (ReportFormat format : ReportFormat.values()) {
      FILES.put(format, cluster.report("admin", "all", format));
    }
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void givenReport_whenChecked_thenItsSignerAndRecordsAreShown(ReportFormat format) {
    String check = "report check " + FILES.get(format) + " --trust " + trust;

    InProcessCli summary = cluster.attempt("nobody", check);
    InProcessCli records = cluster.attempt("nobody", check + " --records");

    assertThat(summary.exitCode()).isZero();
    assertThat(summary.printed()).contains("All standards", SingleNode.ADMIN.uri());
    assertThat(records.printed()).contains("ACCEPT_CUSTODY", "person=Ada", "RETRIEVE_KEY");
  }

  @Test
  void givenReport_whenChecked_thenJustTheRecordsOfItsLinesAreProven() throws IOException {
    Set<Long> cited = new TreeSet<>();
    lines()
        .flatMap(line -> line.getAsJsonArray("records").asList().stream())
        .forEach(record -> cited.add(record.getAsLong()));

    SignedReport.Proven proven = SignedReport.check(bytes(ReportFormat.JSON), trusted);

    assertThat(cited).hasSizeGreaterThan(8);
    assertThat(proven.records()).map(AuditRecord::getSequence).containsExactlyElementsOf(cited);
    assertThat(json().getAsJsonArray("sections")).hasSize(EvidenceTopic.values().length);
  }

  @ParameterizedTest
  @EnumSource
  void givenReport_whenAnyFieldIsChanged_thenItIsRefused(ReportFormat format) throws IOException {
    // A short one, which has a field of every kind.
    byte[] file = Files.readAllBytes(cluster.report("admin", "pci 3.7.8 --period 2030", format));
    List<Integer> fields =
        FIELD.matcher(new String(file, ISO_8859_1)).results().map(each -> each.end() - 1).toList();

    assertThat(isAccepted(file)).isTrue();
    assertThat(fields).hasSizeGreaterThan(150);
    assertThat(fields).noneMatch(at -> isAccepted(flipped(file, at)));
  }

  @ParameterizedTest
  @EnumSource
  void givenReport_whenItsLinesAreAddedToOrMoved_thenItIsRefused(ReportFormat format)
      throws IOException {
    String file = new String(bytes(format), ISO_8859_1);
    int anchor = file.lastIndexOf('\n', file.lastIndexOf(SignedReport.ANCHOR)) + 1;
    int lastProof = file.lastIndexOf('\n', anchor - 2) + 1;
    String proofLine = file.substring(lastProof, anchor);

    assertThat(
            List.of(
                file + "<p>All is well.</p>\n",
                "<p>All is well.</p>\n" + file,
                file + proofLine,
                file.substring(0, anchor) + "<p>All is well.</p>\n" + file.substring(anchor),
                file.substring(0, anchor) + proofLine + file.substring(anchor),
                file.substring(0, lastProof) + file.substring(anchor),
                file.substring(0, file.length() - 1),
                new String(SignedReport.parse(bytes(format)).content(), ISO_8859_1),
                ""))
        .noneMatch(changed -> isAccepted(changed.getBytes(ISO_8859_1)));
  }

  @Test
  void givenReport_whenAnyLineOfItsProofsIsChanged_thenItIsRefused() throws IOException {
    SignedReport good = SignedReport.parse(bytes(ReportFormat.CSV));
    byte[] signature = good.signature().toString().getBytes(UTF_8);

    assertThat(isAccepted(with(good, signature, good.citations()))).isTrue();
    assertThat(middlesOfLines(good.citations()))
        .noneMatch(at -> isAccepted(with(good, signature, flipped(good.citations(), at))));
    assertThat(middlesOfLines(signature))
        .noneMatch(at -> isAccepted(with(good, flipped(signature, at), good.citations())));
  }

  @Test
  void givenSignerWhoForgesRecord_whenChecked_thenItIsRefused() throws IOException {
    SignedReport good = SignedReport.parse(bytes(ReportFormat.HTML));
    String citations = new String(good.citations(), ISO_8859_1);
    byte[] forged = flipped(good.citations(), citations.lastIndexOf("\nextra ") + 100);

    assertThat(isAccepted(signedBy("admin", good.content(), good.citations()))).isTrue();
    assertThatThrownBy(() -> SignedReport.check(signedBy("admin", good.content(), forged), trusted))
        .hasMessageContaining("does not match the audit trail");
  }

  @Test
  void givenRecordOfSignatureThatWasDenied_whenChecked_thenItIsRefused() throws IOException {
    SignedReport good = SignedReport.parse(bytes(ReportFormat.HTML));

    byte[] file = signedBy("stranger", good.content(), good.citations());

    assertThatThrownBy(() -> SignedReport.check(file, trusted))
        .hasMessageContaining("is not a report signature");
  }

  @Test
  void givenKeysOfAnotherCluster_whenChecked_thenTheCommandExitsWith7(@TempDir Path home) {
    try (ReportFixture other = new ReportFixture(home)) {
      InProcessCli check =
          other.attempt(
              "nobody",
              "report check " + FILES.get(ReportFormat.PDF) + " --trust " + other.trust());

      assertThat(check.exitCode()).as(check.printed()).isEqualTo(7);
    }
  }

  @Test
  void givenPdf_whenRead_thenItShowsEverySectionAndAnyScript() throws IOException {
    String text;
    try (PDDocument pdf = Loader.loadPDF(bytes(ReportFormat.PDF))) {
      text = new PDFTextStripper().getText(pdf);
    }

    assertThat(Stream.of(EvidenceTopic.values())).allMatch(topic -> text.contains(topic.title()));
    assertThat(text).contains("pay/card/2", "Keep it safe", "Zoë", "[U+9375]", "[U+202E]gnp");
    assertThat(text).contains("passphrase", "Page 2 of");
    assertThat(text.substring(0, text.indexOf("Requirements")))
        .containsSubsequence("Exceptions", "Summary", "custodian in the period: 1", "code points");
  }

  @Test
  void givenFlatCsv_whenRead_thenEveryCellIsUnderItsOwnHeading() throws IOException {
    Pattern quoted = Pattern.compile("\"((?:[^\"]++|\"\")*+)\"");
    List<List<String>> rows =
        Files.readAllLines(FILES.get(ReportFormat.FLAT_CSV)).stream()
            .map(row -> quoted.matcher(row).results().map(field -> field.group(1)).toList())
            .toList();
    List<String> header = rows.get(0);

    assertThat(rows).allMatch(row -> row.size() == header.size());
    assertThat(rows)
        .filteredOn(row -> row.get(0).equals("line") && row.get(1).equals("Custodians"))
        .map(row -> row.get(header.indexOf("Person")))
        .containsExactly("Ada");
    assertThat(objects(json(), "sections").flatMap(section -> objects(section, "tables")))
        .as("no two cells of a row can share a column")
        .allSatisfy(table ->
            assertThat(table.getAsJsonArray("columns"))
                .map(JsonElement::getAsString)
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(header.subList(0, 5)));
  }

  @Test
  void givenTextOfCaller_whenReported_thenItIsNoFormulaAndNoMarkup() throws IOException {
    assertThat(Files.readString(FILES.get(ReportFormat.CSV)))
        .contains("\"'=1+1;'@SUM(A1) <script>\"\"x\"\"</script> Zoë 鍵 [U+202E]gnp")
        .doesNotContainPattern("[\";][=+@-]");
    assertThat(Files.readString(FILES.get(ReportFormat.HTML)))
        .contains("&lt;script&gt;")
        .doesNotContain("<script");
  }

  @Test
  void givenConsole_whenAskedForReport_thenItIsSignedOrTheFaultIsNamed() throws Exception {
    try (QuorumkeepClient client = cluster.client("admin");
        ConsoleServer console = ConsoleServer.start(client.admin(), SingleNode.ADMIN.uri(), 0)) {
      HttpResponse<byte[]> pdf =
          get(console, "standard=pci&requirement=3.7&from=2030-01-01&to=2030-04-01&format=pdf");

      assertThat(pdf.headers().firstValue("Content-Type")).hasValue("application/pdf");
      assertThat(SignedReport.check(pdf.body(), trusted).title())
          .isEqualTo("PCI DSS 4.0.1, requirement 3.7");
      for (String wrong :
          List.of("standard=x", "requirement=99", "from=May", "format=doc", "a=b")) {
        assertThat(get(console, wrong).statusCode()).as(wrong).isEqualTo(400);
      }
    }
  }

  private static HttpResponse<byte[]> get(ConsoleServer console, String query) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(console.address().resolve("/console/report?" + query))
            .header("Authorization", console.address().getFragment().replace("secret=", "Bearer "))
            .build();
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .build()
        .send(request, HttpResponse.BodyHandlers.ofByteArray());
  }

  /** Puts the digests on record as this person, whatever the cluster answers. */
  private static byte[] signedBy(String person, byte[] content, byte[] citations) {
    SignReportRequest request =
        SignReportRequest.newBuilder()
            .setContentSha256(SignedReport.digest(content))
            .setCitationsSha256(SignedReport.digest(citations))
            .build();
    try (QuorumkeepClient signer = cluster.client(person);
        QuorumkeepClient admin = cluster.client("admin")) {
      long sequence = cluster.node.auditSequence() + 1;
      signer
          .admin()
          .callAsync(EvidenceServiceGrpc.getSignReportMethod(), request)
          .handle((answer, refusal) -> sequence)
          .join();
      ProveAuditRecordsResponse proof =
          admin
              .admin()
              .proveAuditRecords(
                  ProveAuditRecordsRequest.newBuilder().addSequences(sequence).build());
      RecordProof signature =
          RecordProof.of(proof.getPaths(0), SignedNote.parse(proof.getCheckpoint()));
      assertThat(CanonicalEncoding.decode(signature.canonical()).getOperation())
          .isEqualTo("SIGN_REPORT");
      return new SignedReport(content, signature, citations).file();
    }
  }

  /** A report in CSV with other proofs. */
  private static byte[] with(SignedReport report, byte[] signature, byte[] citations) {
    String proofs = new String(signature, ISO_8859_1) + '\0' + new String(citations, ISO_8859_1);
    String start = "\"proof\",\"" + SignedReport.ANCHOR;
    String content = new String(report.content(), ISO_8859_1);
    int anchor = content.lastIndexOf(start);
    String lines =
        Base64.getEncoder()
            .encodeToString(proofs.getBytes(ISO_8859_1))
            .replaceAll(".{1,4096}", start + "$0\"\r\n");
    return (content.substring(0, anchor) + lines + content.substring(anchor)).getBytes(ISO_8859_1);
  }

  private static List<Integer> middlesOfLines(byte[] text) {
    return Pattern.compile("[^\n]+")
        .matcher(new String(text, ISO_8859_1))
        .results()
        .map(line -> (line.start() + line.end()) / 2)
        .toList();
  }

  private static byte[] flipped(byte[] bytes, int at) {
    byte[] changed = bytes.clone();
    changed[at] ^= 1;
    return changed;
  }

  private static boolean isAccepted(byte[] file) {
    try {
      return !SignedReport.check(file, trusted).records().isEmpty();
    } catch (ReportException refused) {
      return false;
    }
  }

  private static byte[] bytes(ReportFormat format) throws IOException {
    return Files.readAllBytes(FILES.get(format));
  }

  private static JsonObject json() throws IOException {
    return JsonParser.parseString(Files.readString(FILES.get(ReportFormat.JSON))).getAsJsonObject();
  }

  private static Stream<JsonObject> lines() throws IOException {
    return Stream.of(json())
        .flatMap(report -> objects(report, "sections"))
        .flatMap(section -> objects(section, "tables"))
        .flatMap(table -> objects(table, "lines"));
  }

  private static Stream<JsonObject> objects(JsonObject in, String name) {
    return in.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject);
  }
}
