// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.algorithm;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.InvalidMaterialException;
import io.quorumkeep.node.crypto.SecretBytes;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.RSAKeyGenParameterSpec;

/** RSA key pairs, by the JDK. To make one takes up to seconds. */
record RsaKeyKind(String label, int modulusBits) implements KeyKind {
  private static final int CERTAINTY = 100;
  private static final int MAX_EXPONENT_BITS = 256;

  /** FIPS 186-5, appendix A.1.3: how far the primes must be apart, less than half the modulus. */
  private static final int DISTANCE_BITS = 100;

  @Override
  public SecretBytes generate(EntropySource entropy) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA", "SunRsaSign");
      generator.initialize(
          new RSAKeyGenParameterSpec(modulusBits, RSAKeyGenParameterSpec.F4),
          new EntropyRandom(entropy));
      return SecretBytes.takeOwnership(generator.generateKeyPair().getPrivate().getEncoded());
    } catch (GeneralSecurityException e) {
      throw new CryptoException("RSA key generation failed", e);
    }
  }

  @Override
  public void check(SecretBytes material) {
    RSAPrivateCrtKey key;
    try {
      key = material.lend(RsaKeyKind::parse);
    } catch (IllegalArgumentException e) {
      throw new InvalidMaterialException("this is not a PKCS#8 RSA private key with its primes");
    }
    require(
        key.getModulus().bitLength() == modulusBits,
        "the modulus has " + key.getModulus().bitLength() + " bits, not " + modulusBits);
    checkExponents(key);
    checkPrimes(key);
  }

  @Override
  public byte[] publicKey(SecretBytes material) {
    return material.lend(pkcs8 -> RsaKeys.publicOf(RsaKeys.readPrivate(pkcs8)).getEncoded());
  }

  private static void checkExponents(RSAPrivateCrtKey key) {
    BigInteger open = key.getPublicExponent();
    require(
        open.compareTo(RSAKeyGenParameterSpec.F4) >= 0
            && open.testBit(0)
            && open.bitLength() <= MAX_EXPONENT_BITS,
        "the public exponent is even, below 65537 or too long");
    BigInteger beforeP = key.getPrimeP().subtract(BigInteger.ONE);
    BigInteger beforeQ = key.getPrimeQ().subtract(BigInteger.ONE);
    BigInteger secret = key.getPrivateExponent();
    require(
        secret.bitLength() > key.getModulus().bitLength() / 2
            && secret.multiply(open).mod(beforeP).equals(BigInteger.ONE)
            && secret.multiply(open).mod(beforeQ).equals(BigInteger.ONE)
            && secret.mod(beforeP).equals(key.getPrimeExponentP())
            && secret.mod(beforeQ).equals(key.getPrimeExponentQ()),
        "the private exponent is too short, or does not match the public key");
  }

  private static void checkPrimes(RSAPrivateCrtKey key) {
    BigInteger p = key.getPrimeP();
    BigInteger q = key.getPrimeQ();
    require(p.multiply(q).equals(key.getModulus()), "the modulus is not the product of the primes");
    require(
        q.multiply(key.getCrtCoefficient()).mod(p).equals(BigInteger.ONE),
        "the coefficient is not the inverse of the second prime");
    require(
        p.subtract(q).abs().bitLength() > key.getModulus().bitLength() / 2 - DISTANCE_BITS,
        "the primes are so close that the modulus is easily factored");
    require(
        p.isProbablePrime(CERTAINTY) && q.isProbablePrime(CERTAINTY),
        "one of the factors is not prime");
  }

  private static RSAPrivateCrtKey parse(byte[] pkcs8) {
    try {
      return RsaKeys.parsePrivate(pkcs8);
    } catch (InvalidKeySpecException e) {
      throw new IllegalArgumentException("not an RSA key");
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new InvalidMaterialException(otherwise);
    }
  }
}
