// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.node.crypto.algorithm.SchemeRegistry;
import io.quorumkeep.node.crypto.algorithm.SignatureScheme;
import io.quorumkeep.node.domain.governance.NamespacePolicy;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.v1.CryptoServiceGrpc.CryptoServiceBlockingStub;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyRequest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Something that the cluster computes with its keys: a row of {@link #ALL}.
 *
 * @param bytes how long the data of a request is
 * @param request makes a request that can be sent any number of times
 * @param bare the same without a cluster
 */
record CryptoWorkload(
    String label,
    KeyAlgorithm algorithm,
    int bytes,
    RequestMaker request,
    Function<CryptoPrimitivesBench, Runnable> bare) {
  private static final KeyAlgorithm AES = KeyAlgorithm.AES_256;

  static final List<CryptoWorkload> ALL =
      Stream.of(
              encryption("64", 64),
              encryption("4k", 4 << 10),
              encryption("64k", 64 << 10),
              Stream.of(
                  new CryptoWorkload(
                      "data-key",
                      AES,
                      32,
                      CryptoWorkload::dataKey,
                      CryptoPrimitivesBench::dataKey)),
              Arrays.stream(KeyAlgorithm.values())
                  .filter(
                      kind -> !SchemeRegistry.forKey(SignatureScheme.class, kind.label()).isEmpty())
                  .filter(kind -> NamespacePolicy.DEFAULT.refusal("bench", kind) == null)
                  .flatMap(CryptoWorkload::signatures))
          .flatMap(Function.identity())
          .toList();

  /** Makes a request; what it needs for that, it asks the cluster for. */
  @FunctionalInterface
  interface RequestMaker {
    Message make(CryptoServiceBlockingStub cluster, String key, ByteString data);
  }

  /** All whose names are this one, or begin with it; {@code crypto} stands for all. */
  static List<CryptoWorkload> named(String name) {
    return ALL.stream()
        .filter(each ->
            name.equals("crypto") || each.label.equals(name) || each.label.startsWith(name + "-"))
        .toList();
  }

  boolean encrypts() {
    return label.startsWith("encrypt-");
  }

  boolean makesDataKeys() {
    return label.equals("data-key");
  }

  /** The data of a request, for JSON. */
  String base64() {
    return Base64.getEncoder().encodeToString(new byte[bytes]);
  }

  private static Stream<CryptoWorkload> encryption(String size, int bytes) {
    return Stream.of(
        new CryptoWorkload(
            "encrypt-" + size, AES, bytes, CryptoWorkload::encrypt, CryptoPrimitivesBench::encrypt),
        new CryptoWorkload(
            "decrypt-" + size,
            AES,
            bytes,
            (cluster, key, data) ->
                DecryptRequest.newBuilder()
                    .setCiphertext(cluster.encrypt(encrypt(cluster, key, data)).getCiphertext())
                    .build(),
            CryptoPrimitivesBench::decrypt));
  }

  private static EncryptRequest encrypt(
      CryptoServiceBlockingStub unused, String key, ByteString data) {
    return EncryptRequest.newBuilder().setName(key).setPlaintext(data).build();
  }

  private static Message dataKey(CryptoServiceBlockingStub unused, String key, ByteString data) {
    return GenerateDataKeyRequest.newBuilder().setName(key).setLength(data.size()).build();
  }

  private static Stream<CryptoWorkload> signatures(KeyAlgorithm kind) {
    String name = kind.label().toLowerCase(Locale.ROOT).replace('_', '-');
    return Stream.of(
        new CryptoWorkload(
            "sign-" + name, kind, 64, CryptoWorkload::sign, CryptoPrimitivesBench::sign),
        new CryptoWorkload(
            "verify-" + name, kind, 64, CryptoWorkload::verify, CryptoPrimitivesBench::verify));
  }

  private static SignRequest sign(CryptoServiceBlockingStub unused, String key, ByteString data) {
    return SignRequest.newBuilder().setName(key).setMessage(data).build();
  }

  private static Message verify(CryptoServiceBlockingStub cluster, String key, ByteString data) {
    SignResponse signed = cluster.sign(sign(cluster, key, data));
    return VerifyRequest.newBuilder()
        .setName(signed.getName())
        .setMessage(data)
        .setSignature(signed.getSignature())
        .build();
  }
}
