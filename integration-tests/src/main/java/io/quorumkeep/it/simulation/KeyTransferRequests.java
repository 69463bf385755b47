// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.algorithm.KeyKind;
import io.quorumkeep.node.crypto.algorithm.KeyKindRegistry;
import io.quorumkeep.node.crypto.algorithm.KeyTransport;
import io.quorumkeep.node.crypto.algorithm.PlaintextKey;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.ExportKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ImportMaterialRequest;
import io.quorumkeep.v1.ImportMaterialResponse;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RotateKeyRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/** A party outside the cluster, which has key pairs of its own and imports and exports material. */
final class KeyTransferRequests {
  private static final KeyAlgorithm OWN = KeyAlgorithm.X25519;
  private static final int AES_BYTES = 32;

  private final RequestFactory calls;
  private final TargetVersionPicker targets;
  private final SeededRandom random;
  private final Map<String, Pair> pairs = new HashMap<>();

  private record Pair(ByteString privateKey, ByteString publicKey) {}

  KeyTransferRequests(RequestFactory calls, TargetVersionPicker targets, SeededRandom random) {
    this.calls = calls;
    this.targets = targets;
    this.random = random;
  }

  /** The same public key for each key agreement with this kind of key. */
  ByteString peerKeyFor(KeyKindModel kind) {
    return pair(kind.computes(KeyUseModel.AGREE_KEY) ? kind.algorithm() : OWN.label()).publicKey();
  }

  ExportKeyRequest.Builder export() {
    return ExportKeyRequest.newBuilder()
        .setRecipientAlgorithmValue(OWN.number())
        .setRecipientPublicKey(pair(OWN.label()).publicKey());
  }

  /** The material in the response to an {@link #export}. */
  ByteString open(ByteString wrapped) {
    SecretBytes own = SecretBytes.takeOwnership(pair(OWN.label()).privateKey().toByteArray());
    try (PlaintextKey key = new PlaintextKey(OWN.label(), own, random::fill);
        SecretBytes material = KeyTransport.unwrap(key, wrapped.toByteArray(), false)) {
      return material.lend(bytes -> ByteString.copyFrom(bytes));
    }
  }

  private Pair pair(String label) {
    return pairs.computeIfAbsent(
        label,
        first -> {
          KeyKind kind = KeyKindRegistry.of(label);
          try (SecretBytes material = kind.generate(random::fill)) {
            return new Pair(
                material.lend(bytes -> ByteString.copyFrom(bytes)),
                ByteString.copyFrom(Objects.requireNonNull(kind.publicKey(material))));
          }
        });
  }

  /** Wraps new material for a key pair of the cluster. It becomes a key, or a version of one. */
  SimRequest importMaterial(GetPublicKeyResponse wrapping) {
    byte[] material = random.bytes(AES_BYTES).toByteArray();
    ByteString fingerprint = ByteString.copyFrom(Hashing.sha256(material));
    KeyVersionName by = KeyVersionName.parse(wrapping.getName());
    ImportMaterialRequest.Builder request = target().setName(wrapping.getName());
    try (SecretBytes secret = SecretBytes.takeOwnership(material)) {
      String label = targets.kindOf(by.key()).algorithm();
      request.setWrappedMaterial(
          ByteString.copyFrom(
              KeyTransport.wrap(
                  label, wrapping.getPublicKey().toByteArray(), random::fill, secret)));
    }
    ImportMaterialRequest asked = request.build();
    AtomicBoolean isAdopted = new AtomicBoolean();
    return calls
        .call(SimOperation.COMPUTE, calls.principal(SimOperation.COMPUTE), by, asked)
        .expecting(
            Expectation.of(
                ImportMaterialResponse.class,
                made -> {
                  if (!isAdopted.getAndSet(true)) {
                    calls.soon(() -> adopt(asked, made.getSealedMaterial()));
                  }
                  return made.getFingerprint().equals(fingerprint);
                }));
  }

  /** Mostly the next version of an AES key. Otherwise a key with a name that nobody else uses. */
  private ImportMaterialRequest.Builder target() {
    ImportMaterialRequest.Builder request =
        ImportMaterialRequest.newBuilder().setAlgorithmValue(KeyAlgorithm.AES_256.number());
    KeyVersionName current =
        random.chance(700) ? targets.newestOf(KeyAlgorithm.AES_256, random) : null;
    if (current == null) {
      if (random.chance(500)) {
        request.getTraitsBuilder().setExternal(true);
      }
      return request.setKey(new KeyName("ns0", "imported-" + calls.made()).toString());
    }
    KeyKindModel kind = targets.kindOf(current.key());
    kind.usages().forEach(usage -> request.addUsages(KeyUsage.valueOf("KEY_USAGE_" + usage)));
    for (String trait : kind.traits()) {
      request.getTraitsBuilder().setField(KeyTraits.getDescriptor().findFieldByName(trait), true);
    }
    return request.setKey(current.key().toString()).setVersion(current.version() + 1);
  }

  private SimRequest adopt(ImportMaterialRequest imported, ByteString material) {
    KeyName key = KeyName.parse(imported.getKey());
    if (imported.getVersion() != 0) {
      return calls.call(
          SimOperation.IMPORT,
          RotateKeyRequest.newBuilder()
              .setName(imported.getKey())
              .setImportedVersion(imported.getVersion())
              .setSealedMaterial(material));
    }
    CreateKeyRequest.Builder request =
        CreateKeyRequest.newBuilder()
            .setParent("namespaces/" + key.namespace())
            .setKeyId(key.key())
            .setAlgorithm(imported.getAlgorithm())
            .addUsages(KeyUsage.KEY_USAGE_ENCRYPT)
            .addUsages(KeyUsage.KEY_USAGE_DECRYPT)
            .setWithoutEnd(true)
            .setSealedMaterial(material);
    return calls.call(
        SimOperation.IMPORT,
        imported.hasTraits() ? request.setTraits(imported.getTraits()) : request);
  }
}
