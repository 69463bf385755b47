// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.Batch;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.raft.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Evaluates requests at the border of every limit as the log does, and compares the outcome and the
 * state afterwards with what they were when the feature level came.
 *
 * <p><b>If this fails,</b> a check that is part of the log was changed: a length, a character, a
 * count, a time, or the text of an audit record. Nodes with the build before would evaluate the
 * same entry otherwise, and the replicas would fall apart. So give the new rule to the next feature
 * level, and keep the old one for entries of the older levels.
 *
 * <p>A new level needs a new file. This makes it, and leaves alone those that are there:
 *
 * <pre>
 * mvn -pl node -am test -Dtest=JudgedRequestsTest -DargLine=-Dquorumkeep.regenerate=true
 * </pre>
 *
 * <p>{@code digests.txt} names the files with the digests of what they say, so that none can be
 * recreated with another content.
 */
@Tag("slow")
class JudgedRequestsTest {
  private static final Path FILES = Path.of("src/test/resources/golden/judged");
  private static final Path DIGESTS = FILES.resolve("digests.txt");
  private static final String NODE = "n1";
  private static final KeyName KEY = new KeyName("any", "thing");
  private static final int NEWEST = OperationRegistry.all().highestLevel();

  /**
   * A line of a file.
   *
   * @param outcomes under the levels up to that of the file; none for what happens before each of
   *     the others
   */
  private record Row(String name, ByteString entry, List<String> outcomes) {
    static Row parse(String line) {
      String[] parts = line.split("\t", -1);
      return new Row(
          parts[0],
          ByteString.copyFrom(Base64.getDecoder().decode(parts[1])),
          List.of(parts).subList(2, parts.length));
    }

    String line() {
      return name
          + "\t"
          + Base64.getEncoder().encodeToString(entry.toByteArray())
          + outcomes.stream().map(outcome -> "\t" + outcome).collect(Collectors.joining());
    }
  }

  private static Path file(int level) {
    return FILES.resolve("level-" + level + ".gz");
  }

  /** The digests of what the files say, by their levels. */
  private static SortedMap<Integer, String> digests() throws IOException {
    SortedMap<Integer, String> digests = new TreeMap<>();
    if (Files.exists(DIGESTS)) {
      for (String line : Files.readAllLines(DIGESTS)) {
        int blank = line.indexOf(' ');
        digests.put(Integer.valueOf(line.substring(0, blank)), line.substring(blank + 1));
      }
    }
    return digests;
  }

  static IntStream levels() {
    return IntStream.rangeClosed(1, NEWEST);
  }

