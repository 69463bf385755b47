// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import io.quorumkeep.it.vectors.NistResponseFile.Block;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Which reader a text file needs, by its name and the folders that it is in. */
final class NistVectorFiles {
  /** Values that stand before several cases, or apart from the rest of their case. */
  private static final Set<String> SHARED = Set.of("n", "e", "hash", "ikm", "salt", "info", "l");

  private static final List<Row> ROWS =
      List.of(
          row("gcm(Decrypt|EncryptExtIV)\\d+\\.rsp", NistSecretKeyReader::gcm, "key"),
          row("KWP?_A[DE]_\\d+\\.txt", NistSecretKeyReader::wrap, "k"),
          row("kwp_botan\\.txt", NistSecretKeyReader::botan, "input"),
          row("rfc-4231-sha(256|384|512)\\.txt", NistSecretKeyReader::hmac, "md"),
          row("nist-800-38b-aes\\d+\\.txt", NistSecretKeyReader::cmac, "output"),
          row("(rfc-5869-HKDF-SHA256|hkdf-generated)\\.txt", NistSecretKeyReader::hkdf, "okm"),
          row("nist-800-108-KBKDF-CTR\\.txt", NistSecretKeyReader::counterKdf, "ko"),
          row("ChaCha20Poly1305/(openssl|boringssl)\\.txt", NistSecretKeyReader::chaCha, "tag"),
          row("ECDSA/FIPS_186-3/SigVer\\.rsp", NistKeyPairReader::ecdsa, "r"),
          row("ECDSA/FIPS_186-3/SigGen\\.(txt|rsp)", NistKeyPairReader::ecdsa, "r"),
          row("ECDSA/FIPS_186-3/PKV\\.rsp", NistKeyPairReader::ecPublicKey, "qx"),
          row("ECDSA/FIPS_186-3/KeyPair\\.rsp", NistKeyPairReader::ecKeyPair, "d"),
          row("KASValidityTest_ECC.*NOKC_ZZOnly_\\w+\\.fax", NistKeyPairReader::ecdh, "z"),
          row("Sig(Ver|Gen)15_186-3\\.rsp", NistKeyPairReader::pkcs1, "s"),
          row("Sig(Ver|Gen)PSS_186-3\\.rsp", NistKeyPairReader::pss, "s"),
          row("X25519/rfc7748\\.txt", NistKeyPairReader::x25519, "output_u"));

  private NistVectorFiles() {}

  /** Runs one case: whether its result is right. */
  interface Reader {
    boolean isRight(Block test);
  }

  /**
   * A kind of files.
   *
   * @param name how the path of such a file ends
   * @param needed a value that every case has; blocks without it are no cases
   */
  private record Row(Pattern name, Reader reader, String needed) {}

  /** Runs a file; false if there is no reader for it. */
  static boolean run(Path file, VectorResults tally) throws IOException {
    String path = file.toString().replace('\\', '/');
    if (path.endsWith(Ed25519VectorReader.FILE)) {
      Ed25519VectorReader.run(file, tally);
      return true;
    }
    for (Row row : ROWS) {
      if (row.name().matcher(path).find()) {
        for (Block test : NistResponseFile.read(file, SHARED)) {
          if (test.has(row.needed())) {
            tally.evaluate("line " + test.line(), expected(test), () -> row.reader().isRight(test));
          }
        }
        return true;
      }
    }
    return false;
  }

  /** Cases that must be refused say so in one of three ways. */
  static VectorResults.Expected expected(Block test) {
    boolean refused =
        test.has("fail")
            || test.text("result").startsWith("F")
            || test.text("result").toUpperCase(Locale.ROOT).contains("ERROR");
    return refused ? VectorResults.Expected.INVALID : VectorResults.Expected.VALID;
  }

  private static Row row(String name, Reader reader, String needed) {
    return new Row(Pattern.compile("(^|/)" + name + "$"), reader, needed);
  }
}
