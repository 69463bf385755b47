// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryCertificatesTest {
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir Path directory;

  @Test
  void givenFitCertificates_whenRead_thenTheyAreThereInOrder() {
    RecoveryFixture rsa = RecoveryFixture.rsa(3072);
    RecoveryFixture ec = RecoveryFixture.ec("secp521r1");
    RecoveryFixture free = RecoveryFixture.of(RecoveryFixture.ecKeys("secp256r1"), 0, DAY);

    assertThat(
            RecoveryCertificates.read(
                List.of(file("a", rsa), file("b", ec), file("c", free)), Instant.now()))
        .containsExactly(rsa.certificate(), ec.certificate(), free.certificate());
    assertThat(RecoveryCertificates.read(List.of(), Instant.now())).isEmpty();
  }

  @Test
  void givenDevelopmentPki_whenItsRecoveryKeyIsMade_thenItIsFit() {
    CertificateDirectory pki =
        new CertificateDirectory(
            directory.resolve("pki"), new DevelopmentPki(Clock.systemUTC(), DAY, DAY));
    pki.createCas("quorumkeep.local");
    pki.createRecoveryKey();

    assertThat(
            RecoveryCertificates.read(
                List.of(directory.resolve("pki/recovery.pem")), Instant.now()))
        .hasSize(1);
  }

  @Test
  void givenExpiredCertificate_whenRead_thenImagesAreSealedToItAndOpen() {
    RecoveryFixture expired =
        RecoveryFixture.of(
            RecoveryFixture.ecKeys("secp256r1"), KeyUsage.keyAgreement, DAY.negated());
    List<Path> files = List.of(file("expired", expired));

    CmsEscrowSealer sealer = new CmsEscrowSealer(RecoveryCertificates.read(files, Instant.now()));

    try (SecretBytes payload = SecretBytes.takeOwnership(new byte[] {1, 2, 3})) {
      assertThat(expired.open(sealer.seal(payload))).hasValue(new byte[] {1, 2, 3});
    }
  }

  /** The clock of a node may be wrong when it starts. */
  @Test
  void givenCertificateThatIsNotValidYet_whenRead_thenItIsThere() {
    RecoveryFixture fit = RecoveryFixture.ec("secp256r1");

    assertThat(
            RecoveryCertificates.read(
                List.of(file("early", fit)), Instant.now().minus(DAY.multipliedBy(60))))
        .containsExactly(fit.certificate());
  }

  @Test
  @Tag("slow")
  void givenUnfitCertificates_whenRead_thenTheMessageSaysWhichAndWhy() throws IOException {
    assertUnfit(RecoveryFixture.rsa(2048), "has an RSA key of 2048 bits; at least 3072 are needed");
    assertUnfit(RecoveryFixture.ec("secp256k1"), "has an unsupported key");
    assertUnfit(
        RecoveryFixture.of(RecoveryFixture.ecKeys("secp256r1"), KeyUsage.digitalSignature, DAY),
        "has a key usage without keyAgreement");
    assertUnfit(
        RecoveryFixture.of(RecoveryFixture.rsaKeys(3072), KeyUsage.digitalSignature, DAY),
        "has a key usage without keyEncipherment");
    Path file = file("fit", RecoveryFixture.ec("secp256r1"));
    assertThatThrownBy(() -> RecoveryCertificates.read(List.of(file, file), Instant.now()))
        .hasMessageContaining("is listed twice");
    Path text = Files.writeString(directory.resolve("text.pem"), "no certificate");
    assertThatThrownBy(() -> RecoveryCertificates.read(List.of(text), Instant.now()))
        .isInstanceOf(PkiException.class)
        .hasMessageContaining("text.pem");
  }

  private void assertUnfit(RecoveryFixture recipient, String why) {
    Path file = file("unfit", recipient);
    assertThatThrownBy(() -> RecoveryCertificates.read(List.of(file), Instant.now()))
        .isInstanceOf(PkiException.class)
        .hasMessageContaining(file.toString())
        .hasMessageContaining(why);
  }

  private Path file(String name, RecoveryFixture recipient) {
    return recipient.write(directory.resolve(name + ".pem"));
  }
}
