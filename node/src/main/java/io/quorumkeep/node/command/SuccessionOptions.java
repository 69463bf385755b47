// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.command;

import io.quorumkeep.backup.BackupException;
import io.quorumkeep.node.config.ConfigException;
import io.quorumkeep.node.config.ConfigReader;
import io.quorumkeep.node.config.NodeConfig;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** What the commands share that begin a cluster with the state of another one. */
final class SuccessionOptions {
  private static final int WRONG = 1;
  private static final int MAX_TEXT = 256;

  @Option(
      names = "--config",
      converter = FileOption.class,
      required = true,
      paramLabel = "FILE",
      description = {
        "The configuration of the first member of the new cluster. It names only this member, an"
            + " empty dataDirectory, and a cluster.name that the old cluster did not have."
      })
  private Path config = Path.of("node.yaml");

  @Option(
      names = "--by",
      paramLabel = "NAME",
      description = "Who does this, for the audit record. Default: the user of this machine.")
  private String person = System.getProperty("user.name", "");

  @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for the audit record.")
  private String reason = "";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec = CommandSpec.create();

  /** Does what a command is for. */
  @FunctionalInterface
  interface Work {
    void with(NodeConfig config) throws IOException;
  }

  /** Works, and says on one line for each cause why that cannot be done. */
  int run(Work work) {
    try {
      work.with(ConfigReader.read(config, System.getenv()));
      return 0;
    } catch (ConfigException | BackupException e) {
      say("error: " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      LoggerFactory.getLogger(SuccessionOptions.class).debug("the new cluster did not begin", e);
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        say("error: " + cause.getMessage());
      }
    }
    return WRONG;
  }

  /** For the audit record: what the command knows, and who did it and why. */
  List<Detail> details(Detail... known) {
    List<Detail> details = new ArrayList<>(List.of(known));
    Stream.of(new Detail("by", cut(person)), new Detail("reason", cut(reason)))
        .filter(detail -> !detail.value().isEmpty())
        .forEach(details::add);
    return details;
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT));
  }

  void begun(String clusterId) {
    say("cluster " + clusterId + " is ready; start it with");
    say("  quorumkeep server --config " + config);
  }

  void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
