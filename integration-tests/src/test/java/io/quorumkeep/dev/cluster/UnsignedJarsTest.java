// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsignedJarsTest {
  @Test
  void givenUpgradedLibrary_whenCopied_thenOnlyItsSignatureAndTheOldCopyAreGone(
      @TempDir Path lib, @TempDir Path folder) throws IOException {
    Path signed =
        Files.copy(Checkout.codeSource(BouncyCastleProvider.class), lib.resolve("bcprov-2.jar"));
    Path old = Files.createFile(folder.resolve("bcprov-1.jar"));

    List<Path> copies = UnsignedJars.copy(lib, folder);

    assertThat(copies).containsExactly(folder.resolve("bcprov-2.jar"));
    assertThat(old).doesNotExist();
    try (JarFile original = new JarFile(signed.toFile());
        JarFile copy = new JarFile(copies.get(0).toFile())) {
      assertThat(original.stream().map(JarEntry::getName))
          .filteredOn(name -> copy.getEntry(name) == null)
          .isNotEmpty()
          .allMatch(name -> name.matches("META-INF/\\w+\\.(SF|RSA|DSA)"));
      assertThat(copy.getManifest().getEntries()).isEmpty();
      assertThat(copy.isMultiRelease()).isTrue();
    }
  }
}
