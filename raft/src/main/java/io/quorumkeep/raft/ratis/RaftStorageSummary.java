// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis;

import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.storage.LostEntriesGuard;
import io.quorumkeep.raft.storage.HighWaterMark;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What can still be read from the directory of a stopped member, which may be corrupt.
 *
 * @param committed its high-water mark; {@link LogPosition#NONE} if that is unreadable
 * @param voters of its last configuration; empty if that is unreadable
 */
public record RaftStorageSummary(
    LogPosition committed, List<Peer> voters, boolean holdsLostEntries) {
  private static final Logger LOG = LoggerFactory.getLogger(RaftStorageSummary.class);

  public static RaftStorageSummary read(RaftSettings settings) {
    Path directory = settings.directory();
    return new RaftStorageSummary(
        HighWaterMark.peek(directory.resolve(HighWaterMark.FILE_NAME)),
        readVoters(RatisNode.groupDirectory(settings).resolve("current/raft-meta.conf")),
        Files.exists(directory.resolve(LostEntriesGuard.MARKER)));
  }

  private static List<Peer> readVoters(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return LogEntryProto.parseFrom(in).getConfigurationEntry().getPeersList().stream()
          .map(RaftStorageSummary::voter)
          .toList();
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("cannot read the members from {}: {}", file, e.toString());
      return List.of();
    }
  }

  private static Peer voter(RaftPeerProto peer) {
    if (URI.create("//" + peer.getAddress()).getAuthority() == null) {
      throw new IllegalArgumentException("a member has no address");
    }
    return new Peer(
        new PeerId(peer.getId().toStringUtf8()),
        peer.getAddress(),
        peer.getClientAddress(),
        /* voter= */ true);
  }
}
