// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import org.junit.jupiter.api.Test;

class SecretFieldsTest {
  private static ByteString someBytes() {
    return ByteString.copyFrom(new byte[] {1, 2, 3});
  }

  @Test
  void givenPayload_whenOverwritten_thenTheMessageHoldsZeros() {
    ByteString field = someBytes();

    SecretFields.wipeAll(RecoverKeyVersionRequest.newBuilder().setPayload(field).build());

    assertThat(field.toByteArray()).containsOnly(0);
  }

  @Test
  void givenAnswerWithManyResults_whenOverwritten_thenOnlyTheirSecretsAreGone() {
    ByteString key = someBytes();
    ByteString ciphertext = someBytes();
    ByteString plaintext = someBytes();
    ComputeResponse.Builder answer = ComputeResponse.newBuilder();
    answer.addResultsBuilder().getDecryptBuilder().setPlaintext(plaintext);
    answer
        .addResultsBuilder()
        .getGenerateDataKeyBuilder()
        .setPlaintext(key)
        .setCiphertext(ciphertext);

    SecretFields.wipeAll(answer.build());

    assertThat(key.toByteArray()).containsOnly(0);
    assertThat(plaintext.toByteArray()).containsOnly(0);
    assertThat(ciphertext).isEqualTo(someBytes());
  }
}
