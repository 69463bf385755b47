// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import java.io.ByteArrayOutputStream;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.ProviderException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.SignatureSpi;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.PSSParameterSpec;
import org.jspecify.annotations.Nullable;

/** Computes the digest here, and has the cluster sign it. */
final class RemoteSignature extends SignatureSpi {
  /** Of a message that is sent as a whole. Nodes take less, unless they are configured to. */
  private static final int MAX_MESSAGE_BYTES = 1 << 20;

  private final String name;
  private final ByteArrayOutputStream message = new ByteArrayOutputStream();
  private @Nullable RemotePrivateKey key;
  private @Nullable MessageDigest digest;
  private @Nullable PSSParameterSpec wanted;
  private @Nullable Signature verifier;

  RemoteSignature(String name) {
    this.name = name;
  }

  @Override
  protected void engineInitSign(PrivateKey privateKey) throws InvalidKeyException {
    if (!(privateKey instanceof RemotePrivateKey remote)) {
      throw new InvalidKeyException("only a RemotePrivateKey signs in the cluster");
    }
    SigningScheme scheme = remote.scheme();
    if (!scheme.isCalled(name)) {
      throw new InvalidKeyException(
          remote.version() + " signs with " + scheme.names().get(0) + ", not with " + name);
    }
    try {
      check(scheme.parameters());
      digest = scheme.digest() == null ? null : MessageDigest.getInstance(scheme.digest());
    } catch (InvalidAlgorithmParameterException | NoSuchAlgorithmException e) {
      throw new InvalidKeyException(e.getMessage(), e);
    }
    message.reset();
    verifier = null;
    key = remote;
  }

  @Override
  protected void engineInitVerify(PublicKey publicKey) throws InvalidKeyException {
    PSSParameterSpec parameters = wanted == null ? parameters(name) : wanted;
    if (parameters(name) == null) {
      throw new InvalidKeyException("verify with another provider: it needs no cluster");
    }
    try {
      verifier = Signature.getInstance("RSASSA-PSS");
      verifier.setParameter(parameters);
      verifier.initVerify(publicKey);
    } catch (NoSuchAlgorithmException | InvalidAlgorithmParameterException e) {
      throw new InvalidKeyException(e.getMessage(), e);
    }
  }

  /** What {@code SHA256withRSAandMGF1} and its like say about RSA-PSS; null for all other names. */
  static @Nullable PSSParameterSpec parameters(String name) {
    return SigningScheme.ALL.stream()
        .filter(scheme -> scheme.parameters() != null)
        .filter(scheme -> scheme.names().get(0).equalsIgnoreCase(name))
        .findFirst()
        .map(SigningScheme::parameters)
        .orElse(null);
  }

  @Override
  protected void engineUpdate(byte b) throws SignatureException {
    engineUpdate(new byte[] {b}, 0, 1);
  }

  @Override
  protected void engineUpdate(byte[] bytes, int offset, int length) throws SignatureException {
    if (verifier != null) {
      verifier.update(bytes, offset, length);
    } else if (digest != null) {
      digest.update(bytes, offset, length);
    } else if (message.size() + length > MAX_MESSAGE_BYTES) {
      throw new SignatureException(
          name + " needs the whole message, and this one is too long: sign its digest");
    } else {
      message.write(bytes, offset, length);
    }
  }

  @Override
  protected byte[] engineSign() throws SignatureException {
    if (key == null) {
      throw new SignatureException("there is no key yet");
    }
    byte[] input = digest == null ? message.toByteArray() : digest.digest();
    message.reset();
    return key.sign(input);
  }

  @Override
  protected boolean engineVerify(byte[] signature) throws SignatureException {
    if (verifier == null) {
      throw new SignatureException("there is no public key yet");
    }
    return verifier.verify(signature);
  }

  /** RSA-PSS has parameters. Those of the cluster follow from the key, so they are only checked. */
  @Override
  protected void engineSetParameter(@Nullable AlgorithmParameterSpec parameters)
      throws InvalidAlgorithmParameterException {
    if (parameters != null && !(parameters instanceof PSSParameterSpec)) {
      throw new InvalidAlgorithmParameterException(name + " has no such parameters");
    }
    wanted = (PSSParameterSpec) parameters;
    if (key != null) {
      check(key.scheme().parameters());
    }
  }

  private void check(@Nullable PSSParameterSpec ours) throws InvalidAlgorithmParameterException {
    if (wanted != null && (ours == null || !isSame(wanted, ours))) {
      throw new InvalidAlgorithmParameterException(
          "the cluster signs with " + (ours == null ? "no parameters" : ours));
    }
  }

  /** The text has all parts, but names the second hash function by its class. */
  private static boolean isSame(PSSParameterSpec one, PSSParameterSpec other) {
    return one.getDigestAlgorithm().equals(other.getDigestAlgorithm())
        && one.getSaltLength() == other.getSaltLength()
        && one.getMGFParameters() instanceof java.security.spec.MGF1ParameterSpec mask
        && mask.getDigestAlgorithm().equals(other.getDigestAlgorithm());
  }

  @Override
  protected @Nullable AlgorithmParameters engineGetParameters() {
    PSSParameterSpec parameters = key == null ? wanted : key.scheme().parameters();
    if (parameters == null) {
      return null;
    }
    try {
      AlgorithmParameters found = AlgorithmParameters.getInstance("RSASSA-PSS");
      found.init(parameters);
      return found;
    } catch (GeneralSecurityException e) {
      throw new ProviderException("every JDK supports RSA-PSS", e);
    }
  }

  @Override
  @Deprecated
  protected void engineSetParameter(String parameter, Object value) {
    throw new InvalidParameterException("use a PSSParameterSpec");
  }

  @Override
  @Deprecated
  protected Object engineGetParameter(String parameter) {
    throw new InvalidParameterException("use getParameters()");
  }
}
