// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.storage.DurableDirectories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a member with a new disk, or an old copy of its disk, from doing harm. The disk that it had
 * before may have held entries that only a minority has besides, and terms and votes that it has
 * forgotten. With its vote, a leader could be elected that lacks what was acknowledged. With its
 * acknowledgment, a leader that was deposed could commit again.
 *
 * <p>It follows a leader once {@link TermDiscovery} has found the current term. It may vote as soon
 * as it has everything that a leader had committed, in later terms than that one. Where all first
 * members are new there is nothing to forget, and all may vote. That it may is on disk, so a
 * restart does not change it.
 */
final class VoteGuard {
  private static final Logger LOG = LoggerFactory.getLogger(VoteGuard.class);

  /** The term is usually known by then, and the leader is spared a failed call. */
  private static final Duration WAIT_FOR_TERM = Duration.ofSeconds(2);

  /**
   * What other voters know.
   *
   * @param term no leader was elected in a later one with the help of the old disk
   * @param last where the newest of their logs ends
   * @param fromAllVoters whether no other voter is missing
   */
  record Findings(long term, LogPosition last, boolean fromAllVoters) {}

  private final Path directory;
  private final Path marker;
  private boolean isNew;
  private boolean isFirstElectionDue;
  private long leaderCommit = -1;
  private long leaderTerm;
  private String suspension = "";
  private @Nullable Findings findings;
  private List<String> awaited = List.of();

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

  /** Whether this member may be a candidate, if its log ends here. */
  synchronized boolean mayCampaign(LogPosition last) {
    return !isNew && (isFirstElectionDue || !last.equals(LogPosition.NONE));
  }

  /** All first members may vote. */
  synchronized void allowFirstElection() {
    isFirstElectionDue = true;
  }

  synchronized boolean needsReports() {
    return isNew && (findings == null || !findings.fromAllVoters());
  }

  /** The first findings hold. Later ones would only keep moving what there is to catch up with. */
  synchronized void learn(Findings found) {
    if (isNew && (findings == null || (found.fromAllVoters() && !findings.fromAllVoters()))) {
      findings = found;
      notifyAll();
    }
  }

  /** These voters have not told their terms, and too few others have. */
  synchronized void waitFor(List<String> voters) {
    awaited = voters;
  }

  /** Why this member does not follow a leader of this term; empty if it does. May block. */
  synchronized String refusal(long term) {
    long deadline = System.nanoTime() + WAIT_FOR_TERM.toNanos();
    try {
      while (isNew && findings == null) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          return "it has a new disk, and too few voters have told it the current term";
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "it is closing";
    }
    return isNew && findings != null && term < findings.term()
        ? "other voters are in term " + findings.term()
        : "";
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

  /**
   * Why this member does not vote; empty if it does.
   *
   * <p>One of two voters can never catch up, because the other cannot lead without its vote. It
   * need not if all other voters have reported: it knows then the last term in which it can have
   * voted, and a log that holds all that was committed.
   */
  synchronized String refusal(RequestVoteRequestProto request) {
    long forgotten = lastForeignTerm;
    if (isNew) {
      if (findings == null || !findings.fromAllVoters()) {
        return "it has a new or outdated disk, and must catch up with a leader first";
      }
      if (findings.last().isNewerThan(VoteMessages.lastEntry(request))) {
        return "another voter has a newer log";
      }
      forgotten = Math.max(findings.term(), leaderTerm);
    }
    return !request.getPreVote() && request.getCandidateTerm() <= forgotten
        ? "it may have voted in this term with its previous disk"
        : "";
  }

  /** Treats the disk as new, because it has lost entries. */
  synchronized void suspend(String evidence) {
    if (isNew) {
      return;
    }
    isNew = true;
    leaderCommit = -1;
    findings = null;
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

  /** Why this member does not vote; empty if it does. */
  synchronized String problem() {
    if (!isNew) {
      return "";
    }
    if (!suspension.isEmpty()) {
      return suspension;
    }
    return findings == null && !awaited.isEmpty()
        ? "this node has a new disk, and waits for voters with intact disks to tell it the current"
            + " term. It has not heard that from "
            + String.join(", ", awaited)
        : "this node has a new disk, and does not vote until it has caught up with a leader or, in"
            + " a new cluster, until all initial members have started";
  }

  /**
   * Lets this member vote if it has what the leader had. A leader's commit index may be too low
   * until it has committed an entry of its own term. Returns whether the member may vote.
   */
  synchronized boolean poll(TermIndex applied) {
    if (isNew
        && findings != null
        && !findings.last().isNewerThan(new LogPosition(applied.getTerm(), applied.getIndex()))
        && leaderCommit >= 0
        && applied.getIndex() >= leaderCommit
        && applied.getTerm() >= leaderTerm) {
      lastForeignTerm = leaderTerm;
      open("it has every entry committed by term " + leaderTerm);
    }
    return !isNew;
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
    notifyAll();
    LOG.info("this member may vote: {}", why);
  }
}
