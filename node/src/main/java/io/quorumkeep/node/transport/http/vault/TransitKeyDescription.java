// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.KeyVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Describes a key as Vault does, with its latest versions and their public keys. */
final class TransitKeyDescription {
  /** Each version costs requests of its own. */
  private static final int MAX_VERSIONS = 32;

  private static final int ED25519_BYTES = 32;
  private static final Set<String> NOT_USABLE =
      Set.of(
          "KEY_STATE_FORBIDS", "OUTSIDE_CRYPTOPERIOD", "DESTRUCTION_SCHEDULED", "NOT_YET_OFF_SITE");

  private final TransitCall call;
  private final Key key;
  private final TransitKeyType type;

  private TransitKeyDescription(TransitCall call, Key key) {
    this.call = call;
    this.key = key;
    this.type = TransitKeyType.of(key.getAlgorithm());
  }

  static CompletableFuture<HttpApiResponse> read(TransitCall call, String key) {
    return VaultResponses.recover(
        get(call, call.keyName(key))
            .thenCompose(found -> new TransitKeyDescription(call, found.getKey()).describe(key)),
        Set.of(VaultResponses.KEY_NOT_FOUND),
        () -> CompletableFuture.completedFuture(VaultResponses.nothingFound()));
  }

  private static CompletableFuture<GetKeyResponse> get(TransitCall call, String name) {
    return call.ask(
        GetKeyRequest.newBuilder().setName(name).build(), (GetKeyResponse found) -> found);
  }

  private CompletableFuture<HttpApiResponse> describe(String name) {
    if (key.getState() == KeyState.KEY_STATE_DESTROYED) {
      return CompletableFuture.completedFuture(VaultResponses.nothingFound());
    }
    return versionsFrom(key.getCurrentVersion(), new TreeMap<>())
        .thenCompose(found -> describe(name, found));
  }

  /** Reads versions downward: consecutive ones in parallel, then those before a restore's gap. */
  private CompletableFuture<SortedMap<Integer, GetKeyResponse>> versionsFrom(
      int newest, SortedMap<Integer, GetKeyResponse> known) {
    CompletableFuture<SortedMap<Integer, GetKeyResponse>> all =
        CompletableFuture.completedFuture(known);
    int count = Math.min(newest, MAX_VERSIONS - known.size());
    for (int i = 0; i < count; i++) {
      all =
          all.thenCombine(
              find(newest - i),
              (found, more) -> {
                found.putAll(more);
                return found;
              });
    }
    return all.thenCompose(
        found -> {
          int skipped = found.values().iterator().next().getSkippedVersions();
          int next = found.firstKey() - 1 - skipped;
          return skipped > 0 && next < newest
              ? versionsFrom(next, found)
              : CompletableFuture.completedFuture(found);
        });
  }

  private CompletableFuture<Map<Integer, GetKeyResponse>> find(int number) {
    return VaultResponses.recover(
        get(call, key.getName() + "/versions/" + number).thenApply(found -> Map.of(number, found)),
        Set.of("KEY_VERSION_NOT_FOUND"),
        () -> CompletableFuture.completedFuture(Map.of()));
  }

  private CompletableFuture<HttpApiResponse> describe(
      String name, SortedMap<Integer, GetKeyResponse> found) {
    List<String> warnings = new ArrayList<>();
    if (found.firstKey() > 1) {
      warnings.add("only the latest " + MAX_VERSIONS + " versions are shown");
    }
    if (key.getState() != KeyState.KEY_STATE_ACTIVE) {
      warnings.add("the key is " + key.getState().name().replace("KEY_STATE_", ""));
    }
    CompletableFuture<Consumer<JsonOutput>> versions = none();
    for (Map.Entry<Integer, GetKeyResponse> each : found.entrySet()) {
      versions =
          versions.thenCombine(
              version(each.getKey().toString(), each.getValue().getVersion()), Consumer::andThen);
    }
    return versions.thenApply(
        all ->
            VaultResponses.envelope(
                200,
                "data",
                out -> attributes(out.text("name", name).object("keys", all)),
                warnings));
  }

  private void attributes(JsonOutput out) {
    List<KeyUsage> usages = key.getUsagesList();
    out.text("type", type.name())
        .number("latest_version", key.getCurrentVersion())
        .number("min_available_version", 0)
        .number("min_decryption_version", 1)
        .number("min_encryption_version", key.getCurrentVersion())
        .number("auto_rotate_period", key.getRotationPolicy().getPeriod().getSeconds())
        .flag("deletion_allowed", key.getDeletable())
        .flag("exportable", key.getExportable())
        .flag("allow_plaintext_backup", false)
        .flag("derived", false)
        .flag("supports_derivation", false)
        .flag("supports_encryption", usages.contains(KeyUsage.KEY_USAGE_ENCRYPT))
        .flag("supports_decryption", usages.contains(KeyUsage.KEY_USAGE_DECRYPT))
        .flag("supports_signing", usages.contains(KeyUsage.KEY_USAGE_SIGN));
  }

  private CompletableFuture<Consumer<JsonOutput>> version(String number, KeyVersion version) {
    long created = version.getCreateTime().getSeconds();
    if (version.getState() == KeyState.KEY_STATE_DESTROYED) {
      return none();
    }
    if (!type.isPair()) {
      return CompletableFuture.completedFuture(out -> out.number(number, created));
    }
    CompletableFuture<Consumer<JsonOutput>> withPublicKey =
        call.ask(
            GetPublicKeyRequest.newBuilder().setName(version.getName()).build(),
            (GetPublicKeyResponse answer) -> {
              Map<String, String> fields = new TreeMap<>();
              fields.put("creation_time", Instant.ofEpochSecond(created).toString());
              fields.put("name", type.name().replace("ecdsa-p", "P-"));
              fields.put("public_key", publicKey(answer.getPublicKey()));
              return out -> out.texts(number, fields);
            });
    return VaultResponses.recover(withPublicKey, NOT_USABLE, TransitKeyDescription::none);
  }

  private static CompletableFuture<Consumer<JsonOutput>> none() {
    return CompletableFuture.completedFuture(out -> {});
  }

  /** Vault gives the bare key of Ed25519, and PEM for all others. */
  private String publicKey(ByteString der) {
    if (key.getAlgorithm() == KeyAlgorithm.KEY_ALGORITHM_ED25519) {
      return Base64.getEncoder()
          .encodeToString(der.substring(der.size() - ED25519_BYTES).toByteArray());
    }
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der.toByteArray());
    return "-----BEGIN PUBLIC KEY-----\n" + lines + "\n-----END PUBLIC KEY-----\n";
  }
}
