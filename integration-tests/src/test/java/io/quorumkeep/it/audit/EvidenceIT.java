// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.audit;

import static io.quorumkeep.it.audit.BothVerifiers.GOOD;
import static io.quorumkeep.it.audit.BothVerifiers.REFUSED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.client.witness.FileCosigner;
import io.quorumkeep.client.witness.Witness;
import io.quorumkeep.client.witness.WitnessServer;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.it.audit.BothVerifiers.Kind;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.audit.export.AuditChainId;
import io.quorumkeep.node.audit.export.AuditJsonEncoder;
import io.quorumkeep.node.audit.witness.HttpWitnessClient;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.v1.EvidenceServiceGrpc;
import io.quorumkeep.v1.SignReportRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both verifiers accept the evidence of a node, and both refuse it if any field was changed. */
class EvidenceIT {
  private static final String ANCHOR = "quorumkeep-proof:";
  private static final Pattern PROOF_LINE = Pattern.compile(".*" + ANCHOR + "([\\w+/=]+).*\\R");

  /** What a field of a report is, by its format. A PDF has its text in compressed objects. */
  private static final Map<String, String> FIELDS =
      Map.of(
          "json", TamperedEvidence.JSON_FIELD,
          "csv", "[^,\\r\\n]+",
          "html", "(?<=>)[^<\\s][^<]*",
          "pdf", "(?s)\\d+ 0 obj.*?endobj|startxref\\s+\\d+");

  @TempDir static Path home;
  private static Witness witness;
  private static WitnessServer server;
  private static SingleNode node;
  private static ApiFixture api;
  private static String keys;
  private static List<String> trust;
  private static String earlyCheckpoint;
  private static String checkpoint;
  private static String proof;

  /** Up to the last record that {@link #checkpoint} covers. */
  private static List<String> trail;

  private BothVerifiers verifiers;

  @BeforeAll
  static void makeEvidence() throws IOException {
    Path memory = home.resolve("witness");
    Path known = Files.createFile(home.resolve("known.keys"));
    Witness.Dependencies deps =
        new Witness.Dependencies(memory, FileCosigner.in(memory), null, known, List.of());
    witness = new Witness(deps, System.out::println);
    server =
        new WitnessServer(
            witness, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null);
    node =
        SingleNode.standingAt(
            Instant.parse("2030-01-01T00:00:00Z"),
            new HttpWitnessClient(server.address().toString(), witness.key(), null, "test"));
    api = ApiFixture.of(node);
    // The first checkpoint makes the keys, so the witness cannot know them yet.
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> admin("audit checkpoint --fresh"));
    Files.writeString(known, admin("audit keys"));
    keys = Files.readString(known) + witness.key() + "\n";
    trust = List.of("--trust", saved(keys));

