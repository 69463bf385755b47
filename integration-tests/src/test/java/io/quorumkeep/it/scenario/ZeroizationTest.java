// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.api.MaterialText;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.DerivedKeys;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What deriving and exporting keys leave in the memory of this process. */
class ZeroizationTest {
  private static final int KEYS = 50;
  private static final int KEY_BYTES = 32;

  /** The GC may move an array that is in use. */
  private static final int LEFT_AT_MOST = 6;

  private final Random random = new Random();
  private final List<byte[]> canaries = new ArrayList<>();

  @Test
  void givenDerivedKeys_whenClosed_thenNeitherTheyNorTheirRootsAreLeft() {
    for (int i = 0; i < KEYS; i++) {
      byte[] root = secretBetween("", "");
      try (PlaintextKey key =
              new PlaintextKey("AES_256", SecretBytes.takeOwnership(root), new SystemEntropy());
          SecretBytes derived = DerivedKeys.material(key, new byte[] {1})) {
        canaries.add(derived.lend(bytes -> flipped(bytes, 0)));
      }
    }

    assertNoCopies();
  }

  /** An AES key, and PKCS#8 of Ed25519, P-256 and RSA. An export does not check the numbers. */
  @ParameterizedTest
  @CsvSource({
    "'', '', 0",
    "302e020100300506032b657004220420, '', 0",
    "3067020100301306072a8648ce3d020106082a8648ce3d030107044d304b0201010420, a124032200"
        + "036b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296, 31",
    "303c020100300d06092a864886f70d010101050004283026020100022100, '', 32"
  })
  void givenExportedKeys_whenTheirTextIsOverwritten_thenNoCopyIsLeft(
      String before, String after, int header) {
    for (int i = 0; i < KEYS; i++) {
      byte[] material = secretBetween(before, after);
      byte[] text = MaterialText.of(UnsafeByteOperations.unsafeWrap(material), !before.isEmpty());
      canaries.add(flipped(text, header + 12));
      Arrays.fill(text, (byte) 0);
      Arrays.fill(material, (byte) 0);
    }

    assertNoCopies();
  }

  /** Plants a new canary between two strings of hex digits. */
  private byte[] secretBetween(String before, String after) {
    byte[] bytes = HexFormat.of().parseHex(before + "00".repeat(KEY_BYTES) + after);
    int start = before.length() / 2;
    for (int i = 0; i < KEY_BYTES; i++) {
      bytes[start + i] = (byte) random.nextInt(1, 255);
    }
    canaries.add(flipped(bytes, start));
    return bytes;
  }

  private static byte[] flipped(byte[] secret, int from) {
    byte[] flipped = new byte[KEY_BYTES];
    for (int i = 0; i < KEY_BYTES; i++) {
      flipped[i] = (byte) ~secret[from + i];
    }
    return flipped;
  }

  private void assertNoCopies() {
    byte[] control = secretBetween("", "");
    int last = canaries.size() - 1;

    List<ProcessMemory.Copy> copies =
        new ProcessMemory(ProcessHandle.current().pid()).findFlipped(canaries);

    assertThat(copies).as("the control").anyMatch(copy -> copy.secret() == last);
    assertThat(copies.stream().filter(copy -> copy.secret() != last).count())
        .isLessThanOrEqualTo(LEFT_AT_MOST);
    Arrays.fill(control, (byte) 0);
  }
}
