// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.http.Routes;
import io.quorumkeep.v1.Grant;
import io.quorumkeep.v1.ListGrantsResponse;
import io.quorumkeep.v1.Permission;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Requests with the responses that a cluster gave, such as a ciphertext and what it decrypts to.
 * Later builds must give the same responses.
 *
 * <p>In a file, each line has the name of a method, a request and its response, both in base64.
 */
final class RecordedCalls {
  /** Each call has an audit record and a time of its own. */
  private static final List<String> OF_ONE_CALL = List.of("audit_sequence", "read_time");

  private static final String ADMIN = "grants/bootstrap-admin";

  private final QuorumkeepAdmin cluster;
  private final List<String> lines = new ArrayList<>();

  RecordedCalls(QuorumkeepAdmin cluster) {
    this.cluster = cluster;
  }

  /** Asks, and keeps question and answer. */
  <Q extends Message, A extends Message> A ask(MethodDescriptor<Q, A> method, Q request) {
    return ask(method, request, answer -> answer);
  }

  /** Keeps only the part of the answer that {@code lasting} returns. */
  <Q extends Message, A extends Message> A ask(
      MethodDescriptor<Q, A> method, Q request, UnaryOperator<A> lasting) {
    A answer = lasting.apply(cluster.call(method, request));
    Base64.Encoder text = Base64.getEncoder();
    lines.add(
        method.getFullMethodName()
            + " "
            + text.encodeToString(request.toByteArray())
            + " "
            + text.encodeToString(answer.toByteArray()));
    return answer;
  }

  void write(Path file) throws IOException {
    Files.write(file, lines);
  }

  /** Asks all questions of a file again; returns those that have another answer now. */
  static List<String> differences(Path file, QuorumkeepAdmin cluster) throws IOException {
    List<String> differences = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      String[] parts = line.split(" ", -1);
      MethodDescriptor<Message, Message> method = method(parts[0]);
      Message request = method.parseRequest(bytes(parts[1]));
      Message before = method.parseResponse(bytes(parts[2]));
      Message now = withoutNewPermissions(before, cluster.call(method, request));
      if (!holds(before, now)) {
        differences.add(parts[0] + " " + request + "\nwas " + before + "\nand is " + now);
      }
    }
    return differences;
  }

  /** When the feature level rises, also by a restore, the administrator gets its permissions. */
  private static Message withoutNewPermissions(Message before, Message now) {
    if (!(before instanceof ListGrantsResponse had) || !(now instanceof ListGrantsResponse has)) {
      return now;
    }
    List<Permission> known =
        had.getGrantsList().stream()
            .filter(grant -> grant.getName().equals(ADMIN))
            .flatMap(grant -> grant.getPermissionsList().stream())
            .toList();
    ListGrantsResponse.Builder seen = has.toBuilder();
    for (Grant.Builder grant : seen.getGrantsBuilderList()) {
      if (grant.getName().equals(ADMIN)) {
        List<Permission> kept =
            grant.getPermissionsList().stream().filter(known::contains).toList();
        grant.clearPermissions().addAllPermissions(kept);
      }
    }
    return seen.build();
  }

  @SuppressWarnings("unchecked") // A service has no other methods.
  private static MethodDescriptor<Message, Message> method(String name) {
    return Routes.SERVICES.stream()
        .flatMap(service -> service.getMethods().stream())
        .filter(method -> method.getFullMethodName().equals(name))
        .map(method -> (MethodDescriptor<Message, Message>) method)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("there is no method " + name + " any more"));
  }

  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(Base64.getDecoder().decode(text));
  }

  /** Whether all that was said before is said now. Later builds may say more. */
  private static boolean holds(Object before, Object now) {
    if (before instanceof Message message) {
      return message.getAllFields().entrySet().stream()
          .filter(field -> !OF_ONE_CALL.contains(field.getKey().getName()))
          .allMatch(field -> holds(field.getValue(), ((Message) now).getField(field.getKey())));
    }
    if (before instanceof List<?> items) {
      List<?> others = (List<?>) now;
      return items.size() == others.size()
          && IntStream.range(0, items.size()).allMatch(i -> holds(items.get(i), others.get(i)));
    }
    return before.equals(now);
  }
}
