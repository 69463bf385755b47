// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class BackupLogKeyTest {
  private final SystemEntropy entropy = new SystemEntropy();

  @Test
  void givenChunk_whenAnyByteOrItsHeaderChanges_thenItDoesNotOpen() {
    byte[] header = {1};
    try (EpochSecrets secrets = twoEpochs();
        BackupLogKey key = new BackupLogKey(secrets, 1, "cluster")) {
      byte[] sealed = key.seal(header, new byte[] {7}, entropy);

      assertThat(key.open(header, sealed)).containsExactly(7);
      assertThatThrownBy(() -> key.open(new byte[] {2}, sealed))
          .isInstanceOf(UnwrapException.class);
      for (int i = 0; i < sealed.length; i++) {
        byte[] changed = sealed.clone();
        changed[i] ^= 1;
        assertThatThrownBy(() -> key.open(header, changed)).isInstanceOf(UnwrapException.class);
      }
    }
  }

  @Test
  void givenKeyObject_whenRead_thenItMustComeFromTheHolderOfThePreviousSecret() {
    try (EpochSecrets cluster = twoEpochs();
        EpochSecrets other = twoEpochs();
        EpochSecrets restored = new EpochSecrets();
        SecretBytes genuine = BackupKey.ofEpoch(2, cluster);
        SecretBytes forged = BackupKey.ofEpoch(2, other)) {
      restored.put(1, cluster, 1);

      assertThatThrownBy(() -> BackupKey.readEpoch(2, forged, restored))
          .isInstanceOf(UnwrapException.class);
      BackupKey.readEpoch(2, genuine, restored);
      assertThat(restored.fingerprint(2, "cluster")).isEqualTo(cluster.fingerprint(2, "cluster"));
    }
  }

  private EpochSecrets twoEpochs() {
    EpochSecrets secrets = new EpochSecrets();
    for (int epoch = 1; epoch <= 2; epoch++) {
      secrets.add(epoch, SecretBytes.takeOwnership(entropy.bytes(EpochSecrets.SECRET_BYTES)));
    }
    return secrets;
  }
}
