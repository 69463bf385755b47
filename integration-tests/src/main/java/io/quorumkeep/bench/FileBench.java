// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.file.EncryptedFiles;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures how fast files are encrypted, beside the cipher alone. */
@Command(
    name = "bench files",
    mixinStandardHelpOptions = true,
    description = {
      "Encrypts a file with a key of a cluster of one node, in turn with Java's bare cipher, which",
      "encrypts the same file, and then as many bytes in memory. At first, each is a process of",
      "its own: so it includes starting Java. Then the encryption and the cipher in memory run in",
      "this process again and again."
    })
public final class FileBench implements Callable<Integer> {
  static final int MIB = 1 << 20;
  private static final String KEY = "namespaces/bench/keys/files";

  @Option(names = "--mib", defaultValue = "1024", description = "Default: ${DEFAULT-VALUE}.")
  private int mib = 1024;

  @Option(names = "--rounds", defaultValue = "5", description = "Default: ${DEFAULT-VALUE}.")
  private int rounds = 5;

  @Option(names = "--launcher", required = true, description = "The CLI launcher.")
  private Path launcher = Path.of("quorumkeep");

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new FileBench()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    Path directory = Files.createTempDirectory("quorumkeep-files-");
    ClusterOptions oneNode = new ClusterOptions(1, null, List.of(), Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory, oneNode)) {
      Path plain = content(directory.resolve("plain"));
      cluster.start();
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
        client.admin().createKey(CommonRequests.createKey(KEY));
        measureProcesses(cluster, plain);
        measureCalls(new EncryptedFiles(client), plain);
      }
    } finally {
      BenchMain.remove(directory);
    }
    return 0;
  }

  private Path content(Path file) throws IOException {
    byte[] piece = new byte[MIB];
    try (OutputStream out = Files.newOutputStream(file)) {
      Random random = new Random(1);
      for (int i = 0; i < mib; i++) {
        random.nextBytes(piece);
        out.write(piece);
      }
    }
    return file;
  }

  private void measureProcesses(LocalCluster cluster, Path plain) throws Exception {
    Path encrypted = plain.resolveSibling("encrypted");
    List<String> command = new ArrayList<>(List.of(launcher.toString(), "file", "encrypt", KEY));
    command.addAll(List.of(plain.toString(), "--out", encrypted.toString()));
    command.addAll(CommandRun.connection(cluster));
    List<String> fileCipher = bareCipher(plain.toString(), encrypted.toString());
    List<String> memoryCipher = bareCipher(Integer.toString(mib));
    print(
        "MiB/s of new processes: the command 'file encrypt', the bare cipher with the same file,");
    print("the bare cipher in memory; encrypt / cipher with file, encrypt / cipher in memory");
    for (int i = 0; i <= rounds; i++) {
      double encrypt = rate(() -> run(command));
      Files.delete(encrypted);
      double file = rate(() -> run(fileCipher));
      Files.delete(encrypted);
      double memory = rate(() -> run(memoryCipher));
      print(
          String.format(
              Locale.ROOT,
              "%,7.0f %,7.0f %,7.0f   %.2f %.2f",
              encrypt,
              file,
              memory,
              encrypt / file,
              encrypt / memory));
    }
  }

  private static List<String> bareCipher(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(CipherBaseline.class.getName());
    command.addAll(List.of(arguments));
    return command;
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    int status = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (status != 0) {
      throw new IllegalStateException(command.get(0) + " ended with " + status);
    }
  }

  private void measureCalls(EncryptedFiles files, Path plain) throws Exception {
    Path encrypted = plain.resolveSibling("encrypted");
    Path decrypted = plain.resolveSibling("decrypted");
    print("MiB/s of this process: encrypt a file, decrypt it, copy it, the bare cipher;");
    print("encrypt / copy, encrypt / cipher");
    for (int i = 0; i <= rounds; i++) {
      double encrypt = rate(plain, encrypted, (from, to) -> files.encrypt(KEY, from, to, at -> {}));
      double decrypt = rate(encrypted, decrypted, (from, to) -> files.decrypt(from, to, at -> {}));
      double copy = rate(plain, decrypted, FileBench::copy);
      double bare = rate(() -> CipherBaseline.encrypt(mib));
      print(
          String.format(
              Locale.ROOT,
              "%,7.0f %,7.0f %,7.0f %,7.0f   %.2f %.2f",
              encrypt,
              decrypt,
              copy,
              bare,
              encrypt / copy,
              encrypt / bare));
    }
  }

  /** Reads a file and writes another. */
  @FunctionalInterface
  private interface Conversion {
    void run(InputStream in, OutputStream out) throws IOException;
  }

  /** What the file system leaves to any program that writes another file. */
  private static void copy(InputStream in, OutputStream out) throws IOException {
    byte[] piece = new byte[MIB];
    for (int length = in.read(piece); length > 0; length = in.read(piece)) {
      out.write(piece, 0, length);
    }
  }

  private double rate(Path from, Path to, Conversion conversion) throws Exception {
    Files.deleteIfExists(to);
    return rate(() -> {
      try (InputStream in = Files.newInputStream(from);
          OutputStream out = Files.newOutputStream(to)) {
        conversion.run(in, out);
      }
    });
  }

  /** What takes a while. */
  @FunctionalInterface
  private interface Work {
    void run() throws Exception;
  }

  private double rate(Work work) throws Exception {
    long start = System.nanoTime();
    work.run();
    return mib * 1e9 / (System.nanoTime() - start);
  }

  private void print(String line) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(line);
    out.flush();
  }
}
