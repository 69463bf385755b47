// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.util.FieldMaskUtil;
import com.google.protobuf.util.Timestamps;
import io.grpc.Status.Code;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.client.fake.FakeErrors;
import io.quorumkeep.client.fake.FakeNode;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CancelDestructionResponse;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetNamespacePolicyResponse;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.ScheduleDestructionResponse;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.UpdateKeyResponse;
import io.quorumkeep.v1.ValidateChangesResponse;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyMacResponse;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Lets a fake cluster keep keys. Material is text, and a MAC is valid if it is that text. */
final class FakeKeys {
  final Map<String, Key> keys = new ConcurrentHashMap<>();

  /** By the name of the version; empty if it was not imported. */
  final Map<String, ByteString> material = new ConcurrentHashMap<>();

  /** How many version numbers a restore makes each key skip. */
  volatile int skipped;

  private final FakeCluster cluster;

  FakeKeys(FakeCluster cluster) {
    this.cluster = cluster;
    serve();
  }

  /** Replaces whatever a test has made the cluster answer. */
  void serve() {
    FakeNode node = cluster.node(0);
    node.answer("GetNamespacePolicy", GetNamespacePolicyResponse.getDefaultInstance());
    node.answer(
        "GetPublicKey",
        GetPublicKeyResponse.newBuilder().setPublicKey(ByteString.copyFromUtf8("DER")).build());
    validateAs(ChangeValidation.getDefaultInstance());
    on("GetKey", GetKeyRequest.class, this::get);
    on("CreateKey", CreateKeyRequest.class, this::create);
    on(
        "RotateKey",
        RotateKeyRequest.class,
        request ->
            RotateKeyResponse.newBuilder()
                .setKey(rotate(request.getName(), request.getSealedMaterial()))
                .build());
    on("UpdateKey", UpdateKeyRequest.class, this::update);
    on("ImportMaterial", ImportMaterialRequest.class, FakeKeys::seal);
    on("VerifyMac", VerifyMacRequest.class, this::verify);
    on(
        "ScheduleDestruction",
        ScheduleDestructionRequest.class,
        request ->
            ScheduleDestructionResponse.newBuilder()
                .setKey(
                    edit(
                        request.getName(),
                        key -> key.setScheduledDestructionTime(Timestamps.EPOCH)))
                .build());
    on(
        "CancelDestruction",
        CancelDestructionRequest.class,
        request ->
            CancelDestructionResponse.newBuilder()
                .setKey(edit(request.getName(), Key.Builder::clearScheduledDestructionTime))
                .build());
  }

  Key named(String name) {
    return Objects.requireNonNull(keys.get(name));
  }

  void validateAs(ChangeValidation result) {
    cluster
        .node(0)
        .answer("ValidateChanges", ValidateChangesResponse.newBuilder().addResults(result).build());
  }

  private <Q> void on(String method, Class<Q> type, Function<Q, Message> handler) {
    cluster.onAll(method, request -> Optional.of(handler.apply(type.cast(request))));
  }

  private Message get(GetKeyRequest request) {
    Key key = keys.get(request.getName().replaceFirst("/versions/.*", ""));
    if (key == null
        || !(key.getName().equals(request.getName()) || material.containsKey(request.getName()))) {
      throw FakeErrors.of(
          Code.NOT_FOUND, key == null ? "KEY_NOT_FOUND" : "KEY_VERSION_NOT_FOUND", "none");
    }
    boolean imported = !material.getOrDefault(request.getName(), ByteString.EMPTY).isEmpty();
    GetKeyResponse.Builder found =
        GetKeyResponse.newBuilder()
            .setKey(key)
            .setVersion(
                KeyVersion.newBuilder().setState(KeyState.KEY_STATE_ACTIVE).setImported(imported));
    return (skipped == 0 ? found : found.setNextVersion(key.getCurrentVersion() + 1 + skipped))
        .build();
  }

  private Message create(CreateKeyRequest request) {
    String name = request.getParent() + "/keys/" + request.getKeyId();
    keys.put(
        name,
        Key.newBuilder()
            .setName(name)
            .setState(KeyState.KEY_STATE_ACTIVE)
            .setAlgorithm(request.getAlgorithm())
            .addAllUsages(request.getUsagesList())
            .setTraits(request.getTraits())
            .setExportable(request.getExportable())
            .putAllLabels(request.getLabelsMap())
            .setCurrentVersion(Math.max(0, request.getFirstVersion() - 1))
            .build());
    return CreateKeyResponse.newBuilder().setKey(rotate(name, request.getSealedMaterial())).build();
  }

  Key rotate(String name, ByteString sealed) {
    Key rotated = edit(name, key -> key.setCurrentVersion(key.getCurrentVersion() + 1));
    material.put(name + "/versions/" + rotated.getCurrentVersion(), sealed);
    return rotated;
  }

  private Message update(UpdateKeyRequest request) {
    var replacing =
        new FieldMaskUtil.MergeOptions()
            .setReplaceMessageFields(true)
            .setReplaceRepeatedFields(true);
    Key key =
        edit(
            request.getKey().getName(),
            old -> FieldMaskUtil.merge(request.getUpdateMask(), request.getKey(), old, replacing));
    return UpdateKeyResponse.newBuilder().setKey(key).build();
  }

  private Key edit(String name, Consumer<Key.Builder> change) {
    Key.Builder key = named(name).toBuilder();
    change.accept(key);
    keys.put(name, key.build());
    return key.build();
  }

  private static Message seal(ImportMaterialRequest request) {
    ByteString text = ByteString.copyFromUtf8(request.getWrappedMaterial().toStringUtf8().strip());
    return ImportMaterialResponse.newBuilder().setSealedMaterial(text).setFingerprint(text).build();
  }

  private Message verify(VerifyMacRequest request) {
    if (!request.getMac().equals(material.get(request.getName()))) {
      throw FakeErrors.of(Code.INVALID_ARGUMENT, "INPUT_REFUSED", "forged");
    }
    return VerifyMacResponse.getDefaultInstance();
  }
}
