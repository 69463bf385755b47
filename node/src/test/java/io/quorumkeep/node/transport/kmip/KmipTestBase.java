// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.SingleNode;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A node with its KMIP plane, and an enrolled client of the namespace "db". */
abstract class KmipTestBase {
  @TempDir Path directory;
  KmipFixture fixture;
  KmipTestClient client;

  @BeforeEach
  void start() {
    start(SingleNode.start());
  }

  private void start(SingleNode node, KmipFixture.Option... options) {
    fixture = new KmipFixture(node, directory, options);
    client = fixture.enroll("db");
  }

  /** Begins again with another node or other settings. */
  void restart(SingleNode node, KmipFixture.Option... options) {
    stop();
    start(node, options);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }
}
