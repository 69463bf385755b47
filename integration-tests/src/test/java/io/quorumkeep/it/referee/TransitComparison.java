// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumkeep.it.referee.TransitMount.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sends the requests of one key to Vault and to the cluster, and compares the responses.
 *
 * <p>Values that depend on key material must have the same form, and must repeat on both sides or
 * on neither. A request carries Vault's values, and the cluster gets its own in their place. If
 * both have the same material, they also get each other's, and deterministic values must be equal.
 */
final class TransitComparison {
  static final String STATUS = "status";

  private static final int MIGRATED_EVERY = 8;
  private static final Set<String> CHANGES = Set.of("create", "rotate", "config", "trim", "delete");
  private static final String SETTINGS =
      "data\\.(type|\\w+_version|derived|convergent_encryption|exportable|deletion_allowed)";
  private static final Set<String> OUTPUTS = Set.of("ciphertext", "signature", "hmac");
  private static final Set<String> NOT_COMPARED = Set.of("errors", "warnings");

  private final TransitMount vault;
  private final TransitMount cluster;
  private final long seed;
  private final TransitGenerator generator;
  private final Map<String, String> clusterValues = new HashMap<>();
  private final Map<String, String> vaultValues = new HashMap<>();
  private final Set<String> sentPlaintexts = new HashSet<>();
  private final Set<String> dataKeys = new HashSet<>();
  private final List<Mismatch> mismatches = new ArrayList<>();
  private JsonNode key = MissingNode.getInstance();
  private boolean hasSameMaterial;
  private boolean wasDeleted;
  private int requests;

