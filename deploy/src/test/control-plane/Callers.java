// SPDX-License-Identifier: Apache-2.0
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import java.net.URI;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Calls with a certificate, and with a token at the URL in the argument, until it is stopped. */
final class Callers {
  private Callers() {}

  public static void main(String[] arguments) {
    QuorumkeepClient grpc = QuorumkeepClient.fromEnvironment();
    String token =
        grpc.admin()
            .call(
                CredentialServiceGrpc.getCreateTokenMethod(),
                CreateTokenRequest.getDefaultInstance())
            .getSecret()
            .toStringUtf8();
    QuorumkeepClient http =
        QuorumkeepClient.builderFromEnvironment()
            .nodes(URI.create(arguments[0]).getAuthority())
            .token(() -> token)
            .build();
    repeat(() -> grpc.encrypt("pay/card", new byte[1], new byte[0]));
    repeat(() -> http.generateDataKey("pay/card").close());
  }

  private static void repeat(Runnable call) {
    Runnable reported =
        () -> {
          try {
            call.run();
          } catch (QuorumkeepException e) {
            System.err.println("FAILED " + e.getMessage());
          }
        };
    var unused =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleWithFixedDelay(reported, 0, 200, TimeUnit.MILLISECONDS);
  }
}
