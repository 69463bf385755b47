// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.upstream;

import java.util.Arrays;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Makes log entries by hand. */
final class Entries {
  private Entries() {}

  /** Parses a list such as {@code "n1 n2 (n3)"}, in which listeners are in parentheses. */
  static List<RaftPeer> members(String names, RaftPeerRole role) {
    return Arrays.stream(names.split(" "))
        .filter(name -> name.startsWith("(") == (role == RaftPeerRole.LISTENER))
        .map(name -> name.replace("(", "").replace(")", ""))
        .map(name -> RaftPeer.newBuilder().setId(name).setStartupRole(role).build())
        .toList();
  }

  static LogEntryProto configuration(long term, long index, String members) {
    return entry(term, index).setConfigurationEntry(current(members)).build();
  }

  static LogEntryProto joint(long term, long index, String before, String after) {
    return entry(term, index)
        .setConfigurationEntry(
            current(after)
                .addAllOldPeers(protos(before, RaftPeerRole.FOLLOWER))
                .addAllOldListeners(protos(before, RaftPeerRole.LISTENER)))
        .build();
  }

  static LogEntryProto data(long term, long index) {
    LogEntryProto.Builder entry = entry(term, index);
    entry
        .getStateMachineLogEntryBuilder()
        .setClientId(ClientId.randomId().toByteString())
        .setLogData(ByteString.copyFromUtf8("data"));
    return entry.build();
  }

  private static LogEntryProto.Builder entry(long term, long index) {
    return LogEntryProto.newBuilder().setTerm(term).setIndex(index);
  }

  private static RaftConfigurationProto.Builder current(String members) {
    return RaftConfigurationProto.newBuilder()
        .addAllPeers(protos(members, RaftPeerRole.FOLLOWER))
        .addAllListeners(protos(members, RaftPeerRole.LISTENER));
  }

  private static List<RaftPeerProto> protos(String names, RaftPeerRole role) {
    return members(names, role).stream().map(RaftPeer::getRaftPeerProto).toList();
  }
}
