// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.it.chaos.ChaosInvariants;
import java.nio.file.Path;

/** A service that retrieves a key and, by the flags of its process, logs everything. */
final class VerboseLoggingService {
  private VerboseLoggingService() {}

  /**
   * Retrieves the key and says its name.
   *
   * @param arguments nodes, certificate, private key, CA, name of the key
   */
  public static void main(String[] arguments) {
    try (QuorumkeepClient client =
            QuorumkeepClient.builder()
                .nodes(arguments[0])
                .identity(Path.of(arguments[1]), Path.of(arguments[2]))
                .trust(Path.of(arguments[3]))
                .build();
        RetrievedKey key = client.withDeadline(ChaosInvariants.TIMEOUT).retrieve(arguments[4])) {
      System.out.println("retrieved " + key.name());
    }
  }
}
