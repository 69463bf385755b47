// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.quorumkeep.log.v1.Batch;
import io.quorumkeep.log.v1.Command;
import io.quorumkeep.log.v1.DomainEvent;
import io.quorumkeep.log.v1.Entry;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.Rejection;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.credential.LoginToken;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.store.RowKind;
import io.quorumkeep.node.state.store.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the sample log of this build, with its own codec and state machine. The top of the
 * script explains its lines. A real cluster would need faults and months to write some of these
 * entries.
 */
final class LogScript {
  static final Path FILE = ReleasedState.ALL.resolve("log-script.txt");

  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  private final SampleLog log = new SampleLog();
  private final Set<String> stored = new HashSet<>();
  private final List<String> surprises = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();
  private SampleReplica replica = new SampleReplica(List.of());
  private List<SampleReplica.Row> backup = List.of();
  private Instant now = Instant.parse("2026-03-01T12:00:00Z");
  private long commands;

  /**
   * What the script has produced.
   *
   * @param stored what occurs in the log or in its state, by the names of {@link StoredSchema}
   * @param surprises the lines that had another outcome than they state
   */
  record Result(SampleLog log, Set<String> stored, List<String> surprises) {}

  private LogScript() {
    variables.put("LEVEL", Integer.toString(SampleReplica.RULES.highestLevel()));
  }

  static Result run() throws IOException {
    LogScript script = new LogScript();
    for (String line : Files.readString(FILE).replace("\n  ", " ").lines().toList()) {
      if (!line.isEmpty() && !line.startsWith("#")) {
        try {
          script.step(script.expand(line));
        } catch (IOException | RuntimeException e) {
          script.surprises.add(line + " => " + e);
        }
      }
    }
    for (SampleReplica.Row row : script.replica.rows()) {
      if (row.table() == Table.EVENTS) {
        script.stored.addAll(StoredSchema.namesIn(DomainEvent.parseFrom(row.value())));
      }
    }
    return new Result(script.log, script.stored, script.surprises);
  }

  private String expand(String line) {
    return VARIABLE
        .matcher(line)
        .replaceAll(name -> Matcher.quoteReplacement(variable(name.group(1))));
  }

  private String variable(String name) {
    return Objects.requireNonNull(variables.get(name), name + " is not defined");
  }

  private void step(String line) throws IOException {
    String[] words = line.split(" ", 3);
    switch (words[0]) {
      case "let" -> variables.put(words[1], words[2]);
      case "approve" -> approve(words[1], words[2]);
      case "repeat" -> {
        String[] range = words[1].split("-", 2);
        submit(words[2], Integer.parseInt(range[0]), Integer.parseInt(range[1]));
      }
      case "wait" -> now = now.plus(Duration.parse(words[1]));
      case "backup" -> backup = replica.rows();
      case "restore" -> {
        replica = replica.restore(backup, now);
        log.addState(replica.rows());
      }
      default -> submit(line);
    }
    for (SampleReplica.Row row : replica.rows()) {
      stored.add(StoredSchema.nameOf(Objects.requireNonNull(RowKind.of(row.table(), row.key()))));
    }
  }

  private void approve(String operation, String fields) throws IOException {
    String id = "p" + commands;
    String action = "action {operation: GUARDED_OPERATION_" + operation + " " + fields + "}";
    submit("admin CreateProposal proposal_id: '" + id + "' " + action);
    submit("approver ApproveProposal name: 'proposals/" + id + "' reason: 'agreed'");
    variables.put("PROPOSAL", "proposals/" + id);
  }

  private void submit(String line) throws IOException {
    submit(line, 1, 1);
  }

  private void submit(String line, int first, int last) throws IOException {
    String[] sides = line.split(" => ", 2);
    String[] words = sides[0].split(" ", 2);
    Batch.Builder batch =
        Batch.newBuilder()
            .setNode(SampleReplica.NODE)
            .setIncarnation(SampleReplica.INCARNATION)
            .setNumber(commands + 1)
            .setSettledBelow(commands);
    // The node's own barrier comes first, so that the batch has more than one caller.
    TextFormat.merge("origins {" + variable("node") + "} commands {advance_cursor {}}", batch);
    TextFormat.merge(variable(words[0]), batch.addOriginsBuilder());
    for (int i = first; i <= last; i++) {
      Command.Builder command = command(words[1].replace("%", Integer.toString(i)));
      batch.addCommands(command.setOrigin(1).setIdHigh(1).setIdLow(++commands));
    }
    ByteString encoded = LogCodec.encodeBatch(LogCodec.decodeBatch(batch.build().toByteString()));
    ByteString entry = LogCodec.encodeEntry(now, List.of(encoded));
    CommandOutcome outcome = replica.apply(entry).get(batch.getCommandsCount() - 1);
    log.addEntry(entry, replica.digest());
    stored.addAll(StoredSchema.namesIn(Entry.parseFrom(entry)));

    Rejection rejection = outcome.rejection();
    String expected = sides.length == 1 ? "" : sides[1];
    if (!expected.equals(rejection == null ? "" : rejection.reason().name())) {
      surprises.add(sides[0] + " => " + (rejection == null ? "allowed" : rejection));
    }
    if (outcome.sequence() > 0) {
      variables.put("RECORD", Long.toString(outcome.sequence()));
    }
    if (outcome.resource() instanceof LoginToken token) {
      variables.put("TOKEN", token.id());
    }
  }

  private Command.Builder command(String text) throws IOException {
    Command.Builder command = Command.newBuilder();
    String method = text.split(" ", 2)[0];
    Message empty = StoredSchema.OPERATIONS.get(method);
    if (empty == null) {
      TextFormat.merge(text, command);
      return command;
    }
    String[] parts = text.substring(method.length()).split(" \\| ", 2);
    Message.Builder request = empty.newBuilderForType();
    TextFormat.merge(parts[0], request);
    CommandBody.Request logged = ApiRequests.logged(request.build(), Settled.NOTHING);
    stored.addAll(StoredSchema.namesIn(empty.getParserForType().parseFrom(logged.message())));
    command
        .getRequestBuilder()
        .setOperation(logged.operation())
        .setMessage(ByteString.copyFrom(logged.message()));
    if (parts.length > 1) {
      TextFormat.merge(parts[1], command.getRequestBuilder().getSettledBuilder());
    }
    return command.setRequestHash(OperationRegistry.all().isRemembered(empty) ? 1 : 0);
  }
}
