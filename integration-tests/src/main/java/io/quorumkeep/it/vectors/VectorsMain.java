// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.vectors;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs all vector files of a folder, and ends with 1 if anything failed. */
@Command(
    name = "verify vectors",
    description = "Runs test vectors: Wycheproof JSON files and NIST text files.",
    mixinStandardHelpOptions = true)
public final class VectorsMain implements Callable<Integer> {
  private static final int SHOWN_FAILURES = 5;
  private static final List<String> VECTOR_FILES =
      List.of(".json", ".rsp", ".txt", ".fax", ".input");

  private final PrintWriter out;

  @Option(names = "--dir", required = true, description = "The directory to search recursively.")
  private Path directory = Path.of("");

  private int passed;
  private int failed;
  private int unsupported;

  VectorsMain(PrintWriter out) {
    this.out = out;
  }

  public static void main(String[] arguments) {
    PrintWriter out = new PrintWriter(System.out, /* autoFlush= */ true, StandardCharsets.UTF_8);
    System.exit(new CommandLine(new VectorsMain(out)).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    if (!Files.isDirectory(directory)) {
      out.println("there is no folder " + directory);
      return 1;
    }
    List<Path> files;
    try (Stream<Path> tree = Files.walk(directory)) {
      files = tree.filter(Files::isRegularFile).sorted().toList();
    }
    int others = 0;
    for (Path file : files) {
      if (VECTOR_FILES.stream().anyMatch(file.toString()::endsWith)) {
        run(file);
      } else {
        others++;
      }
    }
    out.printf(
        Locale.ROOT,
        "%d passed, %d failed, %d unsupported; %d other files are no vectors%n",
        passed,
        failed,
        unsupported,
        others);
    return failed == 0 && passed > 0 ? 0 : 1;
  }

  private void run(Path file) throws IOException {
    String name = directory.relativize(file).toString();
    VectorResults tally = new VectorResults();
    boolean known = true;
    if (name.endsWith(".json")) {
      WycheproofReader.run(file, tally);
    } else {
      known = NistVectorFiles.run(file, tally);
    }
    report(name, known, tally);
    passed += tally.passed();
    failed += tally.failures().size();
    unsupported += tally.unsupportedCases();
  }

  private void report(String name, boolean known, VectorResults tally) {
    if (!known || tally.passed() + tally.failures().size() + tally.unsupportedCases() == 0) {
      out.println(name + ": unsupported, no reader for this kind of file");
      return;
    }
    String reasons =
        tally.unsupported().entrySet().stream()
            .map(entry -> entry.getValue() + " " + entry.getKey())
            .collect(Collectors.joining("; "));
    out.printf(
        Locale.ROOT,
        "%s: %d passed, %d failed, %d unsupported%s%n",
        name,
        tally.passed(),
        tally.failures().size(),
        tally.unsupportedCases(),
        reasons.isEmpty() ? "" : " (" + reasons + ")");
    tally.failures().stream()
        .limit(SHOWN_FAILURES)
        .forEach(failure -> out.println("  failed: " + failure));
  }
}
