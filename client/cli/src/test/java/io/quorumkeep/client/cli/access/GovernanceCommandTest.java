// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.grpc.Status.Code;
import io.quorumkeep.client.cli.CliRun;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeResponses;
import io.quorumkeep.v1.Approval;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.ApproveProposalResponse;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.CreateProposalResponse;
import io.quorumkeep.v1.GetCallerResponse;
import io.quorumkeep.v1.GetNamespacePolicyResponse;
import io.quorumkeep.v1.GetProposalResponse;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ListProposalsResponse;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.Proposal;
import io.quorumkeep.v1.ProposalState;
import io.quorumkeep.v1.RequiredApprovals;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import io.quorumkeep.v1.SetNamespacePolicyResponse;
import io.quorumkeep.v1.WithdrawProposalRequest;
import io.quorumkeep.v1.WithdrawProposalResponse;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands {@code namespace} and {@code proposal}. */
@Timeout(240)
class GovernanceCommandTest {
  private static final NamespacePolicy POLICY =
      NamespacePolicy.newBuilder()
          .addAlgorithms(KeyAlgorithm.KEY_ALGORITHM_AES_256)
          .setMinimumStrengthBits(256)
          .addRequiredApprovals(
              RequiredApprovals.newBuilder()
                  .setOperation(GuardedOperation.GUARDED_OPERATION_DESTROY_KEY)
                  .setCount(2))
          .setProposalLifetime(Duration.newBuilder().setSeconds(86_400))
          .build();

  @TempDir Path directory;
  @TempDir Path home;

  private FakeCluster cluster;
  private CliRun cli;

