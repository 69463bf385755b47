// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks are made by hand here, so that each test says what stood in the files at each of them. */
class TlsRenewalTest {
  @TempDir Path directory;

  private final List<TlsIdentity> used = new ArrayList<>();
  private TestPki pki;
  private TlsFiles files;
  private TlsRenewal renewal;
  private TlsIdentity first;

  @BeforeEach
  void readFiles() {
    pki = TestPki.create(directory, "ours");
    Path certificate = pki.caller();
    files = new TlsFiles(certificate, TestPki.keyOf(certificate), pki.authority());
    renewal = new TlsRenewal("test", files);
    first = renewal.current();
  }

  @AfterEach
  void close() {
    renewal.close();
  }

  @Test
  void givenSameFiles_whenLookedAtAgain_thenNothingIsHandedOver() throws IOException {
    Files.setLastModifiedTime(files.certificate(), java.nio.file.attribute.FileTime.fromMillis(0));

    look(3);

    assertThat(used).isEmpty();
  }

  @Test
  void givenNewPair_whenSeenTwice_thenItIsUsedOnce() {
    pki.caller();

    look(1);
    assertThat(used).isEmpty();

    look(3);
    assertThat(used).singleElement().isEqualTo(renewal.current());
    assertThat(renewal.current().certificate()).isNotEqualTo(first.certificate());
  }

  @Test
  void givenCertificateWithoutItsKey_whenTheKeyFollows_thenOnlyThePairIsUsed() throws IOException {
    byte[] oldKey = Files.readAllBytes(files.privateKey());
    pki.caller();
    byte[] newKey = Files.readAllBytes(files.privateKey());
    Files.write(files.privateKey(), oldKey);

    look(3);
    assertThat(used).isEmpty();
    assertThat(renewal.current()).isEqualTo(first);

    Files.write(files.privateKey(), newKey);
    look(2);
    assertThat(used).hasSize(1);
  }

  @Test
  void givenHalfOfAFile_whenItIsComplete_thenItIsUsed() throws IOException {
    pki.caller();
    String whole = Files.readString(files.certificate());
    Files.writeString(files.certificate(), whole.substring(0, whole.length() / 2));

    look(3);
    assertThat(used).isEmpty();

    Files.writeString(files.certificate(), whole);
    look(2);
    assertThat(used).hasSize(1);
  }

  @Test
  void givenMissingFile_whenItIsBack_thenTheIdentityStaysAllTheTime() throws IOException {
    byte[] authorities = Files.readAllBytes(files.authorities());
    Files.delete(files.authorities());

    look(3);
    assertThat(renewal.current()).isEqualTo(first);

    Files.write(files.authorities(), authorities);
    look(2);
    assertThat(renewal.current().authorities()).isEqualTo(first.authorities());
  }

  @Test
  void givenSecondCa_whenItIsAdded_thenBothAreTrusted() throws IOException {
    Path other = Files.createDirectory(directory.resolve("other"));
    String both =
        Files.readString(files.authorities())
            + Files.readString(TestPki.create(other, "theirs").authority());
    Files.writeString(files.authorities(), both);

    look(2);

    assertThat(renewal.current().authorities()).hasSize(2).containsAll(first.authorities());
  }

  @Test
  void givenUserThatRefuses_whenRenewed_thenTheOldIdentityIsCurrent() {
    pki.caller();

    for (int i = 0; i < 3; i++) {
      renewal.look(identity -> {
        used.add(identity);
        throw new IllegalArgumentException("not for me");
      });
    }

    assertThat(used).hasSize(1);
    assertThat(renewal.current()).isEqualTo(first);
  }

  @Test
  void givenSymbolicLink_whenExchanged_thenWhatItLeadsToNowIsUsed() throws IOException {
    Path mounted = Files.createDirectory(directory.resolve("mounted"));
    Path data = mounted.resolve("data");
    Files.createSymbolicLink(data, copyOfFiles("one"));
    TlsFiles links =
        new TlsFiles(data.resolve("crt"), data.resolve("key"), data.resolve("authorities"));
    try (TlsRenewal linked = new TlsRenewal("links", links)) {
      pki.caller();
      Path next = mounted.resolve("next");
      Files.createSymbolicLink(next, copyOfFiles("two"));
      Files.move(next, data, java.nio.file.StandardCopyOption.ATOMIC_MOVE);

      linked.look(used::add);
      linked.look(used::add);

      assertThat(used).hasSize(1);
    }
  }

  @Test
  void givenIdentity_whenPrinted_thenItSaysWhoseAndNothingOfTheKey() {
    assertThat(first.toString()).startsWith("CN=caller, valid until ");
  }

  @Test
  void givenKeyOfAnotherCertificate_whenReadFirst_thenItSaysSo() {
    Path node = pki.node();

    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> new TlsFiles(files.certificate(), TestPki.keyOf(node), pki.authority()).read())
        .withMessageContaining("does not match the certificate");
  }

  private Path copyOfFiles(String name) throws IOException {
    Path copy = Files.createDirectory(directory.resolve(name));
    Files.copy(files.certificate(), copy.resolve("crt"));
    Files.copy(files.privateKey(), copy.resolve("key"));
    Files.copy(files.authorities(), copy.resolve("authorities"));
    return copy;
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      renewal.look(used::add);
    }
  }
}
