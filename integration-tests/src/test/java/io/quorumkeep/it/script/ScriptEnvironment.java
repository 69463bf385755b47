// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.script;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.BadRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.it.script.Script.Answer;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import io.quorumkeep.tls.KeyExchange;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.AuditServiceGrpc;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node whose clock stands still, and the people who talk to it over mutual TLS. */
final class ScriptEnvironment implements AutoCloseable {
  private static final Pattern PERSON = Pattern.compile("([a-z/]+): (.*)");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
  private static final Pattern REASON = Pattern.compile("(?m)^why: +([A-Z_]+) ");
  private static final Pattern READ = Pattern.compile("(GET|LIST|READ)_.*");

  private final SingleNode node = SingleNode.standingAt(Instant.parse("2030-01-01T00:00:00Z"));
  private final ApiFixture api = ApiFixture.of(node);
  private final Path home;

  ScriptEnvironment(Path home) {
    this.home = home;
    node.reportHealth(Instant.parse("2040-01-01T00:00:00Z"));
  }

  Answer run(String line) {
    Matcher person = PERSON.matcher(line);
    try {
      return person.matches() ? run(person.group(1), person.group(2)) : run("admin", line);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + line, e);
    }
  }

  private Answer run(String person, String command) throws IOException {
    String[] words = command.split(" ", 3);
    return switch (words[0]) {
      case "advance" -> {
        node.pass(Duration.parse("P" + words[1]));
        yield new Answer("", "");
      }
      case "records" -> new Answer("", records(Integer.parseInt(words[1])));
      case "call" -> call(person, api.method(words[1]), words[2]);
      default -> commandLine(person, command);
    };
  }

  private Answer commandLine(String person, String command) throws IOException {
    List<String> words =
        WORD.matcher(command)
            .results()
            .map(word -> word.group(1) == null ? word.group() : word.group(1).replace("\\n", "\n"))
            .map(word -> word.startsWith("~/") ? home + word.substring(1) : word)
            .toList();
    InProcessCli run = InProcessCli.run(api.environment(person), home, words);
    Matcher reason = REASON.matcher(run.printed());
    String refusal = reason.find() ? reason.group(1) : "exit " + run.exitCode();
    return new Answer(run.exitCode() == 0 ? "" : refusal, run.printed().replace(home + "/", "~/"));
  }

  private <Q, A> Answer call(String person, MethodDescriptor<Q, A> method, String json)
      throws IOException {
    Message.Builder request =
        ((Message) method.parseRequest(InputStream.nullInputStream())).toBuilder();
    JsonFormat.parser().merge(json, request);
    try {
      A answer =
          ClientCalls.blockingUnaryCall(
              api.client(person),
              method,
              CallOptions.DEFAULT,
              method.parseRequest(request.build().toByteString().newInput()));
      return new Answer("", JsonFormat.printer().print((Message) answer));
    } catch (StatusRuntimeException e) {
      ApiFixture.Refusal refusal = ApiFixture.refusal(e);
      String field =
          refusal.has(BadRequest.class)
              ? " " + refusal.detail(BadRequest.class).getFieldViolations(0).getField()
              : "";
      return new Answer(
          refusal.reason() + field, refusal.code() + ": " + refusal.status().getMessage());
    }
  }

  private String records(int count) {
    ListAuditRecordsRequest all = ListAuditRecordsRequest.newBuilder().setPageSize(1_000).build();
    List<AuditRecord> changes =
        AuditServiceGrpc.newBlockingStub(api.client("admin"))
            .listAuditRecords(all)
            .getRecordsList()
            .stream()
            .filter(record -> !READ.matcher(record.getOperation()).matches())
            .toList();
    List<String> lines = new ArrayList<>();
    for (AuditRecord record : changes.subList(changes.size() - count, changes.size())) {
      lines.add(record.getOperation() + " " + record.getResource() + " " + record.getReason());
      record.getDetailsList().stream()
          .filter(each -> !each.getName().equals(KeyExchange.DETAIL))
          .forEach(each -> lines.add("  " + each.getName() + "=" + each.getValue()));
    }
    return String.join("\n", lines);
  }

  /** Whatever a script did, its events must give the state that the node has. */
  @Override
  public void close() {
    try (api) {
      var unused = EventReplay.check(node.store());
    }
  }
}
