// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import com.google.protobuf.Duration;
import com.google.protobuf.FieldMask;
import io.quorumkeep.http.JsonOutput;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.node.api.operations.ErrorCatalog;
import io.quorumkeep.node.domain.Label;
import io.quorumkeep.node.transport.http.HttpApiResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyOrBuilder;
import io.quorumkeep.v1.ListKeyEventsRequest;
import io.quorumkeep.v1.ListKeyEventsResponse;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The actions for what a key has beside its state: description, tags, rotation and policy. */
final class AttributeActions {
  private static final String KEY = "KeyId";
  private static final String PERIOD = "RotationPeriodInDays";
  private static final int MAX_ATTEMPTS = 4;
  private static final String DEFAULT_POLICY = "default";

  private AttributeActions() {}

  static void declare(KmsActions to) {
    to.add("UpdateKeyDescription", "KeyId Description", AttributeActions::setDescription);
    to.add("TagResource", "KeyId Tags", AttributeActions::tag);
    to.add("UntagResource", "KeyId TagKeys", AttributeActions::untag);
    to.add("ListResourceTags", "KeyId Limit Marker", AttributeActions::tags);
    to.add("EnableKeyRotation", "KeyId RotationPeriodInDays", AttributeActions::enableRotation);
    to.add("DisableKeyRotation", KEY, AttributeActions::disableRotation);
    to.add("GetKeyRotationStatus", KEY, AttributeActions::rotation);
    to.add("RotateKeyOnDemand", KEY, AttributeActions::rotate);
    to.add("ListKeyRotations", "KeyId Limit Marker", AttributeActions::rotations);
    to.add("GetKeyPolicy", "KeyId PolicyName", AttributeActions::policy);
    to.add("PutKeyPolicy", "KeyId PolicyName Policy", AttributeActions::putPolicy);
    to.add("ListKeyPolicies", "KeyId Limit Marker", AttributeActions::policies);
  }

  /** Tags as labels. */
  static Map<String, String> labels(JsonValue tags) {
    Map<String, String> labels = new TreeMap<>();
    for (JsonValue tag : tags.list()) {
      if (!Set.of("TagKey", "TagValue").containsAll(tag.fields().keySet())) {
        throw tags.refusal("must have only TagKey and TagValue in each tag");
      }
      try {
        Label label = new Label(tagKey(tag.get("TagKey")), tag.get("TagValue").text());
        if (labels.put(label.name(), label.value()) != null) {
          throw AwsError.TAG.because("two tags have the same TagKey: give each once");
        }
      } catch (IllegalArgumentException e) {
        throw AwsError.TAG.because("tags are labels here, and " + e.getMessage());
      }
    }
    if (labels.size() > Label.MAX_COUNT) {
      throw AwsError.TAG.because("a key may have at most " + Label.MAX_COUNT + " tags");
    }
    return labels;
  }

  private static String tagKey(JsonValue name) {
    if (name.text().toLowerCase(Locale.ROOT).startsWith("aws:")) {
      throw AwsError.TAG.because("tag keys that begin with aws: are reserved");
    }
    return name.text();
  }

  private static CompletableFuture<HttpApiResponse> setDescription(KmsCall call) {
    Key.Builder key =
        Key.newBuilder()
            .setName(call.key(KEY).resource())
            .setDescription(call.get("Description").text());
    return call.unlessPending(key.getName(), any -> {})
        .thenCompose(none -> call.read(update(key, "description"), KmsCall::done));
  }

  private static CompletableFuture<HttpApiResponse> tag(KmsCall call) {
    Map<String, String> labels = labels(required(call, "Tags"));
    return edit(call, "labels", key -> key.putAllLabels(labels), MAX_ATTEMPTS);
  }

  private static CompletableFuture<HttpApiResponse> untag(KmsCall call) {
    List<String> names =
        required(call, "TagKeys").list().stream().map(AttributeActions::tagKey).toList();
    return edit(call, "labels", key -> names.forEach(key::removeLabels), MAX_ATTEMPTS);
  }

