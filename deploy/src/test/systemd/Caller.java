// SPDX-License-Identifier: Apache-2.0

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;

/**
 * A service with default settings. It prints a line for each round trip, for at most some hours.
 */
final class Caller {
  private Caller() {}

  public static void main(String[] arguments) throws InterruptedException {
    Path bundle = Path.of(arguments[1]);
    byte[] data = {1, 2, 3};
    try (QuorumkeepClient client =
        QuorumkeepClient.builder()
            .nodes(arguments[0])
            .identity(bundle.resolve("app.pem"), bundle.resolve("app.key"))
            .trust(bundle.resolve("client-ca.pem"))
            .build()) {
      for (int round = 0; round < 50_000; round++) {
        try {
          byte[] again = client.decrypt(client.encrypt("pay/card", data, data), data);
          System.out.println(Arrays.equals(again, data) ? "ok" : "failed: another plaintext");
        } catch (QuorumkeepException e) {
          System.out.println("failed at " + Instant.now() + ": " + e.getMessage());
        }
        Thread.sleep(250);
      }
    }
  }
}
