// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.errorprone.annotations.FormatMethod;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.node.runtime.http.BoundedHttpClient;
import io.quorumkeep.node.transport.kmip.KmipTestClient;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.tls.TlsFiles;
import io.quorumkeep.tls.TlsIdentity;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.AttributeType;
import io.quorumkeep.v1.BatchCreateKeysRequest;
import io.quorumkeep.v1.CreateKeyResult;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyServiceGrpc;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures KMIP's Get beside PyKMIP's server, and Locate among few and among many objects. */
@Command(
    name = "bench kmip",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Measures Get through all of three nodes, beside PyKMIP's server. Then measures Locate by",
      "name in that cluster of 1,000 objects, beside a second one with many. The two sides of a",
      "comparison take turns, and each figure is the median of three. About 20 minutes."
    })
public final class KmipBench implements Callable<Integer> {
  private static final int FEW = 1_000;
  private static final int ROUNDS = 3;
  private static final int BATCH = 250;
  private static final int CREATING_THREADS = 8;

  @Option(names = "--pykmip", required = true, hidden = true)
  private Path pykmip = Path.of("");

  @Option(names = "--objects", description = "In the second cluster. Default: ${DEFAULT-VALUE}.")
  private int many = 1_000_000;

  @Option(names = "--concurrency", split = ",", description = "Connections. Default: 1,32,256.")
  private List<Integer> concurrencies = List.of(1, 32, 256);

  @Option(names = "--seconds", description = "Of each turn. Default: ${DEFAULT-VALUE}.")
  private double seconds = 4;

