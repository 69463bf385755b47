// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Generates the requests of one key's life: mostly valid ones, and some with one fault. */
final class TransitGenerator {
  private static final List<String> CIPHERS =
      List.of("aes256-gcm96", "aes128-gcm96", "chacha20-poly1305");
  private static final List<String> EXPORTABLE =
      List.of(
          "aes256-gcm96",
          "aes128-gcm96 derived",
          "aes256-gcm96 derived convergent_encryption",
          "chacha20-poly1305",
          "chacha20-poly1305 derived convergent_encryption",
          "hmac",
          "ed25519",
          "ed25519 derived",
          "ecdsa-p384",
          "rsa-2048");
  private static final List<String> OUTPUTS = List.of("ciphertext", "signature", "hmac");
  private static final List<String> SIGNING_OPTIONS =
      List.of(
          "hash_algorithm",
          "prehashed",
          "signature_algorithm",
          "marshaling_algorithm",
          "salt_length");

  private final SplittableRandom random;
  private final List<ObjectNode> outputs = new ArrayList<>();
  private String name;
  private String type = CIPHERS.get(0);
  private boolean isDerived;
  private int latest = 1;

  TransitGenerator(long seed) {
    random = new SplittableRandom(seed);
    name = (chance(2) ? "_" : pick("k", "Card", "a_b", "a.b", "a-B", "7-")) + seed;
  }

  String name() {
    return name;
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Learns from Vault's response what later requests can refer to. */
  void observe(TransitRequest request, JsonNode data) {
    if (data.has("latest_version")) {
      latest = data.get("latest_version").asInt();
      type = data.get("type").asText();
      isDerived = data.get("derived").asBoolean();
    }
    if (!data.has("batch_results")) {
      remember(request.body(), request.body(), data);
    }
    for (int i = 0; i < data.path("batch_results").size(); i++) {
      remember(
          request.body(),
          request.body().path("batch_input").path(i),
          data.get("batch_results").get(i));
    }
  }

  private void remember(JsonNode options, JsonNode item, JsonNode result) {
    for (String field : OUTPUTS) {
      if (!result.path(field).asText().isEmpty()) {
        ObjectNode output = object().put(field, result.get(field).asText());
        copy(item, output, List.of("context", "associated_data", "input"));
        copy(options, output, SIGNING_OPTIONS);
        if (options.has("algorithm")) {
          output.set("hash_algorithm", options.get("algorithm"));
        }
        outputs.add(output);
      }
    }
  }

  /** A request that creates the key, or one that finds it missing. */
  TransitRequest first() {
    if (chance(15)) {
      isDerived = chance(40);
      TransitRequest upsert = encrypt();
      maybe(40, upsert.body(), "type", pick(CIPHERS));
      maybe(isDerived ? 50 : 5, upsert.body(), "convergent_encryption", true);
      return upsert;
    }
    return chance(10) ? next(/* mayRotate= */ true) : create();
  }

  /** A valid request for a key that Vault can export. Consecutive numbers give each kind. */
  TransitRequest exportable(long number) {
    String[] words = EXPORTABLE.get(Math.floorMod(number, EXPORTABLE.size())).split(" ", -1);
    name = "migrated-" + number;
    ObjectNode body = object().put("type", words[0]).put("exportable", true);
    for (int i = 1; i < words.length; i++) {
      body.put(words[i], true);
    }
    return post(
        "create", "keys/" + name, words[0].equals("hmac") ? body.put("key_size", 40) : body);
  }

  boolean isRsa() {
    return type.startsWith("rsa");
  }

  private TransitRequest create() {
    String keyType =
        chance(40)
            ? pick(CIPHERS)
            : chance(3)
                ? "rsa-3072"
                : pick(
                    "hmac",
                    "ed25519",
                    "ed25519",
                    "ecdsa-p256",
                    "ecdsa-p384",
                    "ecdsa-p521",
                    "rsa-2048",
                    "rsa-2048");
    ObjectNode body = object();
    maybe(keyType.equals(CIPHERS.get(0)) ? 50 : 100, body, "type", keyType);
    maybe(keyType.equals("hmac") ? 90 : 2, body, "key_size", pick(32, 32, 48, 64, 28, 40, 512));
    boolean derives = CIPHERS.contains(keyType) || keyType.equals("ed25519");
    maybe(derives ? 45 : 4, body, "derived", true);
    maybe(body.has("derived") ? 40 : 3, body, "convergent_encryption", true);
    maybe(50, body, "exportable", chance(80));
    maybe(3, body, "allow_plaintext_backup", chance(50));
    maybe(20, body, "auto_rotate_period", period());
    return withFault(post("create", "keys/" + name, body));
  }

  TransitRequest next(boolean mayRotate) {
    int roll = random.nextInt(100);
    boolean signs = !CIPHERS.contains(type) && !type.equals("hmac");
    if (roll < 28) {
      return withFault(manage(mayRotate));
    }
    if (roll < 31) {
      return withFault(random());
    }
    if (roll < (type.equals("hmac") ? 90 : 43)) {
      return withFault(chance(50) ? hmac() : verify("hmac"));
    }
    if (signs == chance(95)) {
      return withFault(chance(45) ? sign() : verify("signature"));
    }
    return withFault(
        switch (random.nextInt(8)) {
          case 0, 1, 2 -> encrypt();
          case 3, 4, 5 -> open("decrypt");
          case 6 -> open("rewrap");
          default -> dataKey();
        });
  }

  private TransitRequest manage(boolean mayRotate) {
    return switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> mayRotate ? rotate() : read();
      case 4, 5, 6, 7 -> config();
      case 8, 9 ->
          post("trim", "keys/" + name + "/trim", object().put("min_available_version", version()));
      case 10, 11 -> export();
      case 12 -> new TransitRequest("list", pick("LIST", "GET"), "keys?list=true", object());
      case 13 ->
          chance(50) ? new TransitRequest("delete", "DELETE", "keys/" + name, object()) : create();
      default -> read();
    };
  }

