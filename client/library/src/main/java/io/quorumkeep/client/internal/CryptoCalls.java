// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import static io.quorumkeep.client.KeyNames.expand;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.client.AsyncCrypto;
import io.quorumkeep.client.DataKey;
import io.quorumkeep.client.DataKeyPair;
import io.quorumkeep.client.DatedCiphertext;
import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.MacTag;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.VersionedCiphertext;
import io.quorumkeep.client.VersionedPublicKey;
import io.quorumkeep.client.VersionedSecret;
import io.quorumkeep.client.WrappedKey;
import io.quorumkeep.v1.AgreeKeyRequest;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecapsulateRequest;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DeriveKeyRequest;
import io.quorumkeep.v1.EncapsulateRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.ExportKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyPairRequest;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateMacRequest;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ReEncryptRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.UnwrapKeyRequest;
import io.quorumkeep.v1.VerifyMacRequest;
import io.quorumkeep.v1.VerifyRequest;
import io.quorumkeep.v1.WrapKeyRequest;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates each cryptographic operation between plain Java types and protobuf messages. The
 * {@link CryptoSender} decides whether it blocks, runs in the background or joins a batch.
 */
final class CryptoCalls implements AsyncCrypto {
  private static final Pattern VERSION = Pattern.compile("(.+)/versions/([1-9][0-9]{0,8})");

  private final CryptoSender sender;

  CryptoCalls(CryptoSender sender) {
    this.sender = sender;
  }