  private static JsonValue required(KmsCall call, String name) {
    if (!call.get(name).isPresent()) {
      throw call.get(name).refusal("is required");
    }
    return call.get(name);
  }

  private static CompletableFuture<HttpApiResponse> tags(KmsCall call) {
    int size = call.pageSize(50);
    String from = call.get("Marker").text("");
    return show(
        call,
        (out, key) -> {
          List<Map.Entry<String, String>> left =
              new TreeMap<>(key.getLabelsMap())
                  .tailMap(from).entrySet().stream()
                      .filter(label -> !KeyPolicy.LABELS.contains(label.getKey()))
                      .toList();
          out.list(
              "Tags",
              left.subList(0, Math.min(size, left.size())),
              (tag, label) ->
                  tag.text("TagKey", label.getKey()).text("TagValue", label.getValue()));
          KmsCall.marker(out, left.size() > size ? left.get(size).getKey() : "");
        });
  }

  private static CompletableFuture<HttpApiResponse> enableRotation(KmsCall call) {
    long seconds = call.number(PERIOD, 90, 2_560, 365) * KeyActions.DAY;
    return edit(
        call,
        "rotation_policy",
        key -> {
          checkRotates(key);
          call.requireEnabled(key.build());
          key.getRotationPolicyBuilder().setPeriod(Duration.newBuilder().setSeconds(seconds));
        },
        MAX_ATTEMPTS);
  }

  private static CompletableFuture<HttpApiResponse> disableRotation(KmsCall call) {
    return edit(
        call,
        "rotation_policy",
        key -> {
          call.requireEnabled(key.build());
          key.getRotationPolicyBuilder().clearPeriod();
        },
        MAX_ATTEMPTS);
  }

  private static CompletableFuture<HttpApiResponse> rotation(KmsCall call) {
    return show(
        call,
        (out, key) -> {
          boolean rotates = key.getRotationPolicy().hasPeriod();
          out.text(KEY, call.arn(key.getName())).flag("KeyRotationEnabled", rotates);
          if (rotates) {
            long seconds = key.getRotationPolicy().getPeriod().getSeconds();
            out.number(PERIOD, (seconds + KeyActions.DAY - 1) / KeyActions.DAY);
          }
          if (key.hasNextRotationTime()) {
            out.number("NextRotationDate", key.getNextRotationTime().getSeconds());
          }
        });
  }

  private static CompletableFuture<HttpApiResponse> rotate(KmsCall call) {
    KmsKeyIdentifier name = call.key(KEY);
    return call.readKey(name.resource())
        .thenCompose(key -> {
          call.requireEnabled(key);
          checkRotates(key);
          return call.use(
              key.getName(),
              RotateKeyRequest.newBuilder().setName(key.getName()),
              AwsError.VALIDATION,
              (out, answer) -> out.text(KEY, name.in(call.region())));
        });
  }

  /** This protocol names no versions, so only a ciphertext finds its own after a rotation. */
  private static void checkRotates(KeyOrBuilder key) {
    if (key.getTraits().getExternal()) {
      throw AwsError.UNSUPPORTED_OPERATION.because(
          "imported material cannot be rotated; import into a new key and update the alias");
    }
    if (AwsKeySpec.of(key.getAlgorithm()) != AwsKeySpec.SYMMETRIC_DEFAULT
        || AwsKeyUsage.of(key.getUsagesList()) != AwsKeyUsage.ENCRYPT_DECRYPT) {
      throw AwsError.UNSUPPORTED_OPERATION.because(
          "only symmetric encryption keys can be rotated; create a new key and update the alias");
    }
  }

