// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorumkeep.client.audit.AuditTrails;
import io.quorumkeep.client.audit.ClaimedRecord;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class AuditCommandTest {
  private static final int COUNT = 2_500;

  @TempDir Path directory;
  @TempDir Path home;

  private final List<ClaimedRecord> trail = new ArrayList<>(AuditTrails.trail(COUNT));
  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cluster.onAll("ListAuditRecords", request -> Optional.of(page(request)));
    cli = CliRun.of(cluster, home);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void givenTrueTrail_whenVerifiedFromTheCluster_thenItIsSummedUp() {
    assertThat(cli.run("audit", "verify")).isZero();

    assertThat(cli.out()).isEqualTo("ok: 2500 records, 1 to 2500, head " + head(COUNT) + "\n");
    assertThat(cluster.requests(ListAuditRecordsRequest.class)).hasSize(3);
  }

  @Test
  void givenEarlierRun_whenResumed_thenOnlyItsContinuationIsASuccess() throws IOException {
    Path position = directory.resolve("position");
    String resume = "--resume=" + position;
    String first = "--file=" + write("1", trail.subList(0, 100));

    assertThat(cli.run("audit", "verify", "--file=" + write("0", List.of()))).isOne();
    assertThat(cli.run("audit", "verify", resume, first)).isZero();
    assertThat(cli.run("audit", "verify", resume, first)).isOne();
    assertThat(
            cli.run("audit", "verify", resume, "--file=" + write("2", trail.subList(2_300, 2_400))))
        .isOne();
    assertThat(
            cli.run("audit", "verify", resume, "--file=" + write("3", trail.subList(100, 2_400))))
        .isZero();
    assertThat(cli.run("audit", "verify", resume, first)).isEqualTo(7);
    assertThat(cli.run("audit", "verify", resume)).isZero();
    assertThat(cluster.requests(ListAuditRecordsRequest.class)).hasSize(1);
    Files.writeString(position, "record 2400 head " + head(1) + " offset 0");
    assertThat(cli.run("audit", "verify", resume)).isEqualTo(7);
  }

  @Test
  void givenWrongKafkaSettings_whenVerified_thenTheCauseIsNamedAndNoJavaClass() {
    assertThat(cli.run("audit", "verify", "--bootstrap-servers=127.0.0.1:port")).isOne();

    assertThat(cli.err())
        .contains("cannot be read", "Invalid url in bootstrap.servers")
        .doesNotContain("Exception");
  }

  @Test
  void givenRetentionDuringTheRun_whenVerified_thenItIsNoBreak() {
    AtomicLong oldest = new AtomicLong(1);
    cluster.onAll(
        "ListAuditRecords",
        request -> {
          var asked = ((ListAuditRecordsRequest) request).toBuilder();
          return Optional.of(
              page(
                  asked
                      .setFromSequence(Math.max(asked.getFromSequence(), oldest.getAndSet(1_200)))
                      .build()));
        });

    assertThat(cli.run("audit", "verify")).isZero();

    assertThat(cli.out()).contains("1200 to 2500");
  }

  @Test
  void givenRepetitionsFromBeforeTheLastRun_whenTheyLeadToItsRecord_thenTheyAreIdentical() {
    RepeatedRecords repeated = new RepeatedRecords();
    repeated.remember(trail.get(9).record());

    for (int each : List.of(2, 7, 8, 9, 4)) {
      assertThat(repeated.accept(trail.get(each))).isEmpty();
    }

    assertThat(repeated.identical()).isEqualTo(3);
    assertThat(repeated.notCompared()).isEqualTo(2);
  }

  @Test
  void givenRepeatedRecord_whenItDiffers_thenItIsABreak() {
    RepeatedRecords repeated = new RepeatedRecords();
    repeated.remember(trail.get(0).record());
    repeated.remember(trail.get(2).record().toBuilder().setSequence(2).build());

    assertThat(repeated.accept(trail.get(0))).isEmpty();
    assertThat(repeated.accept(trail.get(1))).isPresent();
    assertThat(
            repeated.accept(
                new ClaimedRecord(
                    trail.get(0).record().toBuilder().setPrincipal("other").build(),
                    trail.get(0).previousHead())))
        .isPresent();
  }

  @Test
  void givenChangedRecord_whenVerifiedFromTheCluster_thenItIsNamed() {
    trail.set(1_233, trail.get(1_235));

    assertThat(cli.run("audit", "verify")).isEqualTo(7);

    assertThat(cli.out()).startsWith("broken at 1236: follows record 1233");
  }

  @Test
  @Tag("slow")
  void givenFile_whenVerified_thenNoConnectionIsNeeded() throws IOException {
    Path file = write(trail);

    int exit = new CliRun(home).run("audit", "verify", "--file", file.toString());

    assertThat(exit).isZero();
    assertThat(cluster.requests(Message.class)).isEmpty();
  }

  @Test
  void givenFileFromTheMiddle_whenVerified_thenItSaysWhatWasTrusted() throws IOException {
    Path file = write(trail.subList(100, 200));

    assertThat(cli.run("audit", "verify", "--file", file.toString())).isZero();

    assertThat(cli.out()).isEqualTo("ok: 100 records, 101 to 200, head " + head(200) + "\n");
    assertThat(cli.err()).contains("start at 101").contains("not verified");
  }

  @Test
  void givenRotatedFiles_whenVerifiedTogether_thenRecordsInTwoOfThemCountOnce() throws IOException {
    Path first = write("1", trail.subList(0, 100));
    Path second = write("2", trail.subList(90, 150));
    Path third = write("3", trail.subList(150, 200));

    assertThat(verify(first, second, third)).isZero();

    assertThat(cli.out()).isEqualTo("ok: 200 records, 1 to 200, head " + head(200) + "\n");
  }

  @Test
  void givenRotatedFiles_whenOneIsMissingOrInAnotherPlace_thenItSaysSo() throws IOException {
    Path first = write("1", trail.subList(0, 100));
    Path second = write("2", trail.subList(90, 150));
    Path third = write("3", trail.subList(150, 200));

    assertThat(verify(first, third)).isEqualTo(7);
    assertThat(cli.out()).contains("records 101 to 150 are missing");
    assertThat(verify(third, first)).isEqualTo(7);
    assertThat(cli.out()).contains("oldest first");
    assertThat(verify(second)).isZero();
  }

  /** Each file is a chain in itself, but they are not one. */
  @Test
  void givenFileOfAnotherHistory_whenItOverlaps_thenItIsFound() throws IOException {
    List<ClaimedRecord> forged = AuditTrails.forgedTrail(150);

    assertThat(verify(write("1", trail.subList(0, 100)), write("2", forged.subList(90, 150))))
        .isEqualTo(7);

    assertThat(cli.out())
        .isEqualTo("broken at 100: differs from the same record in the previous file\n");
  }

  /** As a copy of a file that is being written. */
  @Test
  void givenFileCutOff_whenVerified_thenAllBeforeThePartialRecordCounts() throws IOException {
    String text = AuditTrails.ndjson(trail.subList(0, 10));
    Path file = home.resolve("audit.ndjson");
    Files.writeString(file, text.substring(0, text.length() - 20));

    assertThat(verify(file)).isZero();

    assertThat(cli.out()).isEqualTo("ok: 9 records, 1 to 9, head " + head(9) + "\n");
    assertThat(cli.err()).contains("ends early: the last record was truncated");
  }

  @Test
  void givenRecordCutOffInTheMiddle_whenVerified_thenItIsFound() throws IOException {
    String text = AuditTrails.ndjson(trail.subList(0, 10));
    for (String end : List.of("\"", "}", ",")) {
      int cut = text.lastIndexOf(end, text.length() / 2);
      Path file = home.resolve("audit.ndjson");
      Files.writeString(file, text.substring(0, cut) + text.substring(text.indexOf('\n', cut)));

      assertThat(cli.run("audit", "verify", "--file", file.toString(), "-o", "json")).isEqualTo(7);

      assertThat(cli.out())
          .contains("\"verified\":false", "\"problem\":\"it is not a valid record");
    }
  }

  @Test
  void givenFormsInWhichPeopleKeepRecords_whenVerified_thenTheyAreTheSame() throws IOException {
    String text = AuditTrails.ndjson(trail.subList(0, 50));
    String pretty = text.replace("{", "{\n  ").replace(",\"", ",\n  \"");
    String array = "[" + text.strip().replace("\n", ",\n") + "]";
    byte[] packed = compressed(text.substring(0, 9_000), text.substring(9_000));

    for (byte[] form :
        List.of(
            ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_8),
            ("\uFEFF" + text).getBytes(UTF_16LE),
            text.strip().getBytes(UTF_8),
            pretty.getBytes(UTF_8),
            array.getBytes(UTF_8),
            packed)) {
      assertThat(verify(Files.write(home.resolve("audit"), form))).as(cli.out()).isZero();
      assertThat(cli.reading(form).run("audit", "verify", "--file", "-")).isZero();
      assertThat(cli.out()).isEqualTo("ok: 50 records, 1 to 50, head " + head(50) + "\n");
    }
    assertThat(verify(Files.write(home.resolve("audit"), Arrays.copyOf(packed, 3_000)))).isZero();
    assertThat(cli.err()).contains("the compressed file was truncated");
  }

  /** In two parts, as programs do that compress on several CPUs. */
  private static byte[] compressed(String... parts) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (String part : parts) {
      try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
        out.write(part.getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  @Test
  void givenFilesThatAreNone_whenVerifiedWithOthers_thenTheyAreNamedAndTheOthersVerified()
      throws IOException {
    Path first = write("1", trail.subList(0, 100));
    Path other = Files.writeString(home.resolve("notes"), "buy milk\n");
    Path last = write("3", trail.subList(150, 200));

    assertThat(verify(first, other, home.resolve("none"), last)).isEqualTo(1);

    assertThat(cli.out()).isEqualTo("incomplete: 50 records, 151 to 200, head " + head(200) + "\n");
    assertThat(cli.err())
        .contains("records 1 to 100 are intact", other + " is not an audit file", "No such file");
    Files.write(other, new byte[] {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd, 4, 0});
    assertThat(verify(other)).isEqualTo(1);
    assertThat(cli.err()).contains("zstd -dc " + other + " | quorumkeep audit verify --file -");
  }

  @Test
  void givenForgedFile_whenOthersFollow_thenTheFirstBreakCountsAndTheyAreVerified()
      throws IOException {
    List<ClaimedRecord> changed = new ArrayList<>(trail.subList(0, 100));
    changed.remove(49);

    assertThat(verify(write("1", changed), write("2", trail.subList(100, 200)))).isEqualTo(7);

    assertThat(cli.out()).startsWith("broken at 51: ").hasLineCount(1);
    assertThat(cli.err()).contains("records 101 to 200 are intact");
  }

  @Test
  void givenExpectedHead_whenRecordsAreMissingAtTheEnd_thenVerificationFails() throws IOException {
    Path file = write(trail.subList(0, 50));

    assertThat(cli.run("audit", "verify", "--file", file.toString(), "--expect-head", head(50)))
        .isZero();
    assertThat(cli.run("audit", "verify", "--file", file.toString(), "--expect-head", head(51)))
        .isEqualTo(7);
    assertThat(cli.out()).startsWith("broken at 51");
    String asJsonHasIt = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(head(50)));
    for (String form : List.of(asJsonHasIt, " " + head(50).toUpperCase(Locale.ROOT) + "\r\n")) {
      assertThat(cli.run("audit", "verify", "--file", file.toString(), "--expect-head", form))
          .isZero();
    }
  }

  @Test
  void givenTrail_whenTailed_thenTheLastRecordsAreShown() {
    assertThat(cli.run("audit", "tail", "-n", "2")).isZero();

    assertThat(cli.out().lines().toList())
        .hasSize(3)
        .satisfies(lines -> assertThat(lines.get(0)).startsWith("SEQUENCE  TIME"))
        .satisfies(lines ->
            assertThat(lines.get(1))
                .startsWith("2499      2026-03-01T12:00:02.499Z  DENIED    ROTATE_KEY"));
  }

  @Test
  void givenTrail_whenTailedFromARecord_thenEveryOneFollowsAsJson() {
    String base64 = Base64.getEncoder().encodeToString(HexFormat.of().parseHex(head(100)));

    assertThat(cli.run("audit", "tail", "--from", "100", "-o", "json")).isZero();

    assertThat(cli.out().lines())
        .hasSize(COUNT - 99)
        .first()
        .satisfies(line ->
            assertThat(line)
                .startsWith("{\"sequence\":\"100\",\"time\":\"2026-03-01T12:00:00.100Z\",")
                .contains("\"decision\":\"DECISION_ALLOWED\"")
                .endsWith("\"chainHead\":\"" + base64 + "\"}"));
  }

  @Test
  void givenFromAndLines_whenTailed_thenItStopsAfterThatMany() {
    assertThat(cli.run("audit", "tail", "--from=100", "-n", "2", "--no-headers")).isZero();

    assertThat(cli.out().lines().map(line -> line.substring(0, 3))).containsExactly("100", "101");
    assertThat(cluster.requests(ListAuditRecordsRequest.class)).hasSize(1);
    assertThat(cli.run("audit", "tail", "--from=100", "-n", "1200", "-o", "json")).isZero();
    assertThat(cli.out()).hasLineCount(1_200);
  }

  @Test
  void givenFromAndLines_whenFollowed_thenEveryRecordIsShownAndItWaitsForMore()
      throws InterruptedException {
    Thread follower =
        new Thread(() -> cli.run("audit", "tail", "-f", "--from=100", "-n", "2", "-o", "json"));
    cluster.onAll(
        "ListAuditRecords",
        request -> {
          if (((ListAuditRecordsRequest) request).hasWait()) {
            follower.interrupt();
          }
          return Optional.of(page(request));
        });

    follower.start();
    follower.join();

    assertThat(cluster.requests(ListAuditRecordsRequest.class))
        .anyMatch(ListAuditRecordsRequest::hasWait);
    assertThat(cli.out()).hasLineCount(COUNT - 99);
    assertThat(cli.err()).contains("--lines has no effect");
  }

  @Test
  void givenFileAndFlagOfKafka_whenTailed_thenItIsRefused() throws IOException {
    String file = "--file=" + write(trail.subList(0, 5));

    for (String flag : List.of("--topic=t", "--kafka-property=a=b", "--kafka-config=c")) {
      assertThat(cli.run("audit", "tail", file, flag)).isOne();
      assertThat(cli.err()).contains("cannot be combined with --file");
    }
  }

  private int verify(Path... files) {
    List<String> arguments = new ArrayList<>(List.of("audit", "verify"));
    for (Path file : files) {
      arguments.addAll(List.of("--file", file.toString()));
    }
    return cli.run(arguments.toArray(String[]::new));
  }

  private Path write(List<ClaimedRecord> records) throws IOException {
    return write("ndjson", records);
  }

  private Path write(String suffix, List<ClaimedRecord> records) throws IOException {
    Path file = home.resolve("audit." + suffix);
    Files.writeString(file, AuditTrails.ndjson(records));
    return file;
  }

  private String head(int sequence) {
    return AuditTrails.head(trail.get(sequence - 1));
  }

  private Message page(Message message) {
    ListAuditRecordsRequest request = (ListAuditRecordsRequest) message;
    int from = (int) Math.max(1, request.getFromSequence());
    int to = Math.min(COUNT, from + request.getPageSize() - 1);
    ListAuditRecordsResponse.Builder page =
        ListAuditRecordsResponse.newBuilder().setNextSequence(to + 1L).setLastSequence(COUNT);
    if (from <= COUNT) {
      page.setPreviousHead(trail.get(from - 1).previousHead());
    }
    for (ClaimedRecord record : trail.subList(Math.min(from - 1, to), to)) {
      page.addRecords(record.record());
    }
    return page.build();
  }
}
