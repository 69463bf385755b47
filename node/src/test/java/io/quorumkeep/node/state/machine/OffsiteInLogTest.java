// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static io.quorumkeep.node.domain.RejectionReason.APPROVAL_REQUIRED;
import static io.quorumkeep.node.domain.RejectionReason.NOT_YET_OFF_SITE;
import static io.quorumkeep.node.domain.RejectionReason.OFF_SITE_COPY_REFUSED;
import static io.quorumkeep.node.state.machine.Requests.ADMIN;
import static io.quorumkeep.node.state.machine.Requests.APP;
import static io.quorumkeep.node.state.machine.Requests.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.RejectionReason;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.audit.ChainHead;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.ParsedRequest;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.erasure.Attestation;
import io.quorumkeep.node.domain.erasure.EpochOffer;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.domain.erasure.RewrapItem;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.domain.member.Contact;
import io.quorumkeep.node.domain.member.MemberState;
import io.quorumkeep.node.domain.offsite.OffsiteMark;
import io.quorumkeep.node.domain.offsite.OffsitePolicy;
import io.quorumkeep.node.domain.offsite.OffsiteState;
import io.quorumkeep.node.domain.offsite.UsedArchives;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.server.setup.ReplicaSettings;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.codec.JcaSha256;
import io.quorumkeep.node.state.query.StateQueries;
import io.quorumkeep.node.state.query.VersionSearch;
import io.quorumkeep.node.state.query.history.HistoryQueries;
import io.quorumkeep.node.state.query.history.ScanLimits;
import io.quorumkeep.node.state.store.AuditRows;
import io.quorumkeep.v1.ApproveProposalRequest;
import io.quorumkeep.v1.ConfirmOffsiteRequest;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.ForgetBackupArchiveRequest;
import io.quorumkeep.v1.GuardedAction;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import io.quorumkeep.v1.WaiveOffsitePolicyRequest;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The off-site rule, as every replica evaluates it. */
class OffsiteInLogTest extends RestoreFixture {
  private static final String NEXT_SECRET = "fedcba9876543210".repeat(4);
  private static final String FAILED_DRILL =
      "RecordDrill exercise: 'backup drill' outcome: DRILL_OUTCOME_FAILED";

  @BeforeEach
  void requireArchive() {
    beforeBackup(
        node(new CommandBody.SupportFeatureLevel("n1", 11, List.of("n1"))),
        requests.of(
            ADMIN,
            ApiRequests.logged(
                RaiseFeatureLevelRequest.getDefaultInstance(), Settled.ofMembers(List.of("n1")))),
        requests.grant("second", APP, ResourcePattern.EVERYTHING, Permission.APPROVE_PROPOSAL));
    accept(confirm(1));
    accept(policy(1, "archives/main"));
    accept(confirm(1));
  }

  @ParameterizedTest
  @EnumSource
  void givenNewKey_whenUsedInAnyWay_thenRefusedUntilConfirmed(KeyUseKind kind) {
    accept(create(kind));
    CommandBody use =
        new CommandBody.Use(OTHER, kind.protects() ? 0 : 1, kind, kind.protects() ? 1 : 0, 0);

    assertThat(refusal(node(use))).isEqualTo(NOT_YET_OFF_SITE);
    accept(confirm(1));
    accept(node(use));
  }

  @Test
  void givenRotations_whenConfirmedInPart_thenNewestConfirmedIsCurrentAcrossRestart() {
    accept(requests.rotate(KEY, 2));
    Command upToSecond = confirm(1);
    accept(requests.rotate(KEY, 3));
    assertThat(current()).isEqualTo(1);

    accept(upToSecond);
    restored.reopen();

    assertThat(current()).isEqualTo(2);
    accept(requests.revoke(KEY, 2, RevocationReason.KEY_COMPROMISE));
    assertThat(refusal()).isEqualTo(NOT_YET_OFF_SITE);
  }

  @Test
  void givenSilentArchive_whenKeyIsCreated_thenRefusedAndTheSameRequestSucceedsLater() {
    restored.setClock(now);
    Command create = requests.create(OTHER);

    assertThat(refusal(create)).isEqualTo(NOT_YET_OFF_SITE);
    assertThat(restored.state().key(OTHER)).isNull();
    accept(confirm(1));
    accept(create);
  }

