// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.cluster.healing;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files in a data directory that carry a heal across restarts. Each is replaced atomically.
 *
 * <p>{@code fault} exists from detection until the data is quarantined, and {@code rejoin} from
 * just before that until the node has caught up. {@code heal-history} backs the budget. These files
 * are on a suspect disk too, so a malformed one never prevents a heal.
 */
public final class HealJournal {
  private static final Logger LOG = LoggerFactory.getLogger(HealJournal.class);
  private static final int MAX_HISTORY = 10_000;
  private static final Pattern MEMBER = Pattern.compile("(\\S+) (\\S+:\\d+) (\\S*) (true|false)");

  private final Path faultFile;
  private final Path rejoinFile;
  private final Path historyFile;

  /**
   * A heal whose node has not caught up yet.
   *
   * @param members as the other nodes listed them; the configuration may be outdated
   */
  public record Rejoin(ReplicaFault fault, List<Peer> members) {}

  public HealJournal(Path data) {
    this.faultFile = data.resolve("fault");
    this.rejoinFile = data.resolve("rejoin");
    this.historyFile = data.resolve("heal-history");
  }

  /** The fault that keeps the node fenced. */
  public Optional<ReplicaFault> fault() {
    return read(faultFile).map(lines -> decodeFault(faultFile, lines));
  }

  public Optional<Rejoin> rejoin() {
    return read(rejoinFile)
        .map(lines ->
            new Rejoin(
                decodeFault(rejoinFile, lines),
                parse(rejoinFile, lines.stream().skip(1), HealJournal::parseMember)));
  }

  /** When the healed faults were detected, oldest first. */
  public List<Instant> history() {
    return parse(historyFile, read(historyFile).stream().flatMap(List::stream), Instant::parse);
  }

  public void recordFault(ReplicaFault fault) {
    write(faultFile, Stream.of(encode(fault)));
  }

  /** Runs {@code discardData}. After a crash, the node is still fenced and repeats this. */
  public void heal(Rejoin rejoin, Runnable discardData) {
    ReplicaFault fault = rejoin.fault();
    recordFault(fault);
    List<Instant> heals =
        Stream.concat(history().stream(), Stream.of(fault.detectedAt())).distinct().toList();
    write(
        historyFile,
        heals.stream().skip(Math.max(0, heals.size() - MAX_HISTORY)).map(Instant::toString));
    write(
        rejoinFile,
        Stream.concat(
            Stream.of(encode(fault)), rejoin.members().stream().map(HealJournal::encode)));
    discardData.run();
    delete(faultFile);
  }

  public void completeRejoin() {
    delete(rejoinFile);
  }

  private static String encode(ReplicaFault fault) {
    return fault.kind() + " " + fault.detectedAt() + " " + fault.detail();
  }

  private static String encode(Peer peer) {
    return String.join(
        " ",
        peer.id().value(),
        peer.peerAddress(),
        peer.clientAddress(),
        Boolean.toString(peer.voter()));
  }

  private static ReplicaFault decodeFault(Path file, List<String> lines) {
    return parse(file, lines.stream().limit(1), HealJournal::parseFault).stream()
        .findFirst()
        .orElseGet(() ->
            new ReplicaFault(
                ReplicaFault.Kind.DAMAGED,
                Instant.ofEpochMilli(file.toFile().lastModified()),
                file + " is malformed"));
  }

  private static ReplicaFault parseFault(String line) {
    String[] fields = line.split(" ", 3);
    if (fields.length < 3) {
      throw new IllegalArgumentException("expected a kind, a time and a detail");
    }
    return new ReplicaFault(
        ReplicaFault.Kind.valueOf(fields[0]), Instant.parse(fields[1]), fields[2]);
  }

  private static Peer parseMember(String line) {
    Matcher fields = MEMBER.matcher(line);
    if (!fields.matches()) {
      throw new IllegalArgumentException("expected a name, two addresses and a vote");
    }
    return new Peer(
        new PeerId(fields.group(1)),
        fields.group(2),
        fields.group(3),
        Boolean.parseBoolean(fields.group(4)));
  }

  private static <T> List<T> parse(Path file, Stream<String> lines, Function<String, T> parser) {
    List<T> values = new ArrayList<>();
    for (String line : lines.toList()) {
      try {
        values.add(parser.apply(line));
      } catch (IllegalArgumentException | DateTimeParseException e) {
        LOG.warn("skipping a malformed line of {}: {}", file, e.getMessage());
      }
    }
    return values;
  }

  private static Optional<List<String>> read(Path file) {
    try {
      return Optional.of(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }

  private static void write(Path file, Stream<String> lines) {
    String text = lines.collect(Collectors.joining("\n", "", "\n"));
    try {
      Fsync.replace(file, text.getBytes(StandardCharsets.ISO_8859_1));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
      Fsync.force(file.resolveSibling("."));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + file, e);
    }
  }
}
