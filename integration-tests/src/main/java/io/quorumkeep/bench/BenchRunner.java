// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.io.PrintWriter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Loads one target after the other, and prints a line for each run. */
final class BenchRunner {
  private final Settings settings;
  private final PrintWriter out;
  private final PrintWriter err;
  private boolean headerPrinted;
  private boolean warm;
  private boolean profiles = true;

  /**
   * How long to measure, and how to print.
   *
   * @param warmup seconds of load before the first run; each further run gets a fifth of it
   * @param profiler writes flame graphs of each run, if there is one
   */
  record Settings(double seconds, double warmup, boolean json, @Nullable Profiler profiler) {}

  BenchRunner(Settings settings, PrintWriter out, PrintWriter err) {
    this.settings = settings;
    this.out = out;
    this.err = err;
  }

  /** Other processes are loaded from now on, so they need to warm up in full. */
  void forgetWarmth() {
    warm = false;
  }

  /** Says whether the next runs get flame graphs, and returns whether they will. */
  boolean profile(boolean wanted) {
    profiles = wanted;
    return wanted && settings.profiler() != null;
  }

  /** Loads a target, and prints what came of it. */
  BenchResult run(LoadTarget target, String workload, CallMode mode, int concurrency)
      throws InterruptedException {
    return run(
        target, workload, mode, concurrency, warm ? settings.warmup() / 5 : settings.warmup());
  }

  /** The same with another warm-up, in seconds. */
  BenchResult run(LoadTarget target, String workload, CallMode mode, int concurrency, double before)
      throws InterruptedException {
    warm = true;
    long recordedBefore = target.recorded();
    LoadGenerator load = new LoadGenerator(target, concurrency);
    load.start();
    var unused = load.measure(before);
    Profiler profiler = profiles ? settings.profiler() : null;
    if (profiler != null) {
      profiler.start(target.processesByRole());
    }
    ResourceUsage spentBefore = ResourceUsage.soFar(target);
    LoadGenerator.Measured measured = load.measure(settings.seconds());
    ResourceUsage usage = ResourceUsage.soFar(target).since(spentBefore);
    if (profiler != null) {
      String name = String.format(Locale.ROOT, "%s-%s-%d", workload, mode.label(), concurrency);
      // The label of another build has its path.
      profiler.stop(name.replace('/', '_')).forEach(file -> say("flame graph: " + file));
    }
    load.stop();
    long unpublished = target.unpublished();
    long audited = recordedBefore < 0 ? -1 : target.recorded() - recordedBefore;
    double perEntry =
        target instanceof ClusterTarget cluster && audited > 0
            ? cluster.recordsPerEntry(recordedBefore + audited / 2)
            : 0;
    BenchResult result =
        new BenchResult(
            workload,
            mode,
            concurrency,
            measured,
            perEntry,
            usage,
            target,
            new BenchResult.Counts(
                load.answers(), load.refused(), load.failures(), audited, unpublished));
    print(result);
    if (unpublished > measured.answers()) {
      say("the audit stream does not keep up: " + unpublished + " records wait to be published");
    }
    if (load.refused() > 0) {
      say(load.refused() + " requests were refused, because the nodes had too much to do");
    }
    if (load.failures() > 0) {
      say("FAILED: " + load.failures() + " requests failed: " + target.errors());
    }
    return result;
  }

  /** Loads a target for a while, and measures nothing. */
  void warmUp(LoadTarget target, int concurrency, double seconds) throws InterruptedException {
    LoadGenerator load = new LoadGenerator(target, concurrency);
    load.start();
    var unused = load.measure(seconds);
    load.stop();
  }

  /** Whether every request was answered, and each has exactly one audit record. */
  boolean check(BenchResult result) {
    return check(result, 1);
  }

  /** Whether every request was answered, and so many responses have exactly one audit record. */
  boolean check(BenchResult result, int answersPerRecord) {
    BenchResult.Counts counts = result.counts();
    boolean recorded =
        counts.audited() < 0
            || counts.audited() * answersPerRecord == counts.answers() + counts.failures();
    if (!recorded) {
      say("FAILED: " + counts.answers() + " answers, but " + counts.audited() + " audit records");
    }
    return recorded && counts.failures() == 0;
  }

  private void print(BenchResult result) {
    if (!settings.json() && !headerPrinted) {
      out.println(BenchResult.header());
      headerPrinted = true;
    }
    out.println(settings.json() ? result.json() : result.row());
    out.flush();
  }

  void say(String line) {
    err.println(line);
    err.flush();
  }
}
