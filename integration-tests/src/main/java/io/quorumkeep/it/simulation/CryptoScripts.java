// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import static io.quorumkeep.it.simulation.ScriptRequests.KEY;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.quorumkeep.node.api.operations.KeyUsageMessages;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.KeyTraits;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Scripts about the kinds of keys, and what is computed with them. */
final class CryptoScripts {
  private CryptoScripts() {}

  /** Creates a key of each fast algorithm, and one with each trait. */
  static void kindsOfKeys(AimedRun run) {
    for (KeyAlgorithm algorithm : KeyKindGenerator.FAST) {
      createGenerated(run, algorithm.name(), key -> key.getAlgorithmValue() == algorithm.number());
    }
    for (FieldDescriptor trait : KeyTraits.getDescriptor().getFields()) {
      createGenerated(run, trait.getName(), key -> key.getTraits().hasField(trait));
    }
  }

  /** Gives a ciphertext back after a rotation, and then does all else that an AES key does. */
  static void encryption(AimedRun run) {
    ScriptRequests requests = run.requests();
    run.allowed(
        requests.grantEncryption("all", GrantConditions.newBuilder().addNetworks("10.0.0.0/24")));
    run.generateUntil(SimOperation.ENCRYPT, "ENCRYPT");
    run.allowed(requests.rotate(KEY));
    Runnable giveBack =
        () -> run.send(run.cluster().follower(), run.workload().computations().giveBack());
    run.clock()
        .repeatUntilEvents(
            giveBack, "served DecryptRequest", "served ReEncryptRequest", "DECRYPT INPUT_REFUSED");
    run.generateUntil(
        SimOperation.COMPUTE, "served GenerateDataKeyPairRequest", "served ExportKeyRequest");
    run.allowed(requests.suspend(KEY));
    run.clock().repeatUntilEvents(giveBack, "DECRYPT KEY_STATE_FORBIDS");
  }

  /** Checks leases before and after their key is suspended. */
  static void leases(AimedRun run) {
    run.generateUntil(SimOperation.COMPUTE, "served GenerateDataKeyRequest", "lease confirmed");
    run.allowed(run.requests().suspend(KEY));
    run.generateUntil(SimOperation.CHECK_LEASES, "no lease confirmed");
  }

  /** Wraps, authenticates and derives. */
  static void secretKeys(AimedRun run) {
    create(run, KeyAlgorithm.AES_256, KeyUsages.Purpose.KEY_WRAPPING);
    create(run, KeyAlgorithm.HMAC_SHA256, KeyUsages.Purpose.AUTHENTICATION);
    create(run, KeyAlgorithm.HMAC_SHA256, KeyUsages.Purpose.KEY_DERIVATION);
    run.generateUntil(
        SimOperation.COMPUTE,
        "served UnwrapKeyRequest",
        "served VerifyMacRequest",
        "served DeriveKeyRequest");
  }

  /** Signs, agrees on a secret, encapsulates and imports. */
  static void keyPairs(AimedRun run) {
    create(run, KeyAlgorithm.ED25519, KeyUsages.Purpose.SIGNATURE);
    create(run, KeyAlgorithm.X25519, KeyUsages.Purpose.KEY_ESTABLISHMENT);
    create(run, KeyAlgorithm.ML_KEM_768, KeyUsages.Purpose.KEY_ESTABLISHMENT);
    run.generateUntil(
        SimOperation.COMPUTE,
        "served VerifyRequest",
        "served AgreeKeyRequest",
        "served DecapsulateRequest");
    create(run, KeyAlgorithm.X25519, KeyUsages.Purpose.DATA_ENCRYPTION);
    run.generateUntil(SimOperation.COMPUTE, "served ImportMaterialRequest");
  }

  /** The retry must get the first response, although its sealed material no longer opens. */
  static void importRepeatedAfterErasure(AimedRun run) {
    create(run, KeyAlgorithm.X25519, KeyUsages.Purpose.DATA_ENCRYPTION);
    run.generateUntil(SimOperation.COMPUTE, "served ImportMaterialRequest");
    SimRequest imported =
        Stream.generate(() -> run.workload().nextOf(SimOperation.COMPUTE))
            .limit(100)
            .filter(call -> call.operation() == SimOperation.IMPORT)
            .findFirst()
            .orElseThrow();
    run.send(run.cluster().leader(), imported);
    run.allowed(run.requests().erase());
    run.clock()
        .awaitProgress("the erasure", () -> run.world().truth().state().erasure().run() == null);
    run.resend(run.cluster().leader(), imported);
  }

  static void create(AimedRun run, KeyAlgorithm algorithm, KeyUsages.Purpose purpose) {
    CreateKeyRequest.Builder key =
        nextKey(run)
            .setAlgorithmValue(algorithm.number())
            .clearUsages()
            .addAllUsages(KeyUsageMessages.usages(new KeyUsages(purpose.mask())));
    run.allowed(run.requests().create(key));
  }

  /** Draws kinds of keys as random runs do, and creates only the first that is wanted. */
  private static void createGenerated(
      AimedRun run, String what, Predicate<CreateKeyRequest> wanted) {
    KeyKindGenerator kinds = new KeyKindGenerator(run.world().plan(), run.random());
    CreateKeyRequest usual = nextKey(run).build();
    Optional<CreateKeyRequest> drawn =
        Stream.generate(() -> kinds.ofAnyKind(usual)).limit(10_000).filter(wanted).findFirst();
    run.clock().require(drawn.isPresent(), "a key with " + what);
    run.allowed(run.requests().create(drawn.orElseThrow().toBuilder()));
  }

  private static CreateKeyRequest.Builder nextKey(AimedRun run) {
    return ScriptRequests.newKey(ScriptRequests.named("kind-" + run.workload().made()));
  }
}
