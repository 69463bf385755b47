// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorumkeep.dev.cluster.KafkaBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code dev --kafka} finds its broker again after a restart. */
class KafkaBrokerTest {
  @TempDir private Path directory;

  @Test
  void givenConfiguredBroker_whenReopened_thenItKeepsItsAddress() {
    try (KafkaBroker first = KafkaBroker.openOrCreate(directory);
        KafkaBroker second = KafkaBroker.openOrCreate(directory)) {
      assertThat(second.bootstrapServers()).isEqualTo(first.bootstrapServers());
    }
  }

  @Test
  void givenSettingsWithoutListener_whenReopened_thenTheErrorNamesTheFile() throws IOException {
    Path file = Files.writeString(directory.resolve("server.properties"), "node.id=1");

    assertThatIllegalStateException()
        .isThrownBy(() -> KafkaBroker.openOrCreate(directory))
        .withMessageContaining(file.toString());
  }
}
