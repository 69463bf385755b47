// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.crypto.bc.PkiException;
import io.quorumkeep.node.keys.seal.ShamirSeal;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.keys.seal.UnsealKey;
import io.quorumkeep.node.server.setup.RootOfTrust;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Makes an unseal key for a cluster that exists. */
@Command(
    name = "unseal-key",
    mixinStandardHelpOptions = true,
    description = {
      "Generates an unseal key and prints its shares once, or encrypts them for their owners.",
      "Set seal.unsealKey to the file on each node, then do a rolling restart: see"
          + " docs/operations/root-of-trust.md."
    })
public final class UnsealKeyCommand implements Callable<Integer> {
  private static final int WRONG = 1;
  private static final int MAX_SHARE_BYTES = 1 << 16;

  @Option(
      names = "--out",
      converter = FileOption.class,
      required = true,
      paramLabel = "FILE",
      description = "The output file for the public key, which is not secret.")
  private Path out = Path.of("unseal-key.pem");

  @Option(
      names = "--shares",
      defaultValue = "5",
      paramLabel = "N",
      description = "How many people get a share. Default: ${DEFAULT-VALUE}.")
  private int shares = 5;

  @Option(
      names = "--threshold",
      defaultValue = "3",
      paramLabel = "K",
      description =
          "How many shares are required to unseal the cluster. Default: ${DEFAULT-VALUE}.")
  private int threshold = 3;

  @Option(
      names = "--for",
      converter = FileOption.class,
      paramLabel = "CERTIFICATE",
      description = {
        "Encrypts a share for the owner of this certificate and writes it to a file next to"
            + " --out.",
        "Repeat for each person, instead of --shares. The shares are then not printed."
      })
  private List<Path> people = List.of();

  @Option(
      names = "--renew",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = {
        "Splits this unseal key into new shares instead of generating a key. Needs a threshold"
            + " of its shares.",
        "The old shares stay valid, but cannot be combined with the new ones."
      })
  private @Nullable Path old;

  @Option(
      names = "--share",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = "A file with a share of the key to --renew. Repeat to reach the threshold.")
  private List<Path> oldShares = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    if (FileOption.isStandard(out)) {
      return refused("--out must be a file, because the shares go to standard output");
    }
    int count = people.isEmpty() ? shares : people.size();
    if (!UnsealKeyGenerator.isPossible(threshold, count)) {
      return refused(UnsealKeyGenerator.POSSIBLE + "; each --for is one share");
    }
    PrintWriter terminal = spec.commandLine().getOut();
    try (ShamirSeal opened = open()) {
      UnsealKeyGenerator key = new UnsealKeyGenerator(threshold, count, opened);
      if (people.isEmpty()) {
        key.write(out, terminal);
      } else {
        key.write(out, people, terminal);
      }
      return 0;
    } catch (IOException e) {
      return refused(FileOption.reason(e));
    } catch (PkiException | UnsealException e) {
      return refused(String.valueOf(e.getMessage()));
    }
  }

  /** The old key with its shares; null if another one is to be made. */
  private @Nullable ShamirSeal open() throws IOException {
    Path file = old;
    if (file == null) {
      return null;
    }
    ShamirSeal seal =
        new ShamirSeal(() -> UnsealKey.read(file), RootOfTrust.tools(new SystemEntropy()));
    for (Path share : oldShares) {
      seal.enter(FileOption.read(share, MAX_SHARE_BYTES));
    }
    if (!seal.isComplete()) {
      throw new UnsealException(
          "too few shares: pass " + seal.key().threshold() + " different ones with --share");
    }
    return seal;
  }

  private int refused(String why) {
    spec.commandLine().getErr().println("error: " + why);
    return WRONG;
  }
}
