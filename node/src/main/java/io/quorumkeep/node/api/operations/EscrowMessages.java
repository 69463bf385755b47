// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.DestroyedVersion;
import io.quorumkeep.node.domain.key.StoredEscrowCopy;
import io.quorumkeep.node.keys.material.BackupRecovery;
import io.quorumkeep.node.state.query.EscrowQueries;
import io.quorumkeep.v1.ArchiveImage;
import io.quorumkeep.v1.ArchiveRecipient;
import io.quorumkeep.v1.PlannedRecovery;
import io.quorumkeep.v1.VerifyImageResponse;

/** Escrow copies as protobuf messages, and fields of requests about them. */
final class EscrowMessages {
  private EscrowMessages() {}

  static ArchiveImage image(StoredEscrowCopy stored) {
    return ArchiveImage.newBuilder()
        .setName(new KeyVersionName(stored.name(), stored.version()).toString())
        .setImageDigest(bytes(stored.image().digest().bytes()))
        .setCommitment(bytes(stored.image().commitment().bytes()))
        .setArchiveTime(TimeMessages.of(stored.archivedAt()))
        .setSizeBytes(stored.image().size())
        .build();
  }

  static VerifyImageResponse verified(EscrowQueries.Verification found) {
    VerifyImageResponse.Builder response =
        VerifyImageResponse.newBuilder().setImage(image(found.image())).setIntact(found.intact());
    found
        .recipients()
        .forEach(recipient ->
            response.addRecipients(
                ArchiveRecipient.newBuilder()
                    .setIssuer(recipient.issuer())
                    .setSerialNumber(recipient.serialNumber())
                    .setInImage(recipient.inImage())
                    .setConfigured(recipient.configured())));
    return response.build();
  }

  private static ByteString bytes(byte[] bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes);
  }

  static PlannedRecovery planned(KeyVersionName name, BackupRecovery.Trial trial) {
    PlannedRecovery.Builder out =
        PlannedRecovery.newBuilder()
            .setName(name.toString())
            .setStateValue(trial.state().number())
            .setProblem(trial.problem());
    DestroyedVersion destroyed = trial.destroyed();
    if (destroyed != null) {
      out.setDestroyTime(TimeMessages.of(destroyed.at())).setErased(destroyed.erased());
    }
    return out.build();
  }
}
