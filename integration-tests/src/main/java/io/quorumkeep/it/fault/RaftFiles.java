// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * What the Raft files of running nodes show. Unlike a status call, this needs no quorum and is fast
 * enough for a {@link Tripwire}.
 */
public final class RaftFiles {
  private RaftFiles() {}

  private record Vote(long term, String candidate) {}

  /** Whether a snapshot of the leader has begun to arrive, and is not installed yet. */
  public static boolean isReceivingSnapshot(NodeProcess node) {
    return list(node, "tmp")
        .map(File::getName)
        .anyMatch(name -> name.startsWith("snapshot-") && !name.equals("snapshot-own"));
  }

  /** The last entry in the node's newest snapshot, or -1. */
  public static long snapshotIndex(NodeProcess node) {
    return list(node, "sm")
        .map(File::getName)
        .mapToLong(name -> Long.parseLong(name.substring(name.lastIndexOf('-') + 1)))
        .max()
        .orElse(-1);
  }

  /** The node that got a vote in the latest term. It is the leader, unless the vote was split. */
  public static Optional<NodeProcess> lastElected(List<NodeProcess> nodes) {
    return lastVote(nodes)
        .flatMap(vote -> nodes.stream().filter(n -> n.name().equals(vote.candidate())).findAny());
  }

  /** The latest term in which a running node has voted, or 0. */
  public static long lastTerm(List<NodeProcess> nodes) {
    return lastVote(nodes).map(Vote::term).orElse(0L);
  }

  private static Optional<Vote> lastVote(List<NodeProcess> nodes) {
    return nodes.stream()
        .filter(NodeProcess::isAlive)
        .flatMap(node -> list(node, "current"))
        .filter(file -> file.getName().equals("raft-meta"))
        .flatMap(file -> vote(file).stream())
        .max(Comparator.comparingLong(Vote::term));
  }

  private static Optional<Vote> vote(File file) {
    try (Reader text = Files.newBufferedReader(file.toPath())) {
      Properties meta = new Properties();
      meta.load(text);
      long term = Long.parseLong(meta.getProperty("term", "0"));
      return Optional.of(new Vote(term, meta.getProperty("votedFor", "")))
          .filter(vote -> !vote.candidate().isEmpty());
    } catch (IOException | IllegalArgumentException replacedOrCorrupt) {
      return Optional.empty();
    }
  }

  /** The files in a directory of the node's Raft group, if there is one. */
  static Stream<File> list(NodeProcess node, String directory) {
    return list(node.data().resolve("raft/log").toFile())
        .flatMap(group -> list(new File(group, directory)));
  }

  private static Stream<File> list(File directory) {
    return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
  }
}
