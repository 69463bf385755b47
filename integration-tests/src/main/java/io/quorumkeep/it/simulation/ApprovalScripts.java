// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;
import static io.quorumkeep.it.simulation.ScriptRequests.OTHER;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.Message;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.governance.GovernanceCommand;
import io.quorumkeep.node.domain.governance.GuardedAction;
import io.quorumkeep.node.domain.governance.GuardedOperation;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DeleteImageRequest;
import io.quorumkeep.v1.GetImageRequest;
import io.quorumkeep.v1.RecoverKeyVersionRequest;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** Scripts about what needs a second person: destruction, escrow and weaker policies. */
final class ApprovalScripts {

  private static final Principal PROPOSER = new Principal(RequestFactory.OFFICERS + "officer-0");
  private static final Principal APPROVER = new Principal(RequestFactory.OFFICERS + "officer-1");
  private static final KeyVersionName FIRST = new KeyVersionName(KEY, 1);

  private ApprovalScripts() {}

  /** Tries a destruction in each wrong way, and once in the right one. */
  static void destruction(AimedRun run) {
    ScriptRequests requests = run.requests();
    run.refused(destroy(run, 1, ""), RejectionReason.APPROVAL_REQUIRED);
    String id = propose(run, GuardedOperation.DESTROY_KEY);
    run.refused(destroy(run, 1, id), RejectionReason.APPROVALS_MISSING);
    run.refused(approve(run, PROPOSER, id), RejectionReason.SELF_APPROVAL);
    run.allowed(approve(run, APPROVER, id));
    run.refused(approve(run, APPROVER, id), RejectionReason.ALREADY_APPROVED);
    run.refused(destroy(run, 0, id), RejectionReason.PROPOSAL_MISMATCH);
    run.refused(destroy(run, 1, id), RejectionReason.CURRENT_VERSION);
    run.allowed(requests.rotate(KEY));
    run.cluster().faults().leap(Duration.ofHours(1));
    run.refused(destroy(run, 1, id), RejectionReason.PROPOSAL_EXPIRED);
    GovernanceCommand withdrawal =
        new GovernanceCommand.WithdrawProposal(propose(run, GuardedOperation.DESTROY_KEY), "");
    run.allowed(requests.by(PROPOSER, SimOperation.WITHDRAW, ApiRequests.message(withdrawal)));
    String fresh = approved(run, GuardedOperation.DESTROY_KEY);
    run.allowed(destroy(run, 1, fresh));
    run.refused(destroy(run, 1, fresh), RejectionReason.PROPOSAL_CLOSED);
  }

  /** Exports the escrow copy of a version, recovers the version from it, and deletes the copy. */
  static void escrow(AimedRun run) {
    ScriptRequests requests = run.requests();
    KeyVersionName second = new KeyVersionName(KEY, 2);
    run.allowed(requests.rotate(KEY));
    run.allowed(requests.of(SimOperation.ARCHIVE, KeyRequests.archiving(FIRST)));
    run.allowed(requests.of(SimOperation.ARCHIVE, KeyRequests.archiving(second)));
    run.world().checker().compareState();
    run.allowed(
        onFirstVersion(
            run,
            SimOperation.EXPORT,
            GetImageRequest.newBuilder(),
            approved(run, GuardedOperation.EXPORT_ARCHIVE)));
    run.allowed(destroy(run, 1, approved(run, GuardedOperation.DESTROY_KEY)));
    run.refused(recover(run, FIRST, ""), RejectionReason.APPROVAL_REQUIRED);
    String id = propose(run, GuardedOperation.RECOVER_KEY);
    run.refused(recover(run, FIRST, id), RejectionReason.APPROVALS_MISSING);
    run.allowed(approve(run, APPROVER, id));
    run.refused(recover(run, second, id), RejectionReason.RECOVERY_MISMATCH);
    run.allowed(recover(run, FIRST, id));
    run.allowed(destroy(run, 1, approved(run, GuardedOperation.DESTROY_KEY)));
    run.allowed(
        onFirstVersion(
            run,
            SimOperation.DELETE_IMAGE,
            DeleteImageRequest.newBuilder(),
            approved(run, GuardedOperation.DESTROY_KEY)));
  }

  /** Tightens the policy of a namespace twice, and tries to loosen it without an approval. */
  static void policy(AimedRun run) {
    ScriptRequests requests = run.requests();
    CreateKeyRequest.Builder weak =
        ScriptRequests.newKey(OTHER).setAlgorithmValue(KeyAlgorithm.AES_128.number());
    run.allowed(setPolicy(run, List.of(), 192));
    run.refused(requests.create(weak), RejectionReason.STRENGTH_TOO_LOW);
    run.allowed(setPolicy(run, List.of(KeyAlgorithm.AES_256), 192));
    run.refused(requests.create(weak), RejectionReason.ALGORITHM_FORBIDDEN);
    run.refused(setPolicy(run, List.of(), 128), RejectionReason.APPROVAL_REQUIRED);
  }

  private static SimRequest setPolicy(AimedRun run, List<KeyAlgorithm> algorithms, int strength) {
    NamespacePolicy policy =
        new NamespacePolicy(algorithms, strength, new TreeMap<>(), Duration.ofDays(1));
    return run.requests()
        .of(
            SimOperation.SET_POLICY,
            ApiRequests.message(
                new GovernanceCommand.SetNamespacePolicy(KEY.namespace(), policy, "", "")));
  }

  /** Returns the ID of a new proposal about the first version, which lives for five minutes. */
  private static String propose(AimedRun run, GuardedOperation operation) {
    String id = "p" + run.workload().made() + "-5";
    GovernanceCommand command =
        new GovernanceCommand.CreateProposal(
            id, GuardedAction.ofKey(operation, KEY, 1), "", ProposalRequests.lifetimeOf(id));
    run.allowed(run.requests().by(PROPOSER, SimOperation.PROPOSE, ApiRequests.message(command)));
    return id;
  }

  private static String approved(AimedRun run, GuardedOperation operation) {
    String id = propose(run, operation);
    run.allowed(approve(run, APPROVER, id));
    return id;
  }

  private static SimRequest approve(AimedRun run, Principal officer, String proposal) {
    Message request = ApiRequests.message(new GovernanceCommand.ApproveProposal(proposal, ""));
    return run.requests().by(officer, SimOperation.APPROVE, request);
  }

  private static SimRequest destroy(AimedRun run, int version, String proposal) {
    Message request = ApiRequests.message(new KeyCommand.Destroy(KEY, version, proposal, ""));
    return run.requests().by(PROPOSER, SimOperation.CARRY_OUT, request);
  }

  private static SimRequest recover(AimedRun run, KeyVersionName copyOf, String proposal) {
    ByteString payload = ByteString.copyFrom(run.world().safe().payloadsOf(copyOf).get(0));
    return onFirstVersion(
        run,
        SimOperation.RECOVER,
        RecoverKeyVersionRequest.newBuilder().setPayload(payload),
        proposal);
  }

  private static SimRequest onFirstVersion(
      AimedRun run, SimOperation operation, Message.Builder request, String proposal) {
    Descriptors.Descriptor type = request.getDescriptorForType();
    request.setField(type.findFieldByName("name"), FIRST.toString());
    request.setField(
        type.findFieldByName("proposal"), proposal.isEmpty() ? "" : "proposals/" + proposal);
    return run.workload().calls().call(operation, PROPOSER, FIRST, request.build());
  }
}