  @BeforeAll
  static void makeTheFileOfNewLevels() throws IOException {
    SortedMap<Integer, String> digests = digests();
    int first = digests.isEmpty() ? 1 : digests.lastKey() + 1;
    if (Boolean.getBoolean("quorumkeep.regenerate") && first <= NEWEST) {
      List<Row> rows = judged(IntStream.rangeClosed(first, NEWEST).boxed().toList());
      Files.createDirectories(FILES);
      try (GZIPOutputStream out = new GZIPOutputStream(Files.newOutputStream(file(NEWEST)))) {
        out.write(text(rows));
      }
      Files.writeString(
          DIGESTS,
          NEWEST + " " + digest(rows) + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }

  @Test
  void givenFiles_whenRead_thenTheySayWhatTheyAlwaysSaid() throws IOException {
    for (Map.Entry<Integer, String> file : digests().entrySet()) {
      assertThat(digest(read(file(file.getKey())))).isEqualTo(file.getValue());
    }
  }

  @ParameterizedTest
  @MethodSource("levels")
  void givenRequestsAtEveryBorder_whenEvaluated_thenAsWhenTheLevelCame(int level)
      throws IOException {
    SortedMap<Integer, String> files = digests().tailMap(level);
    assertThat(files).as("a file for level %d: read the top of this test", level).isNotEmpty();
    int last = files.firstKey();
    List<Row> rows = read(file(last));
    Court court = new Court(rows, level);
    List<String> changed = new ArrayList<>();

    for (Row row : rows) {
      if (!row.outcomes().isEmpty()) {
        String before = row.outcomes().get(row.outcomes().size() - 1 - (last - level));
        String now = court.evaluate(row.entry());
        if (!now.equals(before)) {
          changed.add(row.name() + ": was " + before + ", is " + now);
        }
      }
    }

    assertThat(changed)
        .as("judged otherwise than before at feature level %d: read the top of this test", level)
        .isEmpty();
  }

  /** A state in which each request is evaluated as if it were the only one. */
  private static final class Court {
    private final StateMachineFixture replica = new StateMachineFixture(NODE, 7, 3);
    private final Path before = Path.of("before");
    private long index;

    Court(List<Row> rows, int level) {
      List<Row> first = rows.stream().filter(row -> row.outcomes().isEmpty()).toList();
      apply(first.get(0).entry());
      apply(entry(2, raise(level)));
      first.subList(1, first.size()).forEach(row -> apply(row.entry()));
      replica.store.checkpoint(before);
    }

    private static Command raise(int level) {
      return new Command(
          new Origin(Requests.ADMIN, ""),
          new RequestId(4, 4),
          0,
          new CommandBody.SupportFeatureLevel(NODE, level, List.of(NODE)));
    }

    private void apply(ByteString entry) {
      replica.apply(new StateMachineFixture.LogEntry(new LogPosition(1, ++index), entry));
    }

    String evaluate(ByteString entry) {
      long last = index;
      replica.store.restore(before);
      replica.reopen();
      replica.outcomes.clear();
      apply(entry);
      index = last;
      Rejection rejection = replica.outcomes.values().iterator().next().get(0).rejection();
      return (rejection == null ? "ALLOWED" : rejection.reason())
          + " "
          + replica.digest().substring(0, 6);
    }
  }

  private static List<Row> judged(List<Integer> levels) {
    List<Row> rows = new ArrayList<>();
    for (Command command : before()) {
      // The second entry sets the level.
      int number = rows.isEmpty() ? 1 : rows.size() + 2;
      rows.add(new Row("before", entry(number, command), List.of()));
    }
    int next = rows.size() + 2;
    List<Court> courts = levels.stream().map(level -> new Court(rows, level)).toList();
    Map<ByteString, String> entries = new LinkedHashMap<>();
    BoundaryRequests.all()
        .forEach((name, request) -> entries.putIfAbsent(entry(next, command(request)), name));
    entries.forEach((entry, name) ->
        rows.add(
            new Row(name, entry, courts.stream().map(court -> court.evaluate(entry)).toList())));
    return rows;
  }

  /** What the good requests are about. */
  private static List<Command> before() {
    Requests requests = new Requests();
    return List.of(
        requests.bootstrap(),
        requests.create(KEY, UsagePeriods.WITHOUT_END, false),
        requests.rotate(KEY, 2),
        requests.grant("thing", Requests.APP, ResourcePattern.EVERYTHING, Permission.GET_KEY));
  }

  private static Command command(Message request) {
    Digest zeros = new Digest(new byte[32]);
    Settled settled =
        new Settled(
            Requests.material(3), 3, null, null, zeros, List.of(NODE), zeros, List.of(), null);
    return new Command(
        new Origin(Requests.ADMIN, "10.0.0.1:4711"),
        new RequestId(5, 5),
        5,
        ApiRequests.logged(request, settled));
  }

  private static ByteString entry(int number, Command command) {
    return LogCodec.encodeEntry(
        StateMachineFixture.START,
        List.of(LogCodec.encodeBatch(new Batch(NODE, 7, number, List.of(command)))));
  }

  private static List<Row> read(Path file) throws IOException {
    try (GZIPInputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), UTF_8).lines().map(Row::parse).toList();
    }
  }

  private static byte[] text(List<Row> rows) {
    return rows.stream()
        .map(row -> row.line() + "\n")
        .collect(Collectors.joining())
        .getBytes(UTF_8);
  }

  private static String digest(List<Row> rows) {
    return new Digest(new JcaSha256().digest(text(rows), new byte[0])).toString();
  }
}