  private static CompletableFuture<HttpApiResponse> rotations(KmsCall call) {
    KmsKeyIdentifier name = call.key(KEY);
    Slice slice = Slice.of(call, "", 100);
    return call.use(
        name.resource(),
        ListKeyEventsRequest.newBuilder()
            .setName(name.resource())
            .setPageSize(Slice.SCANNED)
            .setPageToken(slice.pageToken()),
        AwsError.VALIDATION,
        (JsonOutput out, ListKeyEventsResponse page) ->
            slice.write(
                out,
                "Rotations",
                page.getEventsList().stream()
                    .filter(event -> event.getType().equals("ROTATED"))
                    .filter(event ->
                        event.getDetailsList().stream()
                            .noneMatch(detail -> detail.getName().equals("imported_version")))
                    .toList(),
                page.getNextPageToken(),
                event -> String.format(Locale.ROOT, "%010d", event.getVersion()),
                (each, event) -> {
                  each.text(KEY, name.arn()).number("RotationDate", event.getTime().getSeconds());
                  // The principal is known as long as the audit record is kept.
                  if (!event.getPrincipal().isEmpty()) {
                    boolean isAsked = event.getPrincipal().startsWith("spiffe://");
                    each.text("RotationType", isAsked ? "ON_DEMAND" : "AUTOMATIC");
                  }
                }));
  }

  private static CompletableFuture<HttpApiResponse> policy(KmsCall call) {
    checkPolicyName(call);
    return show(
        call,
        (out, key) ->
            out.text("PolicyName", DEFAULT_POLICY)
                .text("Policy", KeyPolicy.of(key.getLabelsMap()).json(call)));
  }

  private static CompletableFuture<HttpApiResponse> putPolicy(KmsCall call) {
    checkPolicyName(call);
    var unused = required(call, "Policy");
    return edit(
        call,
        "labels",
        key -> {
          KeyPolicy.LABELS.forEach(key::removeLabels);
          key.putAllLabels(KeyPolicy.parse(call).labels());
        },
        MAX_ATTEMPTS);
  }

  private static CompletableFuture<HttpApiResponse> policies(KmsCall call) {
    return show(
        call, (out, key) -> KmsCall.marker(out.texts("PolicyNames", List.of(DEFAULT_POLICY)), ""));
  }

  private static void checkPolicyName(KmsCall call) {
    if (!call.get("PolicyName").text(DEFAULT_POLICY).equals(DEFAULT_POLICY)) {
      throw AwsError.NOT_FOUND.because("the only PolicyName is default");
    }
  }

  private static CompletableFuture<HttpApiResponse> show(
      KmsCall call, BiConsumer<JsonOutput, Key> fields) {
    return call.readKey(call.key(KEY).resource())
        .thenApply(key -> KmsCall.answer(200, out -> fields.accept(out, key)));
  }

  /** Reads the key, and changes one field if nobody has changed the key in between. */
  private static CompletableFuture<HttpApiResponse> edit(
      KmsCall call, String field, Consumer<Key.Builder> change, int attempts) {
    CompletableFuture<HttpApiResponse> edited =
        call.readKey(call.key(KEY).resource())
            .thenCompose(key -> {
              call.requireNotPending(key);
              Key.Builder changed = key.toBuilder();
              change.accept(changed);
              var descriptor = Key.getDescriptor().findFieldByName(field);
              Key.Builder only =
                  Key.newBuilder()
                      .setName(key.getName())
                      .setEtag(key.getEtag())
                      .setField(descriptor, changed.build().getField(descriptor));
              return call.read(update(only, field), KmsCall::done);
            });
    return attempts == 1
        ? edited
        : KmsCall.recover(
            edited, ErrorCatalog.ETAG_MISMATCH, late -> edit(call, field, change, attempts - 1));
  }

  private static UpdateKeyRequest.Builder update(Key.Builder key, String field) {
    return UpdateKeyRequest.newBuilder()
        .setKey(key)
        .setUpdateMask(FieldMask.newBuilder().addPaths(field));
  }
}
