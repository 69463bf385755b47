// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumkeep.audit.RecordProof;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.v1.AuditRecord;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TrustedKeysTest {
  /** The example of c2sp.org/signed-note. */
  private static final String KEY =
      "example.com/foo+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k";

  private static final String NOTE =
      "This is an example message.\n\n"
          + "— example.com/foo Uw2QOkn8srV1yJGh2VYRlL1Tnagv1YEq6TfXppzi2ONnc"
          + "AlTgK7Ztg1ERYNZXsYjOBH3mFXmRKuwHjG1Yu72IneyaQM=\n";

  private final SignedTrail cluster = SignedTrail.honest();
  private final TrustedKeys trusted = TrustedKeys.parse(cluster.keys());

  @Test
  void givenExampleOfTheStandard_whenVerified_thenItIsGoodAndIsWrittenAsItWas() {
    VerifierKey key = VerifierKey.parse(KEY);
    SignedNote note = SignedNote.parse(NOTE);
    SignedNote.Line line = note.signatures().get(0);

    assertThat(key.isNamedBy(line)).isTrue();
    assertThat(key.verifiesEd25519(note.text(), line.signature())).isTrue();
    assertThat(key.verifiesEd25519("This is another message.\n", line.signature())).isFalse();
    assertThat(key).hasToString(KEY);
    assertThat(note).hasToString(NOTE);
  }

  @Test
  void givenKey_whenAnyByteIsChanged_thenItIsRefused() {
    refusesEveryChange(KEY, VerifierKey::parse);
  }

  @Test
  @Tag("slow")
  void givenProof_whenAnyByteIsChanged_thenItIsRefused() {
    String proof = cluster.proof(8, 11).toString();

    assertThat(trusted.verify(RecordProof.parse(proof))).isEqualTo(cluster.checkpoint(11));
    refusesEveryChange(proof, text -> trusted.verify(RecordProof.parse(text)));
  }

  @Test
  void givenProof_whenItIsCutAnywhere_thenItIsRefused() {
    String proof = cluster.proof(8, 11).toString();
    for (int length = 0; length < proof.length(); length++) {
      String start = proof.substring(0, length);
      assertThatIllegalArgumentException()
          .isThrownBy(() -> trusted.verify(RecordProof.parse(start)));
    }
  }

  @Test
  void givenKeysOfBothTypes_whenOneSignatureIsLeftOut_thenItIsRefused() {
    SignedNote note = cluster.note(5);
    SignedNote classic = new SignedNote(note.text(), note.signatures().subList(0, 1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> trusted.verify(classic))
        .withMessageContaining("ML-DSA-65");
    assertThat(new TrustedKeys(trusted.keys().subList(0, 1)).verify(classic).size()).isEqualTo(5);
  }

  @Test
  void givenRotatedKeys_whenBothAreTrusted_thenEitherSigns() {
    TrustedKeys both = TrustedKeys.parse(cluster.keys() + "\n# new\n" + cluster.rotated().keys());
    SignedNote newer = cluster.rotated().note(6);

    assertThat(both.verify(cluster.note(5)).size()).isEqualTo(5);
    assertThat(both.verify(newer).size()).isEqualTo(6);
    assertThat(both.signersOf(newer)).isEqualTo(both.keys().subList(2, 4));
    assertThatIllegalArgumentException().isThrownBy(() -> trusted.verify(newer));
  }

  @Test
  void givenTwoTrustedClusters_whenOneSignsForTheOther_thenItIsRefused() {
    SignedTrail other = new SignedTrail("quorumkeep/other", 1, cluster.records());
    TrustedKeys both = TrustedKeys.parse(cluster.keys() + other.keys());

    assertThatIllegalArgumentException()
        .isThrownBy(() -> both.verify(other.sign(cluster.checkpoint(5))));
  }

  @Test
  void givenUnknownSignatures_whenVerified_thenTheyAreIgnoredUpToABound() {
    List<SignedNote.Line> foreign = SignedNote.parse(NOTE).signatures();
    String full = cluster.note(5) + foreign.get(0).toString().repeat(30);

    assertThat(trusted.verify(SignedNote.parse(full)).size()).isEqualTo(5);
    assertThatIllegalArgumentException().isThrownBy(() -> SignedNote.parse(full + foreign.get(0)));
  }

  @Test
  void givenRecordUnderAnotherNumberThanItsLeaf_whenProved_thenItIsRefused() {
    SignedTrail shifted = new SignedTrail(cluster.origin(), 1, cluster.records().subList(1, 20));

    assertThatIllegalArgumentException().isThrownBy(() -> trusted.verify(shifted.proof(8, 11)));
  }

  @Test
  void givenCanonicalBytes_whenDecoded_thenOnlyWholeOnesGiveTheRecord() {
    for (ClaimedRecord claimed : cluster.records()) {
      AuditRecord record = claimed.record().toBuilder().clearCanonical().clearChainHead().build();
      assertThat(CanonicalEncoding.decode(claimed.record().getCanonical().toByteArray()))
          .isEqualTo(record);
    }
    byte[] canonical = cluster.proof(8, 11).canonical();
    for (int length = 0; length <= canonical.length + 1; length++) {
      byte[] other = Arrays.copyOf(canonical, length);
      if (length != canonical.length) {
        assertThatIllegalArgumentException().isThrownBy(() -> CanonicalEncoding.decode(other));
      }
    }
  }

  /** The lowest bit is the one that base64 may leave over. */
  private static void refusesEveryChange(String text, Consumer<String> check) {
    for (int at = 0; at < text.getBytes(UTF_8).length; at++) {
      byte[] bytes = text.getBytes(UTF_8);
      bytes[at] ^= 1;
      assertThatIllegalArgumentException()
          .as("byte %d", at)
          .isThrownBy(() -> check.accept(new String(bytes, UTF_8)));
    }
  }
}
