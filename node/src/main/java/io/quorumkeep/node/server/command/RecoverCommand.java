// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.cluster.healing.HealJournal;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SystemEntropy;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.keys.seal.EpochFile;
import io.quorumkeep.node.keys.seal.ShamirSeal;
import io.quorumkeep.node.keys.seal.UnsealException;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.setup.NodeSettings;
import io.quorumkeep.node.server.setup.RootOfTrust;
import io.quorumkeep.node.state.codec.ClusterFacts;
import io.quorumkeep.node.state.machine.ClusterStateMachine;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksKeyValueStore;
import io.quorumkeep.node.state.store.rocksdb.RocksTuning;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.StartRefusedException;
import io.quorumkeep.raft.config.RaftSettings;
import io.quorumkeep.raft.ratis.OfflineRaftStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the first member of a new cluster from a member that was left of the old one. */
@Command(
    name = "recover",
    mixinStandardHelpOptions = true,
    description = {
      "Recovers from the permanent loss of a majority of the members' disks. Creates the first"
          + " member of a new cluster from the data directory of a surviving member, which must"
          + " be stopped.",
      "That directory is not modified. If you can restart a majority of the members, do that"
          + " instead: see docs/operations/restore.md."
    })
public final class RecoverCommand implements Callable<Integer> {
  private static final String OPERATION = "RECOVER_CLUSTER";
  private static final int MAX_SHARE_BYTES = 1 << 16;

  @Mixin private RestoreOptions options = new RestoreOptions();

  @Option(
      names = "--from",
      converter = FileOption.class,
      required = true,
      paramLabel = "DIR",
      description = "The data directory of the surviving member.")
  private Path from = Path.of("data");

  @Option(
      names = "--share",
      converter = FileOption.class,
      paramLabel = "FILE",
      description = "A file with a share of the unseal key, if the cluster has one.")
  private List<Path> shares = List.of();

  @Option(
      names = "--yes",
      description = "Create the new cluster. Without this flag, nothing is changed.")
  private boolean confirmed;

  @Override
  public Integer call() {
    return options.run(this::recover);
  }

  private void recover(NodeConfig config) throws IOException {
    RaftSettings raft = NodeSettings.raftSettings(config);
    if (Files.exists(from.resolve("raft/log").resolve(raft.clusterId().toString()))) {
      throw new StartRefusedException(
          "the new cluster needs a cluster.name other than "
              + config.cluster().name()
              + ", so that old and new members reject each other");
    }
    if (!Files.exists(from.resolve("store"))) {
      throw new StartRefusedException(from + " is not a node's data directory");
    }
    warnOfFaults();
    SystemEntropy entropy = new SystemEntropy();
    // Stays open to the end, so that the old node cannot start meanwhile.
    try (KeyValueStore old = RocksKeyValueStore.open(from.resolve("store"), RocksTuning.DEFAULT);
        SuccessorDataDirectory cluster = SuccessorDataDirectory.in(config, entropy)) {
      copy(old, cluster);
      options.checkRows(cluster.store());
      ClusterStateMachine state = cluster.stateMachine();
      LogPosition last = OfflineRaftStorage.catchUp(from.resolve("raft"), state);
      ClusterFacts facts = state.facts();
      tellWhereItEnds(facts, last);
      if (!confirmed) {
        options.begin(config, cluster, source(facts), null);
        options.say("Nothing was changed. Add --yes to create the new cluster.");
        return;
      }
      try (EpochSecrets secrets = secrets(config, entropy)) {
        keepNeeded(secrets, state, facts);
        options.begin(config, cluster, source(facts), secrets);
      }
    }
  }

  private void warnOfFaults() {
    HealJournal journal = new HealJournal(from);
    journal
        .fault()
        .ifPresent(fault ->
            options.say(
                "Warning: this member is fenced because "
                    + fault.description()
                    + ". See docs/operations/healing.md."));
    if (journal.rejoin().isPresent()) {
      options.say("Warning: this member had not caught up after a heal. Prefer another member.");
    }
  }

  private static RestoreOptions.Source source(ClusterFacts facts) {
    return new RestoreOptions.Source(
        OPERATION, new Detail("last_time", facts.logTime().toString()), null);
  }

  /** The term says which of two logs is newer: a deposed leader's may well be longer. */
  private void tellWhereItEnds(ClusterFacts facts, LogPosition last) {
    options.say(
        "This member's last log entry is number "
            + last.index()
            + " of term "
            + last.term()
            + ", from "
            + facts.logTime()
            + ". The last audit record is number "
            + facts.auditHead().sequence()
            + ".");
  }

  /** The last entries may have turned the epoch. What lives must open, and nothing else. */
  private static void keepNeeded(
      EpochSecrets secrets, ClusterStateMachine state, ClusterFacts facts) {
    var erasure = state.erasure();
    erasure
        .secrets()
        .forEach((epoch, fingerprint) -> {
          boolean needed =
              epoch == erasure.epoch() || erasure.materials().byEpoch().containsKey(epoch);
          if (needed && !secrets.has(epoch, facts.clusterId(), fingerprint)) {
            throw new StartRefusedException(
                "this member lacks the secret of epoch "
                    + epoch
                    + ", so keys could not be unwrapped: try another member");
          }
          if (!needed) {
            secrets.remove(epoch);
          }
        });
    secrets.epochs().stream()
        .filter(epoch -> !erasure.secrets().containsKey(epoch))
        .forEach(secrets::remove);
  }

  /** By way of a checkpoint, so that the files of the old member are only read. */
  private static void copy(KeyValueStore old, SuccessorDataDirectory cluster) {
    Path checkpoint = cluster.data().resolve("checkpoint");
    old.checkpoint(checkpoint);
    cluster.store().restore(checkpoint);
    SuccessorDataDirectory.delete(checkpoint);
  }

  private EpochSecrets secrets(NodeConfig config, SystemEntropy entropy) throws IOException {
    RootOfTrust root = RootOfTrust.open(config.seal(), entropy);
    try (var seal = root.seal()) {
      ShamirSeal people = root.shares();
      for (Path share : shares) {
        if (people == null) {
          throw new UnsealException(
              "the configuration has no seal.unsealKey, so shares cannot be used");
        }
        people.enter(FileOption.read(share, MAX_SHARE_BYTES));
      }
      return EpochFile.open(from.resolve("epoch"), seal).load();
    }
  }
}
