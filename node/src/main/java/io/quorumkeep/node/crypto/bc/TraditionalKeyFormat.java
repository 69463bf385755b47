// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;

/**
 * Private keys as text, in the forms from before PKCS#8 that Vault exports. They are sliced out of
 * the DER, because Bouncy Castle's objects cannot be zeroized.
 */
public final class TraditionalKeyFormat {
  private static final int PEM_LINE = 64;
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final int EC_CURVE = 0xa0;
  private static final int EC_PUBLIC_KEY = 0xa1;

  /** In a length: its bytes follow, and the other bits count them. Alone, it is BER. */
  private static final int LONG_FORM = 0x80;

  private static final String RSA = "06092a864886f70d010101";
  private static final String EC = "06072a8648ce3d0201";
  private static final String ED25519 = "06032b6570";

  private TraditionalKeyFormat() {}

  /**
   * PKCS#1 or SEC 1 in PEM, or for Ed25519 the seed and the public key in base64. Other keys stay
   * PKCS#8, in PEM. The caller overwrites the result.
   */
  public static byte[] encode(byte[] pkcs8) {
    byte[] text = slice(pkcs8);
    if (text != null) {
      return text;
    }
    // Only an imported key gets here: it is BER, or its EC public key must be computed.
    try (SecretBytes whole =
        SecretBytes.takeOwnership(
            PrivateKeyInfoFactory.createPrivateKeyInfo(PrivateKeyFactory.createKey(pkcs8))
                .getEncoded(ASN1Encoding.DER))) {
      return whole.lend(der -> Objects.requireNonNull(slice(der)));
    } catch (IOException e) {
      throw new CryptoException("a private key cannot be written", e);
    }
  }

  /** Null if the structure is not DER, or lacks a part of the text. */
  private static byte @Nullable [] slice(byte[] pkcs8) {
    List<Element> info = Element.first(pkcs8, 0).map(Element::children).orElse(List.of());
    List<Element> algorithm = info.size() < 3 ? List.of() : info.get(1).children();
    if (algorithm.isEmpty() || info.get(2).tag() != OCTET_STRING) {
      return null;
    }
    Optional<Element> key = Element.first(pkcs8, info.get(2).content);
    return switch (HexFormat.of().formatHex(algorithm.get(0).copy())) {
      case RSA -> key.map(pkcs1 -> pem("RSA PRIVATE KEY", pkcs1.copy())).orElse(null);
      case EC -> key.map(sec1 -> ec(sec1.children(), algorithm.get(1))).orElse(null);
      case ED25519 ->
          key.filter(seed -> seed.tag() == OCTET_STRING)
              .map(TraditionalKeyFormat::ed25519)
              .orElse(null);
      default -> pem("PRIVATE KEY", pkcs8.clone());
    };
  }

  /** Most programs name the curve only in the outer structure. */
  private static byte @Nullable [] ec(List<Element> fields, Element curve) {
    if (fields.isEmpty() || fields.get(fields.size() - 1).tag() != EC_PUBLIC_KEY) {
      return null;
    }
    byte[] body =
        join(
            fields.get(0).copy(),
            fields.get(1).copy(),
            element(EC_CURVE, curve.copy()),
            fields.get(fields.size() - 1).copy());
    return pem("EC PRIVATE KEY", element(SEQUENCE, body));
  }

  private static byte[] ed25519(Element seed) {
    byte[] both = new byte[Ed25519.SECRET_KEY_SIZE + Ed25519.PUBLIC_KEY_SIZE];
    System.arraycopy(seed.bytes, seed.content, both, 0, Ed25519.SECRET_KEY_SIZE);
    Ed25519.generatePublicKey(both, 0, both, Ed25519.SECRET_KEY_SIZE);
    return base64(Base64.getEncoder(), both);
  }

  /** Overwrites the content, which has fewer than 256 bytes even for P-521. */
  private static byte[] element(int tag, byte[] content) {
    byte[] longForm =
        content.length < LONG_FORM ? new byte[0] : new byte[] {(byte) (LONG_FORM + 1)};
    return join(new byte[] {(byte) tag}, longForm, new byte[] {(byte) content.length}, content);
  }

  private static byte[] pem(String label, byte[] der) {
    return join(
        ("-----BEGIN " + label + "-----\n").getBytes(StandardCharsets.US_ASCII),
        base64(Base64.getMimeEncoder(PEM_LINE, new byte[] {'\n'}), der),
        ("\n-----END " + label + "-----\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Overwrites the parts. */
  private static byte[] join(byte[]... parts) {
    ByteBuffer all = ByteBuffer.allocate(Arrays.stream(parts).mapToInt(part -> part.length).sum());
    for (byte[] part : parts) {
      all.put(part);
      Arrays.fill(part, (byte) 0);
    }
    return all.array();
  }

  /** Overwrites the secret. */
  private static byte[] base64(Base64.Encoder encoder, byte[] secret) {
    byte[] text = encoder.encode(secret);
    Arrays.fill(secret, (byte) 0);
    return text;
  }

  /** Where an element stands in a key that was generated here, or checked on import. */
  private static final class Element {
    final byte[] bytes;
    final int start;
    final int content;
    final int end;

    Element(byte[] bytes, int start) {
      int first = Byte.toUnsignedInt(bytes[start + 1]);
      int length = first < LONG_FORM ? first : 0;
      this.bytes = bytes;
      this.start = start;
      this.content = start + 2 + Math.max(0, first - LONG_FORM);
      for (int i = start + 2; i < content; i++) {
        length = (length << Byte.SIZE) | Byte.toUnsignedInt(bytes[i]);
      }
      this.end = content + length;
    }

    /** The elements in a range; none if one has an indefinite length. */
    static List<Element> in(byte[] bytes, int from, int to) {
      List<Element> all = new ArrayList<>();
      for (int at = from; at < to; at = all.get(all.size() - 1).end) {
        if (Byte.toUnsignedInt(bytes[at + 1]) == LONG_FORM) {
          return List.of();
        }
        all.add(new Element(bytes, at));
      }
      return List.copyOf(all);
    }

    static Optional<Element> first(byte[] bytes, int from) {
      return in(bytes, from, from + 1).stream().findFirst();
    }

    int tag() {
      return Byte.toUnsignedInt(bytes[start]);
    }

    List<Element> children() {
      return in(bytes, content, end);
    }

    byte[] copy() {
      return Arrays.copyOfRange(bytes, start, end);
    }
  }
}
