// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.Argon2Cost;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.Argon2Kdf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EpochVaultTest {
  private static final String CLUSTER = "0b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";
  private static final String ELSEWHERE = "7b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";

  @TempDir Path directory;
  private Path path;
  private EpochVault vault;
  private final List<EpochVault> open = new ArrayList<>();
  private final AtomicBoolean rootInReach = new AtomicBoolean(true);

  @BeforeEach
  void create() throws IOException {
    Path passphrase = directory.resolve("passphrase");
    Files.writeString(passphrase, "correct horse battery staple");
    Files.setPosixFilePermissions(passphrase, PosixFilePermissions.fromString("rw-------"));
    path = directory.resolve("epoch");
    vault = open(path);
  }

  @AfterEach
  void close() {
    open.forEach(EpochVault::close);
  }

  @Test
  void givenSecretThatCameToNothing_whenReplaced_thenTheSameFileIsOverwritten() throws IOException {
    vault.createFirst(ELSEWHERE);
    String first = vault.fingerprint(EpochSecrets.CANDIDATE);
    Object file = Files.readAttributes(path, "unix:ino").get("ino");

    vault.createFirst(CLUSTER);

    assertThat(Files.readAttributes(path, "unix:ino").get("ino")).isEqualTo(file);
    EpochVault again = open(path);
    assertThat(again.clusterId()).isEqualTo(CLUSTER);
    assertThat(again.fingerprint(EpochSecrets.CANDIDATE))
        .isEqualTo(vault.fingerprint(EpochSecrets.CANDIDATE))
        .isNotEqualTo(first);
  }

  @Test
  void givenWriteThatFailedButHadItsEffect_whenSealedAndOpened_thenItKnowsWhoseSecretsItHas()
      throws IOException {
    EpochFile file = new EpochFile(directory.resolve("other"), new FailingDisk(), seal());
    try (EpochVault other = new EpochVault(file, new SystemEntropy())) {
      assertThatThrownBy(() -> other.createFirst(CLUSTER)).isInstanceOf(EpochFileException.class);
      other.lock().close(1, "by command");
      other.unlock(1);

      assertThat(other.unseal()).isTrue();

      assertThat(other.secrets().epochs()).containsExactly(EpochSecrets.CANDIDATE);
      assertThat(other.clusterId()).isEqualTo(CLUSTER);
    }
  }

  @Test
  void givenCandidate_whenTheClusterBeginsWithIt_thenItIsTheSecretOfTheFirstEpoch() {
    vault.createFirst(CLUSTER);
    String name = vault.fingerprint(EpochSecrets.CANDIDATE);

    vault.begun(CLUSTER, "0".repeat(64));
    vault.begun(ELSEWHERE, name);
    assertThat(vault.secrets().epochs()).containsExactly(EpochSecrets.CANDIDATE);
    vault.begun(CLUSTER, name);

    assertThat(vault.fingerprint(EpochSecrets.FIRST)).isEqualTo(name);
    assertThat(open(path).secrets().epochs()).containsExactly(EpochSecrets.FIRST);
  }

  @Test
  void givenOffer_whenItsTermIsThePresentOne_thenStoredInPlaceOfWhatCameToNothing() {
    vault.createFirst(CLUSTER);
    EpochVault other = open(directory.resolve("other"));
    other.createFirst(ELSEWHERE);

    assertThatThrownBy(() -> other.accept(vault.offer(4, other.newHandoverKey()), 5))
        .isInstanceOf(HandoverException.class)
        .hasMessageContaining("term 4");
    assertThat(other.clusterId()).isEqualTo(ELSEWHERE);
    String stored = other.accept(vault.offer(5, other.newHandoverKey()), 5);

    assertThat(stored).isEqualTo(vault.fingerprint(EpochSecrets.CANDIDATE));
    EpochVault again = open(directory.resolve("other"));
    assertThat(again.clusterId()).isEqualTo(CLUSTER);
    assertThat(again.fingerprint(EpochSecrets.CANDIDATE)).isEqualTo(stored);
  }

  @Test
  void givenSecretsThatAnotherClusterUses_whenAnythingElseComes_thenTheyAreNotOverwritten() {
    begin(ELSEWHERE);
    String precious = vault.fingerprint(1);
    EpochVault other = open(directory.resolve("other"));
    other.createFirst(CLUSTER);
    String wanted = requireNonNull(other.fingerprint(EpochSecrets.CANDIDATE));

    assertThatThrownBy(() -> vault.createFirst(CLUSTER)).isInstanceOf(HandoverException.class);
    assertThatThrownBy(() -> vault.accept(other.offer(1, vault.newHandoverKey()), 1))
        .isInstanceOf(HandoverException.class);
    assertThatThrownBy(() -> vault.add(answer(other, wanted), CLUSTER, Map.of(1, wanted)))
        .isInstanceOf(HandoverException.class);

    assertThat(vault.conflictWith(CLUSTER)).contains(ELSEWHERE, CLUSTER, "move the file");
    assertThat(vault.conflictWith(ELSEWHERE)).isEmpty();
    assertThat(other.conflictWith(ELSEWHERE)).isEmpty();
    assertThat(open(path).fingerprint(1)).isEqualTo(precious);
  }

  @Test
  void givenNextEpoch_whenMadeAndTheOldForgotten_thenOnlyItIsLeftAfterARestart() {
    begin(CLUSTER);
    vault.create(2);
    assertThat(open(path).secrets().epochs()).containsExactly(1, 2);

    vault.forget(1);

    EpochVault again = open(path);
    assertThat(again.secrets().epochs()).containsExactly(2);
    assertThat(again.fingerprint(2)).isEqualTo(vault.fingerprint(2));
    assertThat(again.fingerprint(1)).isNull();
    assertThatThrownBy(() -> again.forget(2)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void givenEpochThatIsMadeAgain_whenOpened_thenTheSecondSecret() {
    begin(CLUSTER);
    vault.create(2);
    String lost = vault.fingerprint(2);

    vault.create(2);

    assertThat(vault.fingerprint(2)).isNotEqualTo(lost);
    assertThat(open(path).fingerprint(2)).isEqualTo(vault.fingerprint(2));
  }

  @Test
  void givenSecretThatNobodyTook_whenTheRightOneComes_thenReplacedOnDisk() {
    begin(CLUSTER);
    EpochVault other = joined();
    other.create(2);
    vault.create(2);
    vault.create(3);
    String wanted = requireNonNull(vault.fingerprint(2));

    assertThat(other.add(answer(vault, wanted), CLUSTER, Map.of(2, "0".repeat(64)))).isFalse();
    assertThat(other.add(answer(vault, wanted), CLUSTER, Map.of(2, wanted))).isTrue();
    assertThat(other.add(answer(vault, wanted), CLUSTER, Map.of(2, wanted))).isFalse();

    EpochVault again = open(directory.resolve("other"));
    assertThat(again.secrets().epochs()).containsExactly(1, 2);
    assertThat(again.fingerprint(1)).isEqualTo(vault.fingerprint(1));
    assertThat(again.fingerprint(2)).isEqualTo(wanted);
  }

  @Test
  void givenFileThatCannotBeWritten_whenSecretIsMadeOrAdded_thenNotHeldEither() throws IOException {
    begin(CLUSTER);
    EpochVault other = joined();
    vault.create(2);
    String wanted = requireNonNull(vault.fingerprint(2));
    Files.delete(directory.resolve("other"));

    assertThatThrownBy(() -> other.add(answer(vault, wanted), CLUSTER, Map.of(2, wanted)))
        .isInstanceOf(EpochFileException.class);
    assertThatThrownBy(() -> other.create(3)).isInstanceOf(EpochFileException.class);

    assertThat(other.secrets().epochs()).containsExactly(1);
  }

  @Test
  void givenFingerprints_whenOfOtherEpochsClustersOrSecrets_thenAllDiffer() {
    begin(CLUSTER);
    vault.create(2);
    String secret = vault.secrets().lend(1, bytes -> HexFormat.of().formatHex(bytes));

    String name = vault.secrets().fingerprint(1, CLUSTER);

    assertThat(name).matches("[0-9a-f]{64}").isEqualTo(vault.fingerprint(1)).isNotEqualTo(secret);
    assertThat(vault.secrets().fingerprint(1, ELSEWHERE)).isNotEqualTo(name);
    assertThat(vault.fingerprint(2)).isNotEqualTo(name);
  }

  @Test
  void givenRootOutOfReach_whenOpened_thenSealedAndNothingChangesUntilItIsBack()
      throws IOException {
    begin(CLUSTER);
    String first = vault.fingerprint(1);
    byte[] before = Files.readAllBytes(path);

    EpochVault sealed = openOutOfReach(path);

    assertThat(sealed.isSealed()).isTrue();
    assertThat(sealed.whySealed()).contains("out of reach", path.toString());
    assertThat(sealed.secrets().epochs()).isEmpty();
    assertThat(sealed.unseal()).isFalse();
    assertThat(sealed.conflictWith(CLUSTER)).isEmpty();
    assertThat(sealed.conflictWith("")).contains(CLUSTER);
    assertThatThrownBy(() -> sealed.createFirst(ELSEWHERE)).isInstanceOf(HandoverException.class);
    assertThatThrownBy(() -> sealed.create(2)).isInstanceOf(EpochFileException.class);
    sealed.begun(CLUSTER, first);
    sealed.forget(1);
    assertThat(Files.readAllBytes(path)).isEqualTo(before);
    rootInReach.set(true);

    assertThat(sealed.unseal()).isTrue();

    assertThat(sealed.fingerprint(1)).isEqualTo(first);
    assertThat(sealed.whySealed()).isEmpty();
  }

  @Test
  void givenSealedVault_whenAnotherMemberGivesSecrets_thenAllThatAreNeededOrNone()
      throws IOException {
    begin(CLUSTER);
    EpochVault other = joined();
    vault.create(2);
    String first = requireNonNull(vault.fingerprint(1));
    String second = requireNonNull(vault.fingerprint(2));
    Map<Integer, String> needed = Map.of(1, first, 2, second);
    byte[] before = Files.readAllBytes(path);
    EpochVault sealed = openOutOfReach(path);

    assertThat(sealed.add(answer(other, first), CLUSTER, needed)).isFalse();
    assertThat(sealed.isSealed()).isTrue();
    assertThat(Files.readAllBytes(path)).isEqualTo(before);
    byte[] all = vault.answer(EpochHandover.request(CLUSTER, 0, needed.values(), new byte[0]));
    assertThat(sealed.add(all, CLUSTER, needed)).isTrue();

    assertThat(sealed.isSealed()).isFalse();
    rootInReach.set(true);
    assertThat(open(path).secrets().epochs()).containsExactly(1, 2);
  }

  private EpochVault openOutOfReach(Path file) {
    rootInReach.set(false);
    EpochVault sealed = open(file);
    assertThat(sealed.isSealed()).isTrue();
    return sealed;
  }

  private void begin(String cluster) {
    vault.createFirst(cluster);
    vault.begun(cluster, vault.fingerprint(EpochSecrets.CANDIDATE));
  }

  /** Another member, with the secret of the first epoch. */
  private EpochVault joined() {
    EpochVault other = open(directory.resolve("other"));
    String first = requireNonNull(vault.fingerprint(1));
    other.add(answer(vault, first), CLUSTER, Map.of(1, first));
    return other;
  }

  private static byte[] answer(EpochVault giver, String fingerprint) {
    return giver.answer(EpochHandover.request(CLUSTER, 0, List.of(fingerprint), new byte[0]));
  }

  private EpochVault open(Path file) {
    EpochVault opened = EpochVault.open(file, seal(), new SystemEntropy());
    open.add(opened);
    return opened;
  }

  private Seal seal() {
    PassphraseSeal seal =
        PassphraseSeal.open(
            directory.resolve("passphrase"),
            new Argon2Kdf(),
            new SystemEntropy(),
            new Argon2Cost(8192, 1, 1));
    return new SwitchedSeal(seal, rootInReach);
  }

  /** Takes the first write, and fails at all others. */
  private static final class FailingDisk implements SlotDisk {
    private int writes;

    @Override
    public byte[] read() {
      return new byte[2 * EpochSlot.BYTES];
    }

    @Override
    public void write(int slot, byte[] bytes) throws IOException {
      if (++writes > 1) {
        throw new IOException("the disk fails");
      }
    }
  }
}
