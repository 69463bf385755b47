// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.command;

import io.quorumkeep.node.NodeSupervisor;
import io.quorumkeep.node.cluster.kubernetes.KubernetesApi;
import io.quorumkeep.node.cluster.membership.DataDirectoryId;
import io.quorumkeep.node.runtime.config.ConfigException;
import io.quorumkeep.node.runtime.config.ConfigReader;
import io.quorumkeep.node.runtime.config.NodeConfig;
import io.quorumkeep.node.server.doctor.Doctor;
import io.quorumkeep.node.server.doctor.Finding;
import io.quorumkeep.node.server.setup.SystemdNotifier;
import io.quorumkeep.raft.HaltPolicy;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs a node until it is told to stop. */
@Command(
    name = "server",
    mixinStandardHelpOptions = true,
    description =
        "Runs a node until it receives SIGTERM. Health endpoints are on the operations port.",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "1:the configuration or something it refers to is invalid; nothing was started",
      "70:the node halted, for example because it could no longer be a consistent replica",
      "78:under systemd, in place of 1 if a restart cannot help",
      "143:stopped by SIGTERM"
    })
public final class ServerCommand implements Callable<Integer> {
  private static final int WRONG = 1;
  private static final int PERMANENT = 78;

  private volatile SystemdNotifier.Source state = isStopping -> null;

  @Option(
      names = "--config",
      converter = FileOption.class,
      required = true,
      paramLabel = "FILE",
      description = "The configuration: see docs/reference/configuration.md.")
  private Path config = Path.of("node.yaml");

  @Option(
      names = "--single-replica",
      description =
          "For a pod that is the only configured member: without data, wait if its"
              + " StatefulSet has been scaled up.")
  private boolean singleReplica;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    int permanent =
        SystemdNotifier.start(System.getenv(), isStopping -> state.state(isStopping))
            ? PERMANENT
            : WRONG;
    NodeConfig read;
    try {
      read = ConfigReader.read(config, System.getenv());
    } catch (ConfigException e) {
      spec.commandLine().getErr().println(e.getMessage());
      return e.problemsOtherThanMissingFiles().isEmpty() ? WRONG : permanent;
    }
    Optional<String> retired = DataDirectoryId.whyRetired(read.dataDirectory());
    if (retired.isPresent()) {
      spec.commandLine().getErr().println("cannot start: " + retired.get());
      return permanent;
    }
    // The node binds most ports only after it has joined its cluster, so look at them first.
    List<Finding> ports = Doctor.portProblems(read);
    for (Finding port : ports) {
      spec.commandLine().getErr().println("cannot start: " + port.sentence());
    }
    if (!ports.isEmpty()) {
      return WRONG;
    }
    if (read.bootstrap().joinOnly()) {
      state = isStopping -> SystemdNotifier.State.waiting("no configured member responds");
      new ClusterProbe(read).awaitDataOrMember();
      state = isStopping -> null;
    }
    NodeSupervisor node;
    try {
      if (singleReplica) {
        new ClusterProbe(read).awaitDataOrSingleReplica(KubernetesApi.ofPod(System.getenv()));
      }
      node = NodeSupervisor.start(read, HaltPolicy.process());
    } catch (RuntimeException e) {
      return refused(e);
    }
    state = node::serviceState;
    Runtime.getRuntime().addShutdownHook(new Thread(node::stop, "shutdown"));
    node.run();
    return 0;
  }

  /** Says why the node did not start, on one line for each cause, and the rest to the log. */
  private Integer refused(RuntimeException failure) {
    org.slf4j.LoggerFactory.getLogger(ServerCommand.class).error("cannot start", failure);
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      spec.commandLine().getErr().println("cannot start: " + cause.getMessage());
      if (cause instanceof FileSystemException denied
          && "Read-only file system".equals(denied.getReason())) {
        spec.commandLine()
            .getErr()
            .println("under systemd, add ReadWritePaths= for it with 'systemctl edit quorumkeep'");
      }
    }
    // Threads of parts that had started already must not keep the process.
    Runtime.getRuntime().halt(WRONG);
    return WRONG;
  }
}
