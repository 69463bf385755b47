// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.OffHeapSecret;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.ShamirSharing;
import io.quorumkeep.node.crypto.bc.XWingBox;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShamirSealTest extends SealContract {
  private static final byte[] DATA = {1, 2, 3};
  private static final UnsealKey.Tools TOOLS =
      new UnsealKey.Tools(new XWingBox(), new ShamirSharing(), new SystemEntropy());

  private final List<String> shares = new ArrayList<>();
  private final UnsealKey key = newKey(shares);
  private final List<String> otherShares = new ArrayList<>();
  private final UnsealKey otherKey = newKey(otherShares);

  private static UnsealKey newKey(List<String> shares) {
    return UnsealKey.generate(
        3, 5, TOOLS, text -> shares.add(new String(text, StandardCharsets.US_ASCII)));
  }

  @Override
  Seal open() {
    return openWith(key, shares, 0, 1, 2);
  }

  @Override
  Seal openWithAnotherRoot() {
    return openWith(otherKey, otherShares, 0, 1, 2);
  }

  @Test
  void givenFiveShares_whenAnyThreeAreEntered_thenTheyOpen() {
    byte[] sealed;
    try (ShamirSeal seal = new ShamirSeal(() -> key, TOOLS);
        SecretBytes secret = SecretBytes.takeOwnership(new byte[] {7})) {
      sealed = seal.seal(secret, DATA);
    }
    for (int one = 0; one < 5; one++) {
      for (int two = 0; two < 5; two++) {
        for (int three = 0; three < 5; three++) {
          if (one != two && two != three && one != three) {
            try (ShamirSeal seal = openWith(key, shares, one, two, three);
                SecretBytes opened = seal.unseal(sealed, DATA)) {
              assertThat(opened.<byte[]>lend(byte[]::clone)).containsExactly(7);
            }
          }
        }
      }
    }
  }

  @Test
  void givenTooFewShares_whenUnsealed_thenRefusedWithHowManyAreMissing() {
    try (ShamirSeal seal = openWith(key, shares, 3, 1, 3)) {
      assertThat(seal.entered()).containsExactly(2, 4);
      assertThat(seal.isComplete()).isFalse();
      assertThatThrownBy(() -> seal.unseal(new byte[2000], DATA))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("1 more");
    }
  }

  @Test
  void givenShare_whenCopiedByHand_thenCaseSpacesAndLookalikesDoNotMatter() {
    String copied =
        shares.get(0).toLowerCase(Locale.ROOT).replace('-', ' ').replace('o', '0').replace('b', '8')
            + "\n";

    try (ShamirSeal seal = new ShamirSeal(() -> key, TOOLS)) {
      assertThat(shares.get(0)).matches("([A-Z2-7]{6}-){11}[A-Z2-7]{6}");
      assertThat(enter(seal, copied)).isEqualTo(1);
    }
  }

  @Test
  void givenTypingError_whenEntered_thenRefusedAtOnceAndTheOthersStay() {
    try (ShamirSeal seal = openWith(key, shares, 0)) {
      for (int at = 0; at < shares.get(1).length(); at++) {
        char[] typed = shares.get(1).toCharArray();
        typed[at] = typed[at] == 'A' ? 'C' : 'A';
        assertThatThrownBy(() -> enter(seal, new String(typed)))
            .as("character %d", at)
            .isInstanceOf(UnsealException.class)
            .hasMessageContaining("typo");
      }
      for (String none : List.of("", "A", "!", shares.get(1) + "AAAAAA")) {
        assertThatThrownBy(() -> enter(seal, none)).isInstanceOf(UnsealException.class);
      }
      assertThat(seal.entered()).containsExactly(1);
    }
  }

  @Test
  void givenShareOfAnotherKey_whenEntered_thenRefusedAtOnce() {
    try (ShamirSeal seal = openWith(key, shares, 0)) {
      assertThatThrownBy(() -> enter(seal, otherShares.get(1)))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining(key.name());
      assertThat(seal.entered()).containsExactly(1);
    }
  }

  @Test
  void givenForgedShare_whenItIsTheLast_thenAllAreForgottenAndNothingTellsWhichIsWrong() {
    byte[] forged =
        new UnsealShare(
                key.id(),
                3,
                3,
                OffHeapSecret.take(SecretBytes.takeOwnership(new SystemEntropy().bytes(32))))
            .encode();
    try (ShamirSeal seal = openWith(key, shares, 0, 1)) {
      assertThatThrownBy(() -> seal.enter(forged))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("do not match");
      assertThat(seal.entered()).isEmpty();
      assertThat(seal.isComplete()).isFalse();
    }
  }

  @Test
  void givenEnteredShare_whenTaken_thenItsTextIsWiped() {
    byte[] text = shares.get(0).getBytes(StandardCharsets.US_ASCII);
    try (ShamirSeal seal = new ShamirSeal(() -> key, TOOLS)) {
      seal.enter(text);
    }

    assertThat(text).containsOnly(0);
  }

  @Test
  void givenKeyFile_whenRead_thenTheSameKey(@TempDir Path directory) throws Exception {
    Path file = Files.writeString(directory.resolve("unseal-key.pem"), key.text());

    assertThat(UnsealKey.read(file)).isEqualTo(key).isNotEqualTo(otherKey);
    assertThat(Files.readAllLines(file)).allMatch(line -> line.length() <= 64);
    Files.writeString(file, "nothing");
    assertThatThrownBy(() -> UnsealKey.read(file)).isInstanceOf(UnsealException.class);
  }

  private static ShamirSeal openWith(UnsealKey key, List<String> shares, int... which) {
    ShamirSeal seal = new ShamirSeal(() -> key, TOOLS);
    Arrays.stream(which).forEach(index -> enter(seal, shares.get(index)));
    return seal;
  }

  private static int enter(ShamirSeal seal, String share) {
    return seal.enter(share.getBytes(StandardCharsets.US_ASCII));
  }
}
