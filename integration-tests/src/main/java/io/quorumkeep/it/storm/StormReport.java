// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Prints progress and the summary, and writes the files that explain a violation. */
final class StormReport {
  private static final int PRINTED_PER_CHECK = 3;

  private final PrintWriter out;
  private final Path directory;
  private final List<String> lines = new ArrayList<>();

  StormReport(PrintWriter out, Path directory) {
    this.out = out;
    this.directory = directory;
  }

  /** Prints a line with a timestamp, to match it with the nodes' logs. */
  void progress(String message) {
    print(
        String.format(
            Locale.ROOT, "%1$tT.%1$tL %2$s", Instant.now().atOffset(ZoneOffset.UTC), message));
  }

  synchronized void print(String line) {
    lines.add(line);
    out.println(line);
    out.flush();
  }

  void summarize(List<Call> history, Map<Fault, Integer> faults) {
    print("faults injected: " + format(faults));
    print("calls: " + count(history.stream().map(Call::result).map(Call.Result::outcome)));
    print(
        "acknowledged: "
            + count(
                history.stream()
                    .filter(call -> call.is(Call.Outcome.ACKNOWLEDGED))
                    .map(Call::operation)));
    print(
        "errors: "
            + count(
                history.stream()
                    .map(call -> call.result().reason())
                    .filter(reason -> !reason.isEmpty())));
  }

  void summarize(Set<Moment> moments, List<AimSchedule.Aim> hits) {
    for (Moment moment : moments) {
      List<Fault> faults =
          hits.stream().filter(hit -> hit.moment() == moment).map(AimSchedule.Aim::fault).toList();
      String kinds = faults.isEmpty() ? "" : " (" + count(faults.stream()) + ")";
      print("aimed at " + moment + ": " + faults.size() + kinds);
    }
  }

  void keep(Evidence evidence) throws IOException {
    write("trail.txt", evidence.trail());
    write("topic.txt", evidence.topic());
  }

  synchronized void fail(List<Violation> violations, List<Call> history) throws IOException {
    for (Violation.Check check : Violation.Check.values()) {
      violations.stream()
          .filter(violation -> violation.check() == check)
          .limit(PRINTED_PER_CHECK)
          .forEach(violation -> print(violation.toString()));
    }
    print(
        "FAILED: "
            + count(violations.stream().map(Violation::check))
            + ". The evidence is in "
            + directory);
    write("violations.txt", violations);
    write("history.txt", history);
    write("storm.log", lines);
  }

  private void write(String file, List<?> items) throws IOException {
    try (Writer writer = Files.newBufferedWriter(directory.resolve(file))) {
      for (Object item : items) {
        writer.write(item + "\n");
      }
    }
  }

  private static <T extends Comparable<T>> String count(Stream<T> items) {
    Map<T, Integer> counts = new TreeMap<>();
    items.forEach(item -> counts.merge(item, 1, Integer::sum));
    return format(counts);
  }

  private static String format(Map<?, Integer> counts) {
    StringJoiner text = new StringJoiner(", ").setEmptyValue("none");
    counts.forEach((item, count) -> text.add(count + " " + item));
    return text.toString();
  }
}