  TransitRequest rotate() {
    return post("rotate", "keys/" + name + "/rotate", object());
  }

  TransitRequest read() {
    String query = chance(isDerived ? 50 : 5) ? "?context=" + context() : "";
    return new TransitRequest("read", "GET", "keys/" + name + query, object());
  }

  private TransitRequest config() {
    ObjectNode body = object();
    maybe(50, body, "min_decryption_version", version());
    maybe(50, body, "min_encryption_version", chance(50) ? latest : version());
    maybe(25, body, "deletion_allowed", chance(75));
    maybe(25, body, "exportable", chance(80));
    maybe(3, body, "allow_plaintext_backup", chance(50));
    maybe(20, body, "auto_rotate_period", period());
    return post("config", "keys/" + name + "/config", body);
  }

  private TransitRequest export() {
    String part = pick("encryption-key", "signing-key", "hmac-key", "public-key");
    String version = pick("", "", "/latest", "/" + version(), "/v" + version());
    return new TransitRequest("export", "GET", "export/" + part + "/" + name + version, object());
  }

  private TransitRequest encrypt() {
    return items(
        "encrypt", withVersion(object()), () -> withContext(object().put("plaintext", data()), 20));
  }

  private TransitRequest open(String operation) {
    ObjectNode options = operation.equals("rewrap") ? withVersion(object()) : object();
    return items(operation, options, () -> altered(output("ciphertext")));
  }

  private TransitRequest dataKey() {
    ObjectNode body = withContext(withVersion(object()), 0);
    maybe(50, body, "bits", pick(128, 256, 512, 512, 100));
    return post("datakey", "datakey/" + pick("plaintext", "wrapped") + "/" + name, body);
  }

  private TransitRequest sign() {
    ObjectNode options = withVersion(object());
    int bits = chance(50) ? 256 : pick(224, 384, 512);
    maybe(bits == 256 ? 30 : 100, options, "hash_algorithm", "sha2-" + bits);
    maybe(20, options, "prehashed", true);
    maybe(25, options, "marshaling_algorithm", pick("jws", "jws", "asn1"));
    maybe(isRsa() ? 50 : 5, options, "signature_algorithm", pick("pss", "pkcs1v15"));
    maybe(isRsa() ? 40 : 3, options, "salt_length", pick("auto", "hash", "20", "32", "64", "1000"));
    return items(
        "sign",
        options,
        () ->
            withContext(
                object()
                    .put(
                        "input", options.has("prehashed") && chance(90) ? bytes(bits / 8) : data()),
                0));
  }

  private TransitRequest hmac() {
    ObjectNode options = withVersion(object());
    maybe(40, options, "hash_algorithm", "sha2-" + pick(224, 256, 384, 512));
    TransitRequest request = items("hmac", options, () -> object().put("input", data()));
    JsonNode hash = options.get("hash_algorithm");
    if (hash == null) {
      return request;
    }
    // Vault takes the hash of an HMAC by an older name, or in the path.
    if (chance(50)) {
      options.set("algorithm", options.remove("hash_algorithm"));
      return request;
    }
    return post("hmac", request.path() + "/" + hash.asText(), options);
  }

  private TransitRequest verify(String field) {
    ObjectNode made = output(field);
    ObjectNode options = object();
    copy(made, options, SIGNING_OPTIONS);
    maybe(8, options, "hash_algorithm", "sha2-" + pick(256, 384));
    maybe(
        isRsa() && field.equals("signature") ? 30 : 0,
        options,
        "salt_length",
        pick("auto", "hash", "20"));
    return items(
        "verify",
        options,
        () -> altered(chance(70) ? made.deepCopy() : output(field)).without(SIGNING_OPTIONS));
  }

