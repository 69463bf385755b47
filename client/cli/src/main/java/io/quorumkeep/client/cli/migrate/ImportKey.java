// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.FieldMask;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's key pair for which Vault wraps the material of one namespace.
 *
 * <p>Whoever may import with it can put that material into another key of that namespace, so it has
 * a namespace of its own, out of reach of the applications' grants. Its labels hold the original
 * settings of the keys that a run is changing in Vault, so that they survive the death of the
 * process.
 */
final class ImportKey {
  private static final String NAMESPACE = "namespaces/vault-migration";

  /** The length of the RSA block with which all wrapped material begins. */
  static final int BLOCK_BYTES = 384;

  private static final int MAX_GENERATIONS = 1_000;
  private static final int MAX_STEM = 58;
  private static final Duration KEPT_FOR = Duration.ofDays(7);
  private static final Pattern ORIGINAL =
      Pattern.compile("exportable=(true|false) min_decryption_version=([0-9]{1,7})");

  private final SecureRandom random = new SecureRandom();
  private final QuorumkeepAdmin admin;
  private final String id;
  private final String target;
  private @Nullable Key key;
  private ByteString publicKey = ByteString.EMPTY;

  private ImportKey(QuorumkeepAdmin admin, String id, String target, @Nullable Key key) {
    this.target = target;
    this.admin = admin;
    this.id = id;
    this.key = key;
  }

  /** Looks for it, and changes nothing. Names are never reused, so they are numbered. */
  static ImportKey find(QuorumkeepAdmin admin, String namespace) {
    String stem = namespace.substring(namespace.indexOf('/') + 1).replace('~', '.');
    String target = namespace + "/keys/*";
    for (int number = 1; number <= MAX_GENERATIONS; number++) {
      String id = stem.substring(0, Math.min(stem.length(), MAX_STEM)) + "-" + number;
      Optional<Key> found =
          ClusterKey.get(admin, NAMESPACE + "/keys/" + id).map(GetKeyResponse::getKey);
      if (found.isEmpty() || serves(found.get(), target)) {
        return new ImportKey(admin, id, target, found.orElse(null));
      }
    }
    throw MigrationException.blocked("all names for import keys in " + NAMESPACE + " are taken");
  }

  /** Two namespaces can have the same stem. */
  private static boolean serves(Key key, String target) {
    return key.getState() == KeyState.KEY_STATE_ACTIVE
        && (!key.hasImportTarget() || key.getImportTarget().equals(target));
  }

  String name() {
    return NAMESPACE + "/keys/" + id;
  }

  boolean exists() {
    return key != null;
  }

  /** Whether it can unwrap material as it is. */
  boolean isUsable() {
    return key != null && !key.hasScheduledDestructionTime();
  }

