// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.api.ApiRequests;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.RevocationReason;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.FinalizeDestructionRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Generates retrievals of keys, and the changes in their life that need no approval. */
final class KeyRequests {
  private static final int EXTENSIONS_SINCE = 16;
  private static final WrappedMaterial NO_MATERIAL = new WrappedMaterial(1, new byte[1]);

  private final RequestFactory calls;
  private final SimulationPlan plan;
  private final AttributeGenerator generator;
  private final KeyKindGenerator kinds;
  private final SeededRandom random;

  KeyRequests(
      RequestFactory calls,
      SimulationPlan plan,
      AttributeGenerator generator,
      SeededRandom random) {
    this.calls = calls;
    this.plan = plan;
    this.generator = generator;
    this.kinds = new KeyKindGenerator(plan, random);
    this.random = random;
  }

  SimRequest create() {
    KeyName key = calls.key();
    CreateKeyRequest request = (CreateKeyRequest) generator.newKey(key);
    return calls.call(
        SimOperation.CREATE,
        calls.principal(SimOperation.CREATE),
        new KeyVersionName(key, 0),
        plan.broad() ? kinds.ofAnyKind(request) : request);
  }

  SimRequest rotate(KeyName key) {
    return calls.call(
        SimOperation.ROTATE, Simulation.ADMIN, new KeyVersionName(key, 0), rotation(key));
  }

  static Message archiving(KeyVersionName name) {
    return ApiRequests.message(new KeyCommand.Archive(name.key(), name.version(), null));
  }

  private Message update(KeyName key) {
    if (!plan.broad() || !Feature.KEY_TRAITS.isEnabledAt(calls.level()) || random.chance(750)) {
      return ApiRequests.message(new KeyCommand.Update(key, generator.edit(), 0, ""));
    }
    UpdateKeyRequest.Builder request = UpdateKeyRequest.newBuilder();
    request.getUpdateMaskBuilder().addPaths("version_limits");
    request
        .getKeyBuilder()
        .setName(key.toString())
        .getVersionLimitsBuilder()
        .setOlderVersionsProtect(random.chance(500))
        .setMinProtectVersion(random.below(3))
        .setMinProcessVersion(random.below(3));
    return request.build();
  }

  /** A version that has ended needs an extension instead. */
  private Message reactivation(KeyName key, int version) {
    if (!plan.broad() || calls.level() < EXTENSIONS_SINCE || random.chance(500)) {
      return ApiRequests.message(new KeyCommand.Reactivate(key, version, ""));
    }
    Instant end =
        random.chance(300) ? Instant.MAX : generator.soon().plus(Duration.ofDays(random.below(60)));
    return ApiRequests.message(new KeyCommand.Extend(key, Math.max(version, 1), end, ""));
  }

  /** The node makes the material. */
  static Message rotation(KeyName key) {
    return ApiRequests.message(new KeyCommand.Rotate(key, 1, NO_MATERIAL));
  }

  SimRequest keyCall(SimOperation operation) {
    int version =
        switch (operation) {
          case RETRIEVE_VERSION -> random.between(1, 4);
          case ARCHIVE -> random.between(1, 3);
          case SUSPEND, REACTIVATE, REVOKE -> random.chance(300) ? random.between(1, 4) : 0;
          case SCHEDULE_DESTRUCTION, CANCEL_DESTRUCTION ->
              random.chance(700) ? random.between(1, 3) : 0;
          default -> 0;
        };
    if (version == 0
        && (operation == SimOperation.REVOKE
            || (operation == SimOperation.SCHEDULE_DESTRUCTION && random.chance(500)))) {
      // That key will not be of much use any more.
      calls.retireKey();
    }
    KeyVersionName name = new KeyVersionName(calls.key(), version);
    if (!operation.isUse()) {
      return calls.call(operation, calls.principal(operation), name, request(operation, name));
    }
    boolean protects = operation != SimOperation.RETRIEVE_VERSION;
    return new SimRequest(
        operation,
        calls.principal(operation),
        calls.newId(),
        name,
        protects ? (random.chance(700) ? 1 : random.between(2, 9)) : 0,
        protects && random.chance(300) ? random.between(1, 2_000) : 0,
        null);
  }

  private Message request(SimOperation operation, KeyVersionName name) {
    KeyName key = name.key();
    int version = name.version();
    return switch (operation) {
      case GET -> GetKeyRequest.newBuilder().setName(name.toString()).build();
      case ACTIVATE -> ApiRequests.message(new KeyCommand.Activate(key));
      case ROTATE -> rotation(key);
      case SUSPEND -> ApiRequests.message(new KeyCommand.Suspend(key, version, ""));
      case REACTIVATE -> reactivation(key, version);
      case REVOKE ->
          ApiRequests.message(
              new KeyCommand.Revoke(
                  key, version, random.pick(List.of(RevocationReason.values())), null));
      case ARCHIVE -> archiving(name);
      case UPDATE -> update(key);
      case SCHEDULE_DESTRUCTION ->
          ApiRequests.message(
              new KeyCommand.ScheduleDestruction(
                  key, version, Duration.ofDays(random.between(7, 12)), ""));
      case CANCEL_DESTRUCTION ->
          ApiRequests.message(new KeyCommand.CancelDestruction(key, version, ""));
      case FINALIZE -> FinalizeDestructionRequest.getDefaultInstance();
      default -> throw new IllegalArgumentException(operation + " is not about a key");
    };
  }
}
