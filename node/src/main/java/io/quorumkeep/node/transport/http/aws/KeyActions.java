// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.Duration;
import com.google.protobuf.Message;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CancelDestructionResponse;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyDates;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.ReactivateKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.ScheduleDestructionResponse;
import io.quorumkeep.v1.SuspendKeyRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The actions that make, show and end keys. */
final class KeyActions {
  static final long DAY = 86_400;
  private static final String KEY = "KeyId";
  private static final String WINDOW = "PendingWindowInDays";

  private enum Origin {
    AWS_KMS,
    EXTERNAL
  }

  private KeyActions() {}

  static void declare(KmsActions to) {
    to.add(
        "CreateKey",
        "Description KeyUsage KeySpec CustomerMasterKeySpec Tags Policy Origin",
        KeyActions::create);
    to.add("DescribeKey", KEY, KeyActions::describe);
    to.add("ListKeys", "Limit Marker", KeyActions::list);
    to.add("GetKeyLastUsage", KEY, KeyActions::lastUsage);
    to.add("DisableKey", KEY, KeyActions::disable);
    to.add("EnableKey", KEY, KeyActions::enable);
    to.add("ScheduleKeyDeletion", "KeyId PendingWindowInDays", KeyActions::scheduleDeletion);
    to.add("CancelKeyDeletion", KEY, KeyActions::cancelDeletion);
  }

  /** As at AWS, the key never leaves and never expires. */
  private static CompletableFuture<HttpApiResponse> create(KmsCall call) {
    AwsKeySpec spec = spec(call);
    AwsKeyUsage usage =
        call.get("KeyUsage").isPresent()
            ? call.oneOf("KeyUsage", List.of(AwsKeyUsage.values()))
            : AwsKeyUsage.ENCRYPT_DECRYPT;
    if (spec.algorithms(spec.kind(), usage).isEmpty()) {
      throw AwsError.VALIDATION.because(
          "a key of " + spec + " does not support the KeyUsage " + usage);
    }
    // The id of the request names the key, so that each attempt asks for the same one.
    String id = call.requestId();
    CreateKeyRequest.Builder request =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/" + call.region())
            .setKeyId(id)
            .setAlgorithm(spec.kind())
            .addAllUsages(usage.usages())
            .setDescription(call.get("Description").text(""))
            .putAllLabels(AttributeActions.labels(call.get("Tags")))
            .putAllLabels(KeyPolicy.parse(call).labels())
            .setExportable(false)
            .setWithoutEnd(true);
    if (call.get("Origin").isPresent()
        && call.oneOf("Origin", List.of(Origin.values())) == Origin.EXTERNAL) {
      request.getTraitsBuilder().setExternal(true);
    }
    return call.ask(
        request,
        (JsonOutput out, CreateKeyResponse answer) -> metadata(out, answer.getKey(), call));
  }

  private static AwsKeySpec spec(KmsCall call) {
    JsonValue old = call.get("CustomerMasterKeySpec");
    JsonValue spec = call.get("KeySpec");
    if (old.isPresent() && spec.isPresent()) {
      throw old.refusal("is the old name of KeySpec: give only one of them");
    }
    return old.isPresent() || spec.isPresent()
        ? call.oneOf(
            old.isPresent() ? "CustomerMasterKeySpec" : "KeySpec", List.of(AwsKeySpec.values()))
        : AwsKeySpec.SYMMETRIC_DEFAULT;
  }

  private static CompletableFuture<HttpApiResponse> describe(KmsCall call) {
    return call.withKey(KEY, call::readKey)
        .thenApply(key -> KmsCall.answer(200, out -> metadata(out, key, call)));
  }

  private static void metadata(JsonOutput answer, Key key, KmsCall call) {
    KmsKeyIdentifier name = call.identify(key.getName());
    boolean isPending = key.hasScheduledDestructionTime();
    boolean isExternal = key.getTraits().getExternal();
    String state = state(key);
    answer.object(
        "KeyMetadata",
        out -> {
          out.text("AWSAccountId", call.account())
              .text(KEY, name.in(call.region()))
              .text("Arn", name.arn())
              .number("CreationDate", key.getCreateTime().getSeconds())
              .text("Description", key.getDescription())
              .flag("Enabled", state.equals("Enabled"))
              .text("KeyState", state)
              .text("Origin", (isExternal ? Origin.EXTERNAL : Origin.AWS_KMS).name())
              .text("KeyManager", "CUSTOMER")
              .flag("MultiRegion", false);
          if (isPending) {
            out.number("DeletionDate", key.getScheduledDestructionTime().getSeconds());
          }
          if (isExternal && !ImportActions.isPendingImport(key)) {
            out.text("ExpirationModel", "KEY_MATERIAL_DOES_NOT_EXPIRE");
          }
          AwsKeySpec.describe(out, key.getAlgorithm(), key.getUsagesList());
        });
  }

