// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.transport;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;

/**
 * A message on the stream between two peers.
 *
 * @param id pairs a response with its request; {@link #NO_CALL} if it is neither
 * @param label the method of a request, or the gRPC status code of a response
 * @param commit from {@link CommitPiggyback}
 */
record PeerFrame(long id, String label, ByteString commit, ByteString payload) {
  static final long NO_CALL = 0;

  static PeerFrame decode(ByteString bytes) {
    int labelAt = Long.BYTES + 2;
    int commitAt = labelAt + Byte.toUnsignedInt(bytes.byteAt(Long.BYTES));
    int payloadAt = commitAt + Byte.toUnsignedInt(bytes.byteAt(Long.BYTES + 1));
    return new PeerFrame(
        bytes.asReadOnlyByteBuffer().getLong(),
        bytes.substring(labelAt, commitAt).toStringUtf8(),
        bytes.substring(commitAt, payloadAt),
        bytes.substring(payloadAt));
  }

  ByteString encode() {
    ByteString name = ByteString.copyFromUtf8(label);
    ByteBuffer head =
        ByteBuffer.allocate(Long.BYTES + 2)
            .putLong(id)
            .put((byte) name.size())
            .put((byte) commit.size());
    return ByteString.copyFrom(head.array()).concat(name).concat(commit).concat(payload);
  }
}
