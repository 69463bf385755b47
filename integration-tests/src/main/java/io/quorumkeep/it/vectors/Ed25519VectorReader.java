// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import static io.quorumkeep.it.vectors.SchemeLookup.hex;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file that the authors of Ed25519 published. Each line has a private key with its public key,
 * the public key, a message, and the signature with the message, all ended by colons.
 */
final class Ed25519VectorReader {
  static final String FILE = "Ed25519/sign.input";

  private static final int FIELDS = 4;
  private static final int SEED_DIGITS = 64;
  private static final int SIGNATURE_DIGITS = 128;

  private Ed25519VectorReader() {}

  static void run(Path file, VectorResults tally) throws IOException {
    List<String> lines = Files.readAllLines(file);
    for (int i = 0; i < lines.size(); i++) {
      String[] fields = lines.get(i).split(":", -1);
      tally.evaluate("line " + (i + 1), VectorResults.Expected.VALID, () -> isRight(fields));
    }
  }

  private static boolean isRight(String[] fields) {
    if (fields.length < FIELDS) {
      return false;
    }
    byte[] publicKey = KeyEncoder.ed25519Public(hex(fields[1]));
    byte[] message = hex(fields[2]);
    byte[] signature = hex(fields[3].substring(0, SIGNATURE_DIGITS));
    return KeyPairVectors.verify("Ed25519", publicKey, message, signature)
        && KeyPairVectors.sign(
            "Ed25519",
            KeyEncoder.ed25519Private(hex(fields[0].substring(0, SEED_DIGITS))),
            new byte[0],
            message,
            signature);
  }
}
