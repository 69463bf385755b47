// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.Argon2Kdf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RootSealTest extends SealContract {
  private static final byte[] DATA = {1, 2, 3};
  private static final String CLUSTER = "0b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";

  @TempDir Path directory;

  @Override
  Seal open() {
    return root("one", "two");
  }

  @Override
  Seal openWithAnotherRoot() {
    return new RootSeal(List.of(provider("one", "another passphrase")), new SystemEntropy());
  }

  @Test
  void givenSeveralProviders_whenOnlyOneIsLeft_thenItOpensTheRoot() {
    byte[] sealed = sealed(root("one", "two", "three"));

    for (String name : List.of("one", "two", "three")) {
      try (RootSeal seal = root(name)) {
        assertOpens(seal, sealed);
        assertThat(seal.isOutdated()).isTrue();
      }
    }
  }

  @Test
  void givenProviderThatWasTakenAway_whenSealedAgain_thenItOpensNothingNew() {
    byte[] before = sealed(root("old", "new"));
    byte[] after;
    try (RootSeal seal = root("new");
        SecretBytes opened = seal.unseal(before, DATA)) {
      after = seal.seal(opened, DATA);
      assertThat(seal.isOutdated()).isFalse();
    }

    assertOpens(root("new"), after);
    assertThat(RootKeyEnvelopes.decode(after).fingerprint())
        .isNotEqualTo(RootKeyEnvelopes.decode(before).fingerprint());
    try (RootSeal seal = root("old")) {
      assertThatThrownBy(() -> seal.unseal(after, DATA))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("old has no envelope");
    }
  }

  @Test
  void givenProviderThatCannotBeReached_whenOthersOpenTheRoot_thenThePresentRootStays() {
    byte[] before = sealed(root("one"));
    List<RootSeal.Provider> providers = new ArrayList<>(List.of(provider("one", phrase("one"))));
    providers.add(new RootSeal.Provider("broken", new BrokenSeal()));

    try (RootSeal seal = new RootSeal(providers, new SystemEntropy());
        SecretBytes opened = seal.unseal(before, DATA)) {
      byte[] after = seal.seal(opened, DATA);

      assertOpens(root("one"), after);
      assertThat(seal.isOutdated()).isTrue();
    }
  }

  @Test
  void givenProviderThatWasTakenAway_whenAskedWhatOpensTheRoot_thenItCountsUntilTheNextSealing() {
    byte[] before = sealed(root("old", "new"));

    try (RootSeal seal = root("new");
        SecretBytes opened = seal.unseal(before, DATA)) {
      assertThat(seal.openers()).containsExactlyInAnyOrder("old", "new");
      var unused = seal.seal(opened, DATA);
      seal.forget();
      assertThat(seal.openers()).containsExactly("new");
    }
  }

  @Test
  void givenNewRoot_whenAProviderCannotBeReached_thenNothingIsSealed() {
    try (RootSeal seal =
            new RootSeal(
                List.of(
                    provider("one", phrase("one")),
                    new RootSeal.Provider("broken", new BrokenSeal())),
                new SystemEntropy());
        SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      assertThatThrownBy(() -> seal.seal(secret, DATA)).isInstanceOf(UnsealException.class);
    }
  }

  @Test
  void givenEpochFile_whenTheProvidersChange_thenItIsWrittenAnewAtTheNextStart() {
    Path path = directory.resolve("epoch");
    try (EpochSecrets secrets = new EpochSecrets()) {
      secrets.add(1, SecretBytes.takeOwnership(new byte[EpochSecrets.SECRET_BYTES]));
      EpochFile.open(path, root("old")).store(CLUSTER, secrets);
    }

    EpochFile.open(path, root("old", "new")).load().close();
    EpochFile.open(path, root("new")).load().close();

    EpochFile moved = EpochFile.open(path, root("old"));
    assertThatThrownBy(moved::load)
        .isInstanceOf(UnsealException.class)
        .hasMessageContaining(path.toString());
  }

  @Test
  void givenOpenVault_whenThePassphraseIsReplacedAndTheRootKeyRotated_thenOnlyTheNewOneOpens()
      throws IOException {
    Path path = directory.resolve("epoch");
    Path file = directory.resolve("passphrase-one");
    try (EpochKeyring keyring = EpochKeyring.open(path, root("one"), new SystemEntropy())) {
      keyring.createFirst(CLUSTER);
      String fingerprint = keyring.fingerprint(EpochSecrets.CANDIDATE);
      Files.writeString(file, "another passphrase, of the same person");
      keyring.rotateRootKey();

      assertThat(keyring.fingerprint(EpochSecrets.CANDIDATE)).isEqualTo(fingerprint);
    }

    RootSeal renewed =
        new RootSeal(
            List.of(provider("one", "another passphrase, of the same person")),
            new SystemEntropy());
    assertThat(EpochKeyring.open(path, renewed, new SystemEntropy()).isSealed()).isFalse();
    assertThat(EpochKeyring.open(path, root("one"), new SystemEntropy()).isSealed()).isTrue();
  }

  @Test
  void givenProviderThatCannotBeReached_whenTheRootKeyIsRotated_thenItStays() throws IOException {
    Path path = directory.resolve("epoch");
    List<RootSeal.Provider> providers = List.of(provider("one", phrase("one")));
    EpochKeyring.open(path, new RootSeal(providers, new SystemEntropy()), new SystemEntropy())
        .createFirst(CLUSTER);
    byte[] before = Files.readAllBytes(path);
    RootSeal broken =
        new RootSeal(
            List.of(providers.get(0), new RootSeal.Provider("broken", new BrokenSeal())),
            new SystemEntropy());
    EpochKeyring keyring = EpochKeyring.open(path, broken, new SystemEntropy());
    assertThat(keyring.isSealed()).isFalse();

    assertThatThrownBy(keyring::rotateRootKey).isInstanceOf(UnsealException.class);

    assertThat(EpochKeyring.open(path, root("one"), new SystemEntropy()).isSealed()).isFalse();
    assertThat(before).isNotEmpty();
  }

  @Test
  void givenEpochFileOfABuildWithoutRootKeys_whenOpened_thenItStaysUntilTheProvidersChange()
      throws IOException {
    Path path = directory.resolve("epoch");
    try (EpochSecrets secrets = new EpochSecrets();
        Seal old = provider("one", phrase("one")).seal()) {
      secrets.add(1, SecretBytes.takeOwnership(new byte[EpochSecrets.SECRET_BYTES]));
      EpochFile.open(path, old).store(CLUSTER, secrets);
    }
    byte[] before = Files.readAllBytes(path);

    EpochFile.open(path, root("one")).load().close();
    assertThat(Files.readAllBytes(path)).isEqualTo(before);
    EpochFile.open(path, root("two", "one")).load().close();

    EpochFile.open(path, root("two")).load().close();
  }

  @Test
  void givenForeignRoot_whenTheEpochFileIsLoaded_thenNoByteOfItChanges() throws IOException {
    Path path = directory.resolve("epoch");
    try (EpochSecrets secrets = new EpochSecrets()) {
      secrets.add(1, SecretBytes.takeOwnership(new byte[EpochSecrets.SECRET_BYTES]));
      EpochFile.open(path, root("one")).store(CLUSTER, secrets);
    }
    byte[] before = Files.readAllBytes(path);

    EpochFile foreign = EpochFile.open(path, openWithAnotherRoot());
    assertThatThrownBy(foreign::load).isInstanceOf(UnsealException.class);

    assertThat(Files.readAllBytes(path)).isEqualTo(before);
  }

  private static byte[] sealed(RootSeal root) {
    try (root;
        SecretBytes secret = SecretBytes.takeOwnership(new byte[] {7, 7})) {
      return root.seal(secret, DATA);
    }
  }

  private static void assertOpens(RootSeal root, byte[] sealed) {
    try (SecretBytes opened = root.unseal(sealed, DATA)) {
      assertThat(opened.<byte[]>lend(byte[]::clone)).containsExactly(7, 7);
    }
  }

  private RootSeal root(String... names) {
    return new RootSeal(
        List.of(names).stream().map(name -> provider(name, phrase(name))).toList(),
        new SystemEntropy());
  }

  private static String phrase(String name) {
    return "the passphrase of " + name;
  }

  private RootSeal.Provider provider(String name, String passphrase) {
    Path file = SoftHsm.writeOwnerOnly(directory.resolve("passphrase-" + name), passphrase);
    return new RootSeal.Provider(
        name,
        PassphraseSeal.open(file, new Argon2Kdf(), new SystemEntropy(), new Argon2Cost(64, 1, 1)));
  }

  /** A provider that is out of reach. */
  private static final class BrokenSeal implements Seal {
    @Override
    public byte[] seal(SecretBytes plaintext, byte[] associatedData) {
      throw new UnsealException("out of reach");
    }

    @Override
    public SecretBytes unseal(byte[] sealed, byte[] associatedData) {
      throw new UnsealException("out of reach");
    }

    @Override
    public void close() {}
  }
}
