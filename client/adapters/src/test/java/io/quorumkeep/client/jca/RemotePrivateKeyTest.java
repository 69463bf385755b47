// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.SignRequest;
import java.io.ByteArrayOutputStream;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.Signature;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class RemotePrivateKeyTest {
  @TempDir Path directory;

  private RemoteKeyFixture key;

  @BeforeEach
  void start() throws GeneralSecurityException {
    key = new RemoteKeyFixture(directory, "EC_P256");
  }

  @AfterEach
  void stop() {
    key.close();
  }

  @Test
  void givenAnotherSchemeOrKey_whenSigning_thenRefusedBeforeAnythingIsSent() throws Exception {
    KeyPair pair = key.remote();
    Signature other = Signature.getInstance("SHA384withECDSA", QuorumkeepProvider.NAME);
    Signature right = Signature.getInstance("SHA256withECDSA", QuorumkeepProvider.NAME);
    KeyPair here = KeyPairGenerator.getInstance("EC").generateKeyPair();

    assertThatThrownBy(() -> other.initSign(pair.getPrivate()))
        .isInstanceOf(InvalidKeyException.class)
        .hasMessageContaining("SHA256withECDSA");
    assertThatThrownBy(() -> right.initSign(here.getPrivate()))
        .isInstanceOf(InvalidKeyException.class);
    assertThatThrownBy(() -> right.initVerify(pair.getPublic()))
        .isInstanceOf(InvalidKeyException.class);
    assertThat(key.cluster().requests(SignRequest.class)).isEmpty();
  }

  @Test
  void givenKeyThatDoesNotSign_whenAskedFor_thenItSaysWhatItIs() {
    key.answerWithKind(KeyAlgorithm.KEY_ALGORITHM_X25519);

    assertThatThrownBy(key::remote)
        .isInstanceOf(InvalidKeyException.class)
        .hasMessageContaining("X25519");
  }

  @Test
  void givenRemoteKey_whenSomebodyWantsToStoreIt_thenThereIsNothingToStore() throws Exception {
    KeyPair pair = key.remote();
    KeyStore keys = key.keyStore(key.certificate());

    assertThat(pair.getPrivate().getEncoded()).isNull();
    assertThatThrownBy(() ->
            new ObjectOutputStream(new ByteArrayOutputStream()).writeObject(pair.getPrivate()))
        .isInstanceOf(NotSerializableException.class);
    assertThatThrownBy(() -> keys.store(new ByteArrayOutputStream(), new char[0]))
        .isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> keys.setCertificateEntry("ca", key.certificate()))
        .isInstanceOf(KeyStoreException.class);
  }
}
