// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.election;

import com.google.protobuf.ByteString;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.Peer;
import io.quorumkeep.raft.PeerId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What a member with an intact disk tells one with a new disk. A later build may append fields.
 *
 * @param sender who responds. Another node may listen at the address that was called
 * @param last where its log ends
 * @param configurations those that may be in force
 * @param voters where the voters are reached
 */
public record TermReport(
    PeerId sender, long term, LogPosition last, List<Voters> configurations, List<Peer> voters) {

  public ByteString encode() throws IOException {
    ByteString.Output bytes = ByteString.newOutput();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeUTF(sender.value());
    out.writeLong(term);
    out.writeLong(last.term());
    out.writeLong(last.index());
    out.writeInt(configurations.size());
    for (Voters configuration : configurations) {
      writeNames(out, configuration.current());
      writeNames(out, configuration.previous());
    }
    out.writeInt(voters.size());
    for (Peer voter : voters) {
      out.writeUTF(voter.id().value());
      out.writeUTF(voter.peerAddress());
    }
    return bytes.toByteString();
  }

  public static TermReport decode(ByteString bytes) throws IOException {
    DataInputStream in = new DataInputStream(bytes.newInput());
    PeerId sender = new PeerId(in.readUTF());
    long term = in.readLong();
    LogPosition last = new LogPosition(in.readLong(), in.readLong());
    List<Voters> configurations = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      configurations.add(new Voters(readNames(in), readNames(in)));
    }
    List<Peer> voters = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      voters.add(new Peer(new PeerId(in.readUTF()), in.readUTF(), "", /* voter= */ true));
    }
    return new TermReport(sender, term, last, configurations, voters);
  }

  private static void writeNames(DataOutputStream out, Set<PeerId> names) throws IOException {
    out.writeInt(names.size());
    for (PeerId name : names) {
      out.writeUTF(name.value());
    }
  }

  private static Set<PeerId> readNames(DataInputStream in) throws IOException {
    Set<PeerId> names = new HashSet<>();
    for (int left = in.readInt(); left > 0; left--) {
      names.add(new PeerId(in.readUTF()));
    }
    return names;
  }
}
