// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@link BenchMain}. */
final class BenchOptions {
  @Option(
      names = "--workload",
      split = ",",
      defaultValue = "echo,retrieve,create,mixed",
      paramLabel = "NAME",
      description =
          "echo, retrieve, retrieve-versions, retrieve-many, retrieve-erase, retrieve-due,"
              + " retrieve-restart, retrieve-rolling, create, mixed, etcd-get, etcd-put."
              + " Of the crypto service:"
              + " encrypt-64, encrypt-4k, encrypt-64k, the same with decrypt, data-key, and sign"
              + " and verify for each kind of key, such as sign-ml-dsa-65. A prefix such as sign"
              + " selects all that match, and crypto selects the whole service. Default:"
              + " ${DEFAULT-VALUE}.")
  List<String> workloads = new ArrayList<>();

  @Option(
      names = "--shape",
      split = ",",
      defaultValue = "unary",
      paramLabel = "NAME",
      description =
          "library (the Java client's plain methods, with a thread for each caller), unary (a"
              + " gRPC call for each use), batch10, batch64, batch100, stream (only for echo and"
              + " retrieve). Default: ${DEFAULT-VALUE}.")
  List<String> shapes = new ArrayList<>();

  @Option(
      names = "--concurrency",
      split = ",",
      defaultValue = "1,64,256,1024",
      paramLabel = "N",
      description = "Calls (on a stream: messages) under way. Default: ${DEFAULT-VALUE}.")
  List<Integer> concurrencies = new ArrayList<>();

  @Option(
      names = "--seconds",
      defaultValue = "10",
      description = "How long to measure each run. Default: ${DEFAULT-VALUE}.")
  double seconds = 10;

  @Option(
      names = "--warmup",
      defaultValue = "30",
      description =
          "Seconds of load before the first run of a process group; each further run gets a fifth"
              + " of it. Default: ${DEFAULT-VALUE}.")
  double warmup = 30;

  @Option(
      names = "--keys",
      defaultValue = "1000",
      description = "Keys that are retrieved in turn. Default: ${DEFAULT-VALUE}.")
  int keys = 1000;

  @Option(
      names = "--versions",
      defaultValue = "10000",
      description = "Versions of the key of retrieve-versions. Default: ${DEFAULT-VALUE}.")
  int versions = 10_000;

  @Option(
      names = "--many",
      defaultValue = "1000000",
      description =
          "All keys of retrieve-many, which is measured in turn with retrieve of --keys and tells"
              + " what they cost; and of retrieve-erase. Default: ${DEFAULT-VALUE}.")
  int many = 1_000_000;

  @Option(
      names = "--due",
      defaultValue = "10000",
      description =
          "Keys that are rotated at once in retrieve-due, which is measured before and then while"
              + " they are. Default: ${DEFAULT-VALUE}.")
  int due = 10_000;

  @Option(
      names = "--to",
      split = ",",
      defaultValue = "all",
      paramLabel = "NODES",
      description =
          "all: round robin over the nodes; leader or follower: only that node; preferred or"
              + " preferred-batch: those that pass that check. With --interleave also several."
              + " Default: ${DEFAULT-VALUE}.")
  List<String> to = new ArrayList<>();

  @Option(
      names = "--peer",
      split = ",",
      paramLabel = "NAME",
      description = {
        "etcd: also measure three members of Debian's etcd-server (etcd-get and etcd-put).",
        "vault, with --interleave: also measure encrypt and data-key on three servers of the"
            + " program vault, with Raft, TLS and an audit file.",
        "vault-root: the same with its root token, which skips the policy checks."
      })
  List<String> peers = new ArrayList<>();

  @Option(
      names = "--front",
      split = ",",
      paramLabel = "NAME",
      description =
          "json, vault, aws. With --interleave: also call these APIs for encrypt and data-key, in"
              + " the shapes that each supports, with one connection per in-flight call.")
  List<String> adapters = new ArrayList<>();

  @Option(
      names = "--kafka",
      paramLabel = "HOST:PORT",
      description = "Publish audit records to the topic there instead of to a file.")
  @Nullable String kafka;

  @Option(names = "--jvm", paramLabel = "FLAG", description = "An extra JVM flag for the nodes.")
  List<String> jvm = new ArrayList<>();

  @Option(
      names = "--set",
      paramLabel = "NAME=VALUE",
      description = "Node configuration variables, such as QUORUMKEEP_LIMITS_….")
  Map<String, String> settings = new LinkedHashMap<>();

  @Option(
      names = "--interleave",
      paramLabel = "ROUNDS",
      description = {
        "Measure everything in turn, for this many rounds, and print the median ratios",
        "with their spread. What is compared runs side by side: a --peer, each --front, a cluster",
        "with another setting with --against, one that publishes to Kafka with --kafka."
      })
  int interleave;

  @Option(
      names = "--against",
      paramLabel = "NAME=VALUE",
      description = "With --interleave: as --set, for a second cluster that is compared.")
  Map<String, String> against = new LinkedHashMap<>();

  @Option(
      names = "--against-build",
      paramLabel = "CLONE",
      description = "With --interleave: compare with the nodes of another clone that is built.")
  List<Path> otherBuilds = new ArrayList<>();

  @Option(
      names = "--profile",
      paramLabel = "FOLDER",
      description = "Write flame graphs of the leader and of a follower there, for each run.")
  @Nullable Path profile;

  @Option(
      names = "--rounds",
      defaultValue = "1",
      description = "Number of rounds for each crypto workload. Default: ${DEFAULT-VALUE}.")
  int rounds = 1;

  @Option(
      names = "--beside",
      paramLabel = "NAME",
      description =
          "A crypto workload to run in the background, such as sign-rsa-3072:"
              + " shows how much it slows the others.")
  @Nullable String beside;

  @Option(names = "--json", description = "Print one JSON object per line instead of a table.")
  boolean json;
}