  @Option(names = "--warmup", description = "Seconds for each side. Default: ${DEFAULT-VALUE}.")
  private double warmup = 100;

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new KmipBench()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    Path directory = Files.createTempDirectory("quorumkeep-bench-");
    try (LocalCluster small = start(directory.resolve("few"), FEW)) {
      compareGets(small, directory.resolve("pykmip"));
      try (LocalCluster large = start(directory.resolve("many"), many);
          KmipLoad amongMany = locates(large, many);
          KmipLoad amongFew = locates(small, FEW)) {
        // The small cluster has served Get, which compiled much of the code that Locate runs.
        try (KmipLoad gets = gets(large)) {
          warmUp(gets, warmup);
        }
        warmUp(amongMany, warmup);
        warmUp(amongFew, warmup);
        compare("Locate", many + " objects", amongMany, FEW + " objects", amongFew);
      }
    } finally {
      BenchMain.remove(directory);
    }
    return 0;
  }

  private void compareGets(LocalCluster cluster, Path directory) throws Exception {
    try (PyKmipServer server = new PyKmipServer(pykmip, directory, cluster);
        KmipLoad ours = gets(cluster)) {
      warmUp(ours, warmup);
      List<KmipTestClient> connections = connect(cluster, List.of(server.port()));
      List<String> ids = new ArrayList<>();
      List<byte[]> gets = new ArrayList<>();
      for (int i = 0; i < FEW; i++) {
        String create =
            "Create ObjectType=SymmetricKey TemplateAttribute{@CryptographicAlgorithm=AES"
                + " @CryptographicLength=256 @CryptographicUsageMask=Encrypt|Decrypt @Name=\""
                + name(i)
                + "\"}";
        Ttlv created = connections.get(0).send(KmipTestClient.request("1.4", create));
        ids.add(KmipLoad.identifierIn(created));
        gets.add(KmipTestClient.request("1.4", "Get ID=\"" + ids.get(i) + "\"").encode());
      }
      try (KmipLoad theirs = new KmipLoad(connections, FEW, gets::get, ids::get)) {
        compare("Get", "Quorumkeep", ours, "PyKMIP", theirs);
      }
    }
  }

  private KmipLoad gets(LocalCluster cluster) {
    return new KmipLoad(
        connect(cluster, portsOf(cluster)),
        FEW,
        KmipLoad.requests("Get ID=\"%s\"", KmipBench::id),
        KmipBench::id);
  }

  private KmipLoad locates(LocalCluster cluster, int objects) {
    return new KmipLoad(
        connect(cluster, portsOf(cluster)),
        objects,
        KmipLoad.requests("Locate @Name=\"%s\"", KmipBench::name),
        KmipBench::id);
  }

  private void warmUp(KmipLoad load, double length)
      throws InterruptedException, ExecutionException {
    say("warming up for %.0f s", length);
    load.measure(Collections.max(concurrencies), length);
  }

  private void compare(String operation, String one, KmipLoad first, String other, KmipLoad second)
      throws InterruptedException, ExecutionException {
    for (int callers : concurrencies) {
      List<Double> firsts = new ArrayList<>();
      List<Double> seconds = new ArrayList<>();
      for (int round = 0; round < ROUNDS; round++) {
        firsts.add(first.measure(callers, this.seconds));
        seconds.add(second.measure(callers, this.seconds));
      }
      say(
          "%s, %d connections: %s %s, %s %s: %.2f x",
          operation,
          callers,
          one,
          rates(firsts),
          other,
          rates(seconds),
          Median.of(firsts) / Median.of(seconds));
    }
  }

  private static String rates(List<Double> all) {
    return String.format(
        Locale.ROOT,
        "%.0f/s (%.0f to %.0f)",
        Median.of(all),
        Collections.min(all),
        Collections.max(all));
  }

  private LocalCluster start(Path directory, int objects)
      throws IOException, InterruptedException, ExecutionException {
    ClusterOptions options = new ClusterOptions(3, null, ClusterOptions.FULL_SPEED, Map.of());
    LocalCluster cluster = LocalCluster.create(directory, options).openKmip(0).start();
    CommandRun enrolled =
        CommandRun.ofClient(
            cluster, "kmip", "enroll", "bench", "--out", filesOf(cluster).toString());
    if (enrolled.exitCode() != 0) {
      throw new IllegalStateException(enrolled.output());
    }
    ExecutorService threads = Executors.newFixedThreadPool(CREATING_THREADS);
    try (QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, Duration.ofMinutes(2))) {
      List<Future<?>> batches = new ArrayList<>();
      for (int from = 0; from < objects; from += BATCH) {
        IntStream numbers = IntStream.range(from, Math.min(objects, from + BATCH));
        batches.add(threads.submit(() -> create(client.admin(), numbers)));
      }
      for (int i = 0; i < batches.size(); i++) {
        batches.get(i).get();
        if (i % 400 == 0) {
          say("creating objects: %d of %d", i * BATCH, objects);
        }
      }
    } finally {
      threads.shutdownNow();
    }
    return cluster;
  }

  /** With the attributes that KMIP's Create would store, but faster. */
  private static void create(QuorumkeepAdmin admin, IntStream numbers) {
    BatchCreateKeysRequest.Builder batch = BatchCreateKeysRequest.newBuilder();
    numbers.forEach(number ->
        batch
            .addRequestsBuilder()
            .setRequestId(UUID.randomUUID().toString())
            .setParent("namespaces/bench")
            .setKeyId(id(number))
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .setWithoutEnd(true)
            .addAttributes(Attribute.newBuilder().setName("Name").setValue(name(number)))
            .addAttributes(
                Attribute.newBuilder()
                    .setName("Object Type")
                    .setType(AttributeType.ATTRIBUTE_TYPE_ENUMERATION)
                    .setValue("2")));
    // A request ID makes it safe to send a batch again that was refused in part.
    Await.until(
        "the objects are created",
        Duration.ofMinutes(2),
        () ->
            admin
                .call(KeyServiceGrpc.getBatchCreateKeysMethod(), batch.build())
                .getResultsList()
                .stream()
                .allMatch(CreateKeyResult::hasCreated));
  }

  /** As scattered as random UUIDs are. */
  private static String id(int number) {
    return new UUID(number * 0x9E3779B97F4A7C15L, number).toString();
  }

  private static String name(int number) {
    return "volume-" + (1_000_000_000 + number);
  }

  private static Path filesOf(LocalCluster cluster) {
    return cluster.clientCa().resolveSibling("kmip");
  }

  private static List<Integer> portsOf(LocalCluster cluster) {
    return cluster.nodes().stream()
        .map(node -> URI.create("kmip://" + node.kmipAddress().orElseThrow()).getPort())
        .toList();
  }

  private List<KmipTestClient> connect(LocalCluster cluster, List<Integer> ports) {
    Path both = filesOf(cluster).resolve("client-and-key.pem");
    TlsIdentity identity = new TlsFiles(both, both, cluster.clientCa()).read();
    SSLContext tls = BoundedHttpClient.tls("the server", cluster.clientCa(), identity);
    List<KmipTestClient> connections = new ArrayList<>();
    for (int i = 0; i < Collections.max(concurrencies); i++) {
      connections.add(new KmipTestClient(tls, ports.get(i % ports.size())));
      connections.get(i).send(KmipTestClient.request("1.4", "DiscoverVersions"));
    }
    return connections;
  }

  @FormatMethod
  private void say(String format, Object... values) {
    spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
  }
}
