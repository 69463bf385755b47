// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.audit;

import io.quorumkeep.client.audit.AuditTopic;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.text.SavedText;
import io.quorumkeep.v1.AuditRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The audit topic or files, as a source of commands. They need no cluster. */
public final class ExportedTrail {
  private ExportedTrail() {}

  public static CliCommand withFlags(CliCommand command) {
    return command
        .flag(
            "--file",
            "FILE",
            "JSON records, optionally gzipped, or - for standard input. May be repeated,"
                + " oldest file first.")
        .last(Flag::repeated)
        .flag("--bootstrap-servers", "HOST:PORT,…", "The Kafka bootstrap servers.")
        .flag("--topic", "TEXT", "The Kafka topic. Default: " + AuditTopic.DEFAULT_NAME + ".")
        .last(flag -> flag.defaultsTo(AuditTopic.DEFAULT_NAME))
        .flag(
            "--kafka-property",
            "NAME=VALUE",
            "A Kafka consumer property; may be repeated. Put secrets in a file instead.")
        .last(Flag::repeated)
        .flag("--kafka-config", "FILE", "A file of Kafka consumer properties.")
        .with(CheckpointCommands.CHECKPOINTS)
        .with(CheckpointCommands.trust());
  }

  static boolean isGiven(CommandContext invocation) {
    return invocation.has("--file") || invocation.has("--bootstrap-servers");
  }

  /** Whether a query reads it. Otherwise its other flags would have no effect, and are refused. */
  public static boolean isQueried(CommandContext invocation) {
    for (String flag :
        List.of("--topic", "--kafka-property", "--kafka-config", "--checkpoints", "--trust")) {
      if (invocation.has(flag) && !isGiven(invocation)) {
        throw new UsageException(flag + " needs --file or --bootstrap-servers");
      }
    }
    for (String flag : List.of("--topic", "--kafka-property", "--kafka-config")) {
      if (invocation.has(flag) && !invocation.has("--bootstrap-servers")) {
        throw new UsageException(flag + " cannot be combined with --file");
      }
    }
    return isGiven(invocation);
  }

  /**
   * Hands over the matching records of a period while it verifies them.
   *
   * @param until the first time that is too late; null for the end
   * @return whether they are intact, and cover the period
   */
  public static ExitCode read(
      CommandContext invocation,
      @Nullable Instant since,
      @Nullable Instant until,
      Predicate<AuditRecord> filter,
      Consumer<AuditRecord> reader)
      throws IOException {
    if (since != null && until != null && until.isBefore(since)) {
      throw new UsageException("--since is after --until");
    }
    TrailWindow window = new TrailWindow(since, until, filter, reader);
    AuditTrailVerification verification = new AuditTrailVerification(invocation, window);
    feed(invocation, verification, window.start());
    return verification.report(window);
  }

  static void feed(CommandContext invocation, AuditTrailVerification verification, Instant since)
      throws IOException {
    List<String> files = invocation.texts("--file");
    if (invocation.has("--bootstrap-servers")) {
      if (!files.isEmpty()) {
        throw new UsageException("--file or --bootstrap-servers, not both");
      }
      AuditTopic topic =
          new AuditTopic(invocation.text("--topic").orElseThrow(), consumerProperties(invocation));
      topic.seekBefore(since);
      verification.readTopic(topic);
    }
    for (int i = 0; i < files.size() && !verification.isDone(); i++) {
      verification.readFile(files.get(i));
    }
  }

  private static Map<String, String> consumerProperties(CommandContext invocation)
      throws IOException {
    Properties loaded = new Properties();
    for (String file : invocation.texts("--kafka-config")) {
      try (InputStream in = SavedText.open(invocation.inputs().open(file))) {
        loaded.load(in);
      }
    }
    loaded.load(new StringReader(String.join("\n", invocation.texts("--kafka-property"))));
    Map<String, String> properties = new HashMap<>();
    loaded.stringPropertyNames().forEach(name -> properties.put(name, loaded.getProperty(name)));
    properties.put("bootstrap.servers", invocation.text("--bootstrap-servers").orElseThrow());
    return properties;
  }
}