  @Override
  public CompletableFuture<byte[]> encrypt(String key, byte[] plaintext, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getEncryptMethod(),
        encryption(key, plaintext, context).build(),
        response -> response.getCiphertext().toByteArray());
  }

  @Override
  public CompletableFuture<VersionedCiphertext> encryptVersioned(
      String key, byte[] plaintext, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getEncryptMethod(),
        encryption(key, plaintext, context).build(),
        response ->
            new VersionedCiphertext(response.getName(), response.getCiphertext().toByteArray()));
  }

  @Override
  public CompletableFuture<DatedCiphertext> encryptDated(
      String key, byte[] plaintext, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getEncryptMethod(),
        encryption(key, plaintext, context).build(),
        CryptoCalls::dated);
  }

  @Override
  public CompletableFuture<byte[]> encryptDeterministically(
      String key, byte[] plaintext, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getEncryptMethod(),
        encryption(key, plaintext, context).setDeterministic(true).build(),
        response -> response.getCiphertext().toByteArray());
  }

  @Override
  public CompletableFuture<byte[]> decrypt(byte[] ciphertext, byte[] context) {
    return decrypt("", ciphertext, context);
  }

  @Override
  public CompletableFuture<byte[]> decrypt(String keyVersion, byte[] ciphertext, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getDecryptMethod(),
        DecryptRequest.newBuilder()
            .setName(expand(keyVersion))
            .setCiphertext(lend(ciphertext))
            .setAssociatedData(lend(context))
            .build(),
        response -> response.getPlaintext().toByteArray());
  }

  @Override
  public CompletableFuture<VersionedCiphertext> reEncrypt(
      String key, EncryptedData data, byte[] newContext) {
    return sender.send(
        CryptoServiceGrpc.getReEncryptMethod(),
        reEncryption(key, data, newContext),
        response ->
            new VersionedCiphertext(response.getName(), response.getCiphertext().toByteArray()));
  }

  @Override
  public CompletableFuture<DataKey> generateDataKey(String key) {
    return generateDataKey(key, new byte[0]);
  }

  @Override
  public CompletableFuture<DataKey> generateDataKey(String key, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getGenerateDataKeyMethod(),
        GenerateDataKeyRequest.newBuilder()
            .setName(expand(key))
            .setAssociatedData(lend(context))
            .build(),
        response ->
            new DataKey(
                response.getName(),
                response.getPlaintext().toByteArray(),
                response.getCiphertext().toByteArray()));
  }

  @Override
  public CompletableFuture<DataKeyPair> generateDataKeyPair(
      String key, String algorithm, byte[] context) {
    return sender.send(
        CryptoServiceGrpc.getGenerateDataKeyPairMethod(),
        GenerateDataKeyPairRequest.newBuilder()
            .setName(expand(key))
            .setAlgorithm(keyType(algorithm))
            .setAssociatedData(lend(context))
            .build(),
        response ->
            new DataKeyPair(
                response.getName(),
                response.getPublicKey().toByteArray(),
                response.getPrivateKey().toByteArray(),
                response.getCiphertext().toByteArray()));
  }

  @Override
  public CompletableFuture<WrappedKey> wrapKey(String key, byte[] material) {
    return sender.send(
        CryptoServiceGrpc.getWrapKeyMethod(),
        WrapKeyRequest.newBuilder().setName(expand(key)).setKey(lend(material)).build(),
        response -> new WrappedKey(response.getName(), response.getWrappedKey().toByteArray()));
  }

  @Override
  public CompletableFuture<VersionedSecret> unwrapKey(WrappedKey wrapped) {
    return sender.send(
        CryptoServiceGrpc.getUnwrapKeyMethod(),
        UnwrapKeyRequest.newBuilder()
            .setName(expand(wrapped.keyVersion()))
            .setWrappedKey(lend(wrapped.bytes()))
            .build(),
        response -> secret(response.getName(), response.getKey()));
  }

  @Override
  public CompletableFuture<Signature> sign(String key, byte[] message) {
    return sign(key, SignRequest.newBuilder().setMessage(lend(message)));
  }

  @Override
  public CompletableFuture<Signature> signDigest(String key, byte[] digest) {
    return sign(key, SignRequest.newBuilder().setDigest(lend(digest)));
  }

  @Override
  public CompletableFuture<Signature> signDigest(String key, byte[] digest, String scheme) {
    return sign(key, SignRequest.newBuilder().setDigest(lend(digest)).addSchemes(scheme));
  }

  @Override
  public CompletableFuture<Void> verify(Signature signature, byte[] message) {
    return verify(signature, VerifyRequest.newBuilder().setMessage(lend(message)));
  }

  @Override
  public CompletableFuture<Void> verifyDigest(Signature signature, byte[] digest, String scheme) {
    return verify(signature, VerifyRequest.newBuilder().setDigest(lend(digest)).addSchemes(scheme));
  }

  @Override
  public CompletableFuture<MacTag> generateMac(String key, byte[] data) {
    GenerateMacRequest.Builder request =
        GenerateMacRequest.newBuilder().setName(expand(key)).setData(lend(data));
    Matcher version = VERSION.matcher(request.getName());
    if (version.matches()) {
      request.setName(version.group(1)).setKeyVersion(Integer.parseInt(version.group(2)));
    }
    return sender.send(
        CryptoServiceGrpc.getGenerateMacMethod(),
        request.build(),
        response -> new MacTag(response.getName(), response.getMac().toByteArray()));
  }

  @Override
  public CompletableFuture<Void> verifyMac(MacTag mac, byte[] data) {
    return sender.send(
        CryptoServiceGrpc.getVerifyMacMethod(),
        VerifyMacRequest.newBuilder()
            .setName(expand(mac.keyVersion()))
            .setMac(lend(mac.bytes()))
            .setData(lend(data))
            .build(),
        response -> null);
  }

  @Override
  public CompletableFuture<VersionedSecret> deriveKey(
      String key, byte[] salt, byte[] info, int length) {
    return sender.send(
        CryptoServiceGrpc.getDeriveKeyMethod(),
        DeriveKeyRequest.newBuilder()
            .setName(expand(key))
            .setSalt(lend(salt))
            .setInfo(lend(info))
            .setLength(length)
            .build(),
        response -> secret(response.getName(), response.getDerivedKey()));
  }

  @Override
  public CompletableFuture<VersionedSecret> agreeKey(String name, byte[] peerPublicKey) {
    return sender.send(
        CryptoServiceGrpc.getAgreeKeyMethod(),
        AgreeKeyRequest.newBuilder()
            .setName(expand(name))
            .setPeerPublicKey(lend(peerPublicKey))
            .build(),
        response -> secret(response.getName(), response.getSharedSecret()));
  }

  @Override
  public CompletableFuture<DataKey> encapsulate(String key) {
    return sender.send(
        CryptoServiceGrpc.getEncapsulateMethod(),
        EncapsulateRequest.newBuilder().setName(expand(key)).build(),
        response ->
            new DataKey(
                response.getName(),
                response.getSharedSecret().toByteArray(),
                response.getCiphertext().toByteArray()));
  }

  @Override
  public CompletableFuture<VersionedSecret> decapsulate(String name, byte[] ciphertext) {
    return sender.send(
        CryptoServiceGrpc.getDecapsulateMethod(),
        DecapsulateRequest.newBuilder()
            .setName(expand(name))
            .setCiphertext(lend(ciphertext))
            .build(),
        response -> secret(response.getName(), response.getSharedSecret()));
  }

  @Override
  public CompletableFuture<VersionedPublicKey> publicKey(String name) {
    return sender.send(
        CryptoServiceGrpc.getGetPublicKeyMethod(),
        GetPublicKeyRequest.newBuilder().setName(expand(name)).build(),
        response ->
            new VersionedPublicKey(
                response.getName(),
                RetrievalCalls.algorithm(response.getAlgorithm()),
                response.getPublicKey().toByteArray()));
  }

  @Override
  public CompletableFuture<WrappedKey> exportKey(
      String name, byte[] recipientKey, String algorithm) {
    return sender.send(
        CryptoServiceGrpc.getExportKeyMethod(),
        ExportKeyRequest.newBuilder()
            .setName(expand(name))
            .setRecipientPublicKey(lend(recipientKey))
            .setRecipientAlgorithm(keyType(algorithm))
            .build(),
        response ->
            new WrappedKey(response.getName(), response.getWrappedMaterial().toByteArray()));
  }

  private CompletableFuture<Signature> sign(String key, SignRequest.Builder input) {
    return sender.send(
        CryptoServiceGrpc.getSignMethod(),
        input.setName(expand(key)).build(),
        response -> new Signature(response.getName(), response.getSignature().toByteArray()));
  }

  private CompletableFuture<Void> verify(Signature signature, VerifyRequest.Builder input) {
    input.setName(expand(signature.keyVersion())).setSignature(lend(signature.bytes()));
    return sender.send(CryptoServiceGrpc.getVerifyMethod(), input.build(), response -> null);
  }

  private static EncryptRequest.Builder encryption(String key, byte[] plaintext, byte[] context) {
    return EncryptRequest.newBuilder()
        .setName(expand(key))
        .setPlaintext(lend(plaintext))
        .setAssociatedData(lend(context));
  }

  static ReEncryptRequest reEncryption(String key, EncryptedData data, byte[] newContext) {
    return ReEncryptRequest.newBuilder()
        .setName(expand(key))
        .setCiphertext(lend(data.ciphertext()))
        .setAssociatedData(lend(data.context()))
        .setNewAssociatedData(lend(newContext))
        .build();
  }

  private static DatedCiphertext dated(EncryptResponse response) {
    Timestamp created = response.getVersionCreateTime();
    return new DatedCiphertext(
        response.getName(),
        response.getCiphertext().toByteArray(),
        response.hasVersionCreateTime()
            ? Instant.ofEpochSecond(created.getSeconds(), created.getNanos())
            : null);
  }

  private static VersionedSecret secret(String keyVersion, ByteString bytes) {
    return new VersionedSecret(keyVersion, bytes.toByteArray());
  }

  private static KeyAlgorithm keyType(String algorithm) {
    try {
      return KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "not a key type: \"" + algorithm + "\"; use a name such as EC_P256", e);
    }
  }

  /** The array stays the caller's, who can zeroize it. */
  private static ByteString lend(byte[] bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes);
  }
}