  @Test
  void givenSilentArchive_whenCreationIsValidated_thenTheDryRunSaysWhatTheLogSays() {
    restored.setClock(now);
    Command create = requests.create(OTHER);
    assertThat(refusal(create)).isEqualTo(NOT_YET_OFF_SITE);

    assertThat(predicted(create)).extracting(Rejection::reason).isEqualTo(NOT_YET_OFF_SITE);
    accept(confirm(1));
    assertThat(predicted(create)).isNull();
  }

  private @Nullable Rejection predicted(Command command) {
    ParsedRequest asked =
        OperationRegistry.all()
            .read((CommandBody.Request) command.body(), Feature.OFFSITE_POLICY.level());
    return Objects.requireNonNull(
            new HistoryQueries(restored.store, Runnable::run, ScanLimits.DEFAULT)
                .simulate(
                    new Visibility(restored.state().grantSet(), ADMIN),
                    simulator -> simulator.simulate(asked.change()))
                .join()
                .value())
        .rejection();
  }

  @Test
  void givenReportWithoutSecretOrOfOtherHistory_whenConfirmed_thenVersionStillWaits() {
    accept(requests.rotate(KEY, 2));

    accept(confirm(2));
    for (ConfirmOffsiteRequest.Builder wrong :
        List.of(
            report(1).setClusterId("other"),
            report(1).setArchiveId("other"),
            report(1).setAuditSequence(1_000),
            report(1).setLogIndex(1_000),
            report(1).setChainHead(ByteString.copyFrom(new byte[32])))) {
      assertThat(refusal(confirm(wrong))).isEqualTo(OFF_SITE_COPY_REFUSED);
    }

    assertThat(current()).isEqualTo(1);
  }

  @Test
  void givenWaiver_whenItEnds_thenItsVersionsOnlyDecrypt() {
    accept(requests.rotate(KEY, 2));
    WaiveOffsitePolicyRequest.Builder waive =
        WaiveOffsitePolicyRequest.newBuilder()
            .setDuration(com.google.protobuf.Duration.newBuilder().setSeconds(60));
    assertThat(refusal(request(waive.build()))).isEqualTo(APPROVAL_REQUIRED);
    accept(
        request(
            CreateProposalRequest.newBuilder()
                .setProposalId("w")
                .setAction(
                    GuardedAction.newBuilder()
                        .setOperation(GuardedOperation.GUARDED_OPERATION_WAIVE_OFFSITE_POLICY)
                        .setResource("offsite/PT60S"))
                .build()));
    accept(
        requests.of(
            APP,
            ApiRequests.logged(
                ApproveProposalRequest.newBuilder().setName("proposals/w").build(),
                Settled.NOTHING)));
    accept(request(waive.setProposal("proposals/w").build()));
    assertThat(current()).isEqualTo(2);
    assertThat(restored.lastRecord().details()).contains(new Detail("offsite", "waived"));

    restored.setClock(now);

    assertThat(current()).isEqualTo(1);
    assertThat(refusal(requests.use(ADMIN, KEY, 2))).isEqualTo(NOT_YET_OFF_SITE);
    accept(node(new CommandBody.Use(KEY, 2, KeyUseKind.DECRYPT, 0, 0)));
  }

  @Test
  void givenTwoRequiredCopies_whenOneConfirms_thenVersionWaitsForTheOther() {
    addListener("far");
    assertThat(refusal(policy(1, "archives/main", "listeners/n2"))).isEqualTo(APPROVAL_REQUIRED);
    assertThat(refusal(policy(0))).isEqualTo(APPROVAL_REQUIRED);
    accept(policy(2, "archives/main", "listeners/n2"));
    accept(requests.rotate(KEY, 2));

    accept(confirm(1));
    assertThat(current()).isEqualTo(1);
    accept(listener(""));
    assertThat(current()).isEqualTo(2);
  }

  @Test
  void givenListenerBesideAVoterOrUnknownArchive_whenNamed_thenRefused() {
    addListener("home");

    assertThat(refusal(policy(2, "archives/main", "listeners/n2")))
        .isEqualTo(OFF_SITE_COPY_REFUSED);
    assertThat(refusal(policy(2, "archives/main", "archives/typo")))
        .isEqualTo(OFF_SITE_COPY_REFUSED);
  }

  @Test
  void givenOneArchiveUnderTwoNames_whenAPolicyCountsBoth_thenRefused() {
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    accept(confirm(report(1).setArchive("again").setBaseIndex(1)));
    accept(confirm(withNewBase(report(1).setArchive("again"))));
    assertThat(restored.state().offsite().mark("archives/again").sequence()).isPositive();

    assertThat(refusal(policy(2, "archives/main", "archives/again")))
        .isEqualTo(OFF_SITE_COPY_REFUSED);
    // With either name, the archive counts once. That is how it is renamed without a pause.
    assertThat(refusal(policy(1, "archives/main", "archives/again"))).isEqualTo(APPROVAL_REQUIRED);
  }

