// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev;

import io.quorumkeep.dev.cluster.ClientSettings;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Three real nodes on loopback, with certificates of their own, until it is stopped. */
@Command(
    name = "dev",
    mixinStandardHelpOptions = true,
    description = {
      "Runs three real nodes on loopback, for trying things out: own certificates, audit to files.",
      "While it runs, the quorumkeep commands of this user talk to it. Ctrl-C stops the nodes.",
      "Their data stays, and the next start goes on with it; remove the directory to begin anew."
    })
public final class DevMain implements Callable<Integer> {
  private static final int WRONG = 1;
  private static final String LOCK = "dev.lock";

  @Option(
      names = "--directory",
      defaultValue = ".quorumkeep-dev",
      paramLabel = "DIR",
      description = "Where to put everything. Default: ${DEFAULT-VALUE}.")
  private Path directory = Path.of(".quorumkeep-dev");

  @Spec private CommandSpec spec = CommandSpec.create();

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new DevMain())
            .setExecutionExceptionHandler(
                (failure, command, parsed) -> {
                  command.getErr().println("error: " + failure.getMessage());
                  return WRONG;
                })
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path home = directory.toAbsolutePath().normalize();
    Path lockFile = home.resolve(LOCK);
    if (Files.exists(home) && !Files.exists(lockFile)) {
      say("error: " + home + " is there already, and dev did not make it. Choose another");
      say("directory with --directory");
      return WRONG;
    }
    Files.createDirectories(home);
    try (FileChannel channel =
            FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock == null) {
        sayThatOneRuns(home, Files.readString(lockFile));
        return WRONG;
      }
      // Through the same channel: to close another one of this file would give up the lock.
      String pid = Long.toString(ProcessHandle.current().pid());
      channel.truncate(0).write(StandardCharsets.US_ASCII.encode(pid));
      run(home);
      return 0;
    }
  }

  private void sayThatOneRuns(Path home, String pid) {
    say("error: a development cluster runs already in " + home);
    say("  to use it:                 quorumkeep cluster status");
    say("  to stop it:                kill " + pid);
    say("  to run another beside it:  quorumkeep dev --directory DIR");
  }

  private void run(Path home) throws IOException, InterruptedException {
    ClientSettings settings = new ClientSettings(System.getenv());
    // A command that is given meanwhile sees that a cluster is starting, and waits for it.
    boolean written = settings.write(Map.of());
    LocalCluster cluster =
        LocalCluster.openOrCreate(
            home, ClusterOptions.threeNodes().withJvmFlags(ClusterOptions.FULL_SPEED));
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(cluster, settings), "stop"));
    say("starting three nodes in " + home + " …");
    cluster.openHttp().start();
    say("the nodes serve at " + cluster.addresses());
    NodeProcess first = cluster.nodes().get(0);
    say("curl, and clients of Vault and AWS, reach the first one at " + first.url());
    Map<String, String> variables = ClientSettings.variables(cluster, first);
    if (written && settings.write(variables)) {
      say("quorumkeep commands use them, as " + settings.file() + " says");
    } else {
      say(settings.file() + " names another cluster and stays as it is. To use this one:");
      PrintWriter out = spec.commandLine().getOut();
      variables.forEach(
          (name, value) -> out.println("export " + ClientSettings.assignment(name, value)));
      out.flush();
    }
    say("the cluster is ready");
    new CountDownLatch(1).await();
  }

  private static void stop(LocalCluster cluster, ClientSettings settings) {
    try {
      settings.remove();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot remove " + settings.file(), e);
    } finally {
      cluster.close();
    }
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
