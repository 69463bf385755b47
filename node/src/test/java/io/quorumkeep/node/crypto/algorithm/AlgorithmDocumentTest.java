// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * The tables of docs/reference/algorithms.md stand between markers; the text around them is
 * written.
 */
class AlgorithmDocumentTest {
  private static final Path PAGE = Path.of("..", "docs", "reference/algorithms.md");

  @Test
  void givenTables_whenMadeFromTheCatalogue_thenThePageHasTheSame() throws IOException {
    String written = Files.readString(PAGE);
    String made =
        replaced(
            replaced(written, "kinds", AlgorithmDocument.kinds()),
            "schemes",
            AlgorithmDocument.schemes());
    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.writeString(PAGE, made);
      written = made;
    }

    assertThat(written).isEqualTo(made);
  }

  private static String replaced(String page, String name, String table) {
    String start = "<!-- table: " + name + " -->\n";
    int from = page.indexOf(start);
    assertThat(from).as("the page has a place for %s", name).isNotNegative();
    int to = page.indexOf("<!-- end -->\n", from);
    assertThat(to).as("%s has an end", name).isGreaterThan(from);
    return page.substring(0, from + start.length()) + table + page.substring(to);
  }
}
