// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SecretSharing;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.bouncycastle.crypto.threshold.ShamirSecretSplitter;
import org.bouncycastle.crypto.threshold.ShamirSecretSplitter.Algorithm;
import org.bouncycastle.crypto.threshold.ShamirSplitSecret;
import org.bouncycastle.crypto.threshold.ShamirSplitSecretShare;

/** Shamir's scheme over GF(2^8) with the polynomial of AES. */
public final class ShamirSharing implements SecretSharing {
  @Override
  public List<byte[]> split(byte[] secret, int threshold, int shares) {
    if (threshold < 2 || threshold > shares || shares > MAX_SHARES) {
      throw new IllegalArgumentException(
          "there must be 2 to 255 shares, and a threshold from 2 to the number of shares");
    }
    ShamirSplitSecret split =
        ShamirSecretSplitter.getInstance(Algorithm.AES, secret.length, new SecureRandom())
            .resplit(secret, threshold, shares);
    List<byte[]> values = new ArrayList<>();
    try {
      for (ShamirSplitSecretShare share : split.getSecretShares()) {
        values.add(share.getEncoded());
      }
      return values;
    } catch (IOException e) {
      throw new CryptoException("the secret cannot be split", e);
    }
  }

  @Override
  public SecretBytes join(SortedMap<Integer, byte[]> shares) {
    ShamirSplitSecretShare[] values =
        shares.entrySet().stream()
            .map(share -> new ShamirSplitSecretShare(share.getValue(), share.getKey()))
            .toArray(ShamirSplitSecretShare[]::new);
    try {
      return SecretBytes.takeOwnership(
          ShamirSplitSecret.getInstance(Algorithm.AES, values).getSecret());
    } catch (IOException e) {
      throw new CryptoException("the shares cannot be combined", e);
    }
  }
}
