// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.protobuf.ByteString;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.text.Base64Form;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.KeyVersion;
import io.quorumkeep.v1.VersionLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Describes a key as Vault does, with its latest versions and their public keys. */
final class TransitKeyDescription {
  /** Each version costs requests of its own. */
  private static final int MAX_VERSIONS = 32;

  private static final String CONTEXT = "context";

  private static final Set<String> NO_VERSION = Set.of("KEY_VERSION_NOT_FOUND");
  private static final Set<String> NOT_USABLE =
      Set.of(
          "KEY_STATE_FORBIDS", "OUTSIDE_CRYPTOPERIOD", "DESTRUCTION_SCHEDULED", "NOT_YET_OFF_SITE");

  private final TransitCall call;
  private final Key key;
  private final TransitKeyType type;
  private final ByteString context;
  private final int oldest;
  private final List<String> warnings = new ArrayList<>();

  private TransitKeyDescription(TransitCall call, Key key, ByteString context) {
    this.call = call;
    this.key = key;
    this.type = TransitKeyType.of(key.getAlgorithm());
    this.context = key.getTraits().getDerived() ? context : ByteString.EMPTY;
    this.oldest = Math.max(1, key.getVersionLimits().getMinProcessVersion());
  }

  /** With a context, a derived Ed25519 key shows its public keys. */
  static CompletableFuture<HttpApiResponse> read(TransitCall call) {
    VaultParameters.requireOnly(call.body(), Set.of(CONTEXT));
    Map<String, List<String>> query = call.http().query();
    List<String> contexts = query.getOrDefault(CONTEXT, List.of(""));
    if (!Set.of(CONTEXT).containsAll(query.keySet()) || contexts.size() > 1) {
      throw HttpRefusal.invalid("", "this path takes no query but one \"context\"");
    }
    ByteString context =
        VaultParameters.merge(call.body().get(CONTEXT), CONTEXT, contexts.get(0), "")
            .base64(Base64Form.STANDARD_LINES);
    return ifExists(call, key -> new TransitKeyDescription(call, key, context).describe());
  }

  /** Answers 404 for a key that is missing or deleted. */
  static CompletableFuture<HttpApiResponse> ifExists(
      TransitCall call, Function<Key, CompletableFuture<HttpApiResponse>> answer) {
    CompletableFuture<HttpApiResponse> missing =
        CompletableFuture.completedFuture(VaultResponses.nothingFound());
    return VaultResponses.recover(
        call.getKey(0)
            .thenCompose(
                found -> isDeleted(found.getKey()) ? missing : answer.apply(found.getKey())),
        Set.of(VaultResponses.KEY_NOT_FOUND),
        () -> missing);
  }

  /** Vault has no waiting period, so its clients expect a deleted key to be gone at once. */
  static boolean isDeleted(Key key) {
    return key.getState() == KeyState.KEY_STATE_DESTROYED || key.hasScheduledDestructionTime();
  }

  /**
   * The response to a change. If the key cannot be read it is 204: an error would make the client
   * repeat the change.
   */
  static CompletableFuture<HttpApiResponse> of(TransitCall call, Key key, String... warnings) {
    TransitKeyDescription description = new TransitKeyDescription(call, key, ByteString.EMPTY);
    description.warnings.addAll(List.of(warnings));
    return description
        .describe()
        .exceptionallyCompose(failure ->
            VaultResponses.reason(failure).isEmpty()
                ? CompletableFuture.failedFuture(failure)
                : CompletableFuture.completedFuture(VaultResponses.noContent()));
  }

  /** The oldest version that is not trimmed, or 0 if none is. Only unusable ones can be. */
  static CompletableFuture<Integer> minAvailable(TransitCall call, Key key) {
    return firstAvailable(call, 1, key.getVersionLimits().getMinProcessVersion())
        .thenApply(first -> first == 1 ? 0 : first);
  }

  private static CompletableFuture<Integer> firstAvailable(TransitCall call, int low, int high) {
    if (low >= high) {
      return CompletableFuture.completedFuture(low);
    }
    // Most keys were never trimmed.
    int probe = low == 1 ? 1 : (low + high) / 2;
    return find(call, probe)
        .thenCompose(found ->
            found.values().stream().anyMatch(each -> isAvailable(each.getVersion()))
                ? firstAvailable(call, low, probe)
                : firstAvailable(call, probe + 1, high));
  }

  private static boolean isAvailable(KeyVersion version) {
    return version.getState() != KeyState.KEY_STATE_DESTROYED
        && !version.hasScheduledDestructionTime();
  }

  private CompletableFuture<HttpApiResponse> describe() {
    return versionsFrom(key.getCurrentVersion(), new TreeMap<>())
        .thenCompose(
            found -> minAvailable(call, key).thenCompose(available -> describe(found, available)));
  }

