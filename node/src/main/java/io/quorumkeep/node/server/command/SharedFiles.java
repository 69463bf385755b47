// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.text.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files from which {@code init} writes the configuration of every node. */
record SharedFiles(String unsealKey, String recoveryCertificate, String settings) {
  static final String SETTINGS = "settings.yaml";
  private static final int MAX_BYTES = 1 << 20;

  static SharedFiles read(Path ceremony, @Nullable Path settings) throws IOException {
    Path unsealKey = ceremony.resolve(CeremonyCommand.UNSEAL_KEY);
    Path recovery = ceremony.resolve(CeremonyCommand.RECOVERY_CERTIFICATE);
    var unusedKey = UnsealKey.read(unsealKey);
    var unusedCertificate = RecoveryCertificates.read(List.of(recovery), Instant.now());
    return new SharedFiles(
        Files.readString(unsealKey),
        Files.readString(recovery),
        settings == null ? "" : SavedText.of(FileOption.read(settings, MAX_BYTES)));
  }

  /** By their file names. */
  SortedMap<String, String> publicKeys() {
    return new TreeMap<>(
        Map.of(
            CeremonyCommand.UNSEAL_KEY,
            unsealKey,
            CeremonyCommand.RECOVERY_CERTIFICATE,
            recoveryCertificate));
  }
}
