// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Run with {@code -Dquorumkeep.regenerate=true} to write the table into the guide. */
class VaultDifferenceTest {
  private static final Path PAGE = Path.of("..", "docs", "guides", "vault.md");
  private static final String START = "<!-- table: differences -->\n";

  @Test
  void givenTheList_whenMadeIntoATable_thenTheGuideHasTheSame() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).contains(START);
    int from = page.indexOf(START) + START.length();
    String made =
        page.substring(0, from)
            + VaultDifference.table()
            + page.substring(page.indexOf("<!-- end -->", from));
    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.writeString(PAGE, made);
    }

    assertThat(Files.readString(PAGE)).isEqualTo(made);
  }
}