  @Test
  void givenPolicyOfTwoArchives_whenOneTakesTheNameOfTheOther_thenRefused() {
    accept(confirm(report(1).setArchive("second").setArchiveId("second")));
    accept(policy(2, "archives/main", "archives/second"));
    accept(request(ForgetBackupArchiveRequest.newBuilder().setArchive("second").build()));
    raiseRestoredTo(Feature.CHECKED_BASES.level());

    assertThat(refusal(confirm(report(1).setArchive("second")))).isEqualTo(OFF_SITE_COPY_REFUSED);
    accept(confirm(report(1).setArchive("second").setArchiveId("third")));
  }

  @Test
  void givenFailedDrill_whenAnArchiverConfirmsWithoutNamingABase_thenVersionsWaitForANewOne() {
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    accept(failedDrill());
    accept(requests.rotate(KEY, 2));

    accept(confirm(1));

    assertThat(current()).isEqualTo(1);
    assertThat(problemOfMain()).contains("upgrade the archiver");
    accept(confirm(withNewBase(report(1))));
    assertThat(current()).isEqualTo(2);
  }

  @Test
  void givenArchiveThatTheLogHasDropped_whenItRegistersAsDamaged_thenItsOldBaseDoesNotCount() {
    accept(request(ForgetBackupArchiveRequest.newBuilder().setArchive("main").build()));
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    accept(requests.rotate(KEY, 2));

    accept(confirm(report(1).clearAuditSequence().clearChainHead().setDamaged(true)));
    accept(confirm(report(1).setBaseIndex(1)));

    assertThat(current()).isEqualTo(1);
    accept(confirm(withNewBase(report(1))));
    assertThat(current()).isEqualTo(2);
  }

  @Test
  void givenArchiveThatTheLogHasDropped_whenItRegistersWithABase_thenThatBaseDoesNotCount() {
    accept(request(ForgetBackupArchiveRequest.newBuilder().setArchive("main").build()));
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    accept(requests.rotate(KEY, 2));
    ConfirmOffsiteRequest.Builder returning = report(1);

    accept(confirm(returning.setBaseIndex(returning.getLogIndex())));

    assertThat(current()).isEqualTo(1);
    accept(confirm(withNewBase(report(1))));
    assertThat(current()).isEqualTo(2);
  }

  /** The archive returns with the ID that it had, or with another one if that was lost. */
  @ParameterizedTest
  @CsvSource({
    "finalize drill forget erase, first",
    "finalize forget erase, first",
    "forget finalize erase, first",
    "forget erase finalize drill, first",
    "finalize forgetMany forget erase, first",
    "finalize drill forget, another",
    "finalize drillWithoutId forget erase, another",
    "drill finalize forget, another",
    "drill forget finalize erase, another",
  })
  void givenUsedArchive_whenItRegistersAgainWithoutABase_thenItCountsOnlyWithANewOne(
      String steps, String id) {
    after(steps);

    if (id.equals("first")) {
      accept(confirm(report(1, 2).clearAuditSequence().clearChainHead()));
    }
    accept(confirm(report(1, 2).setArchiveId(id)));

    assertThat(restored.state().offsite().confirmedSequence()).isZero();
    assertThat(problemOfMain()).contains("upgrade the archiver");
    accept(confirm(withNewBase(report(1, 2).setArchiveId(id))));
    assertThat(restored.state().offsite().confirmedSequence()).isPositive();
  }

  @ParameterizedTest
  @CsvSource({
    "finalize forget erase, '', false",
    "finalize drill forget erase, '', true",
    "finalize drill forgetMany forget erase, /backups, true",
  })
  void givenUsedArchives_whenANewOneRegisters_thenItCountsAtOnce(
      String steps, String location, boolean registersFirst) {
    after(steps);
    ConfirmOffsiteRequest.Builder fresh = report(1, 2).setArchiveId("new").setLocation(location);

    if (registersFirst) {
      accept(confirm(fresh.clone().clearAuditSequence().clearChainHead()));
    }
    accept(confirm(fresh));

    assertThat(restored.state().offsite().confirmedSequence()).isPositive();
    assertThat(restored.state().offsite().used().ids()).hasSizeBetween(1, UsedArchives.MAX);
  }

