// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.chaos;

import static io.quorumkeep.it.chaos.ChaosInvariants.require;

import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.dev.cluster.Await;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommandRun;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.v1.ErasureCertificate;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.ListErasuresRequest;
import io.quorumkeep.v1.SetOffsitePolicyRequest;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures the RPO and RTO that docs/operations/sites.md states. */
@Command(
    name = "sites",
    mixinStandardHelpOptions = true,
    description = "Kills a site under load, and measures what is lost and how long recovery takes.")
final class SiteLossTrials implements Callable<Integer> {
  private static final Duration REST = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int RELEASES_BEFORE_LOSS = 300;
  private static final String HOME = "a";

  enum Trial {
    VOTERS,
    STANDBY,
    ERASURE
  }

  @Parameters(
      paramLabel = "TRIAL",
      description = {
        "voters: one voter in each of three sites.",
        "standby: three voters in one site, and a listener in another.",
        "erasure: an erasure and a join while that listener is down.",
        "Default: all three."
      })
  private List<Trial> trials = new ArrayList<>(List.of(Trial.values()));

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException {
    for (Trial trial : trials) {
      Path directory = Files.createTempDirectory("quorumkeep-sites-");
      out().printf(Locale.ROOT, "%s, in %s%n", trial, directory);
      try (LocalCluster cluster = LocalCluster.create(directory, ClusterOptions.threeNodes());
          QuorumkeepClient client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT)) {
        List<String> sites =
            trial == Trial.VOTERS ? List.of(HOME, "b", "c") : List.of(HOME, HOME, HOME);
        for (int i = 0; i < sites.size(); i++) {
          place(cluster.nodes().get(i), sites.get(i));
        }
        cluster.start();
        client.admin().createKey(CommonRequests.createKey(ChaosCluster.KEY));
        switch (trial) {
          case VOTERS -> loseVoter(cluster, client);
          case STANDBY -> loseAllVoters(cluster, client);
          case ERASURE -> loseListener(cluster, client);
        }
      }
      LocalCluster.delete(directory);
    }
    return 0;
  }

  private void loseVoter(LocalCluster cluster, QuorumkeepClient client) {
    NodeProcess home = cluster.nodes().get(0);
    Await.until("the preferred site leads", TIMEOUT, () -> cluster.leader().equals(home));
    require(status(client).getSiteWarningsCount() == 0, "a site is said to hold the quorum");
    try (RetrievalLoad uses = uses(client);
        KeyCreationLoad creates = KeyCreationLoad.start(client)) {
      uses.awaitMore(RELEASES_BEFORE_LOSS);
      long lost = System.nanoTime();
      home.kill();
      client.retrieve(ChaosCluster.KEY).close();
      out().printf(Locale.ROOT, "  serving again after %.1f s%n", secondsSince(lost));
      uses.stop();
      creates.stop();
      ChaosInvariants.everyKeyIsThere(client, creates.acknowledged());
      ChaosInvariants.everyReleaseIsRecorded(uses.releases(), client);
      out()
          .printf(
              Locale.ROOT,
              "  lost 0 of %d keys, and the records of 0 of %d uses%n",
              creates.acknowledged().size(),
              uses.released());
    }
    home.start();
    LocalCluster.awaitReady(home);
    long back = System.nanoTime();
    Await.until("the preferred site leads", TIMEOUT, () -> cluster.leader().equals(home));
    out()
        .printf(
            Locale.ROOT,
            "  leadership returned %.0f s after the site was ready%n",
            secondsSince(back));
  }

  private void loseAllVoters(LocalCluster cluster, QuorumkeepClient client) throws IOException {
    NodeProcess standby = addListener(cluster, client, "b");
    require(status(client).getSiteWarningsCount() == 1, "no warning about the home site");
    client
        .admin()
        .setOffsitePolicy(
            SetOffsitePolicyRequest.newBuilder().addCopies("listeners/" + standby.name()).build());
    QuorumkeepClient impatient = client.withDeadline(Duration.ofSeconds(3));
    try (RetrievalLoad uses = uses(impatient);
        KeyCreationLoad creates = KeyCreationLoad.start(impatient)) {
      uses.awaitMore(RELEASES_BEFORE_LOSS);
      // The standby goes first, so that nothing in flight still reaches it.
      standby.kill();
      cluster.nodes().forEach(NodeProcess::kill);
      long lost = System.nanoTime();
      NodeProcess successor = cluster.successor("standby");
      CommandRun recover =
          CommandRun.ofServer(
              "recover", "--config=" + successor.config(), "--from=" + standby.data(), "--yes");
      require(recover.exitCode() == 0, recover.output());
      successor.start();
      LocalCluster.awaitReady(successor);
      try (QuorumkeepClient recovered =
          cluster.client(LocalCluster.ADMIN, successor.clientAddress())) {
        recovered.withDeadline(TIMEOUT).retrieve(ChaosCluster.KEY).close();
        out().printf(Locale.ROOT, "  serving again after %.1f s%n", secondsSince(lost));
        uses.stop();
        creates.stop();
        ChaosInvariants.everyKeyIsThere(recovered, creates.acknowledged());
        long cut = status(recovered).getRestores(0).getAuditSequence();
        out()
            .printf(
                Locale.ROOT,
                "  lost 0 of %d keys, and the records of %d of %d uses%n",
                creates.acknowledged().size(),
                uses.releases().stream().filter(use -> use.sequence() >= cut).count(),
                uses.released());
      }
    }
  }

  private void loseListener(LocalCluster cluster, QuorumkeepClient client) throws IOException {
    NodeProcess standby = addListener(cluster, client, "b");
    standby.kill();
    long lost = System.nanoTime();
    client.admin().finalizeDestruction(FinalizeDestructionRequest.getDefaultInstance());
    NodeProcess joiner = addListener(cluster, client, HOME);
    out().printf(Locale.ROOT, "  %s joined after %.0f s%n", joiner, secondsSince(lost));
    Await.until("the erasure ends", TIMEOUT, () -> certificate(client).isPresent());
    ErasureCertificate certificate = certificate(client).orElseThrow();
    require(
        certificate.getSkippedListenersList().equals(List.of(standby.name()))
            && certificate.getAttestationsCount() == cluster.nodes().size() - 1,
        "unexpected certificate: " + certificate);
    out()
        .printf(
            Locale.ROOT,
            "  the erasure ended after %.0f s, without %s%n",
            secondsSince(lost),
            standby);
    standby.start();
    Await.until(
        "the listener overwrites the old secret",
        TIMEOUT,
        () -> standby.lastOutput().contains("overwrote the secret of epoch 1"));
    ChaosInvariants.replicasAreEqual(cluster);
  }

  private static Optional<ErasureCertificate> certificate(QuorumkeepClient client) {
    return client
        .admin()
        .listErasures(ListErasuresRequest.getDefaultInstance())
        .getCertificatesList()
        .stream()
        .findFirst();
  }

  private static NodeProcess addListener(LocalCluster cluster, QuorumkeepClient client, String site)
      throws IOException {
    NodeProcess listener = cluster.addNode(ClusterOptions.threeNodes());
    place(listener, site);
    new MembershipDriver(cluster, client.admin()).addListener(listener);
    return listener;
  }

  private static void place(NodeProcess node, String site) throws IOException {
    Files.writeString(
        node.config(),
        "site: {name: " + site + ", preferred: " + HOME + "}\n",
        StandardOpenOption.APPEND);
  }

  private static RetrievalLoad uses(QuorumkeepClient client) {
    return RetrievalLoad.trickle(Collections.nCopies(4, client), List.of(ChaosCluster.KEY), REST);
  }

  private static GetClusterStatusResponse status(QuorumkeepClient client) {
    return client.admin().getClusterStatus(GetClusterStatusRequest.getDefaultInstance());
  }

  private static double secondsSince(long nanos) {
    return (System.nanoTime() - nanos) / 1e9;
  }

  private PrintWriter out() {
    return spec.commandLine().getOut();
  }
}
