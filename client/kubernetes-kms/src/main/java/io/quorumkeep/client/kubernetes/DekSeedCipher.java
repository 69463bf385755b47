// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Deadline;
import io.quorumkeep.client.DatedCiphertext;
import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.Failure;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.kubernetes.v2.DecryptedSeed;
import io.quorumkeep.kubernetes.v2.EncryptedSeed;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Has the cluster encrypt and decrypt seeds. */
final class DekSeedCipher {
  /** Every seed in etcd is bound to this, so it can never change. */
  private static final byte[] ASSOCIATED_DATA = "purpose=kubernetes-kms".getBytes(UTF_8);

  /** An API server refuses more. */
  private static final int MAX_CIPHERTEXT_BYTES = 1024;

  private final QuorumkeepClient client;
  private final String key;
  private final KeyIds ids = new KeyIds();

  DekSeedCipher(QuorumkeepClient client, String key) {
    this.client = client;
    this.key = key;
  }

  /** The id comes with the ciphertext, so a rotation cannot come between the two. */
  EncryptedSeed encrypt(ByteString seed, Deadline end) {
    DatedCiphertext answer = until(end).encryptDated(key, seed.toByteArray(), ASSOCIATED_DATA);
    if (answer.ciphertext().length > MAX_CIPHERTEXT_BYTES) {
      String problem = "the ciphertexts of " + key + " are too long for Kubernetes; use an AES key";
      throw QuorumkeepException.of(Failure.of(ErrorCode.FAILED_PRECONDITION, problem, ""), null);
    }
    return EncryptedSeed.newBuilder()
        .setCiphertext(ByteString.copyFrom(answer.ciphertext()))
        .setKeyId(ids.of(answer))
        .build();
  }

  /** The id may be that of a key which the provider had earlier. The grants decide about it. */
  DecryptedSeed decrypt(String keyId, ByteString ciphertext, Deadline end) {
    byte[] seed =
        until(end).decrypt(KeyIds.versionName(keyId), ciphertext.toByteArray(), ASSOCIATED_DATA);
    return DecryptedSeed.newBuilder().setPlaintext(UnsafeByteOperations.unsafeWrap(seed)).build();
  }

  private QuorumkeepClient until(Deadline end) {
    return client.withDeadline(
        Duration.ofMillis(Math.max(1, end.timeRemaining(TimeUnit.MILLISECONDS))));
  }
}