  @ParameterizedTest
  @CsvSource({
    "finalize forgetMany drill forget, true",
    "finalize forgetMany forgetMany drill forget, true",
    "forgetMany drill forget, false",
  })
  void givenFullListOfForgottenArchives_whenAnotherIsForgotten_thenLevel17NamesTheOthers(
      String steps, boolean isNamed) {
    after(steps);
    List<OffsiteMark> forgotten = restored.state().offsite().forgotten();

    eraseOnMembers();

    assertThat(forgotten).hasSize(OffsiteState.MAX_FORGOTTEN + (isNamed ? 1 : 0));
    assertThat(forgotten.get(forgotten.size() - 1).knownEpochs().isEmpty()).isEqualTo(isNamed);
    assertThat(restored.state().certificates(0, 1).get(0).skipped().contains("archives/(others)"))
        .isEqualTo(isNamed);
    assertThat(restored.state().offsite().forgotten()).isEmpty();
  }

  @Test
  void givenLevel16_whenAnArchiveIsDrilled_thenItsMarkIsWhat04WouldStore() {
    after("drill");

    OffsiteMark mark = restored.state().offsite().mark("archives/main");
    assertThat(mark.epochs()).containsExactly(1);
    assertThat(mark.archive().highestSequence()).isZero();
    assertThat(mark.archive().sweepIndex()).isZero();
  }

  @Test
  void givenLevel16_whenAnArchiveIsDrilledAndForgotten_thenTheStateHasNothingThat04Lacks() {
    after("drill forget erase");

    assertThat(restored.state().offsite().used()).isEqualTo(UsedArchives.NONE);
  }

  private void after(String steps) {
    raiseRestoredTo(Feature.ARCHIVE_DETAILS.level());
    for (String step : steps.split(" ", -1)) {
      switch (step) {
        case "finalize" -> raiseRestoredTo(Feature.CHECKED_BASES.level());
        case "drill" -> accept(failedDrill());
        case "drillWithoutId" -> accept(request(TextRequests.parse(FAILED_DRILL)));
        case "forget" -> forgetMainWithApproval();
        case "forgetMany" -> registerAndForget(UsedArchives.MAX);
        case "erase" -> eraseOnMembers();
        default -> throw new IllegalArgumentException(step);
      }
    }
  }

  private void registerAndForget(int count) {
    for (int i = 0; i < count; i++) {
      String id = "other-" + restored.machine().facts().appliedIndex();
      accept(confirm(report(1).setArchive("other").setArchiveId(id)));
      accept(request(ForgetBackupArchiveRequest.newBuilder().setArchive("other").build()));
    }
  }

  private void forgetMainWithApproval() {
    ScriptedCommands commands = new ScriptedCommands();
    Stream.of(
            "admin CreateProposal proposal_id: 'f' action {operation:"
                + " GUARDED_OPERATION_FORGET_BACKUP_ARCHIVE resource: 'offsite/archives/main'}",
            "app ApproveProposal name: 'proposals/f'",
            "admin ForgetBackupArchive archive: 'main' proposal: 'proposals/f'")
        .forEach(line -> accept(commands.parse(line, 1)));
  }

  @Test
  void givenRegisteredArchive_whenArchivesRegisterWithoutABase_thenOnlyTheKnownOneNeedsANewBase() {
    raiseRestoredTo(Feature.CHECKED_BASES.level());

    accept(confirm(report(1).setArchive("renamed")));
    accept(confirm(report(1).setArchive("new").setArchiveId("new")));

    assertThat(restored.state().offsite().mark("archives/renamed").sequence()).isZero();
    assertThat(restored.state().offsite().mark("archives/new").sequence()).isPositive();
  }

  @Test
  void givenArchivesAtTheLimit_whenOneMoreRegisters_thenRefusedAndTheOthersStillConfirm() {
    for (int i = 1; i < OffsitePolicy.MAX_COPIES; i++) {
      accept(confirm(report(1).setArchive("a" + i).setArchiveId("a" + i)));
    }

    assertThat(refusal(confirm(report(1).setArchive("last").setArchiveId("last"))))
        .isEqualTo(OFF_SITE_COPY_REFUSED);
    accept(confirm(1));
  }