  private TransitRequest random() {
    ObjectNode body = object();
    maybe(40, body, "format", pick("hex", "base64"));
    maybe(10, body, "source", pick("platform", "all"));
    String path = pick("", "", "/16", "/platform", "/platform/48");
    maybe(path.matches(".*\\d") ? 0 : 70, body, "bytes", pick(1, 32, 100, 1024, 1025, 0));
    return post("random", "random" + path, body);
  }

  /** One item in the body, or a batch. */
  private TransitRequest items(String operation, ObjectNode body, Supplier<ObjectNode> item) {
    if (chance(25)) {
      ArrayNode batch = body.putArray("batch_input");
      for (int left = chance(3) ? 0 : 1 + random.nextInt(4); left > 0; left--) {
        ObjectNode next = item.get();
        maybe(30, next, "reference", "row " + left);
        maybe(operation.equals("encrypt") ? 10 : 0, next, "key_version", version());
        batch.add(next);
      }
      maybe(operation.endsWith("crypt") ? 20 : 0, body, "partial_failure_response_code", 207);
    } else {
      body.setAll(item.get());
    }
    return post(operation, operation + "/" + name, body);
  }

  /** An earlier output with the parameters that made it, or a forgery if there is none. */
  private ObjectNode output(String field) {
    List<ObjectNode> made = outputs.stream().filter(output -> output.has(field)).toList();
    if (!made.isEmpty() && chance(92)) {
      return pick(made).deepCopy();
    }
    ObjectNode forged = object().put(field, "vault:v" + version() + ":" + bytes(pick(3, 32, 64)));
    maybe(field.equals("ciphertext") ? 0 : 100, forged, "input", data());
    return field.equals("hmac") ? forged : withContext(forged, 0);
  }

  /** Sometimes changes what an output is bound to. */
  private ObjectNode altered(ObjectNode item) {
    String field = pick("context", "associated_data", "input");
    maybe(item.has(field) ? 30 : 0, item, field, bytes(32));
    return item;
  }

  private ObjectNode withVersion(ObjectNode body) {
    maybe(25, body, "key_version", version());
    return body;
  }

  private ObjectNode withContext(ObjectNode item, int percentWithAssociatedData) {
    maybe(isDerived ? 93 : 4, item, "context", context());
    maybe(percentWithAssociatedData, item, "associated_data", context());
    return item;
  }

  /** Sometimes drops a parameter, gives it a bad value, or adds one that is rarely seen. */
  private TransitRequest withFault(TransitRequest request) {
    if (!request.verb().equals("POST") || !chance(12)) {
      return request;
    }
    JsonNode item = request.body().path("batch_input").path(0);
    ObjectNode target = item instanceof ObjectNode first && chance(70) ? first : request.body();
    List<String> fields = new ArrayList<>();
    target.fieldNames().forEachRemaining(fields::add);
    if (!isDerived) {
      // Without the context, a mismatch would not show that the output was bound to one.
      fields.remove("context");
    }
    if (fields.isEmpty() || chance(25)) {
      switch (random.nextInt(4)) {
        case 0 -> target.put("nonce", bytes(12));
        case 1 -> target.put("hash_algorithm", pick("sha1", "sha3-256", noHash(request)));
        default -> target.put("colour", "red");
      }
    } else if (chance(25)) {
      target.remove(pick(fields));
    } else {
      String field = pick(fields);
      JsonNode value = target.get(field);
      Object asText = value.isTextual() ? "not valid!" : value.asText();
      maybe(
          100,
          target,
          field,
          this.<Object>pick("", "not valid!", value.isNumber() ? -1 : "?", asText));
    }
    return request;
  }

  /** Vault panics and closes the connection if it is to verify an HMAC with the hash "none". */
  private static String noHash(TransitRequest request) {
    return request.body().findValue("hmac") == null ? "none" : "sha1";
  }

  private Object period() {
    return this.<Object>pick("0", "1h", "720h", "30d", "1.5h", "90m", 7200, "10m", "soon");
  }

  /** Mostly one that exists. */
  private int version() {
    return chance(85) ? 1 + random.nextInt(latest) : pick(0, latest + 1);
  }

  /** Few values, so that they repeat. */
  private String context() {
    return pick("YWJj", "YWJj", "eHl6");
  }

  private String data() {
    return chance(60) ? pick("aGVsbG8=", "aGVsbG8=", "") : bytes(pick(1, 16, 100, 3000));
  }

  private String bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private void maybe(int percent, ObjectNode object, String field, Object value) {
    if (!chance(percent)) {
      return;
    }
    if (value instanceof Boolean flag) {
      object.put(field, flag);
    } else if (value instanceof Integer number) {
      object.put(field, number);
    } else {
      object.put(field, value.toString());
    }
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static void copy(JsonNode from, ObjectNode to, List<String> fields) {
    fields.stream().filter(from::has).forEach(field -> to.set(field, from.get(field)));
  }

  private static TransitRequest post(String operation, String path, ObjectNode body) {
    return new TransitRequest(operation, "POST", path, body);
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
