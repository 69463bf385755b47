// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.archive;

import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.recovery.OpenedImage;
import io.quorumkeep.client.recovery.RecoveryKey;
import io.quorumkeep.text.SavedText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Where the recovery key comes from that opens an escrow copy: a file, or shares. */
public final class RecoveryKeyFlags {
  private static final int MAX_IMAGE_BYTES = 1 << 20;
  private static final int MAX_KEY_BYTES = 256 << 10;
  private static final int MAX_PASSPHRASE_BYTES = 4_096;

  /** What stands for bytes that are no text. */
  private static final char UNREADABLE = '\uFFFD';

  private RecoveryKeyFlags() {}

  public static CliCommand addTo(CliCommand command) {
    return command
        .flag("--recovery-key", "FILE", "PEM: the recovery key, PKCS #8, encrypted or not.")
        .flag(
            "--share",
            "FILE",
            "A share of the recovery key, instead of the key; repeat for each share.")
        .last(Flag::repeated)
        .flag(
            "--passphrase-file",
            "FILE",
            "A file whose first line is the passphrase of an encrypted --recovery-key.");
  }

  /** Opens an escrow copy. The caller closes what it holds. */
  public static OpenedImage open(CommandContext invocation, String image) {
    return key(invocation).open(invocation.inputs().read(image, MAX_IMAGE_BYTES, "an escrow copy"));
  }

  /** The key that the flags name. */
  public static RecoveryKey key(CommandContext invocation) {
    return key(
        invocation.inputs(),
        invocation.text("--recovery-key").map(Path::of),
        invocation.texts("--share").stream().map(Path::of).toList(),
        invocation.text("--passphrase-file"));
  }

  static RecoveryKey key(
      InputFiles inputs, Optional<Path> file, List<Path> shares, Optional<String> passphraseFile) {
    if (file.isPresent() != shares.isEmpty()) {
      throw new UsageException(
          "specify either --recovery-key FILE, or --share FILE for each share");
    }

    Function<Path, byte[]> reader =
        path -> inputs.read(path.toString(), MAX_KEY_BYTES, "a recovery key");
    if (file.isEmpty()) {
      return RecoveryKey.ofShares(shares, reader);
    }
    Optional<char[]> passphrase = passphraseFile.map(name -> passphrase(inputs, name));
    try {
      return RecoveryKey.read(file.get(), passphrase, reader);
    } finally {
      passphrase.ifPresent(characters -> Arrays.fill(characters, '\0'));
    }
  }

  /** The first line of a file, which the caller wipes. */
  static char[] passphrase(InputFiles inputs, String file) {
    byte[] bytes = inputs.read(file, MAX_PASSPHRASE_BYTES, "a passphrase");
    try {
      // A mark at its beginning has always been a part of the passphrase.
      boolean marked = bytes.length > 0 && bytes[0] == (byte) 0xef;
      CharBuffer text =
          marked ? StandardCharsets.UTF_8.decode(ByteBuffer.wrap(bytes)) : SavedText.decode(bytes);
      if (text.chars().anyMatch(character -> character == UNREADABLE)) {
        throw new UsageException("the passphrase in " + file + " is not UTF-8");
      }
      int end = 0;
      while (end < text.length() && text.get(end) != '\n' && text.get(end) != '\r') {
        end++;
      }
      char[] line = new char[end];
      text.get(line);
      Arrays.fill(text.array(), '\0');
      return line;
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }
}
