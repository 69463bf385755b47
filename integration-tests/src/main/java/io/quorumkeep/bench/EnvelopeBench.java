// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.amazonaws.encryptionsdk.AwsCrypto;
import com.amazonaws.encryptionsdk.CryptoAlgorithm;
import com.amazonaws.encryptionsdk.CryptoMaterialsManager;
import com.amazonaws.encryptionsdk.caching.CachingCryptoMaterialsManager;
import com.amazonaws.encryptionsdk.caching.LocalCryptoMaterialsCache;
import com.amazonaws.encryptionsdk.jce.JceMasterKey;
import com.google.errorprone.annotations.FormatMethod;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.v1.GetKeyRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Measures envelope encryption beside the AWS Encryption SDK. */
@Command(
    name = "bench envelope",
    mixinStandardHelpOptions = true,
    description = {
      "Encrypts and decrypts on one thread, in turn with the AWS Encryption SDK. Both cache their",
      "data keys. The envelope leases them from a node, and watches it. The SDK has a local master",
      "key and its key-committing suite without signatures, and runs with its default frames of",
      "4 KiB and with one frame per message. Ratios are against the faster of the two."
    })
public final class EnvelopeBench implements Callable<Integer> {
  private static final String KEY = "namespaces/bench/keys/envelope";
  private static final List<Integer> SIZES = List.of(64, 64 << 10);
  private static final int DEFAULT_FRAME_BYTES = 4 << 10;
  private static final int WARMUP_ROUNDS = 2;
  private static final byte[] NO_DATA = new byte[0];
  private static final SecureRandom RANDOM = new SecureRandom();

  @Option(
      names = "--seconds",
      defaultValue = "1",
      description = "Per turn. Default: ${DEFAULT-VALUE}.")
  private double seconds = 1;

  @Option(names = "--rounds", defaultValue = "5", description = "Default: ${DEFAULT-VALUE}.")
  private int rounds = 5;

  @Option(
      names = "--old-rows",
      description = "Instead, count the calls for random reads of what ten pods wrote in a week.")
  private boolean oldRows;

  @Spec private CommandSpec spec = CommandSpec.create();

  private record Contender(UnaryOperator<byte[]> encrypt, UnaryOperator<byte[]> decrypt) {}

  /** One operation of one contender, with its input. */
  private record Turn(UnaryOperator<byte[]> operation, byte[] input, int outputLength) {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new EnvelopeBench()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    if (rounds < 1 || seconds <= 0) {
      throw new ParameterException(spec.commandLine(), "--rounds and --seconds must be positive");
    }
    Path directory = Files.createTempDirectory("quorumkeep-envelope-");
    ClusterOptions oneNode = new ClusterOptions(1, null, List.of(), Map.of());
    try (LocalCluster cluster = LocalCluster.create(directory, oneNode).start();
        QuorumkeepClient client = cluster.client(LocalCluster.ADMIN)) {
      client.admin().createKey(CommonRequests.createKey(KEY));
      if (oldRows) {
        readOldRows(client);
        return 0;
      }
      Envelope envelope = client.envelope(KEY);
      Contender own =
          new Contender(in -> envelope.encrypt(in, NO_DATA), in -> envelope.decrypt(in, NO_DATA));
      print(
          "%-22s %10s %12s %14s   %s",
          "median ops/s", "envelope", "SDK, 4 KiB", "SDK, 1 frame", "ratio (range)");
      for (int size : SIZES) {
        compare(size, List.of(own, sdk(DEFAULT_FRAME_BYTES), sdk(size + 16)));
      }
    } finally {
      BenchMain.remove(directory);
    }
    return 0;
  }

