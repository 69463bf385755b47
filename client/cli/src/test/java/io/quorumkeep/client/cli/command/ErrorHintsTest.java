// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status.Code;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the command line advises goes by the reason of a refusal. */
class ErrorHintsTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|");

  @TempDir Path directory;
  @TempDir Path home;

  @Test
  void givenCatalogueOfErrors_whenRead_thenEachReasonHasItsAdvice() throws IOException {
    String catalogue = Files.readString(Path.of("../../docs/reference/errors.md"));
    List<String> reasons =
        ROW.matcher(catalogue).results().map((MatchResult row) -> row.group(1)).toList();

    assertThat(reasons).hasSizeGreaterThan(60).allMatch(ErrorHints::knows);
  }

  @ParameterizedTest
  @CsvSource({
    "INVALID_ARGUMENT, field, rotation_policy.period, correct --rotate-every;",
    "INVALID_ARGUMENT, field, key.labels, correct --label;",
    "INVALID_ARGUMENT, field, nonce, correct the command;",
    "INPUT_REFUSED, input, TEXT, base64 -d",
    "INPUT_REFUSED, input, UNKNOWN_FORMAT, quorumkeep file decrypt",
    "INPUT_REFUSED, input, SOMETHING_NEWER, --associated-data",
  })
  void givenMoreThanReason_whenRefused_thenTheAdviceIsAboutThat(
      String reason, String name, String value, String advice) {
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster
          .node(0)
          .refuse("CreateKey", FakeErrors.of(Code.INVALID_ARGUMENT, reason, Map.of(name, value)));
      CliRun cli = CliRun.of(cluster, home);

      assertThat(cli.run("key", "create", "pay/card")).isEqualTo(ExitCode.REMOTE.number());

      assertThat(cli.err()).containsPattern("do:    .*" + Pattern.quote(advice));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "RESOURCE_EXHAUSTED | MESSAGE_TOO_LARGE | 'quorumkeep file encrypt'",
        "RESOURCE_EXHAUSTED | USAGE_BUDGET_EXHAUSTED | 'quorumkeep key rotate KEY'",
        "FAILED_PRECONDITION | KEY_NOT_DELETABLE | --deletable true",
        "FAILED_PRECONDITION | APPROVALS_MISSING | proposal approve",
        "NOT_FOUND | GRANT_NOT_FOUND | 'quorumkeep grant list'",
        "ABORTED | REASON_OF_NEWER_NODE | repeat the command",
      })
  void givenReason_whenRefused_thenTheAdviceHelpsAgainstIt(
      Code code, String reason, String advice) {
    try (FakeCluster cluster = FakeCluster.start(directory, 1)) {
      cluster.node(0).refuse("RotateKey", FakeErrors.of(code, reason, "refused by the test"));
      CliRun cli = CliRun.of(cluster, home);

      assertThat(cli.run("key", "rotate", "pay/card")).isNotZero();

      assertThat(cli.err()).containsPattern("do:    .*" + Pattern.quote(advice));
    }
  }
}
