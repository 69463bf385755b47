// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.PointInTimeParser;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people write for spans, times, records and numbers has one meaning, or is refused. */
class SpansAndMomentsTest {
  @TempDir Path directory;
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "500ms, PT0.5S",
    "500MS, PT0.5S",
    "2s, PT2S",
    "3m, PT3M",
    "15 min, PT15M",
    "12H, PT12H",
    "1h30m, PT1H30M",
    "1 hour 30 minutes, PT1H30M",
    "90d, P90D",
    "90D, P90D",
    "90 days, P90D",
    "2w, P14D",
    "P90D, P90D",
    "PT3M, PT3M",
    "pt48h, PT48H",
    "0s, PT0S",
  })
  void givenSpanWithUnits_whenRead_thenItHasThatLength(String text, Duration span) {
    assertThat(DurationFormat.parse(text)).isEqualTo(span);
    assertThat(DurationFormat.parse(DurationFormat.text(span))).isEqualTo(span);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3M",
        "1H30M",
        "3mo",
        "3 months",
        "P3M",
        "1y",
        "1Y",
        "P1Y",
        "90",
        "0",
        "-5m",
        "5m5m",
        "30m1h",
        "soon",
        "",
        "1,5h",
        "d"
      })
  void givenSpanWithoutOneMeaning_whenRead_thenTheUnitsAreNamed(String text) {
    assertThatThrownBy(() -> DurationFormat.parse(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("m (minutes)")
        .hasMessageContaining("months and years in days");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"PT-5M", "-PT5M", "999999999d", "99999999999999999w", "PT9999999999999999999S"})
  void givenSpanThatIsNoneOrTooLong_whenRead_thenItIsRefused(String text) {
    assertThatThrownBy(() -> DurationFormat.parse(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("not a duration");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-03-01T12:00:00Z",
        "2026-03-01t12:00:00z",
        "2026-03-01T12:00Z",
        "2026-03-01 12:00:00Z",
        "2026-03-01T13:00:00+01:00",
        "2026-03-01 13:00:00 +0100",
        "2026-03-01T13:00:00.000+01",
      })
  void givenTimeWithZone_whenRead_thenItIsThatMoment(String text) {
    assertThat(PointInTimeParser.parse(text).getTime()).isEqualTo(FakeResponses.NOON);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-12-24",
        "2026-12-24T12:00:00",
        "2026-12-24 12:00",
        "2026-02-30T12:00:00Z",
        "24.12.2026",
        "12/24/2026",
        "yesterday",
        "now",
        "+10000-01-01T00:00:00Z",
        "",
      })
  void givenNoExactTime_whenRead_thenTheFormIsNamed(String text) {
    assertThatThrownBy(() -> PointInTimeParser.parse(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("2026-03-01T12:00:00Z")
        .hasMessageContaining("record:4711");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"20261224", "202612241200", "20261224120000", "1798070400", "1798070400000"})
  void givenDigitsThatMayBeTimeOrRecord_whenRead_thenBothFormsAreNamed(String text) {
    assertThatThrownBy(() -> PointInTimeParser.parse(text))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("record:" + text)
        .hasMessageContaining("2026-03-01T12:00:00Z");
    assertThat(PointInTimeParser.parse("record:" + text).getSequence())
        .isEqualTo(Long.parseLong(text));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 4711, 2026, 20_261_324, 99_999_999, 123_456_789})
  void givenDigitsThatAreNoTime_whenRead_thenTheyAreRecord(long sequence) {
    assertThat(PointInTimeParser.parse(Long.toString(sequence)).getSequence()).isEqualTo(sequence);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--rotate-every=3M",
        "--rotate-every=all",
        "--activate-at=2026-12-24",
        "--max-bytes=10GB",
        "--max-bytes=1e6",
        "--max-bytes=1,000",
        "--max-operations=-1",
        "--max-operations=99999999999999999999",
        "--deletable=yes",
        "--deletable=none",
        "--exportable=all",
        "--usage=all",
        "--algorithm=none",
      })
  @Tag("slow")
  void givenValueOfAnotherForm_whenKeyIsCreated_thenNothingIsSent(String flag) {
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      CliRun cli = CliRun.of(cluster, home);

      assertThat(cli.run("key", "create", "pay/card", flag)).isEqualTo(1);

      assertThat(cli.err())
          .startsWith("error: n")
          .contains("\"" + flag.substring(flag.indexOf('=') + 1) + "\"");
      assertThat(cluster.requests(Message.class)).isEmpty();
    }
  }

  @Test
  void givenNone_whenKeyIsCreated_thenOnlyNumbersSpansAndTimesAreEmptied() {
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster.onAll(
          "CreateKey",
          request ->
              Optional.of(
                  CreateKeyResponse.newBuilder()
                      .setKey(FakeResponses.key("namespaces/p/keys/k"))
                      .build()));
      CliRun cli = CliRun.of(cluster, home);

      assertThat(
              cli.run(
                  "key",
                  "create",
                  "p/k",
                  "--rotate-every",
                  "none",
                  "--max-bytes",
                  "none",
                  "--owner",
                  "none"))
          .as(cli.err())
          .isZero();

      CreateKeyRequest request = cluster.requests(CreateKeyRequest.class).get(0);
      assertThat(request.getRotationPolicy().hasPeriod()).isFalse();
      assertThat(request.getUsageBudget().getMaxBytes()).isZero();
      assertThat(request.getOwner()).isEqualTo("none");
    }
  }

  @Test
  void givenHelpOfCommand_whenAskedFor_thenItSaysHowSpansAndTimesAreWritten() {
    CliRun cli = new CliRun(home);

    assertThat(cli.run("key", "create", "--help")).isZero();
    assertThat(cli.out().replaceAll("\\s+", " "))
        .contains("SPAN: a number with ms, s, m (minutes)", "TIME: a date, time and zone");
    assertThat(cli.run("key", "get", "--help")).isZero();
    assertThat(cli.out()).contains("record:4711");
  }
}
