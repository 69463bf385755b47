// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member with a new disk, or an old copy of its disk, from voting. The disk that it had
 * before may have held entries that only a minority has besides, and votes that it has forgotten.
 * With its vote, a leader could be elected that lacks what was acknowledged.
 *
 * <p>It may vote as soon as it has everything that a leader had committed, in later terms than that
 * one. Where all first members are new there is nothing to forget, and all may vote. The response
 * is on disk, so a restart does not change it.
 */
final class VoteGuard {
  private static final Logger LOG = LoggerFactory.getLogger(VoteGuard.class);

  private final Path directory;
  private final Path marker;
  private boolean isNew;
  private long leaderCommit = -1;
  private long leaderTerm;
  private String suspension = "";

  /** Votes asked for in this term or before are refused. */
  private long lastForeignTerm = -1;

  private VoteGuard(Path directory, Path marker, boolean isNew) {
    this.directory = directory;
    this.marker = marker;
    this.isNew = isNew;
  }

  /**
   * Opens the ballot of a member.
   *
   * @param directory holds all that it keeps
   * @param hasLog whether it has voted before, or could have
   */
  static VoteGuard open(Path directory, boolean hasLog) throws IOException {
    Path marker = directory.resolve("new-disk");
    if (!hasLog && !Files.exists(marker)) {
      Files.createFile(marker);
      DurableDirectories.force(directory);
    }
    return new VoteGuard(directory, marker, Files.exists(marker));
  }

  /** Whether this member may not vote yet. */
  synchronized boolean isNew() {
    return isNew;
  }

  /**
   * A leader says how far the log is committed. It does so among the commits of all members; the
   * field of its own only says how far this append reaches.
   */
  synchronized void heard(AppendEntriesRequestProto append) {
    if (isNew) {
      ByteString leader = append.getServerRequest().getRequestorId();
      for (CommitInfoProto commit : append.getCommitInfosList()) {
        if (commit.getServer().getId().equals(leader)) {
          leaderCommit = Math.max(leaderCommit, commit.getCommitIndex());
        }
      }
      leaderTerm = Math.max(leaderTerm, append.getLeaderTerm());
    }
  }

  synchronized boolean refuses(RequestVoteRequestProto request) {
    return isNew || (!request.getPreVote() && request.getCandidateTerm() <= lastForeignTerm);
  }

  /** Treats the disk as new, because it has lost entries. */
  synchronized void suspend(String evidence) {
    if (isNew) {
      return;
    }
    isNew = true;
    leaderCommit = -1;
    suspension =
        "this node has an old copy of its data, and does not vote until it has caught up: "
            + evidence;
    LOG.warn("{}", suspension);
    try {
      Fsync.replace(marker, new byte[0]);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create " + marker, e);
    }
  }

  /** Why the vote was suspended; empty if it is not. */
  synchronized String suspension() {
    return isNew ? suspension : "";
  }

  /**
   * Lets this member vote if it has what the leader had. A leader's commit index may be too low
   * until it has committed an entry of its own term. Returns whether the member may vote.
   */
  synchronized boolean poll(TermIndex applied) {
    if (isNew
        && leaderCommit >= 0
        && applied.getIndex() >= leaderCommit
        && applied.getTerm() >= leaderTerm) {
      lastForeignTerm = leaderTerm;
      open("it has every entry committed by term " + leaderTerm);
    }
    return !isNew;
  }

  /** A first member can win the first election before it learns that the cluster is new. */
  synchronized void elected() {
    if (isNew && suspension.isEmpty()) {
      open("it leads, and has committed an entry");
    }
  }

  /** All first members are new. */
  synchronized void begin() {
    if (isNew) {
      open("the cluster is new");
    }
  }

  private void open(String why) {
    try {
      Files.deleteIfExists(marker);
      DurableDirectories.force(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + marker, e);
    }
    isNew = false;
    LOG.info("this member may vote: {}", why);
  }
}