  @Test
  void givenDamagedArchiveThatCountedAtLevel16_whenFinalized_thenItStopsAndErasuresComplete() {
    raiseRestoredTo(Feature.ARCHIVE_DETAILS.level());
    accept(failedDrill());
    accept(confirm(1));
    assertThat(restored.state().offsite().confirmedSequence()).isPositive();
    assertThat(problemOfMain()).isEmpty();
    eraseOnMembers();
    raiseRestoredTo(Feature.CHECKED_BASES.level());

    accept(confirm(2));

    assertThat(restored.state().offsite().confirmedSequence()).isZero();
    assertThat(restored.state().certificates(0, 1)).hasSize(1);
  }

  @Test
  void givenOneArchiveUnderTwoNames_whenOneArchiverFindsDamage_thenBothNeedANewBase() {
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    accept(confirm(report(1).setArchive("again").setBaseIndex(1)));
    long base = withNewBase(report(1)).getBaseIndex();
    accept(confirm(report(1).setBaseIndex(base)));
    ConfirmOffsiteRequest.Builder damage =
        report(1).setArchive("again").clearAuditSequence().clearChainHead().setDamaged(true);
    accept(requests.rotate(KEY, 2));

    accept(confirm(damage.setBaseIndex(base)));

    assertThat(restored.state().offsite().confirmedSequence()).isZero();
    accept(confirm(report(1).setBaseIndex(base)));
    assertThat(current()).isEqualTo(1);
    accept(confirm(withNewBase(report(1))));
    accept(confirm(damage));
    assertThat(current()).isEqualTo(2);
    assertThat(restored.state().offsite().confirmedSequence()).isPositive();
  }

  private Command failedDrill() {
    return request(TextRequests.parse(FAILED_DRILL + " damaged_archive_id: 'first'"));
  }

  private String problemOfMain() {
    OffsiteState offsite = restored.state().offsite();
    return offsite.explain(offsite.mark("archives/main")).orElse("");
  }

  private static ConfirmOffsiteRequest.Builder withNewBase(ConfirmOffsiteRequest.Builder report) {
    return report.setBaseIndex(report.getLogIndex() + 1);
  }

  @Test
  void givenListenerThatHasConfirmed_whenItLeaves_thenOnlyItsCopyStopsCounting() {
    addListener("far");
    accept(policy(2, "archives/main", "listeners/n2"));
    accept(listener(""));

    accept(node(new CommandBody.SettleMember("n2", MemberState.REMOVED, false)));

    assertThat(restored.state().offsite().marks())
        .extracting(OffsiteMark::copy)
        .containsExactly("archives/main");
    assertThat(refusal(listener(""))).isEqualTo(OFF_SITE_COPY_REFUSED);
  }

  @Test
  void givenRequiredListener_whenItLacksTheNextSecret_thenEpochDoesNotChange() {
    addListener("far");
    accept(policy(2, "archives/main", "listeners/n2"));
    accept(listener(""));
    distribute();

    assertThat(refusal(step(new ErasureCommand.TurnEpoch(2)))).isNotNull();
    accept(listener(NEXT_SECRET));
    accept(step(new ErasureCommand.TurnEpoch(2)));
  }

  @Test
  void givenAttestedErasure_whenArchiveDropsTheOldEpoch_thenItCompletes() {
    eraseOnMembers();
    accept(confirm(1, 2));
    assertThat(restored.state().certificates(0, 1)).isEmpty();

    accept(confirm(2));

    assertThat(restored.state().certificates(0, 1).get(0).attestations())
        .extracting(Attestation::member)
        .containsExactly("n1", "archives/main");
    assertThatCode(() -> EventReplay.check(restored.store)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"drill", "drill and a stale archiver", "archiver", "drill forget"})
  void givenArchiveThatHasAttested_whenItIsFoundDamaged_thenTheErasureWaitsForItsSweep(String by) {
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    rewrap();
    accept(confirm(report(2).setBaseIndex(1)));
    long reached = restored.state().offsite().confirmedSequence();
    accept(
        by.equals("archiver")
            ? confirm(report(2).clearAuditSequence().clearChainHead().setDamaged(true))
            : failedDrill());
    assertThat(restored.state().offsite().mark("archives/main").archive().highestSequence())
        .isPositive()
        .isEqualTo(reached);
    long sweep = restored.state().offsite().sweepIndexOf("first");
    if (by.contains("forget")) {
      forgetMainWithApproval();
    }
    if (by.contains(" ")) {
      accept(confirm(report(2).setBaseIndex(1)));
    }

    attest();

    assertThat(restored.state().certificates(0, 1)).isEmpty();
    accept(confirm(withNewBase(report(2)).setSweepIndex(sweep - 1)));
    assertThat(restored.state().offsite().confirmedSequence())
        .as("new keys need not wait")
        .isPositive();
    assertThat(restored.state().certificates(0, 1)).isEmpty();
    accept(confirm(withNewBase(report(2)).setSweepIndex(sweep)));
    assertThat(restored.state().certificates(0, 1)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"drill forget", "forget drill", "drill forget copy"})
  void givenArchiveThatHasAttested_whenItIsDamagedAndForgotten_thenTheCertificateNamesIt(
      String steps) {
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    rewrap();
    accept(confirm(report(2).setBaseIndex(1).setLocation("/original")));
    for (String step : steps.split(" ", -1)) {
      if (step.equals("drill")) {
        accept(failedDrill());
      } else if (step.equals("forget")) {
        forgetMainWithApproval();
      } else {
        long sweep = restored.state().offsite().sweepIndexOf("first");
        accept(confirm(report(2).setBaseIndex(1).setLocation("/copy")));
        accept(confirm(report(2).setBaseIndex(1).setLocation("/copy")));
        accept(confirm(withNewBase(report(2)).setLocation("/copy").setSweepIndex(sweep)));
      }
    }

    attest();

    assertThat(restored.state().certificates(0, 1).get(0).skipped())
        .containsExactly("archives/main");
  }

