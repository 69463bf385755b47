// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.ErrorCode;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.report.RestoreHistory;
import io.quorumkeep.v1.ClusterServiceGrpc;
import io.quorumkeep.v1.GetClusterStatusRequest;
import io.quorumkeep.v1.GetClusterStatusResponse;
import io.quorumkeep.v1.GetNodeStatusRequest;
import io.quorumkeep.v1.GetNodeStatusResponse;
import io.quorumkeep.v1.MemberContact;
import io.quorumkeep.v1.OffsiteCopy;
import io.quorumkeep.v1.OffsiteStatus;
import io.quorumkeep.v1.Restore;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Shows the cluster. It asks each node by itself first, so it has a response when the cluster has
 * none. Then it asks the cluster, if there is one.
 */
final class StatusCommand {
  private static final long NOTICE_SECONDS = 2;

  private StatusCommand() {}

  static CliCommand command() {
    return CliCommand.of(
            "status",
            "Shows each node, and the cluster as one of them sees it.",
            "Also works without a quorum: shows which nodes are down, since when, and what to"
                + " do.")
        .filling(CommandContext.prototype(ClusterServiceGrpc.getGetClusterStatusMethod()))
        .sets("--digest", "state_digest", "true", "Include a digest of that node's entire state.")
        .does(StatusCommand::run);
  }

  private static ExitCode run(CommandContext invocation) {
    List<Asked> nodes = askAll(invocation);
    List<GetNodeStatusResponse> answers =
        nodes.stream().map(Asked::answer).filter(Objects::nonNull).toList();
    List<QuorumkeepException> failures =
        nodes.stream().map(Asked::failure).filter(Objects::nonNull).toList();
    boolean older = failures.stream().anyMatch(e -> e.code() == ErrorCode.UNIMPLEMENTED);
    boolean led = answers.stream().anyMatch(answer -> !answer.getLeader().isEmpty());
    boolean json = invocation.output().isJson();
    if (!json && !answers.isEmpty()) {
      show(invocation, answers);
      invocation.terminal().out().println();
    }
    if (older || led) {
      return showCluster(invocation);
    }
    Optional<QuorumkeepException> refusal =
        failures.stream().filter(failure -> !isSilence(failure)).findFirst();
    if (answers.isEmpty() && refusal.isPresent()) {
      throw refusal.get();
    }
    boolean stalled = answers.stream().anyMatch(GetNodeStatusResponse::getElectionStalled);
    if (!stalled && canElect(answers)) {
      invocation.message("no leader yet; waiting for an election …");
      try {
        return showCluster(invocation);
      } catch (QuorumkeepException.Unavailable | QuorumkeepException.DeadlineExceeded e) {
        invocation.message(e.failure().description());
      }
    }
    if (json) {
      invocation.output().printAll(GetNodeStatusResponse.getDescriptor(), answers.stream());
    }
    for (Asked node : nodes) {
      QuorumkeepException why = node.failure();
      if (why != null) {
        invocation.message(node.address() + ": " + why.failure().description());
      }
    }
    invocation.message(
        "there is no leader, so the cluster cannot serve requests. " + advice(stalled));
    return ExitCode.UNAVAILABLE;
  }

  private static String advice(boolean stalled) {
    return stalled
        ? "A majority of the voters is connected, but has elected nobody for over a minute."
            + " Keep all disks, and follow docs/operations/runbooks.md#quorumkeepelectionstalled"
        : "Start the missing nodes: a majority of the voters must be running and able to reach"
            + " each other. To diagnose a node, run 'quorumkeep doctor --config FILE' on its host";
  }

  private static ExitCode showCluster(CommandContext invocation) {
    GetClusterStatusResponse status =
        invocation
            .admin()
            .getClusterStatus(invocation.fill(GetClusterStatusRequest.newBuilder()).build());
    if (invocation.output().isJson()) {
      invocation.output().print(status);
      return ExitCode.OK;
    }
    invocation
        .output()
        .print(
            status.toBuilder()
                .clearRestores()
                .clearOffsite()
                .clearSiteWarnings()
                .clearNodeHealth()
                .build());
    status.getSiteWarningsList().forEach(warning -> invocation.message("warning: " + warning));
    if (status.hasOffsite()) {
      showOffsite(invocation, status.getOffsite());
    }
    RestoreHistory restores = new RestoreHistory();
    status.getRestoresList().forEach(restores::accept);
    PrintStream out = invocation.terminal().out();
    for (String restore : restores.descriptions()) {
      out.println();
      out.println(restore.replace(". ", ".\n  "));
    }

    if (status.getRestoresList().stream().anyMatch(Restore::getHeld)) {
      invocation.message(
          "to end the hold, reapply the lost revocations, then run 'quorumkeep cluster"
              + " accept-loss'");
    }
    return ExitCode.OK;
  }

