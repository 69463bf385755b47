// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.peer.v1.EpochSecret;
import io.quorumkeep.peer.v1.EpochSecretResponse;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EpochSecretTransferTest {
  private static final SystemEntropy ENTROPY = new SystemEntropy();
  private static final byte[] NO_KEY = {};
  private static final String CLUSTER = "0b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";
  private static final String OTHER = "1b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";

  private final EpochSecrets giver = new EpochSecrets();

  @AfterEach
  void close() {
    giver.close();
  }

  @Test
  void givenMember_whenItAsksByFingerprint_thenItGetsThatSecretOnlyAndTheAnswerIsWiped() {
    giver.add(4, filled(4));
    giver.add(5, filled(5));

    byte[] answer = answer(CLUSTER, giver.fingerprint(5, CLUSTER));
    EpochSecrets taken = EpochSecretTransfer.accept(answer, CLUSTER, null);

    assertThat(taken.epochs()).containsExactly(5);
    assertThat(taken.<byte[]>lend(5, byte[]::clone)).containsOnly(5);
    assertThat(giver.<byte[]>lend(5, byte[]::clone)).containsOnly(5);
    assertThat(answer).containsOnly(0);
  }

  @Test
  void givenCandidateThatTheLogNamed_whenAskedFor_thenGivenAsTheSecretOfTheFirstEpoch() {
    giver.add(EpochSecrets.CANDIDATE, filled(4));

    byte[] answer = answer(CLUSTER, giver.fingerprint(EpochSecrets.CANDIDATE, CLUSTER));

    EpochSecrets taken = EpochSecretTransfer.accept(answer, CLUSTER, null);
    assertThat(taken.epochs()).containsExactly(EpochSecrets.FIRST);
  }

  @Test
  void givenSecretThatIsNotThere_whenAskedFor_thenNoneIsGiven() {
    giver.add(1, filled(1));

    EpochSecrets taken = EpochSecretTransfer.accept(answer(CLUSTER, "0".repeat(64)), CLUSTER, null);

    assertThat(taken.epochs()).isEmpty();
  }

  @Test
  void givenNodeOfAnotherCluster_whenItAsks_thenRefused() {
    giver.add(1, filled(1));
    byte[] request =
        EpochSecretTransfer.request(OTHER, 0, List.of(giver.fingerprint(1, CLUSTER)), NO_KEY);

    assertThatThrownBy(() -> EpochSecretTransfer.answer(request, CLUSTER, 0, giver, ENTROPY))
        .isInstanceOf(EpochTransferException.class);
  }

  @Test
  void givenAnswerOfAnotherCluster_whenAccepted_thenRefusedAndWiped() {
    giver.add(1, filled(1));
    byte[] answer = answer(OTHER, giver.fingerprint(1, OTHER));

    assertThatThrownBy(() -> EpochSecretTransfer.accept(answer, CLUSTER, null))
        .isInstanceOf(EpochTransferException.class);
    assertThat(answer).containsOnly(0);
  }

  @Test
  void givenOffer_whenRead_thenACandidateAndTheOfferIsWiped() {
    giver.add(EpochSecrets.CANDIDATE, filled(7));

    byte[] bytes = EpochSecretTransfer.offer(CLUSTER, 3, giver);
    EpochSecretTransfer.Offer offer = EpochSecretTransfer.readOffer(bytes);

    assertThat(offer.clusterId()).isEqualTo(CLUSTER);
    assertThat(offer.term()).isEqualTo(3);
    assertThat(offer.secrets().<byte[]>lend(0, byte[]::clone)).hasSize(32).containsOnly(7);
    assertThat(bytes).containsOnly(0);
  }

  @Test
  void givenMalformedMessages_whenRead_thenRefused() {
    byte[] garbage = {(byte) 0xff, 1, 2, 3};
    byte[] shortSecret =
        EpochSecretResponse.newBuilder()
            .setClusterId(CLUSTER)
            .addSecrets(
                EpochSecret.newBuilder().setEpoch(1).setSecret(ByteString.copyFrom(new byte[32])))
            .addSecrets(
                EpochSecret.newBuilder().setEpoch(2).setSecret(ByteString.copyFrom(new byte[31])))
            .build()
            .toByteArray();

    for (byte[] answer : new byte[][] {garbage.clone(), shortSecret, new byte[0]}) {
      assertThatThrownBy(() -> EpochSecretTransfer.accept(answer, CLUSTER, null))
          .isInstanceOf(EpochTransferException.class);
    }
    for (byte[] offer : new byte[][] {garbage.clone(), new byte[0]}) {
      assertThatThrownBy(() -> EpochSecretTransfer.readOffer(offer))
          .isInstanceOf(EpochTransferException.class);
    }
    assertThatThrownBy(() -> EpochSecretTransfer.answer(garbage, CLUSTER, 0, giver, ENTROPY))
        .isInstanceOf(EpochTransferException.class);
  }

  @Test
  void givenMemberBehindASeal_whenAskedByOneThatAppliedIt_thenItGivesNothing() {
    byte[] request = EpochSecretTransfer.request(CLUSTER, 7, List.of("ab".repeat(32)), NO_KEY);

    assertThatThrownBy(() -> EpochSecretTransfer.answer(request, CLUSTER, 6, giver, ENTROPY))
        .isInstanceOf(EpochTransferException.class)
        .hasMessageContaining("seal 7");
  }

  private byte[] answer(String cluster, String fingerprint) {
    return EpochSecretTransfer.answer(
        EpochSecretTransfer.request(cluster, 0, List.of(fingerprint), NO_KEY),
        cluster,
        0,
        giver,
        ENTROPY);
  }

  private static SecretBytes filled(int value) {
    byte[] bytes = new byte[EpochSecrets.SECRET_BYTES];
    Arrays.fill(bytes, (byte) value);
    return SecretBytes.takeOwnership(bytes);
  }

  @Test
  void givenKeyOfTheMember_whenAnswered_thenOnlyThatMemberCanReadIt() {
    try (EpochTransferKey key = new EpochTransferKey(ENTROPY);
        EpochTransferKey other = new EpochTransferKey(ENTROPY)) {
      giver.add(1, filled(7));
      String fingerprint = giver.fingerprint(1, CLUSTER);
      byte[] request =
          EpochSecretTransfer.request(CLUSTER, 0, List.of(fingerprint), key.publicKey());

      byte[] answer = EpochSecretTransfer.answer(request, CLUSTER, 0, giver, ENTROPY);

      assertThat(new String(answer, ISO_8859_1)).doesNotContain(CLUSTER);
      assertThatThrownBy(() -> EpochSecretTransfer.accept(answer.clone(), CLUSTER, other))
          .isInstanceOf(EpochTransferException.class);
      try (EpochSecrets taken = EpochSecretTransfer.accept(answer, CLUSTER, key)) {
        assertThat(taken.fingerprint(1, CLUSTER)).isEqualTo(fingerprint);
      }
    }
  }
}
