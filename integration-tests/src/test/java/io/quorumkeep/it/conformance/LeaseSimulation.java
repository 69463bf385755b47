// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import static io.quorumkeep.it.conformance.Lines.bytes;
import static io.quorumkeep.it.conformance.Lines.line;
import static io.quorumkeep.it.conformance.Lines.list;
import static io.quorumkeep.it.conformance.Lines.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the commands of a {@link LeaseScript}, and responds to the driver as a cluster would. */
final class LeaseSimulation {
  private final Driver driver;
  private final Map<String, String> cluster =
      new HashMap<>(
          Map.of("checks", "CONFIRMED", "loads", "granted", "version", "1", "lease", "300000"));
  private final Set<Long> revoked = new HashSet<>();
  private final Map<String, Integer> sent = new TreeMap<>();
  private final Deque<ObjectNode> held = new ArrayDeque<>();
  private final List<CompletableFuture<JsonNode>> waiting = new ArrayList<>();
  private int dataKeys;
  private long leases;

  LeaseSimulation(Driver driver) {
    this.driver = driver;
    driver.run("simulate");
    driver.run("settle");
    var unusedOfLastScript = driver.takeRequests();
  }

  String run(List<String> words) {
    Map<String, String> options = new HashMap<>();
    words.stream()
        .filter(word -> word.contains("="))
        .map(word -> word.split("=", 2))
        .forEach(pair -> options.put(pair[0], pair[1]));
    List<Integer> numbers =
        words.stream().filter(word -> word.matches("[0-9]+")).map(Integer::valueOf).toList();
    switch (words.get(0)) {
      case "cluster" -> cluster.putAll(options);
      case "capacity" -> driver.run("simulate", "maxKeys", numbers.get(0));
      case "revoke" -> numbers.forEach(lease -> revoked.add((long) lease));
      case "pass" -> pass(numbers.get(0));
      case "pause" -> driver.run("jump", "ms", numbers.get(0));
      case "deliver" -> deliver(words.contains("backward") ? held::removeLast : held::removeFirst);
      case "fill" ->
          IntStream.range(0, numbers.get(0))
              .forEach(i -> call("Encrypt", Map.of("context", "c" + i)));
      default -> {
        return ask(words.get(0), numbers, options);
      }
    }
    return "";
  }

  private String ask(String command, List<Integer> numbers, Map<String, String> options) {
    int version = Integer.parseInt(options.getOrDefault("version", "1"));
    List<ObjectNode> stored =
        numbers.stream()
            .map(number ->
                line(
                    "data",
                    NumberedKeys.envelope(
                        NumberedKeys.encrypted(NumberedKeys.CARD, version, number))))
            .toList();
    return switch (command) {
      case "encrypt" -> call("Encrypt", options, "data", new byte[4]);
      case "decrypt" ->
          stored.size() == 1
              ? call("Decrypt", options, "data", stored.get(0).get("data"))
              : call("DecryptAll", options, "items", stored);
      case "reencrypt" -> call("ReEncryptAll", options, "items", stored);
      case "refresh" -> call("Refresh", options);
      case "count" -> call("Count", options);
      case "results" -> {
        String results =
            waiting.stream().map(LeaseSimulation::describe).collect(Collectors.joining(", "));
        waiting.removeIf(CompletableFuture::isDone);
        yield results;
      }
      case "loads", "checks" -> {
        List<String> kinds =
            sent.keySet().stream()
                .filter(each -> each.startsWith("[") == command.equals("checks"))
                .toList();
        yield kinds.isEmpty()
            ? "none"
            : kinds.stream()
                .map(each -> sent.remove(each) + " x " + each)
                .collect(Collectors.joining(", "));
      }
      default -> throw new IllegalArgumentException("there is no command " + command);
    };
  }

