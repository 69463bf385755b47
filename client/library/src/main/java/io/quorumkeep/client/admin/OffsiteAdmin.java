// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.admin;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.v1.BackupServiceGrpc;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.ConfirmOffsiteResponse;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.ForgetBackupArchiveResponse;
import io.quorumkeep.v1.OffsiteServiceGrpc;
import io.quorumkeep.v1.ReadLogRequest;
import io.quorumkeep.v1.ReadLogResponse;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import io.quorumkeep.v1.SetOffsitePolicyResponse;
import io.quorumkeep.v1.WaiveOffsitePolicyRequest;
import io.quorumkeep.v1.WaiveOffsitePolicyResponse;

/** The part of {@link QuorumkeepAdmin} that is about off-site copies. */
public sealed interface OffsiteAdmin permits QuorumkeepAdmin {
  <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request);

  default SetOffsitePolicyResponse setOffsitePolicy(SetOffsitePolicyRequest request) {
    return call(OffsiteServiceGrpc.getSetOffsitePolicyMethod(), request);
  }

  /** Encrypted log entries for a backup archive. */
  default ReadLogResponse readLog(ReadLogRequest request) {
    return call(BackupServiceGrpc.getReadLogMethod(), request);
  }

  default ConfirmOffsiteResponse confirmOffsite(ConfirmOffsiteRequest request) {
    return call(OffsiteServiceGrpc.getConfirmOffsiteMethod(), request);
  }

  default WaiveOffsitePolicyResponse waiveOffsitePolicy(WaiveOffsitePolicyRequest request) {
    return call(OffsiteServiceGrpc.getWaiveOffsitePolicyMethod(), request);
  }

  default ForgetBackupArchiveResponse forgetBackupArchive(ForgetBackupArchiveRequest request) {
    return call(OffsiteServiceGrpc.getForgetBackupArchiveMethod(), request);
  }
}
