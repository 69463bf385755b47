// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.SuspendKeyRequest;
import org.junit.jupiter.api.Test;

class CanonicalMessagesTest {
  private static final CreateKeyRequest CARD =
      CreateKeyRequest.newBuilder().setParent("namespaces/pay").setKeyId("card").build();

  /** A map has no order, and its bytes must have one. */
  @Test
  void givenLabelsInAnyOrder_whenEncoded_thenTheBytesAreTheSame() {
    CreateKeyRequest one = CARD.toBuilder().putLabels("a", "1").putLabels("b", "2").build();
    CreateKeyRequest other = CARD.toBuilder().putLabels("b", "2").putLabels("a", "1").build();

    assertThat(CanonicalMessages.bytesOf(one)).isEqualTo(CanonicalMessages.bytesOf(other));
    assertThat(CanonicalMessages.hashOf(one)).isEqualTo(CanonicalMessages.hashOf(other));
  }

  @Test
  void givenAnotherRequestId_whenHashed_thenItIsTheSameRequest() {
    assertThat(CanonicalMessages.hashOf(CARD.toBuilder().setRequestId("any").build()))
        .isEqualTo(CanonicalMessages.hashOf(CARD));
    assertThat(CanonicalMessages.hashOf(CARD.toBuilder().setOwner("any").build()))
        .isNotEqualTo(CanonicalMessages.hashOf(CARD));
  }

  /** The bytes of a suspension with a name are those of a rotation with the same name. */
  @Test
  void givenRequestsOfTwoTypesWithTheSameBytes_whenHashed_thenTheHashesDiffer() {
    SuspendKeyRequest suspend = SuspendKeyRequest.newBuilder().setName("any").build();
    CreateKeyRequest create = CreateKeyRequest.newBuilder().setParent("any").build();

    assertThat(CanonicalMessages.bytesOf(suspend)).isEqualTo(CanonicalMessages.bytesOf(create));
    assertThat(CanonicalMessages.hashOf(suspend)).isNotEqualTo(CanonicalMessages.hashOf(create));
  }
}