  /** Reads versions downward: consecutive ones in parallel, then those before a restore's gap. */
  private CompletableFuture<SortedMap<Integer, GetKeyResponse>> versionsFrom(
      int newest, SortedMap<Integer, GetKeyResponse> known) {
    CompletableFuture<SortedMap<Integer, GetKeyResponse>> all =
        CompletableFuture.completedFuture(known);
    int count = Math.min(newest - oldest + 1, MAX_VERSIONS - known.size());
    for (int i = 0; i < count; i++) {
      all =
          all.thenCombine(
              find(call, newest - i),
              (found, more) -> {
                found.putAll(more);
                return found;
              });
    }
    return all.thenCompose(found -> {
      int next = before(found);
      return found.size() < MAX_VERSIONS && next >= oldest && next < newest
          ? versionsFrom(next, found)
          : CompletableFuture.completedFuture(found);
    });
  }

  /** The number of the version before these; 0 if there is none. */
  private static int before(SortedMap<Integer, GetKeyResponse> found) {
    return found.firstKey() - 1 - found.values().iterator().next().getSkippedVersions();
  }

  private static CompletableFuture<Map<Integer, GetKeyResponse>> find(
      TransitCall call, int number) {
    return VaultResponses.recover(
        call.getKey(number).thenApply(found -> Map.of(number, found)),
        NO_VERSION,
        () -> CompletableFuture.completedFuture(Map.of()));
  }

  private CompletableFuture<HttpApiResponse> describe(
      SortedMap<Integer, GetKeyResponse> found, int minAvailable) {
    if (before(found) >= oldest) {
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
    boolean isImported = found.values().stream().anyMatch(each -> each.getVersion().getImported());
    return versions.thenApply(all ->
        VaultResponses.transit(
            200,
            out ->
                attributes(
                    out.text("name", call.keyId())
                        .object("keys", all)
                        .number("min_available_version", minAvailable),
                    isImported),
            warnings));
  }

  private void attributes(JsonOutput out, boolean isImported) {
    List<KeyUsage> usages = key.getUsagesList();
    VersionLimits limits = key.getVersionLimits();
    out.text("type", type.name())
        .number("latest_version", key.getCurrentVersion())
        .number("min_decryption_version", oldest)
        .number(
            "min_encryption_version",
            limits.getOlderVersionsProtect()
                ? limits.getMinProtectVersion()
                : key.getCurrentVersion())
        .number("auto_rotate_period", key.getRotationPolicy().getPeriod().getSeconds())
        .flag("deletion_allowed", key.getDeletable())
        .flag("exportable", key.getExportable())
        .flag("allow_plaintext_backup", false)
        .flag("imported_key", isImported)
        .flag("derived", key.getTraits().getDerived())
        .flag(
            "supports_derivation",
            type.family() == TransitKeyType.Family.CIPHER
                || key.getAlgorithm() == KeyAlgorithm.KEY_ALGORITHM_ED25519)
        .flag("supports_encryption", usages.contains(KeyUsage.KEY_USAGE_ENCRYPT))
        .flag("supports_decryption", usages.contains(KeyUsage.KEY_USAGE_DECRYPT))
        .flag("supports_signing", usages.contains(KeyUsage.KEY_USAGE_SIGN));
    if (isImported) {
      out.flag("imported_key_allow_rotation", true);
    } else if (type.family() == TransitKeyType.Family.HMAC) {
      out.number("key_size", type.bytes());
    }
    if (key.getTraits().getDerived()) {
      out.text("kdf", "hkdf_sha256").flag("convergent_encryption", key.getTraits().getConvergent());
    }
    if (key.getTraits().getConvergent()) {
      // Vault's word for "as each version says".
      out.number("convergent_encryption_version", -1);
    }
  }

  private CompletableFuture<Consumer<JsonOutput>> version(String number, KeyVersion version) {
    long created = version.getCreateTime().getSeconds();
    if (version.getState() == KeyState.KEY_STATE_DESTROYED) {
      return none();
    }
    if (!type.isPair()) {
      return CompletableFuture.completedFuture(out -> out.number(number, created));
    }
    CompletableFuture<String> publicKey =
        key.getTraits().getDerived() && context.isEmpty()
            ? CompletableFuture.completedFuture("")
            : call.ask(
                GetPublicKeyRequest.newBuilder()
                    .setName(version.getName())
                    .setContext(context)
                    .build(),
                (GetPublicKeyResponse answer) -> type.publicKey(answer.getPublicKey()));
    CompletableFuture<Consumer<JsonOutput>> described =
        publicKey.thenApply(text -> {
          Map<String, String> fields = new TreeMap<>();
          fields.put("certificate_chain", "");
          fields.put("creation_time", Instant.ofEpochSecond(created).toString());
          fields.put("hybrid_public_key", "");
          fields.put("name", type.name().replace("ecdsa-p", "P-"));
          fields.put("public_key", text);
          return out -> out.texts(number, fields);
        });
    return VaultResponses.recover(described, NOT_USABLE, TransitKeyDescription::none);
  }

  private static CompletableFuture<Consumer<JsonOutput>> none() {
    return CompletableFuture.completedFuture(out -> {});
  }
}
