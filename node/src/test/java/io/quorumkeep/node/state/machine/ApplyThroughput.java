// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Not a test: measures the CPU time that one state machine on RocksDB takes for a command. */
final class ApplyThroughput {
  private static final OperationRegistry OPERATIONS = OperationRegistry.all();
  private static final Origin ADMIN = new Origin(Requests.ADMIN, "127.0.0.1:50000");
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final SplittableRandom random = new SplittableRandom(1);
  private final ClusterStateMachine machine;
  private int next;

  private ApplyThroughput(KeyValueStore store) {
    machine =
        new ClusterStateMachine(
            store,
            new BatchOwner("node-1", 1, (number, outcomes) -> outcomes.forEach(this::check)),
            new ClusterStateMachine.Rules(new JcaSha256(), OPERATIONS, OPERATIONS.highestLevel()),
            (role, term) -> {},
            new ClusterStateMachine.Capacity(20_000, 384 << 20));
    if (machine.facts().appliedIndex() < 0) {
      int level = OPERATIONS.highestLevel();
      machine.apply(
          nextPosition(),
          entry(
              List.of(
                  command(new CommandBody.SupportFeatureLevel("node-1", level, List.of("node-1"))),
                  new Requests().bootstrap())));
    }
  }

  /**
   * The directory of a store, then steps of the form {@code KIND:KEYS:COMMANDS:PER_ENTRY}. The
   * kinds are {@code create}, which begins at key number KEYS, {@code scan} and {@code retrieve}.
   */
  public static void main(String[] args) {
    try (KeyValueStore store = RocksKeyValueStore.open(Path.of(args[0]), RocksTuning.DEFAULT)) {
      ApplyThroughput run = new ApplyThroughput(store);
      Stream.of(args).skip(1).forEach(run::step);
    }
  }

  private void step(String step) {
    String[] parts = step.split(":", -1);
    int keys = Integer.parseInt(parts[1]);
    int commands = Integer.parseInt(parts[2]);
    int perEntry = Integer.parseInt(parts[3]);
    next = 0;
    Supplier<CommandBody> bodies =
        switch (parts[0]) {
          case "create" -> () -> create(keys + next++);
          case "scan" -> () -> retrieve(next++ % keys);
          case "retrieve" -> () -> retrieve(random.nextInt(keys));
          default -> throw new IllegalArgumentException("unknown step " + step);
        };
    long nanos = 0;
    long bytes = 0;
    Duration before = processTime();
    for (int done = 0; done < commands; done += perEntry) {
      ByteString entry = entry(Stream.generate(bodies).limit(perEntry).map(this::command).toList());
      bytes -= THREADS.getCurrentThreadAllocatedBytes();
      nanos -= THREADS.getCurrentThreadCpuTime();
      machine.apply(nextPosition(), entry);
      nanos += THREADS.getCurrentThreadCpuTime();
      bytes += THREADS.getCurrentThreadAllocatedBytes();
    }
    System.out.printf(
        Locale.ROOT,
        "%s: apply %.2f us and %d bytes, the process %.2f us%n",
        step,
        nanos / 1e3 / commands,
        bytes / commands,
        processTime().minus(before).toNanos() / 1e3 / commands);
  }

  private static Duration processTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private void check(CommandOutcome outcome) {
    if (outcome.rejection() != null) {
      throw new IllegalStateException("refused: " + outcome.rejection());
    }
  }

  private LogPosition nextPosition() {
    return new LogPosition(1, Math.max(0, machine.facts().appliedIndex()) + 1);
  }

  private ByteString entry(List<Command> commands) {
    long index = nextPosition().index();
    return LogCodec.encodeEntry(
        now(), List.of(LogCodec.encodeBatch(new Batch("node-1", 1, index, index, commands))));
  }

  private Instant now() {
    return StateMachineFixture.START.plusMillis(10 * nextPosition().index());
  }

  /** With a request id that begins with the time, as the client's do. */
  private Command command(CommandBody body) {
    long high = now().toEpochMilli() << 16 | random.nextInt(1 << 16);
    long hash = body instanceof CommandBody.Request ? 1 : 0;
    return new Command(ADMIN, new RequestId(high, random.nextLong()), hash, body);
  }

  private CommandBody create(int number) {
    CreateKeyRequest request =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/bench")
            .setKeyId("key-" + number)
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
            .setOriginatorUsagePeriod(days(730))
            .setRecipientUsagePeriod(days(1825))
            .build();
    byte[] blob = new byte[77];
    random.nextBytes(blob);
    return new CommandBody.Request(
        OPERATIONS.of(request).schema().number(),
        request.toByteArray(),
        Settled.ofMaterial(new WrappedMaterial(1, blob), 1));
  }

  private static com.google.protobuf.Duration days(int days) {
    return com.google.protobuf.Duration.newBuilder()
        .setSeconds(Duration.ofDays(days).toSeconds())
        .build();
  }

  private static CommandBody retrieve(int number) {
    return new CommandBody.Use(new KeyName("bench", "key-" + number), 0);
  }
}
