// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.fake;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.rpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.RetrieveKeyResponse;
import io.quorumkeep.v1.RetrieveKeyResult;
import java.util.Objects;
import java.util.function.Function;

/** Answers as a node gives them. */
public final class FakeResponses {
  /** 32 bytes, 0 to 31. */
  public static final byte[] MATERIAL = material();

  /** When everything happens. */
  public static final Timestamp NOON = Timestamp.newBuilder().setSeconds(1_772_366_400).build();

  private FakeResponses() {}

  /** A release of whatever key was asked for, in version 3. */
  public static RetrieveKeyResponse released(Message request) {
    return RetrieveKeyResponse.newBuilder()
        .setName(((RetrieveKeyRequest) request).getName() + "/versions/3")
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
        .setState(KeyState.KEY_STATE_ACTIVE)
        .setMaterial(ByteString.copyFrom(MATERIAL))
        .setAuditSequence(42)
        .build();
  }

  /** What becomes of each item of a batch: a release, or the refusal that {@code item} throws. */
  public static BatchRetrieveKeysResponse batch(
      Message batch, Function<RetrieveKeyRequest, RetrieveKeyResponse> item) {
    BatchRetrieveKeysResponse.Builder answer = BatchRetrieveKeysResponse.newBuilder();
    for (RetrieveKeyRequest request : ((BatchRetrieveKeysRequest) batch).getRequestsList()) {
      try {
        answer.addResults(RetrieveKeyResult.newBuilder().setKey(item.apply(request)));
      } catch (StatusRuntimeException refusal) {
        Status status = Objects.requireNonNull(StatusProto.fromThrowable(refusal));
        answer.addResults(RetrieveKeyResult.newBuilder().setError(status));
      }
    }
    return answer.build();
  }

  /** An active key. */
  public static Key key(String name) {
    return Key.newBuilder()
        .setName(name)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
        .setState(KeyState.KEY_STATE_ACTIVE)
        .setCurrentVersion(3)
        .setCreateTime(NOON)
        .setCreator("spiffe://example.org/admin")
        .putLabels("team", "pay")
        .setEtag("e1")
        .build();
  }

  private static byte[] material() {
    byte[] bytes = new byte[32];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) i;
    }
    return bytes;
  }
}
