// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EntropyRandom;
import io.quorumkeep.node.crypto.EntropySource;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.function.Supplier;
import org.bouncycastle.crypto.AsymmetricBlockCipher;
import org.bouncycastle.crypto.CipherParameters;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.SHA224Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA384Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.generators.MGF1BytesGenerator;
import org.bouncycastle.crypto.params.MGFParameters;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.signers.PSSSigner;

/**
 * The encoding of RSASSA-PSS (RFC 8017, section 9.1) for digests that callers computed, which the
 * JDK cannot encode. The salt is as long as the digest. What RSA itself computes is the JDK's part.
 */
public final class PssEncoding {
  public static final PssEncoding SHA_224 = new PssEncoding(SHA224Digest::new);
  public static final PssEncoding SHA_256 = new PssEncoding(SHA256Digest::new);
  public static final PssEncoding SHA_384 = new PssEncoding(SHA384Digest::new);
  public static final PssEncoding SHA_512 = new PssEncoding(SHA512Digest::new);

  private final Supplier<Digest> digest;

  private PssEncoding(Supplier<Digest> digest) {
    this.digest = digest;
  }

  /** The block to be signed, for a digest. */
  public byte[] encode(BigInteger modulus, EntropySource entropy, byte[] hash) {
    PSSSigner signer = signer(digest.get().getDigestSize());
    signer.init(
        /* forSigning= */ true, new ParametersWithRandom(key(modulus), new EntropyRandom(entropy)));
    signer.update(hash, 0, hash.length);
    try {
      return signer.generateSignature();
    } catch (org.bouncycastle.crypto.CryptoException e) {
      throw new CryptoException("a digest cannot be encoded", e);
    }
  }

  /** Whether {@code block} is an encoding of this digest. */
  public boolean matches(BigInteger modulus, byte[] hash, byte[] block) {
    return matches(signer(digest.get().getDigestSize()), modulus, hash, block);
  }

  private static boolean matches(PSSSigner signer, BigInteger modulus, byte[] hash, byte[] block) {
    signer.init(/* forSigning= */ false, key(modulus));
    signer.update(hash, 0, hash.length);
    return signer.verifySignature(block);
  }

  /** The same for a salt of any length. The block shows it: the salt follows zeros and a one. */
  public boolean matchesWithAnySalt(BigInteger modulus, byte[] hash, byte[] block) {
    int bits = modulus.bitLength() - 1;
    int length = (bits + Byte.SIZE - 1) / Byte.SIZE;
    int start = block.length - length;
    int hashBytes = digest.get().getDigestSize();
    byte[] mask = new byte[length - hashBytes - 1];
    MGF1BytesGenerator mgf = new MGF1BytesGenerator(digest.get());
    mgf.init(new MGFParameters(block, start + mask.length, hashBytes));
    mgf.generateBytes(mask, 0, mask.length);
    mask[0] = (byte) (mask[0] & (0xff >>> (length * Byte.SIZE - bits)));
    for (int i = 0; i < mask.length; i++) {
      if (mask[i] != block[start + i]) {
        return matches(signer(mask.length - i - 1), modulus, hash, block);
      }
    }
    return false;
  }

  private PSSSigner signer(int saltBytes) {
    return PSSSigner.createRawSigner(
        new Plain(), digest.get(), digest.get(), saltBytes, PSSSigner.TRAILER_IMPLICIT);
  }

  /** Only the length of the modulus counts here. */
  private static RSAKeyParameters key(BigInteger modulus) {
    return new RSAKeyParameters(
        /* isPrivate= */ true, modulus, BigInteger.ONE, /* isInternal= */ true);
  }

  /** Leaves blocks as they are, so that the signer gives and takes the encoding itself. */
  private static final class Plain implements AsymmetricBlockCipher {
    @Override
    public void init(boolean forEncryption, CipherParameters parameters) {
      // There is no key.
    }

    @Override
    public int getInputBlockSize() {
      return Integer.MAX_VALUE;
    }

    @Override
    public int getOutputBlockSize() {
      return Integer.MAX_VALUE;
    }

    @Override
    public byte[] processBlock(byte[] block, int offset, int length) {
      return Arrays.copyOfRange(block, offset, offset + length);
    }
  }
}
