// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.internal;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.quorumkeep.client.DataKey;
import io.quorumkeep.client.DatedCiphertext;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.UseReceipt;
import io.quorumkeep.client.VersionedPublicKey;
import io.quorumkeep.v1.CheckpointServiceGrpc;
import io.quorumkeep.v1.CryptoServiceGrpc;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.GenerateDataKeyRequest;
import io.quorumkeep.v1.GenerateDataKeyResponse;
import io.quorumkeep.v1.GetPublicKeyRequest;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.ProveUseRequest;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import io.quorumkeep.v1.VerifyRequest;
import java.time.Instant;
import java.util.function.Consumer;

/** Calls the crypto service with plain Java types instead of protobuf messages. */
public final class CryptoCalls {
  private final ClusterConnection connection;
  private final CallContext context;
  private final Consumer<UseReceipt> receipts;

  public CryptoCalls(
      ClusterConnection connection, CallContext context, Consumer<UseReceipt> receipts) {
    this.connection = connection;
    this.context = context;
    this.receipts = receipts;
  }

  private <Q extends Message, A extends Message> A call(MethodDescriptor<Q, A> method, Q request) {
    A answer = ResultHandoff.await(UnaryCalls.start(connection, context, method, request));
    Descriptor type = answer.getDescriptorForType();
    receipts.accept(
        new UseReceipt(
            (String) answer.getField(type.findFieldByName("name")),
            (Long) answer.getField(type.findFieldByName("audit_sequence"))));
    return answer;
  }

  /** The bytes stay the caller's, and are read until the call has ended. */
  private static ByteString lend(byte[] bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes);
  }

  public DatedCiphertext encrypt(String key, byte[] plaintext, byte[] associatedData) {
    EncryptRequest request =
        EncryptRequest.newBuilder()
            .setName(key)
            .setPlaintext(lend(plaintext))
            .setAssociatedData(lend(associatedData))
            .build();
    EncryptResponse answer = call(CryptoServiceGrpc.getEncryptMethod(), request);
    Timestamp made = answer.getVersionCreateTime();
    return new DatedCiphertext(
        answer.getName(),
        answer.getCiphertext().toByteArray(),
        answer.hasVersionCreateTime()
            ? Instant.ofEpochSecond(made.getSeconds(), made.getNanos())
            : null);
  }

  /** Decrypts; {@code key} is empty if the ciphertext says which it needs. */
  public byte[] decrypt(String key, byte[] ciphertext, byte[] associatedData) {
    DecryptRequest request =
        DecryptRequest.newBuilder()
            .setName(key)
            .setCiphertext(lend(ciphertext))
            .setAssociatedData(lend(associatedData))
            .build();
    return call(CryptoServiceGrpc.getDecryptMethod(), request).getPlaintext().toByteArray();
  }

  /** Makes a data key, and has it encrypted. */
  public DataKey generateDataKey(String key) {
    GenerateDataKeyResponse made =
        call(
            CryptoServiceGrpc.getGenerateDataKeyMethod(),
            GenerateDataKeyRequest.newBuilder().setName(key).build());
    return new DataKey(
        made.getName(), made.getPlaintext().toByteArray(), made.getCiphertext().toByteArray());
  }

  public Signature sign(String key, byte[] message) {
    return sign(SignRequest.newBuilder().setName(key).setMessage(lend(message)).build());
  }

  /** Signs a message by its digest. */
  public Signature signDigest(String key, byte[] digest) {
    return sign(SignRequest.newBuilder().setName(key).setDigest(lend(digest)).build());
  }

  private Signature sign(SignRequest request) {
    SignResponse answer = call(CryptoServiceGrpc.getSignMethod(), request);
    return new Signature(answer.getName(), answer.getSignature().toByteArray());
  }

  /** Throws if the signature is not valid. */
  public void verify(Signature signature, byte[] message) {
    VerifyRequest request =
        VerifyRequest.newBuilder()
            .setName(signature.keyVersion())
            .setMessage(lend(message))
            .setSignature(lend(signature.bytes()))
            .build();
    var unused = call(CryptoServiceGrpc.getVerifyMethod(), request);
  }

  /** The proof of a use. It is no use itself, so it has no receipt. */
  public String prove(UseReceipt receipt) {
    ProveUseRequest request =
        ProveUseRequest.newBuilder()
            .setName(receipt.keyVersion().replaceFirst("/versions/\\d+$", ""))
            .setSequence(receipt.auditSequence())
            .build();
    return ResultHandoff.await(
            UnaryCalls.start(
                connection, context, CheckpointServiceGrpc.getProveUseMethod(), request))
        .getProof();
  }

  /** The public key of a version, or of the current one. */
  public VersionedPublicKey publicKey(String name) {
    GetPublicKeyResponse answer =
        call(
            CryptoServiceGrpc.getGetPublicKeyMethod(),
            GetPublicKeyRequest.newBuilder().setName(name).build());
    return new VersionedPublicKey(
        answer.getName(),
        RetrievalCalls.algorithm(answer.getAlgorithm()),
        answer.getPublicKey().toByteArray());
  }
}
