// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.fault;

import com.google.protobuf.ByteString;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.state.codec.LogCodec;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;

/** An entry in the Raft log of a node. It may not be committed. */
public final class LogEntry {
  private final LogEntryProto entry;

  LogEntry(LogEntryProto entry) {
    this.entry = entry;
  }

  long index() {
    return entry.getIndex();
  }

  /** Whether it is a configuration that has the node as a voter or a listener. */
  public boolean hasMember(NodeProcess node) {
    return hasVoter(node) || names(entry.getConfigurationEntry().getListenersList(), node);
  }

  /** Whether it is a configuration that has the node among its new voters. */
  public boolean hasVoter(NodeProcess node) {
    return names(entry.getConfigurationEntry().getPeersList(), node);
  }

  /** Whether it is a configuration that does not have the node among its new voters. */
  public boolean lacksVoter(NodeProcess node) {
    return entry.hasConfigurationEntry() && !hasVoter(node);
  }

  /** Whether it is a configuration that still needs a majority of the old voters too. */
  public boolean isJoint() {
    return entry.getConfigurationEntry().getOldPeersCount() > 0;
  }

  public Stream<Command> commands() {
    if (!entry.hasStateMachineLogEntry()) {
      return Stream.empty();
    }
    ByteString data =
        ByteString.copyFrom(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
    return LogCodec.decodeEntry(data).batches().stream().flatMap(each -> each.commands().stream());
  }

  private static boolean names(List<RaftPeerProto> peers, NodeProcess node) {
    return peers.stream().anyMatch(peer -> peer.getId().toStringUtf8().equals(node.name()));
  }
}