  @Test
  void givenSoundArchive_whenABaseIsAnnounced_thenItOwesNoSweep() {
    raiseRestoredTo(Feature.CHECKED_BASES.level());

    accept(confirm(report(1).clearAuditSequence().clearChainHead().setNextBaseIndex(2)));

    assertThat(restored.state().offsite().sweepIndexOf("first")).isZero();
  }

  @Test
  void givenArchiveThatWasLastConfirmedAtLevel16_whenADrillFails_thenItsMarkIsRemembered() {
    raiseRestoredTo(Feature.CHECKED_BASES.level());
    long reached = restored.state().offsite().confirmedSequence();

    accept(failedDrill());

    assertThat(restored.state().offsite().mark("archives/main").archive().highestSequence())
        .isPositive()
        .isEqualTo(reached);
  }

  @Test
  void givenAttestedErasure_whenArchiveIsForgotten_thenItCompletesWithoutIt() {
    eraseOnMembers();

    accept(request(ForgetBackupArchiveRequest.newBuilder().setArchive("main").build()));

    assertThat(restored.state().certificates(0, 1).get(0).attestations()).hasSize(1);
  }

  @Test
  void givenArchiveInThePolicy_whenForgotten_thenItNeedsApprovalAndTheCertificateNamesIt() {
    raiseRestoredTo(Feature.GUARDED_ARCHIVES.level());
    eraseOnMembers();

    assertThat(refusal(request(ForgetBackupArchiveRequest.newBuilder().setArchive("main").build())))
        .isEqualTo(APPROVAL_REQUIRED);
    forgetMainWithApproval();

    assertThat(restored.state().certificates(0, 1).get(0).skipped())
        .containsExactly("archives/main");
    assertThat(restored.state().offsite().forgotten()).isEmpty();
    assertThatCode(() -> EventReplay.check(restored.store)).doesNotThrowAnyException();
  }

  @Test
  void givenArchiveInThePolicy_whenAnotherPrincipalConfirms_thenRefusedAndRecorded() {
    raiseRestoredTo(Feature.GUARDED_ARCHIVES.level());
    accept(requests.grant("operator", APP, ResourcePattern.EVERYTHING, Permission.CONFIRM_OFFSITE));
    accept(confirm(1));
    assertThat(restored.lastRecord().operation()).isEqualTo("CONFIRM_OFFSITE");
    accept(requests.rotate(KEY, 2));

    assertThat(refusal(requests.of(APP, confirm(1).body()))).isEqualTo(OFF_SITE_COPY_REFUSED);

    assertThat(restored.lastRecord().reason()).isEqualTo("OFF_SITE_COPY_REFUSED");
    assertThat(current()).isEqualTo(1);
  }

  @Test
  void givenNameThatMovesToAWaitingVersion_whenSought_thenItLeadsToTheVersionThatWorks() {
    raiseRestoredTo(Feature.LOST_NAMES.level());
    ScriptedCommands commands = new ScriptedCommands();
    String name = " attributes {name: 'Name' value: 'master'}";
    accept(commands.parse("admin SetAttributes name: '$KEY/versions/1'" + name, 1));
    accept(commands.parse("admin RotateKey name: '$KEY'" + name, 2));

    assertThat(holderOf("master")).isEqualTo(1);
    restored.setClock(now);
    assertThat(refusal(commands.parse("admin RotateKey name: '$KEY'" + name, 3)))
        .isEqualTo(NOT_YET_OFF_SITE);
    accept(confirm(1));
    assertThat(holderOf("master")).isEqualTo(2);
  }

