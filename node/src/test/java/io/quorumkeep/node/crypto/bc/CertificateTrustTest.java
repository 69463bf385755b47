// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.tls.CertificatePath;
import io.quorumkeep.tls.Fingerprint;
import io.quorumkeep.tls.ReloadingTrustManager;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks of {@code io.quorumkeep.tls} that need certificates of several CAs. */
class CertificateTrustTest {
  private final DevelopmentPki pki =
      new DevelopmentPki(Clock.systemUTC(), Duration.ofDays(2), Duration.ofDays(1));
  private final CertifiedKey root = pki.authority("example.org", "root");
  private final CertifiedKey other = pki.authority("example.org", "other");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenIntermediate_whenThePathIsRead_thenItReachesTheRootAndNoOther(boolean isInCaFile) {
    CertifiedKey middle = pki.client(root, new ClientIdentity("example.org", "middle"));
    X509Certificate leaf =
        pki.client(middle, new ClientIdentity("example.org", "app")).certificate();

    CertificatePath path =
        CertificatePath.of(
            List.of(leaf, (isInCaFile ? other : middle).certificate()),
            List.of((isInCaFile ? middle : other).certificate(), root.certificate()));

    assertThat(path.fingerprints())
        .containsExactly(
            Fingerprint.of(leaf),
            Fingerprint.of(middle.certificate()),
            Fingerprint.of(root.certificate()));
  }

  @Test
  void givenCaFile_whenItIsReplacedAndThenDamaged_thenTheLastGoodOneCounts(@TempDir Path directory)
      throws Exception {
    X509Certificate[] chain = {
      pki.client(other, new ClientIdentity("example.org", "app")).certificate()
    };
    PemFiles.write(directory.resolve("ca"), root);
    ReloadingTrustManager trust = new ReloadingTrustManager("CA", directory.resolve("ca.pem"));
    assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC"))
        .isInstanceOf(CertificateException.class);

    PemFiles.write(directory.resolve("ca"), other);
    trust.checkClientTrusted(chain, "EC");
    Files.writeString(directory.resolve("ca.pem"), "");

    assertThatCode(() -> trust.checkClientTrusted(chain, "EC")).doesNotThrowAnyException();
  }
}