  private String call(String op, Map<String, String> options, Object... fields) {
    ObjectNode command = line(fields).put("op", "envelope" + op);
    command.setAll(
        line(
            "key",
            options.getOrDefault("key", "pay/card"),
            "context",
            options.getOrDefault("context", "").getBytes(UTF_8)));
    options.forEach((name, value) -> {
      if (name.startsWith("max")) {
        command.put(name, Long.parseLong(value));
      }
    });
    CompletableFuture<JsonNode> reply = driver.send(command);
    settle();
    if (!reply.isDone()) {
      waiting.add(reply);
    }
    return describe(reply);
  }

  private static String describe(CompletableFuture<JsonNode> call) {
    if (!call.isDone()) {
      return "waits";
    }
    JsonNode reply = call.join();
    byte[] envelope = bytes(reply.has("items") ? reply.path("items").path(0) : reply, "data");
    if (envelope.length > 0) {
      return "key " + NumberedKeys.numberOf(NumberedKeys.encryptedKeyOf(envelope));
    }
    return reply.has("count")
        ? text(reply, "count")
        : reply.path("name").asText(Lines.outcome(reply));
  }

  private void pass(int millis) {
    int left = millis;
    do {
      driver.run("advance", "ms", Math.min(left, 100));
      settle();
      left -= 100;
    } while (left > 0);
  }

  private void deliver(Supplier<ObjectNode> next) {
    for (int left = held.size(); left > 0; left--) {
      respond(next.get());
    }
    settle();
  }

  private void respond(ObjectNode response) {
    assertThat(Lines.outcome(driver.send(response).join())).isEqualTo("ok");
  }

  private void settle() {
    for (int round = 0; round < 100; round++) {
      driver.run("settle");
      List<JsonNode> requests = driver.takeRequests();
      if (requests.isEmpty()) {
        return;
      }
      requests.forEach(this::serve);
    }
    throw new AssertionError(driver + " keeps sending requests while the clock stands still");
  }

  private void serve(JsonNode request) {
    boolean isCheck = text(request, "method").equals("check");
    ObjectNode response = isCheck ? check(request) : load(request);
    response.put("op", "respond").set("request", request.get("request"));
    if (setting("hold").equals(isCheck ? "checks" : "loads")) {
      held.add(response);
    } else {
      respond(response);
    }
  }

  private ObjectNode check(JsonNode request) {
    List<Long> asked = list(request, "sequences").stream().map(JsonNode::asLong).toList();
    assertThat(asked)
        .isNotEmpty()
        .doesNotHaveDuplicates()
        .isSortedAccordingTo(Comparator.reverseOrder());
    sent.merge(
        (asked.size() > 9 ? "[" + asked.size() + " leases]" : asked.toString())
            + " within "
            + request.path("deadline").asLong(),
        1,
        Integer::sum);
    return setting("checks").equals("CONFIRMED")
        ? line(
            "outcome",
            "CONFIRMED",
            "valid",
            asked.stream().filter(lease -> !revoked.contains(lease)).toList(),
            "restoredClusterId",
            setting("restored"))
        : line("outcome", setting("checks"));
  }

  private ObjectNode load(JsonNode request) {
    String key = text(request, "key");
    String how = setting("loads");
    sent.merge(text(request, "method"), 1, Integer::sum);
    if (how.matches("[A-Z_]+")) {
      return line("error", line("code", how, "reason", how));
    }
    byte[] encrypted =
        text(request, "method").equals("decrypt")
            ? bytes(request, "encrypted")
            : NumberedKeys.encrypted(key, Integer.parseInt(setting("version")), ++dataKeys);
    byte[] material = NumberedKeys.material(NumberedKeys.numberOf(encrypted));
    return line(
        "name",
        key + "/versions/" + (how.equals("misnamed") ? 99 : NumberedKeys.versionOf(encrypted)),
        "material",
        how.equals("short") ? Arrays.copyOf(material, 16) : material,
        "encrypted",
        how.equals("headerless") ? new byte[80] : encrypted,
        "sequence",
        how.equals("shared") ? leases : ++leases,
        "lease",
        Math.min(request.path("lease").asLong(), Long.parseLong(setting("lease"))));
  }

  private String setting(String name) {
    return cluster.getOrDefault(name, "");
  }
}
