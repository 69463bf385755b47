// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.AgreeKeyRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecapsulateRequest;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DeriveKeyRequest;
import io.quorumkeep.v1.EncapsulateRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RetrievalServiceGrpc;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.UnwrapKeyRequest;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.WrapKeyRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Lets a cluster compute with keys of every kind, and records how to undo or repeat it. */
final class AlgorithmSamples {
  private static final ByteString DATA = ByteString.copyFromUtf8("4111 1111 1111 1111");
  private static final ByteString CONTEXT = ByteString.copyFromUtf8("customer 7");
  private static final ByteString SECRET = ByteString.copyFrom(new byte[32]);

  /** What a key can be for. Each key is for one of these. */
  private static final List<List<KeyUsage>> PURPOSES =
      List.of(
          List.of(KeyUsage.KEY_USAGE_ENCRYPT, KeyUsage.KEY_USAGE_DECRYPT),
          List.of(KeyUsage.KEY_USAGE_WRAP_KEY, KeyUsage.KEY_USAGE_UNWRAP_KEY),
          List.of(KeyUsage.KEY_USAGE_MAC_GENERATE, KeyUsage.KEY_USAGE_MAC_VERIFY),
          List.of(KeyUsage.KEY_USAGE_DERIVE_KEY),
          List.of(KeyUsage.KEY_USAGE_SIGN, KeyUsage.KEY_USAGE_VERIFY),
          List.of(KeyUsage.KEY_USAGE_KEY_AGREEMENT));

  private final QuorumkeepAdmin cluster;
  private final String namespace;
  private final RecordedCalls uses;

  AlgorithmSamples(QuorumkeepAdmin cluster, String namespace, RecordedCalls uses) {
    this.cluster = cluster;
    this.namespace = namespace;
    this.uses = uses;
  }

  static Set<KeyAlgorithm> all() {
    return EnumSet.complementOf(
        EnumSet.of(KeyAlgorithm.KEY_ALGORITHM_UNSPECIFIED, KeyAlgorithm.UNRECOGNIZED));
  }

  /** Makes a key of each kind for each purpose that it can have, and uses it. */
  void make() {
    for (KeyAlgorithm algorithm : all()) {
      if (algorithm == KeyAlgorithm.KEY_ALGORITHM_SECRET) {
        retrieveSecret();
        continue;
      }
      boolean used = false;
      for (List<KeyUsage> purpose : PURPOSES) {
        used |= use(algorithm, purpose);
      }
      if (!used) {
        throw new IllegalStateException("no sample has a key of type " + algorithm);
      }
    }
  }

