// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.crypto.SystemEntropy;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The seal on a real HSM. The contract is tried in this process, because it asks so often that new
 * ones would take minutes.
 */
@Tag("tools")
class HsmSealTest extends SealContract {
  private static final byte[] DATA = {1, 2, 3};
  private static final SoftHsm HSM =
      new SoftHsm(Path.of(requireNonNull(System.getenv(SoftHsm.VARIABLE))));
  private static final long SLOT = HSM.newToken("node");
  private static final long OTHER_SLOT = HSM.newToken("other");

  @TempDir Path directory;

  @Override
  Seal open() {
    return inThisProcess(SLOT);
  }

  @Override
  Seal openWithAnotherRoot() {
    return inThisProcess(OTHER_SLOT);
  }

  @Test
  void givenTokenThatIsOut_whenItComesBack_thenItOpens() {
    try (Seal seal = new HsmSeal(settings(SLOT, "back"), new SystemEntropy());
        SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      byte[] sealed = seal.seal(secret, DATA);
      HSM.take(/* out= */ true);
      assertThatThrownBy(() -> seal.unseal(sealed, DATA))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("cannot reach the HSM in slot " + SLOT);
      HSM.take(/* out= */ false);

      seal.unseal(sealed, DATA).close();
    }
  }

  @Test
  void givenKeyMadeInTheToken_whenAskedFor_thenItsBytesCannotBeHad() throws Exception {
    try (Seal seal = seal(SLOT, "kept");
        SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      seal.seal(secret, DATA);
    }

    try (Pkcs11Session hsm = Pkcs11Session.open(settings(SLOT, "kept"))) {
      assertThat(requireNonNull(hsm.key("kept")).getEncoded()).isNull();
      assertThat(requireNonNull(hsm.key("kept")).toString())
          .contains("token object, sensitive, unextractable");
    }
  }

  @Test
  void givenTokenWithoutTheKey_whenUnsealed_thenRefusedAndNoneIsMade() throws Exception {
    byte[] sealed;
    try (Seal seal = open();
        SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      sealed = seal.seal(secret, DATA);
    }

    try (Seal seal = seal(OTHER_SLOT, "absent")) {
      assertThatThrownBy(() -> seal.unseal(sealed, DATA))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("has no key absent");
    }
    try (Pkcs11Session hsm = Pkcs11Session.open(settings(OTHER_SLOT, "absent"))) {
      assertThat(hsm.key("absent")).isNull();
    }
  }

  @Test
  void givenWrongPin_whenUsedAgain_thenTheTokenIsNotAskedAgain() {
    Path pin = SoftHsm.writeOwnerOnly(directory.resolve("pin"), "13579");
    HsmSettings wrong = new HsmSettings(SoftHsm.library(), SLOT, "root", pin);
    try (Seal seal = new HsmSeal(wrong, new SystemEntropy());
        SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      assertThatThrownBy(() -> seal.seal(secret, DATA))
          .isInstanceOf(Pkcs11Session.WrongPinException.class)
          .hasMessageContaining("HSM rejected the PIN")
          .hasMessageNotContaining("13579");
      SoftHsm.writePin(pin);

      assertThatThrownBy(() -> seal.seal(secret, DATA))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("restart");
    }
    open().close();
  }

  @Test
  void givenSlotWithoutToken_whenUsed_thenRefusedWithItsNumber() {
    try (Seal seal = seal(987654, "root");
        SecretBytes secret = SecretBytes.takeOwnership(new byte[32])) {
      assertThatThrownBy(() -> seal.seal(secret, DATA))
          .isInstanceOf(UnsealException.class)
          .hasMessageContaining("slot 987654");
    }
  }

  private Seal inThisProcess(long slot) {
    return new HsmSeal(settings(slot, "root"), new SystemEntropy(), HsmRequest::run);
  }

  private Seal seal(long slot, String key) {
    return new HsmSeal(settings(slot, key), new SystemEntropy());
  }

  private HsmSettings settings(long slot, String key) {
    return new HsmSettings(
        SoftHsm.library(), slot, key, SoftHsm.writePin(directory.resolve("pin-" + slot)));
  }
}
