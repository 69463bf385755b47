// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.api.MaterialText;
import io.quorumkeep.node.crypto.InvalidCryptoInputException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.algorithm.DerivedKeys;
import io.quorumkeep.node.crypto.algorithm.EncryptionScheme;
import io.quorumkeep.node.crypto.algorithm.KeyDerivationScheme;
import io.quorumkeep.node.crypto.algorithm.KeyWrapScheme;
import io.quorumkeep.node.crypto.algorithm.MacScheme;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.crypto.algorithm.Scheme;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * Uses random secrets, and then waits for the end of its input, so that its memory can be searched.
 * It prints a line for each secret: the use, and the secret in hex with all bits flipped.
 */
final class SecretUser {
  /** The use of the last secret, which stays in memory. */
  static final String CONTROL = "control";

  static final int KEYS = 50;

  /** Two keys, each whole and as the first row of its schedule in both byte orders. */
  static final int PATTERNS_OF_A_SCHEME = 6;

  private static final int KEY_BYTES = 32;

  private final Random random;

  private SecretUser(long seed) {
    random = new Random(seed);
  }

  /** The argument is the seed. */
  public static void main(String[] arguments) throws IOException {
    SecretUser user = new SecretUser(Long.parseLong(arguments[0]));
    schemesOfSecretKeys().forEach(user::use);
    for (int i = 0; i < KEYS; i++) {
      user.derive();
      // The last three are PKCS#8. An export does not check the numbers.
      user.export("AES", "", "", 0);
      user.export("Ed25519", "302e020100300506032b657004220420", "", 0);
      user.export(
          "P-256",
          "3067020100301306072a8648ce3d020106082a8648ce3d030107044d304b0201010420",
          "a124032200036b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296",
          31);
      user.export("RSA", "303c020100300d06092a864886f70d010101050004283026020100022100", "", 32);
    }
    byte[] control = user.secretBetween(CONTROL, "", "");
    System.out.close();
    var unused = System.in.readAllBytes();
    Arrays.fill(control, (byte) 0);
  }

  static Stream<Scheme> schemesOfSecretKeys() {
    return SchemeRegistry.all().stream()
        .filter(scheme ->
            scheme.keyLabels().stream()
                .anyMatch(label -> KeyAlgorithm.valueOf(label).isSecretKey()));
  }

  /** Runs each operation of a scheme, and also its failure path if it has one. */
  private void use(Scheme scheme) {
    byte[] data = new byte[KEY_BYTES];
    try (SecretBytes key = cipherKey(scheme);
        SecretBytes wrong = cipherKey(scheme);
        SecretBytes target = SecretBytes.takeOwnership(data.clone())) {
      if (scheme instanceof EncryptionScheme cipher) {
        byte[] nonce = new byte[EncryptionScheme.NONCE_BYTES];
        byte[] body =
            onNewThread(() -> cipher.encrypt(key, nonce, new SystemEntropy(), data, data));
        onNewThread(() -> cipher.decrypt(key, data, body));
        failOnNewThread(() -> cipher.decrypt(wrong, data, body));
      } else if (scheme instanceof KeyWrapScheme wrapping) {
        byte[] wrapped = onNewThread(() -> wrapping.wrap(key, target));
        onNewThread(() -> wrapping.unwrap(key, wrapped)).close();
        failOnNewThread(() -> wrapping.unwrap(wrong, wrapped));
      } else if (scheme instanceof MacScheme mac) {
        onNewThread(() -> mac.mac(key, data));
      } else {
        KeyDerivationScheme derivation = (KeyDerivationScheme) scheme;
        onNewThread(() -> derivation.derive(key, new byte[0], data, KEY_BYTES)).close();
      }
    }
  }

  /** On one thread, the next operation would overwrite what this one has left in its cipher. */
  private static <T> T onNewThread(Supplier<T> operation) {
    return CompletableFuture.supplyAsync(operation, task -> new Thread(task).start()).join();
  }

  private static void failOnNewThread(Executable operation) {
    onNewThread(() -> assertThrows(InvalidCryptoInputException.class, operation));
  }

  /** Also prints the key's first half in both byte orders, which is how key schedules begin. */
  private SecretBytes cipherKey(Scheme scheme) {
    byte[] key = secretBetween(scheme.name(), "", "");
    byte[] half = Arrays.copyOf(flipped(key, 0), KEY_BYTES / 2);
    byte[] swapped = new byte[half.length];
    for (int i = 0; i < half.length; i++) {
      swapped[i] = half[i ^ (Integer.BYTES - 1)];
    }
    print(scheme.name(), half);
    print(scheme.name(), swapped);
    return SecretBytes.takeOwnership(key);
  }

  private void derive() {
    byte[] root = secretBetween("derived", "", "");
    try (PlaintextKey key =
            new PlaintextKey("AES_256", SecretBytes.takeOwnership(root), new SystemEntropy());
        SecretBytes derived = DerivedKeys.material(key, new byte[] {1})) {
      print("derived", derived.lend(bytes -> flipped(bytes, 0)));
    }
  }

  private void export(String use, String before, String after, int header) {
    byte[] material = secretBetween(use, before, after);
    byte[] text = MaterialText.of(UnsafeByteOperations.unsafeWrap(material), !before.isEmpty());
    print(use, flipped(text, header + 12));
    Arrays.fill(text, (byte) 0);
    Arrays.fill(material, (byte) 0);
  }

  private static void print(String use, byte[] flipped) {
    System.out.println(use + " " + HexFormat.of().formatHex(flipped));
  }

  /** Plants a new secret between two strings of hex digits. */
  private byte[] secretBetween(String use, String before, String after) {
    byte[] bytes = HexFormat.of().parseHex(before + "00".repeat(KEY_BYTES) + after);
    int start = before.length() / 2;
    for (int i = 0; i < KEY_BYTES; i++) {
      bytes[start + i] = (byte) random.nextInt(1, 255);
    }
    print(use, flipped(bytes, start));
    return bytes;
  }

  private static byte[] flipped(byte[] secret, int from) {
    byte[] flipped = new byte[KEY_BYTES];
    for (int i = 0; i < KEY_BYTES; i++) {
      flipped[i] = (byte) ~secret[from + i];
    }
    return flipped;
  }
}
