// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class RowKindTest {
  private static final Path PAGE = Path.of("../docs/reference/state-growth.md");
  private static final String START = "<!-- table: growth -->\n";

  /** Released without a limit in all, or without one for a principal. Nothing may be added here. */
  private static final List<String> UNLIMITED =
      List.of(
          "MERKLE_SUBTREES",
          "KEPT_RECORDS",
          "ALIASES",
          "BUDGET_SHARES",
          "WAITING_VERSIONS",
          "INDEX_BY_NAME",
          "INDEX_BY_AGE",
          "KEYS",
          "VERSIONS",
          "USE_COUNTS",
          "DEADLINES",
          "ESCROW_COPIES",
          "EVENTS",
          "KEY_HISTORY",
          "AUDIT_RECORDS",
          "REQUEST_RESULTS",
          "REQUEST_EXPIRY",
          "NAMESPACE_POLICIES",
          "PROPOSALS",
          "ERASURE_CERTIFICATES");

  @Test
  void givenTable_whenLookedUp_thenItDeclaresHowItGrows() {
    assertThat(RowKind.values())
        .extracting(RowKind::table)
        .as("each table needs a RowKind")
        .contains(Table.values());
  }

  @Test
  void givenKinds_whenLookedUpByTableAndPrefix_thenNoTwoShareTheirRows() {
    assertThat(RowKind.values())
        .allSatisfy(kind ->
            assertThat(RowKind.of(kind.table(), new byte[] {kind.prefix()})).isEqualTo(kind));
  }

  @Test
  void givenNewKindOfRow_whenDeclared_thenItHasALimitInAllAndForOnePrincipal() {
    assertThat(RowKind.values())
        .filteredOn(kind -> !kind.growth().isLimited())
        .extracting(RowKind::name)
        .containsExactlyInAnyOrderElementsOf(UNLIMITED);
  }

  @Test
  void givenDeclarations_whenWrittenAsATable_thenThePageHasIt() throws IOException {
    StringBuilder table =
        new StringBuilder(
            """
            | rows | added by | limit in all | limit for one principal |
            | --- | --- | --- | --- |
            """);
    for (RowKind kind : RowKind.values()) {
      Growth growth = kind.growth();
      if (!growth.equals(Growth.FIXED)) {
        String name = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        table.append(
            String.join(
                " | ",
                "| " + name,
                growth.writers(),
                growth.inAll().text(),
                growth.forOnePrincipal().text() + " |\n"));
      }
    }
    String written = Files.readString(PAGE);
    String made = written.substring(0, written.indexOf(START)) + START + table + "<!-- end -->\n";
    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.writeString(PAGE, made);
    }

    assertThat(Files.readString(PAGE)).as("run with -Dquorumkeep.regenerate=true").isEqualTo(made);
  }
}