  private int holderOf(String name) {
    StateQueries queries =
        new StateQueries(
            restored.store,
            (key, version) -> Usage.NONE,
            restored.machine()::offsiteRule,
            Runnable::run);
    VersionSearch search =
        VersionSearch.of(
            KEY.namespace(),
            List.of(VersionAttribute.text(VersionAttribute.NAME, name)),
            "",
            false);
    KeyVersion found =
        Objects.requireNonNull(
                queries
                    .versions(search, 2, new Visibility(restored.state().grantSet(), ADMIN))
                    .value())
            .versions()
            .get(0)
            .version();
    assertThat(VersionAttribute.namesIn(found.attributes())).containsExactly(name);
    return found.number();
  }

  private void raiseRestoredTo(int level) {
    accept(node(new CommandBody.SupportFeatureLevel("n1", level, List.of("n1"))));
    accept(
        node(
            ApiRequests.logged(
                RaiseFeatureLevelRequest.getDefaultInstance(), Settled.ofMembers(List.of("n1")))));
  }

  @Test
  void givenWaitingVersion_whenRestored_thenItIsUsableAndNewKeysNeedANewArchive() {
    accept(requests.rotate(KEY, 2));
    Command ofFormerCluster = confirm(1);

    restore(nothing(), false);

    assertThat(current()).isEqualTo(2);
    assertThat(refusal(ofFormerCluster)).isEqualTo(OFF_SITE_COPY_REFUSED);
    assertThat(refusal(requests.create(OTHER))).isEqualTo(NOT_YET_OFF_SITE);
    accept(confirm(report(1).setArchiveId("new")));
    accept(requests.create(OTHER));
  }

  @Test
  void givenBackupFromBeforeThePolicy_whenRestoredWithTheTrail_thenPolicyIsRepeated() {
    LostAuditRecords lost =
        new LostAuditRecords(restoredEarlier.store, ReplicaSettings.rulesOfThisBuild());

    restore(restoredEarlier, read(restored, 1, lost), false);

    assertThat(restoredEarlier.state().offsite().policy().text()).isEqualTo("archives/main:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SuspendKey name: '$KEY'",
        "RevokeGrant name: 'grants/app'",
        "Seal",
        "RevokeTokens principal: 'spiffe://example.org/app'",
        "RevokeToken token_id: '$TOKEN'"
      })
  void givenRestriction_whenNoCopyHasIt_thenItIsNotReportedAsOffsite(String restriction) {
    ScriptedCommands commands = new ScriptedCommands();
    commands.learnLogin(restored.one(commands.parse("app CreateToken", 0)));
    assertThat(restored.state().offsite().hasUnconfirmedChanges()).isFalse();

    accept(commands.parse("admin " + restriction, 0));

    assertThat(restored.state().offsite().hasUnconfirmedChanges()).isTrue();
  }

  @Test
  void givenWaitingVersion_whenItsEscrowCopyIsExported_thenRefused() {
    accept(requests.rotate(KEY, 2));

    assertThat(refusal(request(TextRequests.parse("GetImage name: '" + KEY + "/versions/2'"))))
        .isEqualTo(NOT_YET_OFF_SITE);
  }

  @Test
  void givenConfirmedVersion_whenItIsReleased_thenAnErasureKnowsThatCopiesMustHaveIt() {
    long rotation = restored.one(requests.rotate(KEY, 2)).sequence();

    accept(confirm(1));

    assertThat(restored.state().offsite().backlog().released()).isEqualTo(rotation);
  }

  @Test
  void givenNoWaiver_whenOneIsEnded_thenRefusedSoThatNoWaitingVersionCountsAsWaived() {
    assertThat(refusal(request(TextRequests.parse("WaiveOffsitePolicy duration {}"))))
        .isEqualTo(RejectionReason.INVALID_ARGUMENT);
  }

  @Test
  void givenConfirmationThatNamesNoCluster_whenItClaimsRecords_thenRefused() {
    assertThat(refusal(confirm(report(1).clearClusterId()))).isEqualTo(OFF_SITE_COPY_REFUSED);
  }

