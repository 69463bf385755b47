// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.DestroyKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import java.util.List;

/** The requests that demonstrations and tests make most often. */
public final class CommonRequests {
  private CommonRequests() {}

  /** Creates the AES-256 key {@code namespaces/{namespace}/keys/{key}}. */
  public static CreateKeyRequest createKey(String name) {
    return newKey(name).build();
  }

  /** As {@link #createKey}, for a key with attributes of its own. */
  public static CreateKeyRequest.Builder newKey(String name) {
    int keys = name.indexOf("/keys/");
    return CreateKeyRequest.newBuilder()
        .setParent(name.substring(0, keys))
        .setKeyId(name.substring(keys + "/keys/".length()))
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256);
  }

  public static GetKeyRequest getKey(String name) {
    return GetKeyRequest.newBuilder().setName(name).build();
  }

  public static RotateKeyRequest rotateKey(String name) {
    return RotateKeyRequest.newBuilder().setName(name).build();
  }

  public static RevokeKeyRequest revokeKey(String name, RevocationReason reason) {
    return RevokeKeyRequest.newBuilder().setName(name).setReason(reason).build();
  }

  public static DestroyKeyRequest destroyKey(String name, String proposal) {
    return DestroyKeyRequest.newBuilder()
        .setName(name)
        .setProposal(proposal)
        .setReason("no longer needed")
        .build();
  }

  /** Allows a client, by its short name, to do something. */
  public static CreateGrantRequest allow(
      String client, String resource, Permission... permissions) {
    return CreateGrantRequest.newBuilder()
        .setGrantId(client)
        .setPrincipal(LocalCluster.principal(client))
        .setResource(resource)
        .addAllPermissions(List.of(permissions))
        .setEffect(Effect.EFFECT_ALLOW)
        .build();
  }

  /** Lets a client be the second person for all that takes two. */
  public static CreateGrantRequest allowToApprove(String client) {
    return allow(
        client, "*", Permission.PERMISSION_APPROVE_PROPOSAL, Permission.PERMISSION_LIST_PROPOSALS);
  }

  public static CreateProposalRequest propose(
      String id, GuardedOperation operation, String resource) {
    return CreateProposalRequest.newBuilder()
        .setProposalId(id)
        .setAction(GuardedAction.newBuilder().setOperation(operation).setResource(resource))
        .setReason("needed")
        .build();
  }

  public static ApproveProposalRequest approve(String proposal) {
    return ApproveProposalRequest.newBuilder().setName(proposal).setReason("seen").build();
  }
}