  private static void showOffsite(CommandContext invocation, OffsiteStatus status) {
    PrintStream out = invocation.terminal().out();
    out.println();
    new SiteLossSummary(status).lines().forEach(out::println);
    if (status.getCopiesCount() > 0) {
      out.println();
      invocation.output().printAll(OffsiteCopy.getDescriptor(), status.getCopiesList().stream());
    }
  }

  /** Whether a node may be missing. Otherwise it runs, and something else is wrong. */
  private static boolean isSilence(QuorumkeepException failure) {
    return failure.reason().equals(ErrorCode.UNAVAILABLE.name())
        || failure.reason().equals(ErrorCode.DEADLINE_EXCEEDED.name());
  }

  /** Whether enough voters run. Then they soon have a leader, unless they do not reach others. */
  private static boolean canElect(List<GetNodeStatusResponse> answers) {
    Set<String> running =
        answers.stream().map(GetNodeStatusResponse::getNode).collect(Collectors.toSet());
    return answers.stream()
        .map(answer ->
            answer.getMembersList().stream()
                .filter(MemberContact::getVoter)
                .map(MemberContact::getNode)
                .toList())
        .anyMatch(voters -> 2 * voters.stream().filter(running::contains).count() > voters.size());
  }

  /** The nodes that the user knows, and then those that they know. */
  private static List<Asked> askAll(CommandContext invocation) {
    if (invocation.usesToken()) {
      // A missing login is reported once, not as a failure of each node.
      var unused = invocation.client();
      return ask(invocation, invocation.nodes());
    }
    List<Asked> asked = new ArrayList<>(ask(invocation, invocation.nodes()));
    Set<String> known =
        asked.stream()
            .map(Asked::answer)
            .filter(Objects::nonNull)
            .map(GetNodeStatusResponse::getNode)
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> others = new TreeSet<>();
    for (Asked node : asked) {
      GetNodeStatusResponse answer = node.answer();
      if (answer != null) {
        answer.getMembersList().stream()
            .filter(member -> !known.contains(member.getNode()))
            .map(MemberContact::getClientAddress)
            .forEach(others::add);
      }
    }
    others.removeAll(invocation.nodes());
    asked.addAll(ask(invocation, List.copyOf(others)));
    return asked;
  }

  private static List<Asked> ask(CommandContext invocation, List<String> addresses) {
    if (addresses.isEmpty()) {
      return List.of();
    }
    ExecutorService threads = Executors.newFixedThreadPool(addresses.size());
    try {
      List<CompletableFuture<Asked>> answers =
          addresses.stream()
              .map(
                  address -> CompletableFuture.supplyAsync(() -> ask(invocation, address), threads))
              .toList();
      CompletableFuture.delayedExecutor(NOTICE_SECONDS, TimeUnit.SECONDS)
          .execute(() -> sayWhoIsSilent(invocation, addresses, answers));
      return answers.stream().map(CompletableFuture::join).toList();
    } finally {
      threads.shutdown();
    }
  }

  private static void sayWhoIsSilent(
      CommandContext invocation, List<String> addresses, List<CompletableFuture<Asked>> answers) {
    String silent =
        IntStream.range(0, addresses.size())
            .filter(i -> !answers.get(i).isDone())
            .mapToObj(addresses::get)
            .collect(Collectors.joining(", "));
    if (!silent.isEmpty()) {
      invocation.message("waiting for a response from " + silent + " …");
    }
  }

  private static Asked ask(CommandContext invocation, String address) {
    try (QuorumkeepClient client = invocation.clientOf(address)) {
      return new Asked(
          address, client.admin().getNodeStatus(GetNodeStatusRequest.getDefaultInstance()), null);
    } catch (QuorumkeepException e) {
      return new Asked(address, null, e);
    }
  }

  private static void show(CommandContext invocation, List<GetNodeStatusResponse> answers) {
    NodeStatusTable nodes = new NodeStatusTable(answers, !invocation.usesToken());
    invocation.output().print(nodes.table());
    nodes.faults().forEach((node, fault) -> invocation.message(node + " is fenced: " + fault));
    for (GetNodeStatusResponse answer : answers) {
      answer
          .getProblemsList()
          .forEach(problem -> invocation.message(answer.getNode() + ": " + problem));
      answer
          .getWarningsList()
          .forEach(warning -> invocation.message("warning: " + answer.getNode() + ": " + warning));
    }
  }

  /** What a node said, or else why it said nothing. */
  private record Asked(
      String address,
      @Nullable GetNodeStatusResponse answer,
      @Nullable QuorumkeepException failure) {}
}
