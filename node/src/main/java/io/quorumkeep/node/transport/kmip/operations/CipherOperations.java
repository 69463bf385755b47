// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.api.Ciphertext;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.DecryptResponse;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.EncryptResponse;
import io.quorumkeep.v1.Key;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/**
 * Encrypt and Decrypt, by AES-GCM with the cluster's nonce, or by RSA-OAEP.
 *
 * <p>A client's own IV could repeat, and other modes do not detect forgeries. If the node is set
 * to, it answers such requests with the cluster's own ciphertext, and authenticates the IV with it.
 * Only the cluster can decrypt that, and every node does so whatever its setting.
 */
final class CipherOperations {
  private static final int ECB = 2;
  private static final int GCM = 9;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;

  private final KmipCall call;
  private final CryptoParameters parameters;
  private final ObjectId id;
  private final ByteString iv;
  private final ByteString associatedData;
  private final int mode;

  private CipherOperations(KmipCall call, CryptoParameters parameters) {
    this.call = call;
    this.parameters = parameters;
    this.id = parameters.id();
    this.iv = bytes(Tag.IV_COUNTER_NONCE);
    this.associatedData = bytes(Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA);
    int named = parameters.constant(Tag.BLOCK_CIPHER_MODE);
    this.mode = named == 0 ? GCM : named;
    parameters.requireOwnAlgorithm();
  }

  static CompletableFuture<Ttlv> encrypt(KmipCall call) {
    return CryptoParameters.of(call, KeyUseKind.ENCRYPT)
        .thenCompose(parameters -> new CipherOperations(call, parameters).encrypt());
  }

  static CompletableFuture<Ttlv> decrypt(KmipCall call) {
    return CryptoParameters.of(call, KeyUseKind.DECRYPT)
        .thenCompose(parameters -> new CipherOperations(call, parameters).decrypt());
  }

  private CompletableFuture<Ttlv> encrypt() {
    if (parameters.type().isPair()) {
      return send(label(), /* isCompact= */ false)
          .thenApply(
              ciphertext -> KmipCall.response(id.encode(), Ttlv.bytes(Tag.DATA, ciphertext)));
    }
    boolean wantsRandomIv = parameters.fields().read(Tag.RANDOM_IV, Ttlv::asBoolean, true);
    if (isStandard() && iv.isEmpty() && wantsRandomIv) {
      return send(associatedData, /* isCompact= */ true)
          .thenApply(all -> response(all.substring(0, NONCE_BYTES), all.substring(NONCE_BYTES)));
    }
    if (!call.session().opaqueEncryption()) {
      throw CryptoParameters.unsupported(
          "AES encrypts only in GCM mode, with the server's IV and a key that KMIP created. For"
              + " other requests, see the setting kmip.opaqueEncryption");
    }
    ByteString made = iv.isEmpty() && wantsRandomIv && mode != ECB ? newIv() : ByteString.EMPTY;
    return send(boundTo(iv.concat(made)), /* isCompact= */ false)
        .thenApply(ciphertext -> response(made, ciphertext));
  }

  private CompletableFuture<ByteString> send(ByteString authenticated, boolean isCompact) {
    return call.ask(
        () ->
            EncryptRequest.newBuilder()
                .setName(id.keyName().toString())
                .setKeyVersion(id.version())
                .setAssociatedData(authenticated)
                .setAllowCompact(isCompact)
                .setPlaintext(call.payload().require(Tag.DATA).asBytes())
                .build(),
        EncryptResponse::getCiphertext);
  }

  /** Before 1.4 there is no field for the tag, so it stays at the end of the data. */
  private Ttlv response(ByteString nonce, ByteString ciphertext) {
    boolean splitsTag = mode == GCM && call.version().isAtLeast(ProtocolVersion.V1_4);
    int end = ciphertext.size() - (splitsTag ? tagBytes() : 0);
    return KmipCall.response(
        id.encode(),
        Ttlv.bytes(Tag.DATA, ciphertext.substring(0, end)),
        nonce.isEmpty() ? null : Ttlv.bytes(Tag.IV_COUNTER_NONCE, nonce),
        splitsTag ? Ttlv.bytes(Tag.AUTHENTICATED_ENCRYPTION_TAG, ciphertext.substring(end)) : null);
  }

  private CompletableFuture<Ttlv> decrypt() {
    ByteString ciphertext =
        call.payload().require(Tag.DATA).asBytes().concat(bytes(Tag.AUTHENTICATED_ENCRYPTION_TAG));
    DecryptRequest.Builder request =
        DecryptRequest.newBuilder().setName(id.versionName()).setCiphertext(ciphertext);
    if (parameters.type().isPair()) {
      request.setAssociatedData(label());
    } else if (Ciphertext.hasHeaderOf(id.keyName(), ciphertext.toByteArray())) {
      request.setAssociatedData(boundTo(iv));
    } else if (isStandard() && iv.size() == NONCE_BYTES) {
      request.setCiphertext(iv.concat(ciphertext)).setAssociatedData(associatedData);
    } else {
      throw CryptoParameters.unsupported(
          "AES decrypts only GCM with an IV of 12 bytes and a tag of 16, or what it encrypted");
    }
    return call.ask(
        request::build,
        (DecryptResponse decrypted) ->
            KmipCall.response(id.encode(), Ttlv.bytes(Tag.DATA, decrypted.getPlaintext())));
  }

  /** Whether the cluster's compact ciphertext is what the parameters ask for. */
  private boolean isStandard() {
    Key key = parameters.object().key();
    // The specification counts the IV in bits, and clients in bytes too.
    int ivLength = parameters.fields().read(Tag.IV_LENGTH, Ttlv::asInteger, NONCE_BYTES);
    return mode == GCM
        && key.getTraits().getStandardAead()
        && key.getCompactCiphertexts()
        && parameters.constant(Tag.PADDING_METHOD) <= CryptoParameters.NO_PADDING
        && (ivLength == NONCE_BYTES || ivLength == NONCE_BYTES * Byte.SIZE)
        && tagBytes() == TAG_BYTES;
  }

  private int tagBytes() {
    int bytes = parameters.fields().read(Tag.TAG_LENGTH, Ttlv::asInteger, TAG_BYTES);
    if (bytes < 1 || bytes > TAG_BYTES) {
      throw CryptoParameters.unsupported("Tag Length must be from 1 to 16");
    }
    return bytes;
  }

  /** The OAEP label of an RSA request. */
  private ByteString label() {
    parameters.requireOaep();
    if (!iv.isEmpty() || !associatedData.isEmpty()) {
      throw CryptoParameters.unsupported("RSA takes neither an IV nor additional data");
    }
    return parameters.fields().read(Tag.P_SOURCE, Ttlv::asBytes, ByteString.EMPTY);
  }

  /** What an opaque ciphertext authenticates. This is a stored format. */
  private ByteString boundTo(ByteString nonce) {
    return ByteString.copyFrom(ByteBuffer.allocate(Integer.BYTES).putInt(nonce.size()).array())
        .concat(nonce)
        .concat(associatedData);
  }

  /** It is only authenticated, so it need not be secret or unique. */
  private ByteString newIv() {
    ByteString random =
        ByteString.fromHex(call.session().gateway().newRequestId().toString().replace("-", ""));
    return mode == GCM ? random.substring(0, NONCE_BYTES) : random;
  }

  private ByteString bytes(Tag tag) {
    return call.payload().read(tag, Ttlv::asBytes, ByteString.EMPTY);
  }
}