  private void readOldRows(QuorumkeepClient client) {
    print("ten pods write one row a minute for a simulated week, with real leases");
    List<CompletableFuture<List<byte[]>>> pods =
        IntStream.range(0, 10)
            .mapToObj(pod ->
                CompletableFuture.supplyAsync(
                    () -> EnvelopeWeek.rows(client.admin(), KEY), task -> new Thread(task).start()))
            .toList();
    List<byte[]> rows = pods.stream().flatMap(pod -> pod.join().stream()).toList();
    long before = uses(client);
    Envelope reader = client.envelope(KEY);
    RANDOM.ints(10_000, 0, rows.size()).forEach(row -> reader.decrypt(rows.get(row), NO_DATA));
    print(
        "%,d rows, %,d leases; 10,000 random reads made %,d calls",
        rows.size(), before, uses(client) - before);
  }

  private static long uses(QuorumkeepClient client) {
    return client
        .admin()
        .getKey(GetKeyRequest.newBuilder().setName(KEY).build())
        .getVersion()
        .getUseCount();
  }

  private static Contender sdk(int frameBytes) {
    SecretKeySpec master = new SecretKeySpec(random(32), "AES");
    CryptoMaterialsManager cache =
        CachingCryptoMaterialsManager.newBuilder()
            .withMasterKeyProvider(JceMasterKey.getInstance(master, "p", "k", "AES/GCM/NoPadding"))
            .withCache(new LocalCryptoMaterialsCache(100))
            .withMaxAge(5, TimeUnit.MINUTES)
            .build();
    AwsCrypto sdk =
        AwsCrypto.builder()
            .withEncryptionAlgorithm(CryptoAlgorithm.ALG_AES_256_GCM_HKDF_SHA512_COMMIT_KEY)
            .withEncryptionFrameSize(frameBytes)
            .build();
    return new Contender(
        in -> sdk.encryptData(cache, in).getResult(), in -> sdk.decryptData(cache, in).getResult());
  }

  private void compare(int size, List<Contender> contenders) {
    byte[] plaintext = random(size);
    List<Turn> encrypting = new ArrayList<>();
    List<Turn> decrypting = new ArrayList<>();
    for (Contender each : contenders) {
      byte[] ciphertext = each.encrypt().apply(plaintext);
      if (!Arrays.equals(each.decrypt().apply(ciphertext), plaintext)) {
        throw new IllegalStateException("a contender does not return the plaintext");
      }
      encrypting.add(new Turn(each.encrypt(), plaintext, ciphertext.length));
      decrypting.add(new Turn(each.decrypt(), ciphertext, size));
    }
    measure("encrypt " + size + " B", encrypting);
    measure("decrypt " + size + " B", decrypting);
    List<Integer> overhead = encrypting.stream().map(turn -> turn.outputLength() - size).toList();
    print(
        "%-22s %10d %12d %14d",
        "overhead in bytes", overhead.get(0), overhead.get(1), overhead.get(2));
  }

  private void measure(String name, List<Turn> turns) {
    List<List<Double>> rates =
        IntStream.range(0, WARMUP_ROUNDS + rounds)
            .mapToObj(round -> turns.stream().map(this::rate).toList())
            .toList()
            .subList(WARMUP_ROUNDS, WARMUP_ROUNDS + rounds);
    List<Double> ratios =
        rates.stream().map(round -> round.get(0) / Math.max(round.get(1), round.get(2))).toList();
    print(
        "%-22s %,10.0f %,12.0f %,14.0f   %.2f (%.2f to %.2f)",
        name,
        median(rates, 0),
        median(rates, 1),
        median(rates, 2),
        Median.of(ratios),
        Collections.min(ratios),
        Collections.max(ratios));
  }

  private static double median(List<List<Double>> rates, int contender) {
    return Median.of(rates.stream().map(round -> round.get(contender)).toList());
  }

  private double rate(Turn turn) {
    long start = System.nanoTime();
    long operations = 0;
    long elapsed;
    do {
      if (turn.operation().apply(turn.input()).length != turn.outputLength()) {
        throw new IllegalStateException("the length of the output changed");
      }
      operations++;
      elapsed = System.nanoTime() - start;
    } while (elapsed < seconds * 1e9);
    return operations * 1e9 / elapsed;
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  @FormatMethod
  private void print(String format, Object... values) {
    spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
    spec.commandLine().getOut().flush();
  }
}
