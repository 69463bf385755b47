// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.v1.CheckLeasesRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.EncryptRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls wait for a token that never comes, so nothing is sent. */
@Tag("slow")
class TokenCallLimitTest {
  private final CompletableFuture<String> token = new CompletableFuture<>();

  @ParameterizedTest
  @CsvSource({"1, 4096", "1048000, 64"})
  void givenFullQueue_whenCalled_thenOnlyLeaseChecksAreAdmittedUntilItDrains(int bytes, int room)
      throws Exception {
    var encrypt = CryptoServiceGrpc.getEncryptMethod();
    EncryptRequest request =
        EncryptRequest.newBuilder().setPlaintext(ByteString.copyFrom(new byte[bytes])).build();
    try (QuorumkeepClient client =
        QuorumkeepClient.builder()
            .nodes("127.0.0.1")
            .sslContext(SSLContext.getDefault())
            .token(token::join)
            .adminDeadline(Duration.ofMinutes(2))
            .callbackExecutor(Runnable::run)
            .build()) {
      List<CompletableFuture<?>> admitted = new ArrayList<>();
      for (int i = 0; i < room; i++) {
        admitted.add(client.admin().callAsync(encrypt, request));
      }
      admitted.add(
          client
              .admin()
              .callAsync(
                  CryptoServiceGrpc.getCheckLeasesMethod(),
                  CheckLeasesRequest.getDefaultInstance()));

      assertFails(
          client.admin().callAsync(encrypt, request), QuorumkeepException.ResourceExhausted.class);

      token.cancel(false);
      admitted.forEach(call -> assertFails(call, QuorumkeepException.Unauthenticated.class));
      assertFails(
          client.admin().callAsync(encrypt, request), QuorumkeepException.Unauthenticated.class);
    }
  }

  private static void assertFails(CompletableFuture<?> call, Class<? extends Exception> type) {
    assertThat(call).failsWithin(30, SECONDS).withThrowableThat().withCauseInstanceOf(type);
  }
}
