// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PassphraseFileTest {
  @ParameterizedTest
  @CsvSource({
    // permissions, owner, reader, whether that is private
    "rw-------, 65532, 65532, true",
    "r--r-----, 65532, 65532, false",
    "rw-------, 0, 0, true",
    "r--r-----, 0, 0, false",
    "r--r-----, 0, 65532, true",
    "rw-rw----, 0, 65532, false",
    "r--r--r--, 0, 65532, false",
    "r--r-----, 1000, 65532, false"
  })
  void givenFile_whenRead_thenOnlyTheReaderAndRootMayReadIt(
      String permissions, int owner, int reader, boolean isPrivate) {
    assertThat(
            PassphraseFile.isPrivate(PosixFilePermissions.fromString(permissions), owner, reader))
        .isEqualTo(isPrivate);
  }
}