  /**
   * A point in which the responses differ. Secrets appear only by their form.
   *
   * @param key as Vault described it last
   * @param field such as {@code data.keys.1}, or {@link #STATUS} also for an item of a batch
   */
  record Mismatch(
      long seed,
      JsonNode key,
      TransitRequest request,
      String field,
      Outcome vault,
      Outcome cluster) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "%s of %s: Vault has %s, the cluster %s%n  seed %s, %s%s key: %s",
          field,
          request.operation(),
          vault,
          cluster,
          seed,
          key.path("derived").asBoolean() ? "derived " : "",
          key.path("type").asText("no"),
          request);
    }
  }

  /**
   * One side of a mismatch.
   *
   * @param error the message of a refusal, or empty
   */
  record Outcome(String value, String error) {
    @Override
    public String toString() {
      return error.isEmpty() ? value : value + " (" + error + ")";
    }
  }

  TransitComparison(TransitMount vault, TransitMount cluster, long seed) {
    this.vault = vault;
    this.cluster = cluster;
    this.seed = seed;
    this.generator = new TransitGenerator(seed);
  }

  /** Whether the key of this seed is to come from Vault. */
  boolean isMigrated() {
    return seed % MIGRATED_EVERY == 0;
  }

  /** Creates the key in Vault alone, with three versions. The caller migrates it. */
  void createInVault() {
    hasSameMaterial = true;
    for (TransitRequest request :
        List.of(
            generator.exportable(seed / MIGRATED_EVERY), generator.rotate(), generator.rotate())) {
      Response response = vault.send(request);
      if (!response.isSuccess()) {
        throw new IllegalStateException("Vault refuses " + request);
      }
      generator.observe(request, response.body().path("data"));
    }
  }

  String name() {
    return generator.name();
  }

  boolean isRsa() {
    return generator.isRsa();
  }

  int requests() {
    return requests;
  }

  /** Stops early if the keys differ, because all that follows would differ too. */
  List<Mismatch> run(int steps) {
    boolean isAlike = true;
    for (int i = 0; i < steps && isAlike; i++) {
      if (key.isMissingNode() && !wasDeleted) {
        isAlike = (hasSameMaterial || send(generator.first())) && send(generator.read());
      } else {
        isAlike = send(generator.next(!hasSameMaterial));
      }
    }
    return mismatches;
  }

  /** Returns whether both sides still have the same key. */
  private boolean send(TransitRequest request) {
    requests++;
    TransitRequest translated = translated(request);
    // Each side has drawn its own data key, so the results are equal only if both get the same one.
    boolean isCrossed = hasSameMaterial && (generator.chance(60) || hasDataKey(request));
    boolean takesVaults = generator.chance(50);
    Response expected = vault.send(isCrossed && !takesVaults ? translated : request);
    Response actual = cluster.send(isCrossed && takesVaults ? request : translated);
    sentPlaintexts.addAll(request.body().findValuesAsText("plaintext"));
    JsonNode data = expected.body().path("data");
    if (request.operation().equals("datakey")) {
      dataKeys.addAll(data.findValuesAsText("ciphertext"));
    }
    boolean mayChange =
        CHANGES.contains(request.operation())
            || (key.isMissingNode() && request.operation().equals("encrypt"));
    if (data.has("latest_version")) {
      key = data;
    }
    int before = mismatches.size();
    compare(request, expected, actual);
    List<Mismatch> found = mismatches.subList(before, mismatches.size());
    boolean isEqual =
        found.stream().noneMatch(each -> each.field().matches("status|.*key_version"));
    if (isEqual || data.has("latest_version")) {
      generator.observe(request, data);
    }
    if (request.operation().equals("delete") && expected.isSuccess()) {
      key = MissingNode.getInstance();
      wasDeleted = true;
    }
    // Either side may create a missing key for an encryption that it then refuses.
    boolean isRefusedUpsert =
        key.isMissingNode() && request.operation().equals("encrypt") && !expected.isSuccess();
    if ((wasDeleted && mayChange && hasKey(vault))
        || (isRefusedUpsert && !wasDeleted && hasKey(vault) != hasKey(cluster))) {
      return false;
    }
    return (!mayChange || expected.isSuccess() == actual.isSuccess())
        && found.stream().noneMatch(each -> each.field().matches(SETTINGS));
  }

  private boolean hasKey(TransitMount mount) {
    return mount.send(generator.read()).isSuccess();
  }

  private boolean hasDataKey(TransitRequest request) {
    return request.body().findValuesAsText("ciphertext").stream().anyMatch(dataKeys::contains);
  }

  private TransitRequest translated(TransitRequest request) {
    ObjectNode body = request.body().deepCopy();
    for (String field : OUTPUTS) {
      for (JsonNode parent : body.findParents(field)) {
        String value = parent.get(field).asText();
        ((ObjectNode) parent).put(field, clusterValues.getOrDefault(value, value));
      }
    }
    return new TransitRequest(request.operation(), request.verb(), request.path(), body);
  }

  private void compare(TransitRequest request, Response expected, Response actual) {
    int before = mismatches.size();
    if (expected.body().hasNonNull("data") && actual.body().hasNonNull("data")) {
      compare(request, "", expected.body(), actual.body());
    }
    if (expected.status() != actual.status()) {
      // The mount type follows the status.
      mismatches
          .subList(before, mismatches.size())
          .removeIf(each -> each.field().equals("mount_type"));
    }
    boolean isExplained =
        mismatches.subList(before, mismatches.size()).stream()
            .anyMatch(each -> each.field().equals(STATUS));
    if (expected.status() != actual.status() && !isExplained) {
      report(request, STATUS, outcome(expected), outcome(actual));
    }
  }

  private static Outcome outcome(Response response) {
    List<String> errors = response.body().findValuesAsText("error");
    return new Outcome(
        Integer.toString(response.status()),
        response.body().path("errors").path(0).asText(String.join("; ", errors)).strip());
  }

  private void compare(TransitRequest request, String path, JsonNode expected, JsonNode actual) {
    if (path.endsWith("batch_results.N") && (expected.has("error") || actual.has("error"))) {
      if (expected.has("error") != actual.has("error")) {
        report(request, STATUS, item(expected), item(actual));
      } else {
        compare(request, path + ".reference", expected.path("reference"), actual.path("reference"));
      }
    } else if (expected.isObject() && actual.isObject()) {
      Set<String> fields = new TreeSet<>();
      expected.fieldNames().forEachRemaining(fields::add);
      actual.fieldNames().forEachRemaining(fields::add);
      fields.removeAll(NOT_COMPARED);
      for (String field : fields) {
        String inner = (path.isEmpty() ? "" : path + ".") + field.replaceAll("^\\d+$", "N");
        compare(request, inner, expected.path(field), actual.path(field));
      }
    } else if (request.operation().equals("list") && expected.isArray()) {
      compareText(request, path, "listed: " + isListed(expected), "listed: " + isListed(actual));
    } else if (expected.isArray() && expected.size() == actual.size()) {
      for (int i = 0; i < expected.size(); i++) {
        compare(request, path + ".N", expected.get(i), actual.get(i));
      }
    } else if (isOpaque(request, path, expected)) {
      compareOpaque(request, path, expected, actual);
    } else {
      compareText(request, path, shown(request, path, expected), shown(request, path, actual));
    }
  }

  private static Outcome item(JsonNode result) {
    return new Outcome(result.has("error") ? "400" : "200", result.path("error").asText());
  }

  private boolean isListed(JsonNode names) {
    for (JsonNode name : names) {
      if (name.asText().equals(generator.name())) {
        return true;
      }
    }
    return false;
  }

  private boolean isOpaque(TransitRequest request, String path, JsonNode expected) {
    return path.matches(".*\\.(ciphertext|signature|hmac|public_key|random_bytes)")
        || (path.endsWith(".plaintext") && !sentPlaintexts.contains(expected.asText()))
        || (request.operation().equals("export") && path.equals("data.keys.N"));
  }

  private void compareOpaque(
      TransitRequest request, String path, JsonNode expected, JsonNode actual) {
    String theirs = expected.asText();
    String ours = actual.asText();
    if (!form(path, expected).equals(form(path, actual))) {
      compareText(request, path, form(path, expected), form(path, actual));
      return;
    }
    if (theirs.isEmpty() || ours.isEmpty() || path.endsWith("random_bytes")) {
      return;
    }
    String paired = clusterValues.putIfAbsent(theirs, ours);
    String reverse = vaultValues.putIfAbsent(ours, theirs);
    if (hasSameMaterial && isDeterministic(request, path) && !theirs.equals(ours)) {
      compareText(request, path, "a value", "another value");
    } else if (paired != null && !paired.equals(ours) && !theirs.equals(ours)) {
      compareText(request, path, "a repeated value", "a new value");
    } else if (reverse != null && !reverse.equals(theirs) && !theirs.equals(ours)) {
      compareText(request, path, "a new value", "a repeated value");
    }
  }

  private boolean isDeterministic(TransitRequest request, String path) {
    String type = key.path("type").asText();
    return switch (path.substring(path.lastIndexOf('.') + 1)) {
      case "ciphertext" ->
          key.path("convergent_encryption").asBoolean() && !request.operation().equals("datakey");
      case "signature" ->
          type.equals("ed25519")
              || (type.startsWith("rsa")
                  && request.body().path("signature_algorithm").asText().equals("pkcs1v15"));
      case "plaintext" -> false;
      default -> true;
    };
  }

  /** The version or the PEM label, and the length where it is fixed. */
  private String form(String path, JsonNode value) {
    String text = value.asText();
    if (!value.isTextual()) {
      return value.getNodeType().toString();
    }
    if (text.startsWith("-----")) {
      return text.substring(0, text.indexOf('\n'))
          + (text.endsWith("\n") ? " with" : " without")
          + " a final line break";
    }
    boolean varies =
        (path.endsWith("ciphertext") && !hasSameMaterial)
            || (path.endsWith("signature") && key.path("type").asText().startsWith("ecdsa"));
    return text.substring(0, text.lastIndexOf(':') + 1)
        + (varies ? "…" : text.length() + " characters");
  }

  private static String shown(TransitRequest request, String path, JsonNode value) {
    boolean varies =
        path.matches("request_id|data\\.keys(\\.N(\\.creation_time)?)?")
            || (request.operation().equals("export") && value.isContainerNode());
    return varies || value.isMissingNode() ? value.getNodeType().toString() : value.toString();
  }

  private void compareText(TransitRequest request, String path, String expected, String actual) {
    if (!expected.equals(actual)) {
      report(request, path, new Outcome(expected, ""), new Outcome(actual, ""));
    }
  }

  private void report(TransitRequest request, String field, Outcome expected, Outcome actual) {
    mismatches.add(new Mismatch(seed, key, request, field, expected, actual));
  }
}
