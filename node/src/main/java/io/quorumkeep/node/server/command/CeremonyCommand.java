// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.client.recovery.NewRecoveryKey;
import io.quorumkeep.client.recovery.RecoveryKeyType;
import io.quorumkeep.node.crypto.bc.PkiException;
import io.quorumkeep.node.crypto.bc.RecoveryCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Makes both keys that people hold for a cluster, so that they have to meet only once. */
@Command(
    name = "ceremony",
    mixinStandardHelpOptions = true,
    description = {
      "Generates the unseal key and the recovery key, and a folder with one share of each for every"
          + " holder.",
      "Run it on an offline machine if you can. Only unseal-key.pem and recovery.pem go to the"
          + " nodes."
    })
public final class CeremonyCommand implements Callable<Integer> {
  static final String UNSEAL_KEY = "unseal-key.pem";
  static final String RECOVERY_CERTIFICATE = "recovery.pem";

  private static final int DEFAULT_SHARES = 5;

  @Option(
      names = "--out",
      converter = FileOption.class,
      required = true,
      paramLabel = "DIR",
      description = "The output directory, which must not exist yet.")
  private Path out = Path.of("ceremony");

  @Option(
      names = "--shares",
      paramLabel = "N",
      description = "How many people hold shares. Default: 5.")
  private @Nullable Integer shares;

  @Option(
      names = "--threshold",
      defaultValue = "3",
      paramLabel = "K",
      description = "How many of them are required. Default: ${DEFAULT-VALUE}.")
  private int threshold = 3;

  @Option(
      names = "--for",
      converter = FileOption.class,
      paramLabel = "CERTIFICATE",
      description =
          "Encrypts one holder's shares for the owner of this certificate. Repeat for each person,"
              + " instead of --shares.")
  private List<Path> people = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  /** One person's folder, and their certificate if the shares are encrypted. */
  private record Holder(Path folder, @Nullable X509Certificate certificate) {
    void give(String name, byte[] share) {
      Path file = folder.resolve(name);
      try {
        NewDirectory.writeSecret(file, certificate == null ? share : new byte[0]);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (certificate != null) {
        UnsealKeyGenerator.save(file, certificate, share);
      }
    }
  }

  @Override
  public Integer call() {
    if (shares != null && !people.isEmpty()) {
      return refused("specify either --shares or --for");
    }
    int count =
        people.isEmpty() ? Objects.requireNonNullElse(shares, DEFAULT_SHARES) : people.size();
    if (!UnsealKeyGenerator.isPossible(threshold, count)) {
      return refused(UnsealKeyGenerator.POSSIBLE + "; each --for is one share");
    }
    try {
      List<X509Certificate> certificates = RecoveryCertificates.read(people, Instant.now());
      List<Holder> holders =
          IntStream.range(0, count)
              .mapToObj(i ->
                  new Holder(
                      out.resolve("holder-" + (i + 1)),
                      people.isEmpty() ? null : certificates.get(i)))
              .toList();
      NewDirectory.fill(out, () -> generate(holders));
      report(holders);
      return 0;
    } catch (IOException e) {
      return refused(FileOption.reason(e));
    } catch (UncheckedIOException | PkiException e) {
      return refused(String.valueOf(e.getMessage()));
    }
  }

  private void generate(List<Holder> holders) throws IOException {
    Iterator<Holder> ofUnsealKey = holders.iterator();
    new UnsealKeyGenerator(threshold, holders.size())
        .write(
            out.resolve(UNSEAL_KEY),
            (byte[] share) -> ofUnsealKey.next().give("unseal.share", share));
    Iterator<Holder> ofRecoveryKey = holders.iterator();
    NewRecoveryKey key =
        NewRecoveryKey.create(
            RecoveryKeyType.EC_P384,
            NewRecoveryKey.DEFAULT_NAME,
            Instant.now(),
            NewRecoveryKey.DEFAULT_VALIDITY);
    key.shares(holders.size(), threshold)
        .forEach(share ->
            ofRecoveryKey.next().give("recovery.share", share.getBytes(StandardCharsets.UTF_8)));
    NewDirectory.write(out.resolve(RECOVERY_CERTIFICATE), key.certificatePem());
  }

  private void report(List<Holder> holders) {
    PrintWriter terminal = spec.commandLine().getOut();
    for (int i = 0; i < holders.size(); i++) {
      terminal.println(
          "wrote " + holders.get(i).folder() + (people.isEmpty() ? "" : " for " + people.get(i)));
    }
    terminal.println(
        "Give each folder to a different person, and delete it here. Any "
            + threshold
            + " of them can unseal the cluster and open its backups. The shares cannot be"
            + " regenerated.");
    terminal.flush();
  }

  private int refused(String why) {
    spec.commandLine().getErr().println("error: " + why);
    return 1;
  }
}
