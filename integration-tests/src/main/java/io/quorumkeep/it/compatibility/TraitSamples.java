// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.VerifyRequest;
import java.util.List;
import java.util.Locale;

/**
 * Uses keys with each trait that changes what they compute. It records derived, convergent and
 * standard ciphertexts, with and without a header, in the cluster's format and in Vault's.
 */
final class TraitSamples {
  static final String FILE = "traits.txt";

  private static final ByteString DATA = ByteString.copyFromUtf8("4111 1111 1111 1111");
  private static final ByteString CONTEXT = ByteString.copyFromUtf8("tenant 7");
  private static final ByteString ROW = ByteString.copyFromUtf8("row 12");
  private static final ByteString MATERIAL =
      ByteString.copyFromUtf8("32 bytes that a customer brought");

  /** The nonce and the tag. */
  private static final int BODY_OVERHEAD = 12 + 16;

  private final QuorumkeepAdmin cluster;
  private final String namespace;
  private final RecordedCalls uses;

  TraitSamples(QuorumkeepAdmin cluster, String namespace, RecordedCalls uses) {
    this.cluster = cluster;
    this.namespace = namespace;
    this.uses = uses;
  }

  void make() {
    KeyTraits derived = KeyTraits.newBuilder().setDerived(true).build();
    for (KeyAlgorithm cipher :
        List.of(KeyAlgorithm.KEY_ALGORITHM_AES_256, KeyAlgorithm.KEY_ALGORITHM_CHACHA20)) {
      ciphertexts(key(cipher, "compact", KeyTraits.getDefaultInstance()));
      ciphertexts(key(cipher, "derived", derived));
      ciphertexts(key(cipher, "convergent", derived.toBuilder().setConvergent(true).build()));
      ciphertexts(key(cipher, "standard", KeyTraits.newBuilder().setStandardAead(true).build()));
    }
    signature(create(key(KeyAlgorithm.KEY_ALGORITHM_ED25519, "derived", derived)));
    KeyTraits macSecret = KeyTraits.newBuilder().setMacSecret(true).build();
    String withMacSecret = create(key(KeyAlgorithm.KEY_ALGORITHM_AES_256, "mac", macSecret));
    uses.ask(
        CryptoServiceGrpc.getGenerateMacMethod(),
        GenerateMacRequest.newBuilder().setName(withMacSecret).setData(DATA).build());
  }

  private CreateKeyRequest.Builder key(KeyAlgorithm algorithm, String kind, KeyTraits traits) {
    String type = algorithm.name().substring("KEY_ALGORITHM_".length()).toLowerCase(Locale.ROOT);
    return CreateKeyRequest.newBuilder()
        .setParent(namespace)
        .setKeyId(type + "-" + kind)
        .setAlgorithm(algorithm)
        .setTraits(traits)
        .setWithoutEnd(true);
  }

  private String create(CreateKeyRequest.Builder key) {
    return cluster.createKey(key.build()).getKey().getName();
  }

  /** Without a header, an imported version uses Vault's format and a generated one does not. */
  private void ciphertexts(CreateKeyRequest.Builder key) {
    KeyTraits traits = key.getTraits();
    String generated = create(key.setCompactCiphertexts(true));
    String imported = create(key.setKeyId(key.getKeyId() + "-imported").setMaterial(MATERIAL));
    for (String name : List.of(generated, imported)) {
      EncryptRequest.Builder request =
          EncryptRequest.newBuilder()
              .setName(name)
              .setPlaintext(DATA)
              .setAssociatedData(ROW)
              .setContext(traits.getDerived() ? CONTEXT : ByteString.EMPTY);
      ciphertext(request.build(), traits);
      if (traits.getConvergent() && name.equals(imported)) {
        // Vault's convergent format has no associated data.
        request.clearAssociatedData();
      }
      ciphertext(request.setAllowCompact(true).build(), traits);
    }
  }

  /** Rows are found by their convergent ciphertexts, so later builds must produce the same. */
  private void ciphertext(EncryptRequest request, KeyTraits traits) {
    EncryptResponse encrypted =
        traits.getConvergent()
            ? uses.ask(CryptoServiceGrpc.getEncryptMethod(), request)
            : cluster.call(CryptoServiceGrpc.getEncryptMethod(), request);
    boolean hasHeader = encrypted.getCiphertext().size() > DATA.size() + BODY_OVERHEAD;
    var decrypted =
        uses.ask(
            CryptoServiceGrpc.getDecryptMethod(),
            DecryptRequest.newBuilder()
                .setName(hasHeader ? "" : encrypted.getName())
                .setCiphertext(encrypted.getCiphertext())
                .setAssociatedData(request.getAssociatedData())
                .setContext(request.getContext())
                .build());
    if (hasHeader == request.getAllowCompact() || !decrypted.getPlaintext().equals(DATA)) {
      throw new IllegalStateException(request.getName() + " gave an unexpected ciphertext");
    }
  }

  private void signature(String key) {
    uses.ask(
        CryptoServiceGrpc.getGetPublicKeyMethod(),
        GetPublicKeyRequest.newBuilder().setName(key).setContext(CONTEXT).build());
    var signed =
        cluster.call(
            CryptoServiceGrpc.getSignMethod(),
            SignRequest.newBuilder().setName(key).setMessage(DATA).setContext(CONTEXT).build());
    uses.ask(
        CryptoServiceGrpc.getVerifyMethod(),
        VerifyRequest.newBuilder()
            .setName(signed.getName())
            .setMessage(DATA)
            .setContext(CONTEXT)
            .setSignature(signed.getSignature())
            .build());
  }
}