  /** The cluster stores a secret, and computes nothing with it. */
  private void retrieveSecret() {
    CreateKeyRequest request =
        CreateKeyRequest.newBuilder()
            .setParent(namespace)
            .setKeyId("secret")
            .setWithoutEnd(true)
            .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_SECRET)
            .setMaterial(DATA)
            .build();
    String key = cluster.createKey(request).getKey().getName();
    uses.ask(
        RetrievalServiceGrpc.getRetrieveKeyMethod(),
        RetrieveKeyRequest.newBuilder().setName(key).build());
  }

  /** Whether the cluster can do that with keys of this kind. */
  private boolean use(KeyAlgorithm algorithm, List<KeyUsage> purpose) {
    String id =
        (algorithm.name().substring("KEY_ALGORITHM_".length())
                + "-"
                + purpose.get(0).name().substring("KEY_USAGE_".length()))
            .toLowerCase(Locale.ROOT);
    CreateKeyRequest request =
        CreateKeyRequest.newBuilder()
            .setParent(namespace)
            .setKeyId(id)
            .setWithoutEnd(true)
            .setAlgorithm(algorithm)
            .addAllUsages(purpose)
            .build();
    try {
      String key = cluster.createKey(request).getKey().getName();
      switch (purpose.get(0)) {
        case KEY_USAGE_ENCRYPT -> encrypt(key, algorithm);
        case KEY_USAGE_WRAP_KEY -> wrap(key);
        case KEY_USAGE_MAC_GENERATE -> authenticate(key);
        case KEY_USAGE_DERIVE_KEY -> derive(key);
        case KEY_USAGE_SIGN -> sign(key);
        default -> agree(key);
      }
      return true;
    } catch (QuorumkeepException.FailedPrecondition | QuorumkeepException.InvalidRequest e) {
      return false;
    }
  }

  private void derive(String key) {
    uses.ask(
        CryptoServiceGrpc.getDeriveKeyMethod(),
        DeriveKeyRequest.newBuilder().setName(key).setSalt(DATA).setInfo(CONTEXT).build());
  }

  private void encrypt(String key, KeyAlgorithm algorithm) {
    EncryptRequest.Builder request =
        EncryptRequest.newBuilder().setName(key).setPlaintext(DATA).setAssociatedData(CONTEXT);
    decryptLater(request);
    if (algorithm == KeyAlgorithm.KEY_ALGORITHM_AES_128
        || algorithm == KeyAlgorithm.KEY_ALGORITHM_AES_256) {
      decryptLater(request.setDeterministic(true));
    }
  }

  private void decryptLater(EncryptRequest.Builder request) {
    var encrypted = cluster.call(CryptoServiceGrpc.getEncryptMethod(), request.build());
    uses.ask(
        CryptoServiceGrpc.getDecryptMethod(),
        DecryptRequest.newBuilder()
            .setName(encrypted.getName())
            .setCiphertext(encrypted.getCiphertext())
            .setAssociatedData(CONTEXT)
            .build());
  }

  private void wrap(String key) {
    var wrapped =
        cluster.call(
            CryptoServiceGrpc.getWrapKeyMethod(),
            WrapKeyRequest.newBuilder().setName(key).setKey(SECRET).build());
    uses.ask(
        CryptoServiceGrpc.getUnwrapKeyMethod(),
        UnwrapKeyRequest.newBuilder()
            .setName(wrapped.getName())
            .setWrappedKey(wrapped.getWrappedKey())
            .build());
  }

  private void authenticate(String key) {
    var code =
        cluster.call(
            CryptoServiceGrpc.getGenerateMacMethod(),
            GenerateMacRequest.newBuilder().setName(key).setData(DATA).build());
    uses.ask(
        CryptoServiceGrpc.getVerifyMacMethod(),
        VerifyMacRequest.newBuilder()
            .setName(code.getName())
            .setData(DATA)
            .setMac(code.getMac())
            .build());
  }

  private void sign(String key) {
    var signature =
        cluster.call(
            CryptoServiceGrpc.getSignMethod(),
            SignRequest.newBuilder().setName(key).setMessage(DATA).build());
    uses.ask(
        CryptoServiceGrpc.getVerifyMethod(),
        VerifyRequest.newBuilder()
            .setName(signature.getName())
            .setMessage(DATA)
            .setSignature(signature.getSignature())
            .build());
  }

  /** With its own public key; keys that only encapsulate make a secret and find it again. */
  private void agree(String key) {
    var own =
        uses.ask(
            CryptoServiceGrpc.getGetPublicKeyMethod(),
            GetPublicKeyRequest.newBuilder().setName(key).build());
    try {
      uses.ask(
          CryptoServiceGrpc.getAgreeKeyMethod(),
          AgreeKeyRequest.newBuilder()
              .setName(own.getName())
              .setPeerPublicKey(own.getPublicKey())
              .build());
    } catch (QuorumkeepException.FailedPrecondition | QuorumkeepException.InvalidRequest e) {
      var secret =
          cluster.call(
              CryptoServiceGrpc.getEncapsulateMethod(),
              EncapsulateRequest.newBuilder().setName(key).build());
      uses.ask(
          CryptoServiceGrpc.getDecapsulateMethod(),
          DecapsulateRequest.newBuilder()
              .setName(secret.getName())
              .setCiphertext(secret.getCiphertext())
              .build());
    }
  }
}