    admin("key create pay/card --owner Zoë-鍵");
    earlyCheckpoint = admin("audit checkpoint --fresh");
    admin(
        "grant create app --principal spiffe://quorumkeep.test/app --resource pay/card"
            + " --permission retrieve-key");
    assertThat(run("app", "key retrieve pay/card --out " + home.resolve("key")).exitCode())
        .isZero();
    long use = node.auditSequence();
    assertThat(run("app", "key rotate pay/card").printed()).contains("PERMISSION_DENIED");
    assertThat(run("admin", "key rotate pay/none").printed()).contains("KEY_NOT_FOUND");
    checkpoint = admin("audit checkpoint --fresh");
    trail = published();
    proof = admin("audit prove " + use);
    assertThat(SignedNote.parse(checkpoint).signatures()).hasSize(3);
  }

  @AfterAll
  static void stop() throws IOException {
    api.close();
    server.close();
    witness.close();
  }

  @BeforeEach
  void prepare(@TempDir Path directory) {
    verifiers = new BothVerifiers(directory);
  }

  @Test
  void givenCheckpoint_whenAnyLineOrSignatureIsChanged_thenBothRefuseIt() throws Exception {
    expect(GOOD, "alone", Kind.CHECKPOINT, checkpoint, trust);
    expect(GOOD, "after another", Kind.CHECKPOINT, earlyCheckpoint + checkpoint, trust);

    Map<String, String> forgeries = TamperedEvidence.ofLines(checkpoint);
    refuse(Kind.CHECKPOINT, forgeries, trust);
    expect(
        REFUSED,
        "a wrong one last",
        Kind.CHECKPOINT,
        earlyCheckpoint + forgeries.get("line 7 changed"),
        trust);
    expect(
        REFUSED,
        "a wrong signature beside the right one",
        Kind.CHECKPOINT,
        checkpoint + forgeries.get("line 9 at byte 20").lines().toList().get(8) + "\n",
        trust);

    verifiers.assertVerdicts();
  }

  @Test
  void givenProof_whenAnyLineOrByteOfItsRecordIsChanged_thenBothRefuseIt() throws Exception {
    expect(GOOD, "as it is", Kind.PROOF, proof, trust);

    refuse(Kind.PROOF, TamperedEvidence.ofLines(proof), trust);
    refuse(Kind.PROOF, TamperedEvidence.ofRecordIn(proof), trust);

    verifiers.assertVerdicts();
  }

  @Test
  void givenTrail_whenAnyFieldOfRecordIsChanged_thenBothRefuseIt() throws Exception {
    List<String> flags = against(checkpoint, keys);
    expect(GOOD, "as it is", Kind.TRAIL, text(trail), flags);

    // One that has a version, and one that has details and was denied.
    for (String mark : List.of("\"RETRIEVE_KEY\"", "\"PERMISSION_DENIED\"")) {
      String record = trail.stream().filter(line -> line.contains(mark)).findFirst().orElseThrow();
      Map<String, String> forgeries =
          TamperedEvidence.ofFields(record, TamperedEvidence.JSON_FIELD);
      forgeries.put("a field more", "{\"note\":1," + record.substring(1));
      forgeries.put("a field twice", "{\"status\":\"Unknown\"," + record.substring(1));
      forgeries.put("true for 1", record.replace("\"encoding_id\":1", "\"encoding_id\":true"));
      forgeries.replaceAll(
          (name, line) -> TamperedEvidence.replaced(trail, trail.indexOf(record), line));
      refuse(Kind.TRAIL, forgeries, flags);
    }

    verifiers.assertVerdicts();
  }

  @Test
  void givenTrail_whenAnyRecordIsMissingOrRepeated_thenBothRefuseIt() throws Exception {
    List<String> flags = against(checkpoint + earlyCheckpoint, keys);
    expect(GOOD, "begins later", Kind.TRAIL, text(trail.subList(5, trail.size())), flags);
    expect(GOOD, "goes on", Kind.TRAIL, text(trail), against(earlyCheckpoint, keys));
    expect(GOOD, "without checkpoints", Kind.TRAIL, text(trail.subList(0, 5)), List.of());

    for (int i = 1; i < trail.size(); i++) {
      String record = trail.get(i);
      expect(REFUSED, "without " + i, Kind.TRAIL, TamperedEvidence.replaced(trail, i), flags);
      expect(
          REFUSED,
          "twice " + i,
          Kind.TRAIL,
          TamperedEvidence.replaced(trail, i, record, record),
          flags);
    }
    String whole = text(trail);
    expect(REFUSED, "ends in a line", Kind.TRAIL, whole.substring(0, whole.length() - 9), flags);
    String renamed = text(trail.subList(1, trail.size())).replace(SingleNode.CLUSTER_ID, "other");
    expect(REFUSED, "of another cluster", Kind.TRAIL, renamed, flags);
    expect(
        REFUSED,
        "wrong checkpoint",
        Kind.TRAIL,
        whole,
        against(TamperedEvidence.ofLines(checkpoint).get("line 7 changed"), keys));

    verifiers.assertVerdicts();
  }

  @Test
  void givenRecordThatIsForgedWithItsHash_whenOthersFollow_thenBothRefuseIt() throws Exception {
    byte[] head = RecordProof.parse(proof).head();
    byte[] otherHead =
        RecordProof.parse(TamperedEvidence.withOtherText(proof, "/app", "/bob")).head();
    int use = (int) RecordProof.parse(proof).sequence() - 1;
    String forged = trail.get(use).replace("/app", "/bob").replace(hex(head), hex(otherHead));

    String ending = TamperedEvidence.replaced(trail.subList(0, use + 1), use, forged);
    expect(GOOD, "only a checkpoint would show it", Kind.TRAIL, ending, List.of());
    expect(
        REFUSED,
        "others follow",
        Kind.TRAIL,
        TamperedEvidence.replaced(trail, use, forged),
        List.of());

    verifiers.assertVerdicts();
  }

  /** No signature is wrong here: the checkpoint is of a history that the trail does not have. */
  @Test
  void givenTrustedKeyThatSignedAnotherRootOrHead_whenCompared_thenBothRefuseIt() throws Exception {
    FileCosigner signer = FileCosigner.in(home.resolve("liar"));
    String said = SignedNote.parse(checkpoint).text();
    VerifierKey key =
        VerifierKey.ofDer(
            said.lines().findFirst().orElseThrow(), VerifierKey.Type.ED25519, signer.publicKey());
    String truth = signed(said, key, signer);
    expect(GOOD, "the truth", Kind.TRAIL, text(trail), against(truth, key.toString()));
    expect(REFUSED, "a key that is not trusted", Kind.CHECKPOINT, truth, trust);
    VerifierKey foreign = new VerifierKey("quorumkeep/other", key.type(), key.publicKey());
    List<String> others = List.of("--trust", saved(foreign + "\n" + witness.key()));
    expect(REFUSED, "only the witness is trusted", Kind.CHECKPOINT, checkpoint, others);

    for (String line : List.of("line 3 changed", "line 5 changed")) {
      String lie = signed(TamperedEvidence.ofLines(said).get(line), key, signer);
      List<String> trusted = List.of("--trust", saved(key.toString()));
      expect(GOOD, line + ", alone", Kind.CHECKPOINT, lie, trusted);
      expect(REFUSED, line + ", beside the truth", Kind.CHECKPOINT, truth + lie, trusted);
      expect(REFUSED, line, Kind.TRAIL, text(trail), against(lie, key.toString()));
    }

    verifiers.assertVerdicts();
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "csv", "html", "pdf"})
  void givenReport_whenAnyFieldIsChanged_thenBothRefuseIt(String format) throws Exception {
    String report = report(format);
    verifiers.expect(GOOD, "as it is", Kind.REPORT, report.getBytes(ISO_8859_1), trust);

    Map<String, String> forgeries = TamperedEvidence.ofFields(report, FIELDS.get(format));
    forgeries.putAll(TamperedEvidence.ofFields(report, "(?<=" + ANCHOR + ")[\\w+/]+"));
    forgeries.put("longer", report + "\n");
    forgeries.put("shorter", report.substring(0, report.length() - 1));
    forgeries.put("unsigned", PROOF_LINE.matcher(report).replaceAll(""));
    for (Map.Entry<String, String> each : forgeries.entrySet()) {
      verifiers.expect(
          REFUSED, each.getKey(), Kind.REPORT, each.getValue().getBytes(ISO_8859_1), trust);
    }

    verifiers.assertVerdicts();
  }

  /** Whoever may sign reports can sign any digest. That must not make a forged record good. */
  @Test
  void givenReport_whenItsSignatureOrCitedRecordIsForged_thenBothRefuseIt() throws Exception {
    String cited = proof.substring(0, proof.indexOf("\n\n") + 2);
    String note = proof.substring(cited.length());
    String citations = note + "\0" + cited;
    String signature = signature("admin", citations);
    expect(GOOD, "as it is", Kind.REPORT, reportWith(signature, citations), trust);

    Map<String, String> forgeries = TamperedEvidence.ofLines(signature);
    forgeries.put("the proof of something else", proof);
    forgeries.put("of somebody who may not sign", signature("app", citations));
    forgeries.replaceAll((name, forged) -> reportWith(forged, citations));
    forgeries.put("a citation less", reportWith(signature, note));
    for (String forged :
        List.of(
            note + "\0" + TamperedEvidence.ofRecordIn(cited).get("byte 45 of extra"),
            TamperedEvidence.ofLines(note).get("line 7 changed") + "\0" + cited)) {
      forgeries.put("signed, but with " + forged, reportWith(signature("admin", forged), forged));
    }
    refuse(Kind.REPORT, forgeries, trust);

    verifiers.assertVerdicts();
  }

  @Test
  void givenEvidence_whenSavedByOtherTools_thenBothStillAcceptIt() throws Exception {
    String windowsKeys = "\uFEFF# ours\r\n\r\n" + keys.replace("\n", "\r\n");
    List<String> flags = against(checkpoint, windowsKeys);
    for (Map.Entry<Kind, String> each :
        Map.of(Kind.CHECKPOINT, checkpoint, Kind.PROOF, proof, Kind.TRAIL, text(trail))
            .entrySet()) {
      Kind kind = each.getKey();
      List<String> words = kind == Kind.TRAIL ? flags : List.of("--trust", saved(windowsKeys));
      String windows = each.getValue().replace("\n", "\r\n");
      expect(GOOD, kind + " of Notepad", kind, "\uFEFF" + windows, words);
      verifiers.expect(GOOD, kind + " in UTF-16", kind, windows.getBytes(UTF_16), words);
      expect(GOOD, kind + " without its last line feed", kind, each.getValue().strip(), words);
      expect(GOOD, kind + " with an empty line", kind, each.getValue() + "\n", words);
    }
    JsonNode array = new JsonMapper().readTree("[" + String.join(",", trail) + "]");
    expect(GOOD, "an indented array", Kind.TRAIL, array.toPrettyString(), flags);
    expect(GOOD, "while the node writes", Kind.TRAIL, text(trail) + "{\"activity_id\":", flags);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(text(trail).getBytes(UTF_8));
    }
    verifiers.expect(GOOD, "compressed", Kind.TRAIL, compressed.toByteArray(), flags);

    verifiers.assertVerdicts();
  }

  @Test
  void givenPythonThatCannotCheckSignatures_whenProofIsGood_thenItIsNotAccepted() throws Exception {
    InProcessCli run =
        verifiers.withoutPackages(List.of("proof", saved(proof), "--trust", saved(keys)));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.printed()).startsWith("NOT CHECKED").contains("pip install");
  }

  private void expect(int exitCode, String name, Kind kind, String text, List<String> flags)
      throws IOException {
    verifiers.expect(exitCode, name, kind, text.getBytes(UTF_8), flags);
  }

  private void refuse(Kind kind, Map<String, String> forgeries, List<String> flags)
      throws IOException {
    for (Map.Entry<String, String> each : forgeries.entrySet()) {
      expect(REFUSED, each.getKey(), kind, each.getValue(), flags);
    }
  }

  private static List<String> against(String checkpoints, String trusted) throws IOException {
    return List.of("--checkpoints", saved(checkpoints), "--trust", saved(trusted));
  }

  private static String signed(String text, VerifierKey key, FileCosigner signer) {
    byte[] signature = signer.sign(text.getBytes(UTF_8));
    return new SignedNote(text, List.of(new SignedNote.Line(key.name(), key.id(), signature)))
        .toString();
  }

  /** One character for each byte. */
  private static String report(String format) throws IOException {
    Path file = home.resolve("report." + format);
    admin("report pci 3.7.2 --period 2030 --out " + file);
    return Files.readString(file, ISO_8859_1);
  }

  /** The proof that somebody asked to sign what {@link #reportWith} makes. */
  private static String signature(String person, String citations) throws IOException {
    SignReportRequest request =
        SignReportRequest.newBuilder()
            .setContentSha256(sha256(ANCHOR + "\n"))
            .setCitationsSha256(sha256(citations))
            .build();
    var service = EvidenceServiceGrpc.newBlockingStub(api.client(person));
    if (person.equals("admin")) {
      return admin("audit prove " + service.signReport(request).getSequence());
    }
    assertThatThrownBy(() -> service.signReport(request)).hasMessageContaining("PERMISSION_DENIED");
    return admin("audit prove " + node.auditSequence());
  }

  /** The smallest report: its content is only the anchor. */
  private static String reportWith(String signature, String citations) {
    byte[] proofs = (signature + "\0" + citations).getBytes(UTF_8);
    return Base64.getMimeEncoder(4_096, new byte[] {'\n'})
            .encodeToString(proofs)
            .lines()
            .map(line -> ANCHOR + line + "\n")
            .collect(Collectors.joining())
        + (ANCHOR + "\n");
  }

  private static String sha256(String text) {
    return hex(Hashing.sha256(text.getBytes(UTF_8)));
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  /** The records as a node writes them to its file. */
  private static List<String> published() {
    AuditJsonEncoder json = new AuditJsonEncoder(new AuditChainId(SingleNode.CLUSTER_ID, 0));
    List<String> lines = new ArrayList<>();
    AuditRows.read(
        node.store(),
        new JcaSha256(),
        1,
        (record, before, after) ->
            lines.add(new String(json.export(record, before, after).json(), UTF_8)));
    return lines;
  }

  private static String text(List<String> lines) {
    return String.join("\n", lines) + "\n";
  }

  private static String saved(String text) throws IOException {
    return Files.writeString(Files.createTempFile(home, "saved", ".txt"), text).toString();
  }

  private static String admin(String command) throws IOException {
    InProcessCli run = run("admin", command);
    assertThat(run.exitCode()).as(run.printed()).isZero();
    return run.printed();
  }

  private static InProcessCli run(String person, String command) throws IOException {
    return InProcessCli.run(api.environment(person), home, List.of(command.split(" ")));
  }
}