  @BeforeEach
  void start() {
    cluster = FakeCluster.start(directory, 1);
    cli = CliRun.of(cluster, home);
    answer("GetNamespacePolicy", GetNamespacePolicyResponse.newBuilder().setPolicy(POLICY).build());
    cluster.onAll(
        "SetNamespacePolicy",
        request ->
            Optional.of(
                SetNamespacePolicyResponse.newBuilder()
                    .setPolicy(((SetNamespacePolicyRequest) request).getPolicy())
                    .build()));
    answer("GetProposal", GetProposalResponse.newBuilder().setProposal(proposal()).build());
    answer("CreateProposal", CreateProposalResponse.newBuilder().setProposal(proposal()).build());
    answer("ApproveProposal", ApproveProposalResponse.newBuilder().setProposal(approved()).build());
    answer(
        "WithdrawProposal", WithdrawProposalResponse.newBuilder().setProposal(proposal()).build());
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static Proposal proposal() {
    return Proposal.newBuilder()
        .setName("proposals/lower-it")
        .setAction(
            GuardedAction.newBuilder()
                .setOperation(GuardedOperation.GUARDED_OPERATION_SET_NAMESPACE_POLICY)
                .setResource("namespaces/pay")
                .setPolicy(POLICY))
        .setReason("old terminal")
        .setProposer("spiffe://example.org/admin")
        .setCreateTime(FakeResponses.NOON)
        .setExpireTime(FakeResponses.NOON)
        .setRequiredApprovals(1)
        .setState(ProposalState.PROPOSAL_STATE_PENDING)
        .build();
  }

  private static Proposal approved() {
    return proposal().toBuilder()
        .setState(ProposalState.PROPOSAL_STATE_APPROVED)
        .addApprovals(
            Approval.newBuilder()
                .setPrincipal("spiffe://example.org/approver")
                .setTime(FakeResponses.NOON))
        .build();
  }

  private void answer(String method, Message answer) {
    cluster.onAll(method, request -> Optional.of(answer));
  }

  @Test
  void givenProposal_whenApproved_thenAllOfItIsShownBeforeItIsAsked() {
    cli.atTerminal("proposals/lower-it\n");

    assertThat(cli.run("proposal", "approve", "lower-it", "--reason", "seen")).isZero();

    assertThat(cli.err())
        .contains("action operation                     SET_NAMESPACE_POLICY\n")
        .contains("action resource                      namespaces/pay\n")
        .contains("action policy minimum strength bits  256\n")
        .contains("action policy required approvals     DESTROY_KEY=2\n")
        .contains("reason                               old terminal\n")
        .contains("proposer                             spiffe://example.org/admin\n")
        .contains("Type its name to continue");
    assertThat(cli.out()).contains("spiffe://example.org/approver");
    ApproveProposalRequest request = cluster.requests(ApproveProposalRequest.class).get(0);
    assertThat(request.getName()).isEqualTo("proposals/lower-it");
    assertThat(request.getReason()).isEqualTo("seen");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yes\n", "lower-it\n"})
  void givenAnotherAnswer_whenAsked_thenNothingIsApproved(String typed) {
    cli.atTerminal(typed);

    assertThat(cli.run("proposal", "approve", "lower-it")).isEqualTo(1);

    assertThat(cluster.requests(ApproveProposalRequest.class)).isEmpty();
  }

  @Test
  void givenProposal_whenWithdrawn_thenAskedFirst() {
    cli.atTerminal("proposals/lower-it\n");

    assertThat(cli.run("proposal", "withdraw", "lower-it", "--reason", "no")).isZero();

    assertThat(cluster.requests(WithdrawProposalRequest.class).get(0).getReason()).isEqualTo("no");
  }

  @ParameterizedTest
  @CsvSource({
    "APPROVALS_MISSING, quorumkeep proposal approve lower-it",
    "PROPOSAL_EXPIRED, quorumkeep proposal get lower-it",
    "APPROVAL_REQUIRED, quorumkeep proposal create set-namespace-policy pay --minimum-strength 128",
  })
  void givenRefusalForApprovals_whenCarriedOut_thenTheNextCommandIsNamed(
      String reason, String command) {
    cluster
        .node(0)
        .refuse(
            "SetNamespacePolicy",
            FakeErrors.of(Code.FAILED_PRECONDITION, reason, "0 of 1 approvals"));

    assertThat(
            cli.run(
                "namespace policy set pay --minimum-strength 128 --proposal lower-it".split(" ")))
        .isEqualTo(5);

    assertThat(cli.err()).contains(reason, "0 of 1", command);
  }

  @Test
  void givenForbiddenType_whenAllowedTwice_thenTheSecondRunUsesTheApprovedProposal() {
    answerForAllow();

    assertThat(cli.run("namespace", "policy", "allow", "pay", "rsa-2048", "ED25519")).isEqualTo(9);

    assertThat(cli.err()).contains("quorumkeep proposal approve lower-it\n");
    assertThat(cluster.requests(SetNamespacePolicyRequest.class)).isEmpty();
    CreateProposalRequest proposed = cluster.requests(CreateProposalRequest.class).get(0);
    Proposal found =
        approved().toBuilder().setName("proposals/" + proposed.getProposalId()).build();
    answer("ListProposals", ListProposalsResponse.newBuilder().addProposals(found).build());

    assertThat(cli.run("namespace", "policy", "allow", "pay", "ED25519", "RSA_2048")).isZero();

    assertThat(cluster.requests(CreateProposalRequest.class)).hasSize(1);
    SetNamespacePolicyRequest set = cluster.requests(SetNamespacePolicyRequest.class).get(0);
    assertThat(set.getProposal()).isEqualTo(found.getName());
    assertThat(set.getPolicy()).isEqualTo(proposed.getAction().getPolicy());
  }

  @Test
  void givenWait_whenTheProposalIsApproved_thenThePolicyIsSet() {
    answerForAllow();
    answer("GetProposal", GetProposalResponse.newBuilder().setProposal(approved()).build());

    assertThat(cli.run("namespace", "policy", "allow", "pay", "RSA_2048", "--wait")).isZero();

    assertThat(cluster.requests(SetNamespacePolicyRequest.class))
        .extracting(SetNamespacePolicyRequest::getProposal)
        .containsExactly("proposals/lower-it");
  }

  private void answerForAllow() {
    answer(
        "GetCaller", GetCallerResponse.newBuilder().setPrincipal(proposal().getProposer()).build());
    answer("ListProposals", ListProposalsResponse.getDefaultInstance());
  }

  @Test
  void givenOwnProposal_whenApproved_thenAnotherPrincipalIsAskedFor() {
    cluster
        .node(0)
        .refuse("ApproveProposal", FakeErrors.of(Code.FAILED_PRECONDITION, "SELF_APPROVAL", "own"));

    assertThat(cli.run("proposal", "approve", "lower-it", "--yes")).isEqualTo(5);

    assertThat(cli.err())
        .contains("have another principal run 'quorumkeep proposal approve lower-it'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "namespace",
        "namespace policy",
        "namespace policy get",
        "namespace policy set pay",
        "namespace policy set pay --approvals rotate-key=2 --proposal p",
        "namespace policy set pay --algorithms rot13",
        "namespace policy allow pay",
        "namespace policy allow pay rot13",
        "proposal",
        "proposal create rotate-key pay/card",
        "proposal create destroy-key pay",
        "proposal create destroy-key pay/card --minimum-strength 128",
        "proposal create set-namespace-policy pay",
        "proposal create destroy-key pay/card --lifetime soon",
        "proposal list --state open",
        "proposal withdraw lower-it",
      })
  @Tag("slow")
  void givenMisuse_whenRun_thenSaidAndNothingIsChanged(String command) {
    assertThat(cli.run(command.split(" ", -1))).isEqualTo(1);

    assertThat(cli.err()).startsWith("error: ");
    assertThat(cli.out()).isEmpty();
    assertThat(cluster.requests(SetNamespacePolicyRequest.class)).isEmpty();
    assertThat(cluster.requests(CreateProposalRequest.class)).isEmpty();
    assertThat(cluster.requests(WithdrawProposalRequest.class)).isEmpty();
  }
}
