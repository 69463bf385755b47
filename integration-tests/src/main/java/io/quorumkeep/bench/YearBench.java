// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.errorprone.annotations.FormatMethod;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures questions about a year of which retention has deleted nine tenths. */
@Command(
    name = "bench year",
    mixinStandardHelpOptions = true,
    description = {
      "Runs a node through 400 days with 1,000 keys and 100 principals, and a second",
      "one with a tenth of the uses. Compares their answers with their audit files,",
      "and times the commands in turns, without the start of Java. About 15 minutes."
    })
public final class YearBench implements Callable<Integer> {
  private static final int ROUNDS = 5;

  @Option(names = "--uses", description = "Default: ${DEFAULT-VALUE}.")
  private long uses = 20_000_000;

  @Option(names = "--keys-each", description = "Keys of a principal. Default: ${DEFAULT-VALUE}.")
  private int keysEach = 30;

  @Option(names = "--keep", paramLabel = "DIR", description = "Leaves the nodes' files there.")
  private @Nullable Path keep;

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new YearBench()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    Path directory = keep == null ? Files.createTempDirectory("quorumkeep-bench-") : keep;
    try (YearOfUses few = build(directory.resolve("few"), uses / 10);
        YearOfUses many = build(directory.resolve("many"), uses)) {
      String report = "report pci --out " + directory.resolve("report#.html");
      for (String command :
          List.of(
              "key recipients pay/k3/1",
              "key uses pay/k3 --since " + few.day(90) + " --until " + few.day(121),
              report + " --from " + few.day(90) + " --to " + few.day(182),
              report + " --from " + few.day(308) + " --to " + few.day(400))) {
        List<Double> ofFew = new ArrayList<>();
        List<Double> ofMany = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
          ofFew.add(seconds(few, command));
          ofMany.add(seconds(many, command));
        }
        say(
            "%s%n  %.3f s (at most %.3f); with a tenth of the uses %.3f s: %.2f x",
            command,
            Median.of(ofMany),
            Collections.max(ofMany),
            Median.of(ofFew),
            Median.of(ofMany) / Median.of(ofFew));
      }
    } finally {
      if (keep == null) {
        BenchMain.remove(directory);
      }
    }
    return 0;
  }

  private YearOfUses build(Path directory, long count) throws IOException, InterruptedException {
    YearOfUses year = new YearOfUses(directory, new YearOfUses.Size(1_000, 100, keysEach, count));
    ExportedCounts exported = new ExportedCounts(year);
    year.build(day -> {
      exported
          .files("audit.ndjson.until-")
          .forEach(file -> exported.read(file, /* thenDelete= */ true));
      if (day % 40 == 39) {
        say("day %d of %d", day + 1, YearOfUses.DAYS);
      }
    });
    exported.files("audit.ndjson").forEach(file -> exported.read(file, /* thenDelete= */ false));
    exported.compare(90, 121);
    exported.compare(308, 400);
    var held =
        year.admin().listAuditRecords(ListAuditRecordsRequest.newBuilder().setPageSize(1).build());
    say(
        "%d uses; records %d to %d are held; the answers equal the exported trail",
        exported.uses(), held.getRecords(0).getSequence(), held.getLastSequence());
    return year;
  }

  private static double seconds(YearOfUses year, String command) {
    long begin = System.nanoTime();
    year.require(command.replace("#", Long.toString(begin)));
    return (System.nanoTime() - begin) / 1e9;
  }

  @FormatMethod
  private void say(String format, Object... values) {
    spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
  }
}