  private Command create(KeyUseKind kind) {
    return switch (kind) {
      case SIGN, VERIFY, GET_PUBLIC_KEY ->
          create(KeyAlgorithm.ED25519, KeyUsages.SIGN | KeyUsages.VERIFY);
      case AGREE_KEY, ENCAPSULATE, DECAPSULATE ->
          create(KeyAlgorithm.X25519, KeyUsages.KEY_AGREEMENT);
      case WRAP_KEY, UNWRAP_KEY ->
          create(KeyAlgorithm.AES_256, KeyUsages.WRAP_KEY | KeyUsages.UNWRAP_KEY);
      case GENERATE_MAC, VERIFY_MAC ->
          create(KeyAlgorithm.HMAC_SHA256, KeyUsages.MAC_GENERATE | KeyUsages.MAC_VERIFY);
      case DERIVE_KEY -> create(KeyAlgorithm.AES_256, KeyUsages.DERIVE_KEY);
      default -> requests.create(OTHER);
    };
  }

  private Command create(KeyAlgorithm algorithm, int usages) {
    return requests.change(
        new KeyCommand.Create(
            OTHER,
            algorithm,
            new KeyUsages(usages),
            false,
            null,
            KeyAttributes.of(UsagePeriods.WITHOUT_END, List.of()),
            Requests.material(1)));
  }

  private void addListener(String site) {
    accept(
        node(
            new CommandBody.EnterCluster(
                "n1", new Contact("a", "a:1", "a:2", "home", false), true)));
    accept(node(new CommandBody.SettleMember("n2", MemberState.INVITED, true)));
    accept(
        node(
            new CommandBody.EnterCluster(
                "n2", new Contact("b", "b:1", "b:2", site, false), false)));
    accept(node(new CommandBody.SettleMember("n2", MemberState.ACTIVE, false)));
  }

  private void distribute() {
    accept(step(new ErasureCommand.Start(List.of("n1"), "", false)));
    accept(step(new ErasureCommand.OfferEpoch(2, new EpochOffer(NEXT_SECRET, "n1"), "")));
    accept(step(new ErasureCommand.HoldEpoch(2, "n1", NEXT_SECRET)));
  }

  private void eraseOnMembers() {
    rewrap();
    attest();
  }

  private void rewrap() {
    distribute();
    WrappedMaterial old = Requests.material(1);
    RewrapItem item = new RewrapItem(KEY, 1, 1, RewrapItem.endOf(old), old.blob());
    accept(step(new ErasureCommand.TurnEpoch(2)));
    accept(step(new ErasureCommand.RewrapMaterials(2, List.of(item))));
    accept(step(new ErasureCommand.CompleteRewrap(2)));
  }

  private void attest() {
    accept(step(new ErasureCommand.AttestErasure(2, "n1", 1_000, 3)));
  }

  private ConfirmOffsiteRequest.Builder report(Integer... epochs) {
    ClusterFacts facts = restored.machine().facts();
    return ConfirmOffsiteRequest.newBuilder()
        .setArchive("main")
        .setArchiveId("first")
        .setClusterId(facts.clusterId())
        .setLogIndex(facts.appliedIndex())
        .setAuditSequence(facts.auditHead().sequence())
        .setChainHead(ByteString.copyFrom(facts.auditHead().digest()))
        .addAllEpochs(List.of(epochs));
  }

  private Command confirm(Integer... epochs) {
    return confirm(report(epochs));
  }

  private Command confirm(ConfirmOffsiteRequest.Builder report) {
    ChainHead own = AuditRows.headAt(restored.store, new JcaSha256(), report.getAuditSequence());
    return node(
        ApiRequests.logged(
            report.build(),
            own == null ? Settled.NOTHING : Settled.ofPayload(new Digest(own.digest()), null)));
  }

  private Command listener(String offer) {
    long sequence = restored.lastRecord().sequence();
    return node(
        new CommandBody.ConfirmListener(
            new OffsiteMark("listeners/n2", "", sequence, 1, null, List.of(1), offer)));
  }

  private Command policy(int required, String... copies) {
    return request(
        SetOffsitePolicyRequest.newBuilder()
            .addAllCopies(List.of(copies))
            .setRequiredCopies(required)
            .build());
  }

  private int current() {
    accept(requests.use(APP, KEY, 0));
    return restored.lastRecord().version();
  }

  private void accept(Command command) {
    assertThat(restored.one(command).rejection()).isNull();
  }

  private Command step(ErasureCommand step) {
    return node(new CommandBody.Erase(step));
  }

  private Command node(CommandBody body) {
    return requests.of(ADMIN, body);
  }
}
