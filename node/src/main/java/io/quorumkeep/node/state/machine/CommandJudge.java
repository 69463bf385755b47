// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Reason;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.credential.KnownLogins;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.member.Membership;
import io.quorumkeep.node.domain.policy.Effect;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.PolicyEvent;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import java.util.ArrayList;
import java.util.List;

/**
 * Judges the commands of one batch, one after the other. What callers ask for goes to {@link
 * UseJudge} or {@link RequestJudge}; the rest is what nodes ask for by themselves.
 */
final class CommandJudge implements CommandBody.Cases<Outcome> {
  private static final String FIRST_GRANT = "bootstrap-admin";
  private static final Rejection ANOTHER_LEADER =
      new Rejection(Reason.ERASURE_STEP_REFUSED, "another leader is bootstrapping the cluster");

  private final LiveState state;
  private final EntryWork work;
  private final RecordWriter records;
  private final UseJudge uses;
  private final RequestJudge requests;
  private final ErasureJudge erasures;
  private final DueJudge dues;
  private Command command;

  /**
   * Begins a batch.
   *
   * @param first the first command of the batch
   */
  CommandJudge(
      LiveState state, EntryWork work, RequestJudge requests, RecordWriter records, Command first) {
    this.state = state;
    this.work = work;
    this.records = records;
    this.requests = requests;
    this.uses = new UseJudge(state, work, records);
    this.erasures = new ErasureJudge(work, records);
    this.dues = new DueJudge(state, work, records);
    this.command = first;
  }

  Outcome judge(Command next) {
    command = next;
    return next.body().match(this);
  }

  @Override
  public Outcome use(CommandBody.Use use) {
    return uses.judge(command, use);
  }

  @Override
  public Outcome failedUse(CommandBody.FailedUse failed) {
    return uses.fail(command, failed);
  }

  @Override
  public Outcome request(CommandBody.Request request) {
    return requests.judge(command, request);
  }

  @Override
  public Outcome due(CommandBody.Due asked) {
    return dues.judge(command, asked);
  }

  @Override
  public Outcome erase(CommandBody.Erase erase) {
    return erasures.judge(command, erase.command());
  }

  @Override
  public Outcome signCheckpoint(CommandBody.SignCheckpoint sign) {
    return new CheckpointJudge(state, work, records).judge(command, sign);
  }

  /** Leaves no record, which would need the next checkpoint. */
  @Override
  public Outcome keepCheckpoint(CommandBody.KeepCheckpoint keep) {
    work.tree().keep(keep.checkpoint());
    return Outcome.done(0, null);
  }

  @Override
  public Outcome bootstrap(CommandBody.Bootstrap bootstrap) {
    if (!work.clusterId().isEmpty()) {
      Rejection rejection =
          new Rejection(Reason.ALREADY_BOOTSTRAPPED, "the cluster already has an administrator");
      return Outcome.rejected(0, rejection);
    }
    if (bootstrap.term() != work.position().term()) {
      return Outcome.rejected(0, ANOTHER_LEADER);
    }
    String everything = ResourcePattern.EVERYTHING.text();
    List<Detail> details =
        List.of(
            new Detail("cluster_id", bootstrap.clusterId()),
            new Detail("admin", bootstrap.admin().uri()));
    long sequence = records.write(command, "BOOTSTRAP", everything, 0, null, details);
    Grant grant =
        new Grant(
            FIRST_GRANT,
            new PrincipalPattern(bootstrap.admin().uri()),
            ResourcePattern.EVERYTHING,
            Permission.OF_THE_FIRST_LEVEL,
            Effect.ALLOW,
            work.now(),
            command.origin().principal().uri());
    work.grants().evolve(sequence, 0, new PolicyEvent.GrantCreated(grant));
    work.setClusterId(bootstrap.clusterId());
    work.erasure().bootstrap(sequence, bootstrap.fingerprint());
    return Outcome.done(sequence, null);
  }

  /** A member that says the same again leaves no record. */
  @Override
  public Outcome enterCluster(CommandBody.EnterCluster enter) {
    Membership before = state.membership();
    Membership.Change change =
        before.enter(enter.node(), enter.contact(), enter.isMember(), work.nextSequence());
    return change.after().equals(before) && change.rejection() == null
        ? Outcome.done(0, null)
        : member(
            "ENTER_CLUSTER",
            change,
            List.of(
                new Detail("node", enter.node()),
                new Detail("disk", enter.contact().disk()),
                new Detail("peer_address", enter.contact().peerAddress()),
                new Detail("client_address", enter.contact().clientAddress())));
  }

  @Override
  public Outcome settleMember(CommandBody.SettleMember settle) {
    Membership before = state.membership();
    List<Detail> details = new ArrayList<>();
    details.add(new Detail("node", settle.node()));
    details.add(new Detail("state", settle.reached().name()));
    if (settle.listener()) {
      details.add(new Detail("listener", "true"));
    }
    Outcome outcome =
        member(
            "SETTLE_MEMBER",
            settle.reached() == MemberState.INVITED
                ? before.invite(settle.node(), settle.listener(), "", List.of())
                : before.settle(settle.node(), settle.reached(), work.nextSequence()),
            details);
    if (settle.reached() == MemberState.REMOVED && outcome.rejection() == null) {
      work.erasure().left(outcome.sequence(), settle.node(), command.origin().principal());
    }
    return outcome;
  }

  private Outcome member(String operation, Membership.Change change, List<Detail> details) {
    Rejection refusal = change.rejection();
    long sequence =
        records.write(command, operation, ResourcePattern.EVERYTHING.text(), 0, refusal, details);
    work.cluster().put(change.after());
    return refusal == null ? Outcome.done(sequence, null) : Outcome.rejected(sequence, refusal);
  }

  /**
   * Leaves no record, which the sink would have to be told of again. As a barrier for a caller, it
   * says whether his login still holds.
   */
  @Override
  public Outcome advanceCursor(CommandBody.AdvanceCursor advance) {
    work.published(advance.sequence());
    return state.logins().hasEnded(command.origin(), work.now())
        ? Outcome.rejected(0, KnownLogins.ENDED)
        : Outcome.done(0, null);
  }

  @Override
  public Outcome supportFeatureLevel(CommandBody.SupportFeatureLevel support) {
    Features before = state.features();
    Features after = before.supporting(support.member(), support.level(), support.members());
    if (!FeatureLevels.concernsGrants(before, after)) {
      work.cluster().put(after);
      return Outcome.done(0, null);
    }
    List<Detail> details = List.of(new Detail("level", Integer.toString(after.level())));
    long sequence =
        records.write(
            command, "FIRST_FEATURE_LEVEL", ResourcePattern.EVERYTHING.text(), 0, null, details);
    new FeatureLevels(state, work).change(sequence, after);
    return Outcome.done(sequence, null);
  }
}
