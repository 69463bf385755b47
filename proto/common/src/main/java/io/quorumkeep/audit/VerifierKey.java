// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.common.Hashing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * A public key for signed notes, written as {@code name+id+base64}.
 *
 * @param publicKey as RFC 8032 or FIPS 204 encodes it; nobody changes it
 */
public record VerifierKey(String name, Type type, byte[] publicKey) {
  private static final Pattern NAME = Pattern.compile("[!-*,-~]{1,255}");
  private static final String ED25519_DER = "302a300506032b6570032100";

  /** How a key signs. */
  public enum Type {
    ED25519("\u0001", 32, "Ed25519"),
    /** The Ed25519 key of a witness, which also signs the time: c2sp.org/tlog-cosignature. */
    COSIGNATURE("\u0004", 32, "witness"),
    ML_DSA_65("\u00ffquorumkeep/ml-dsa-65", 1952, "ML-DSA-65");

    private final String identifier;
    private final int keyBytes;
    private final String title;

    Type(String identifier, int keyBytes, String title) {
      this.identifier = identifier;
      this.keyBytes = keyBytes;
      this.title = title;
    }
  }

  public VerifierKey {
    if (!NAME.matcher(name).matches() || publicKey.length != type.keyBytes) {
      throw new IllegalArgumentException(
          "a key name must be printable ASCII without spaces or \"+\", and this type of key"
              + " must have "
              + type.keyBytes
              + " bytes");
    }
  }

  /** The key of a SubjectPublicKeyInfo in DER, which ends with it. */
  public static VerifierKey ofDer(String name, Type type, byte[] der) {
    return new VerifierKey(
        name, type, Arrays.copyOfRange(der, der.length - type.keyBytes, der.length));
  }

  /**
   * Reads a key.
   *
   * @throws IllegalArgumentException if it is none, or was changed
   */
  public static VerifierKey parse(String text) {
    String[] parts = text.split("\\+", 3);
    byte[] typed = parts.length == 3 ? NoteText.bytes(parts[2]) : new byte[0];
    for (Type type : Type.values()) {
      if (typed.length == type.identifier.length() + type.keyBytes) {
        VerifierKey key = ofDer(parts[0], type, typed);
        if (key.toString().equals(text)) {
          return key;
        }
      }
    }
    throw new IllegalArgumentException(
        "this is not a verifier key (name+id+base64), or it is damaged");
  }

  /** What a witness signs. */
  public static byte[] cosigned(String text, long seconds) {
    return ("cosignature/v1\ntime " + seconds + "\n" + text).getBytes(UTF_8);
  }

  /** The number by which a signature names this key. */
  public int id() {
    return ByteBuffer.wrap(Hashing.sha256((name + "\n").getBytes(UTF_8), typed())).getInt();
  }

  /** The name and the type, for people. */
  public String signer() {
    return name + " (" + type.title + ")";
  }

  /** Whether a signature says that it was made with this key. */
  public boolean isNamedBy(SignedNote.Line line) {
    return line.name().equals(name) && line.keyId() == id();
  }

  /** Whether this is a signature of the text by a key of the two types with Ed25519. */
  public boolean verifiesEd25519(String text, byte[] signature) {
    int timeBytes = type == Type.COSIGNATURE ? Long.BYTES : 0;
    if (type == Type.ML_DSA_65 || signature.length != timeBytes + 64) {
      return false;
    }
    byte[] der = HexFormat.of().parseHex(ED25519_DER + HexFormat.of().formatHex(publicKey));
    try {
      Signature verifier = Signature.getInstance("Ed25519");
      verifier.initVerify(
          KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(der)));
      verifier.update(
          timeBytes == 0
              ? text.getBytes(UTF_8)
              : cosigned(text, ByteBuffer.wrap(signature).getLong()));
      return verifier.verify(signature, timeBytes, signature.length - timeBytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK since 15 has Ed25519", e);
    } catch (GeneralSecurityException malformed) {
      return false;
    }
  }

  private byte[] typed() {
    return ByteBuffer.allocate(type.identifier.length() + publicKey.length)
        .put(type.identifier.getBytes(StandardCharsets.ISO_8859_1))
        .put(publicKey)
        .array();
  }

  @Override
  public String toString() {
    return name + "+" + HexFormat.of().toHexDigits(id()) + "+" + NoteText.base64(typed());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof VerifierKey that && toString().equals(that.toString());
  }

  @Override
  public int hashCode() {
    return id();
  }
}
