// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import com.google.rpc.Status;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.MaterialText;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.BatchRetrieveKeysRequest;
import io.quorumkeep.v1.BatchRetrieveKeysResponse;
import io.quorumkeep.v1.ComputeRequest;
import io.quorumkeep.v1.ComputeResponse;
import io.quorumkeep.v1.ComputeResult;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RetrieveKeyResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The path export. Secrets are retrievals of versions, so the key must be exportable. */
final class TransitExport {
  private static final String ENCRYPTION = "encryption-key";
  private static final String SIGNING = "signing-key";
  private static final String HMAC = "hmac-key";
  private static final String PUBLIC = "public-key";

  /** What one batch retrieves. */
  private static final int MAX_VERSIONS = 256;

  private final TransitCall call;
  private final Key key;
  private final TransitKeyType type;
  private final String part;

  private TransitExport(TransitCall call, Key key, String part) {
    this.call = call;
    this.key = key;
    this.type = TransitKeyType.of(key.getAlgorithm());
    this.part = part;
  }

  /**
   * Answers a call.
   *
   * @param version a number, "latest", or empty for all versions that may be used
   */
  static CompletableFuture<HttpApiResponse> answer(TransitCall call, String part, String version) {
    VaultParameters.requireOnly(call.body(), Set.of());
    VaultParameters.oneOf(JsonValue.of("the export type", part), ENCRYPTION, SIGNING, HMAC, PUBLIC);
    return TransitKeyDescription.ifExists(
        call, key -> new TransitExport(call, key, part).export(version));
  }

  private CompletableFuture<HttpApiResponse> export(String version) {
    requirePart();
    return (version.isEmpty()
            ? allNumbers()
            : CompletableFuture.completedFuture(List.of(number(version))))
        .thenCompose(this::exportVersions);
  }

  private CompletableFuture<HttpApiResponse> exportVersions(List<Integer> numbers) {
    if (part.equals(PUBLIC)) {
      ComputeRequest.Builder request = ComputeRequest.newBuilder();
      numbers.forEach(number ->
          request.addItemsBuilder().getGetPublicKeyBuilder().setName(call.versionName(number)));
      return call.ask(
          request.build(),
          (ComputeResponse answer) ->
              response(
                  numbers,
                  answer.getResultsList().stream().map(ComputeResult::getError).toList(),
                  index ->
                      type.publicKey(answer.getResults(index).getGetPublicKey().getPublicKey())
                          .getBytes(StandardCharsets.US_ASCII)));
    }
    boolean isMacSecret = part.equals(HMAC) && key.getTraits().getMacSecret();
    BatchRetrieveKeysRequest.Builder request = BatchRetrieveKeysRequest.newBuilder();
    numbers.forEach(number ->
        request.addRequestsBuilder().setName(call.versionName(number)).setMacSecret(isMacSecret));
    return call.ask(
        request.build(),
        (BatchRetrieveKeysResponse answer) ->
            response(
                numbers,
                answer.getResultsList().stream().map(RetrieveKeyResult::getError).toList(),
                index ->
                    MaterialText.of(
                        answer.getResults(index).getKey().getMaterial(),
                        type.isPair() && !isMacSecret)));
  }

  private void requirePart() {
    List<KeyUsage> usages = key.getUsagesList();
    boolean has =
        switch (part) {
          case ENCRYPTION -> usages.contains(KeyUsage.KEY_USAGE_DECRYPT);
          case SIGNING -> usages.contains(KeyUsage.KEY_USAGE_SIGN);
          case HMAC ->
              key.getTraits().getMacSecret() || type.family() == TransitKeyType.Family.HMAC;
          default -> type.isPair();
        };
    if (!has) {
      throw HttpRefusal.invalid("", "this key has no " + part + " to export");
    }
    if (part.equals(PUBLIC) && key.getTraits().getDerived()) {
      throw HttpRefusal.invalid(
          "", "a derived key has a public key for each context: read the key with one");
    }
  }

  private int number(String version) {
    int latest = key.getCurrentVersion();
    JsonValue asked = JsonValue.of("the version", version.replaceFirst("^v", ""));
    long number = version.equals("latest") ? latest : asked.number(0);
    if (number < 1 || number > latest) {
      throw asked.refusal("must be \"latest\", or from 1 to " + latest);
    }
    return (int) number;
  }

  private CompletableFuture<List<Integer>> allNumbers() {
    return numbersUpTo(key.getCurrentVersion(), List.of());
  }

  /** Steps down over the numbers that a restore or import skipped, until the rest fit a batch. */
  private CompletableFuture<List<Integer>> numbersUpTo(int newest, List<Integer> later) {
    int oldest = Math.max(1, key.getVersionLimits().getMinProcessVersion());
    if (later.size() + Math.max(0, newest - oldest + 1) <= MAX_VERSIONS) {
      return CompletableFuture.completedFuture(
          Stream.concat(IntStream.rangeClosed(oldest, newest).boxed(), later.stream()).toList());
    }
    if (later.size() == MAX_VERSIONS) {
      throw HttpRefusal.invalid(
          "", "the key has more than " + MAX_VERSIONS + " versions: export one version at a time");
    }
    return call.getKey(newest)
        .thenCompose(found ->
            numbersUpTo(
                newest - 1 - found.getSkippedVersions(),
                Stream.concat(Stream.of(newest), later.stream()).toList()));
  }

  /** Vault exports the PEM of ECDSA keys, and only that, without its final line break. */
  private boolean dropsLineBreak() {
    return type.family() == TransitKeyType.Family.ECDSA && !part.equals(HMAC);
  }

  /**
   * A number that no version has is left out. Any other error fails the call, so that no export is
   * incomplete.
   */
  private HttpApiResponse response(
      List<Integer> numbers, List<Status> errors, IntFunction<byte[]> textAt) {
    for (Status error : errors) {
      boolean isGap =
          numbers.size() > 1 && VaultResponses.reason(error).equals("KEY_VERSION_NOT_FOUND");
      if (error.getCode() != 0 && !isGap) {
        throw new HttpRefusal(error);
      }
    }
    Consumer<JsonOutput> keys =
        out -> {
          for (int i = 0; i < numbers.size(); i++) {
            if (errors.get(i).getCode() == 0) {
              byte[] text = textAt.apply(i);
              byte[] shown = Arrays.copyOf(text, text.length - (dropsLineBreak() ? 1 : 0));
              out.utf8(numbers.get(i).toString(), shown);
              Arrays.fill(shown, (byte) 0);
              Arrays.fill(text, (byte) 0);
            }
          }
        };
    return VaultResponses.transit(
        out -> out.text("name", call.keyId()).text("type", type.name()).object("keys", keys));
  }
}
