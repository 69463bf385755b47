// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Applies a log that was written to a file, in a separate process: whatever iterates in an order
 * that the JVM salts comes out differently there.
 */
final class ReplayProcess {
  private ReplayProcess() {}

  /** Reads the log named first and writes the digest of the state to the file named second. */
  public static void main(String[] args) throws IOException {
    StateMachineFixture replica = new StateMachineFixture();
    LogFile.read(Path.of(args[0])).forEach(replica::apply);
    Files.writeString(Path.of(args[1]), replica.digest());
  }
}
