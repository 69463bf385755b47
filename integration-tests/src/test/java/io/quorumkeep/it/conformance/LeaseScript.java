// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;

/** One script of leases.txt, whose first lines explain the commands. */
record LeaseScript(String title, List<String> lines) {
  static List<LeaseScript> all() throws IOException {
    String text =
        Files.readString(
            Library.PROJECT.resolve("integration-tests/src/test/resources/conformance/leases.txt"));
    return Stream.of(text.split("\n== "))
        .skip(1)
        .map(script ->
            script.lines().filter(each -> !each.isBlank() && !each.startsWith("#")).toList())
        .map(all -> new LeaseScript(all.get(0), all.subList(1, all.size())))
        .toList();
  }

  String rule() {
    return title.substring(0, title.indexOf(' '));
  }

  void run(Driver driver) {
    LeaseSimulation simulation = new LeaseSimulation(driver);
    for (int i = 0; i < lines.size(); i++) {
      String[] parts = lines.get(i).split(" -> ", 2);
      String result = simulation.run(List.of(parts[0].split(" ", -1)));
      if (parts.length == 2) {
        assertThat(result)
            .as("%s, %s, step %s: %s", driver, title, i + 1, parts[0])
            .isEqualTo(parts[1]);
      }
    }
  }
}