  private static String state(Key key) {
    if (key.hasScheduledDestructionTime()) {
      return "PendingDeletion";
    }
    if (ImportActions.isPendingImport(key)) {
      return "PendingImport";
    }
    return key.getState() == KeyState.KEY_STATE_ACTIVE ? "Enabled" : "Disabled";
  }

  private static CompletableFuture<HttpApiResponse> list(KmsCall call) {
    return call.ask(
        ListKeysRequest.newBuilder()
            .setParent("namespaces/" + call.region())
            .setFilter("state != DESTROYED")
            .setPageSize(call.pageSize(100))
            .setPageToken(call.get("Marker").text("")),
        (JsonOutput out, ListKeysResponse answer) -> {
          out.list(
              "Keys",
              answer.getKeysList().stream()
                  .filter(key -> !key.getTraits().getImportOnly())
                  .map(key -> call.identify(key.getName()))
                  .toList(),
              (each, name) -> each.text(KEY, name.id()).text("KeyArn", name.arn()));
          KmsCall.marker(out, answer.getNextPageToken());
        });
  }

  /** Only a list of keys tells of the uses of older versions too. */
  private static CompletableFuture<HttpApiResponse> lastUsage(KmsCall call) {
    KmsKeyIdentifier name = call.key(KEY);
    return call.ask(
        ListKeysRequest.newBuilder()
            .setParent(name.parent())
            .setFilter("state != DESTROYED AND name = \"" + name.id() + "\"")
            .setWithDates(true),
        (JsonOutput out, ListKeysResponse answer) -> {
          if (answer.getKeysCount() == 0) {
            throw name.notFound();
          }
          long created = answer.getKeys(0).getCreateTime().getSeconds();
          KeyDates dates = answer.getDates(0);
          out.text(KEY, name.in(call.region()))
              .number("KeyCreationDate", created)
              .number("TrackingStartDate", created);
          if (dates.hasLastUseTime()) {
            out.object(
                "KeyLastUsage",
                use -> use.number("Timestamp", dates.getLastUseTime().getSeconds()));
          }
        });
  }

  private static CompletableFuture<HttpApiResponse> disable(KmsCall call) {
    String key = call.key(KEY).resource();
    Message.Builder request = SuspendKeyRequest.newBuilder().setName(key);
    return call.unlessPending(key, call::requireMaterial)
        .thenCompose(none -> reach(call, key, request, KeyState.KEY_STATE_SUSPENDED));
  }

  private static CompletableFuture<HttpApiResponse> enable(KmsCall call) {
    String key = call.key(KEY).resource();
    Message.Builder request = ReactivateKeyRequest.newBuilder().setName(key);
    return call.unlessPending(key, call::requireMaterial)
        .thenCompose(none -> reach(call, key, request, KeyState.KEY_STATE_ACTIVE));
  }

  /** At AWS it is no error if the key is in that state already. */
  private static CompletableFuture<HttpApiResponse> reach(
      KmsCall call, String name, Message.Builder request, KeyState wanted) {
    return KmsCall.recover(
        call.read(request, KmsCall::done),
        ErrorCatalog.KEY_STATE_FORBIDS,
        refused ->
            KmsCall.recover(
                    call.readKey(name),
                    ErrorCatalog.PERMISSION_DENIED,
                    denied -> CompletableFuture.failedFuture(refused))
                .thenApply(key -> {
                  if (key.getState() != wanted) {
                    throw refused;
                  }
                  return KmsCall.done(key);
                }));
  }

  private static CompletableFuture<HttpApiResponse> scheduleDeletion(KmsCall call) {
    KmsKeyIdentifier name = call.key(KEY);
    int days = call.number(WINDOW, 7, 30, 30);
    return call.use(
        name.resource(),
        ScheduleDestructionRequest.newBuilder()
            .setName(name.resource())
            .setAfter(Duration.newBuilder().setSeconds(days * DAY)),
        AwsError.VALIDATION,
        (JsonOutput out, ScheduleDestructionResponse answer) ->
            out.text(KEY, name.arn())
                .text("KeyState", "PendingDeletion")
                .number(WINDOW, days)
                .number(
                    "DeletionDate", answer.getKey().getScheduledDestructionTime().getSeconds()));
  }

  /** As at AWS, the key is disabled afterward, provided that the caller may disable it. */
  private static CompletableFuture<HttpApiResponse> cancelDeletion(KmsCall call) {
    KmsKeyIdentifier name = call.key(KEY);
    HttpApiResponse done = KmsCall.answer(200, out -> out.text(KEY, name.arn()));
    CompletableFuture<Key> canceled =
        call.read(
            CancelDestructionRequest.newBuilder().setName(name.resource()),
            CancelDestructionResponse::getKey);
    return KmsCall.orNotFound(canceled, name)
        .thenCompose(key ->
            !state(key).equals("Enabled")
                ? CompletableFuture.completedFuture(done)
                : KmsCall.recover(
                    call.read(
                        SuspendKeyRequest.newBuilder().setName(key.getName()), suspended -> done),
                    ErrorCatalog.PERMISSION_DENIED,
                    denied -> CompletableFuture.completedFuture(done)));
  }
}