  CreateKeyRequest creation() {
    return CreateKeyRequest.newBuilder()
        .setParent(NAMESPACE)
        .setKeyId(id)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_RSA_3072)
        .addAllUsages(TransitType.Purpose.ENCRYPT.usages())
        .setTraits(KeyTraits.newBuilder().setImportOnly(true))
        .setExportable(false)
        .setReason(KeyPlan.REASON)
        .build();
  }

  /** Creates it, or cancels its destruction. Returns its SubjectPublicKeyInfo. */
  ByteString open() {
    if (key == null) {
      key = create();
    } else if (key.hasScheduledDestructionTime()) {
      var request = CancelDestructionRequest.newBuilder().setName(name()).setReason(KeyPlan.REASON);
      key = admin.cancelDestruction(request.build()).getKey();
    }
    if (publicKey.isEmpty()) {
      var request = GetPublicKeyRequest.newBuilder().setName(name()).build();
      publicKey = admin.call(CryptoServiceGrpc.getGetPublicKeyMethod(), request).getPublicKey();
    }
    return publicKey;
  }

  /** A cluster at an earlier feature level cannot tie it to the namespace. */
  private Key create() {
    try {
      return admin.createKey(creation().toBuilder().setImportTarget(target).build()).getKey();
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("FEATURE_NOT_ENABLED")) {
        throw e;
      }
      return admin.createKey(creation()).getKey();
    }
  }

  /** Opens it, and returns its public key as PEM. */
  String pem() {
    return PemBlock.ofPublicKey(open().toByteArray());
  }

  /** Schedules its destruction, unless a later run needs its labels. Returns whether it did. */
  boolean retire() {
    if (key == null || key.hasScheduledDestructionTime() || key.getLabelsCount() > 0) {
      return false;
    }
    var request = ScheduleDestructionRequest.newBuilder().setName(name()).setReason(KeyPlan.REASON);
    key = admin.scheduleDestruction(request.setAfter(Times.duration(KEPT_FOR)).build()).getKey();
    return true;
  }

  /** Wraps a secret as {@code byok-export} does, by CKM_RSA_AES_KEY_WRAP, and zeroizes it. */
  ByteString wrap(byte[] secret) {
    byte[] ephemeral = new byte[32];
    random.nextBytes(ephemeral);
    try {
      Cipher rsa = Cipher.getInstance("RSA/ECB/OAEPPadding");
      rsa.init(
          Cipher.ENCRYPT_MODE,
          KeyFactory.getInstance("RSA")
              .generatePublic(new X509EncodedKeySpec(open().toByteArray())),
          new OAEPParameterSpec(
              "SHA-256", "MGF1", MGF1ParameterSpec.SHA256, PSource.PSpecified.DEFAULT));
      Cipher aes = Cipher.getInstance("AES/KWP/NoPadding");
      aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(ephemeral, "AES"));
      return ByteString.copyFrom(rsa.doFinal(ephemeral))
          .concat(ByteString.copyFrom(aes.doFinal(secret)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot wrap a secret for " + name(), e);
    } finally {
      Arrays.fill(secret, (byte) 0);
      Arrays.fill(ephemeral, (byte) 0);
    }
  }

  /** Whether a run has changed the key at this path in Vault, and has not finished with it. */
  boolean remembers(String path) {
    return key != null && key.containsLabels(label(path));
  }

  /** The key as it was before a run changed it. */
  TransitKey original(String path, TransitKey now) {
    Matcher saved = ORIGINAL.matcher(key == null ? "" : key.getLabelsOrDefault(label(path), ""));
    if (!saved.matches()) {
      return now;
    }
    int minDecryption = Math.max(now.minDecryption(), Integer.parseInt(saved.group(2)));
    return now.with(Boolean.parseBoolean(saved.group(1)), minDecryption);
  }

  /** Call this before changing the key in Vault. */
  void remember(String path, TransitKey original) {
    String value =
        "exportable="
            + original.exportable()
            + " min_decryption_version="
            + original.minDecryption();
    update(Objects.requireNonNull(key).toBuilder().putLabels(label(path), value));
  }

  void forget(String path) {
    if (remembers(path)) {
      update(Objects.requireNonNull(key).toBuilder().removeLabels(label(path)));
    }
  }

  private void update(Key.Builder changed) {
    Key.Builder labeled =
        Key.newBuilder()
            .setName(name())
            .setEtag(changed.getEtag())
            .putAllLabels(changed.getLabelsMap());
    if (labeled.getLabelsMap().equals(Objects.requireNonNull(key).getLabelsMap())) {
      return;
    }
    UpdateKeyRequest request =
        UpdateKeyRequest.newBuilder()
            .setKey(labeled)
            .setUpdateMask(FieldMask.newBuilder().addPaths("labels"))
            .setReason(KeyPlan.REASON)
            .build();
    key = admin.updateKey(request).getKey();
  }

  private static String label(String path) {
    return "original-" + HexFormat.of().formatHex(Hashing.sha256(path.getBytes(UTF_8)), 0, 16);
  }
}
