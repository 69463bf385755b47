// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.v1.Permission;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures what a quiet caller sees while another one floods the leader. */
@Command(
    name = "bench flood",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Floods the leader of three new nodes with retrievals: on four streams, in batch calls,",
      "over HTTP, and from 500 callers that connect for each call. Another caller asks all nodes",
      "in turn, 20 times a second over gRPC and as often over HTTP, without retries. Fails if it",
      "loses a call, or if its p99 reaches 500 ms."
    })
public final class FloodBench implements Callable<Integer> {
  static final Duration MAX_P99 = Duration.ofMillis(500);

  private static final String FLOODER = "flooder";
  private static final int KEYS = 100;
  private static final Duration INTERVAL = Duration.ofMillis(50);
  private static final Duration DEADLINE = Duration.ofSeconds(2);
  private static final long LOST = Long.MAX_VALUE;

  @Option(names = "--seconds", description = "Length of each flood. Default: ${DEFAULT-VALUE}.")
  private int seconds = 15;

  @Option(
      names = "--warmup",
      description = "Seconds in which only the quiet caller asks. Default: ${DEFAULT-VALUE}.")
  private int warmup = 30;

  @Option(
      names = "--flood",
      split = ",",
      paramLabel = "KIND",
      description = "streams, batches, http, connections or http_connections. Default: all.")
  private List<Flood.Kind> floods = new ArrayList<>(List.of(Flood.Kind.values()));

  @Option(
      names = "--rounds",
      description = "Only the last one counts; earlier ones warm up. Default: ${DEFAULT-VALUE}.")
  private int rounds = 1;

  @Option(names = "--granted", description = "Let the flooding caller retrieve the keys.")
  private boolean granted;

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new FloodBench())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  /** The latencies of the quiet caller over one protocol, sorted. */
  record Latencies(String protocol, List<Long> nanos) {
    long lost() {
      return nanos.stream().filter(each -> each == LOST).count();
    }

    long percentile(double share) {
      return Math.min(DEADLINE.toNanos(), nanos.get((int) Math.ceil(share * nanos.size()) - 1));
    }

    boolean isGood() {
      return lost() == 0 && percentile(0.99) < MAX_P99.toNanos();
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%s lost %d of %d, p50 %.0f ms, p99 %.0f ms",
          protocol,
          lost(),
          nanos.size(),
          percentile(0.5) / 1e6,
          percentile(0.99) / 1e6);
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (rounds < 1 || seconds < 1) {
      throw new CommandLine.ParameterException(
          spec.commandLine(), "--rounds and --seconds must be positive");
    }
    Path directory = Files.createTempDirectory("quorumkeep-bench-");
    ClusterOptions options = new ClusterOptions(3, null, ClusterOptions.FULL_SPEED, Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory, options).openHttp().start()) {
      return run(cluster, floods.toArray(Flood.Kind[]::new)).stream().allMatch(Latencies::isGood)
          ? 0
          : 1;
    } finally {
      BenchMain.remove(directory);
    }
  }

  /** Returns what the quiet caller saw beside each flood. */
  List<Latencies> run(LocalCluster cluster, Flood.Kind... kinds) throws InterruptedException {
    BenchRequests requests = new BenchRequests(KEYS, KEYS);
    BenchChannels.Identity flooder = addFlooder(cluster);
    List<String> urls =
        cluster.nodes().stream().map(node -> URI.create(node.url()).getAuthority()).toList();

    try (ClusterTarget grpc =
            new ClusterTarget(
                cluster, ClusterTarget.Nodes.ALL, requests, 1, Workload.RETRIEVE, CallMode.UNARY);
        HttpNodes http = new HttpNodes(urls, BenchChannels.Identity.ofAdmin(cluster))) {
      grpc.createKeys(KEYS);
      say("no flood: " + ask(grpc, http, Math.max(1, warmup)));
      List<Latencies> last = new ArrayList<>();
      for (int round = 0; round < rounds; round++) {
        last.clear();
        for (Flood.Kind kind : kinds) {
          try (Flood flood = new Flood(kind, cluster.leader(), flooder, requests)) {
            List<Latencies> seen = ask(grpc, http, seconds);
            say(kind.label() + ", " + flood.answered() / seconds + "/s: " + seen);
            if (flood.answered() == 0 && round == rounds - 1) {
              throw new IllegalStateException("the flood did not reach the leader");
            }
            last.addAll(seen);
          }
        }
      }
      grpc.errors().forEach(this::say);
      return last;
    }
  }

  private BenchChannels.Identity addFlooder(LocalCluster cluster) {
    cluster.addClient(FLOODER);
    if (granted) {
      try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
        client
            .admin()
            .createGrant(
                CommonRequests.allow(
                    FLOODER,
                    "namespaces/" + BenchRequests.NAMESPACE + "/keys/*",
                    Permission.PERMISSION_RETRIEVE_KEY));
      }
    }
    return new BenchChannels.Identity(
        cluster.clientCertificate(FLOODER), cluster.clientKey(FLOODER), cluster.clientCa());
  }

  private static List<Latencies> ask(ClusterTarget grpc, HttpNodes http, int seconds) {
    List<CompletableFuture<Long>> overGrpc = new ArrayList<>();
    List<CompletableFuture<Long>> overHttp = new ArrayList<>();
    long start = System.nanoTime();
    for (int i = 0; i < Duration.ofSeconds(seconds).dividedBy(INTERVAL); i++) {
      long due = start + i * INTERVAL.toNanos();
      Await.pause(Duration.ofNanos(Math.max(0, due - System.nanoTime())));
      overGrpc.add(time(grpc::call, due));
      overHttp.add(time(http::call, due));
    }
    return List.of(collect("gRPC", overGrpc), collect("HTTP", overHttp));
  }

  private static CompletableFuture<Long> time(Consumer<LoadTarget.Call> target, long dueNanos) {
    CompletableFuture<Long> latency = new CompletableFuture<>();
    target.accept((good, bad) -> latency.complete(good == 1 ? System.nanoTime() - dueNanos : LOST));
    return latency.completeOnTimeout(LOST, DEADLINE.toNanos(), TimeUnit.NANOSECONDS);
  }

  private static Latencies collect(String protocol, List<CompletableFuture<Long>> calls) {
    return new Latencies(protocol, calls.stream().map(CompletableFuture::join).sorted().toList());
  }

  private void say(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }

  /** Retrieves a key from each node in turn. One pool would reuse one idle connection. */
  private static final class HttpNodes implements AutoCloseable {
    private static final byte[] REQUEST =
        RawHttpRequest.post(
                "/v1/" + BenchRequests.keyName(0) + ":retrieve", JsonDialect.HEADERS, "{}")
            .bytes();

    private final List<HttpConnectionPool> nodes;
    private int turn;

    HttpNodes(List<String> addresses, BenchChannels.Identity caller) {
      nodes =
          addresses.stream().map(node -> new HttpConnectionPool(List.of(node), caller)).toList();
    }

    void call(LoadTarget.Call call) {
      nodes.get(turn++ % nodes.size()).send(REQUEST, call, 1);
    }

    @Override
    public void close() {
      nodes.forEach(HttpConnectionPool::close);
    }
  }
}
