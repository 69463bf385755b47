// SPDX-License-Identifier: Apache-2.0
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.vault.VaultException;
import org.springframework.vault.authentication.TokenAuthentication;
import org.springframework.vault.client.VaultEndpoint;
import org.springframework.vault.core.*;
import org.springframework.vault.support.*;

/** Calls each method of Spring Vault's transit operations, and those for mounts and tokens. */
class SpringVault {
  private static final String MOUNT = System.getenv("MOUNT");
  private static final Plaintext DATA = Plaintext.of("4111");

  public static void main(String[] arguments) {
    VaultTemplate parent = connect(System.getenv("VAULT_TOKEN"));
    VaultToken child =
        parent.opsForToken().create(VaultTokenRequest.builder().renewable().build()).getToken();
    VaultTemplate vault = connect(child.getToken());
    VaultSysOperations sys = vault.opsForSys();
    assert sys.isInitialized() && !sys.health().isSealed();
    assert !sys.getMounts().containsKey(MOUNT + "/");
    sys.mount(MOUNT, VaultMount.builder().type("transit").description("cards").build());
    assert sys.getMounts().get(MOUNT + "/").getDescription().equals("cards");

    VaultTransitOperations transit = vault.opsForTransit(MOUNT);
    assert transit.getKeys().isEmpty() && transit.getKey("none") == null;
    encrypt(transit);
    derive(transit);
    sign(transit);
    for (String key : transit.getKeys()) {
      transit.configureKey(
          key, VaultTransitKeyConfiguration.builder().deletionAllowed(true).build());
      transit.deleteKey(key);
      assert transit.getKey(key) == null;
    }

    sys.unmount(MOUNT);
    assert !sys.getMounts().containsKey(MOUNT + "/");
    assert parent.opsForToken().renew(child).getToken().equals(child);
    parent.opsForToken().revoke(child);
    System.out.println("done");
  }

  private static VaultTemplate connect(String token) {
    return new VaultTemplate(
        VaultEndpoint.from(URI.create(System.getenv("VAULT_ADDR"))),
        new TokenAuthentication(token));
  }

  private static void encrypt(VaultTransitOperations transit) {
    transit.createKey("Card");
    String old = transit.encrypt("Card", "4111");
    transit.rotate("Card");
    String rewrapped = transit.rewrap("Card", old);
    assert rewrapped.startsWith("vault:v2:") && transit.decrypt("Card", rewrapped).equals("4111");
    assert transit.decrypt("Card", transit.encrypt("Card", DATA)).equals(DATA);
    assert transit.decrypt("upserted", transit.encrypt("upserted", "4111")).equals("4111");

    List<Plaintext> rows = IntStream.range(0, 500).mapToObj(i -> Plaintext.of("row " + i)).toList();
    List<Ciphertext> sealed =
        transit.encrypt("Card", rows).stream().map(each -> each.get()).toList();
    List<Ciphertext> again =
        transit.rewrap("Card", sealed).stream().map(each -> each.get()).toList();
    assert transit.decrypt("Card", again).stream().map(each -> each.get()).toList().equals(rows);

    transit.configureKey(
        "Card",
        VaultTransitKeyConfiguration.builder()
            .minDecryptionVersion(2)
            .minEncryptionVersion(2)
            .build());
    VaultTransitKey key = transit.getKey("Card");
    assert key.getLatestVersion() == 2
        && key.getMinDecryptionVersion() == 2
        && key.supportsEncryption();
    try {
      transit.decrypt("Card", old);
      assert false : "an old version decrypted";
    } catch (VaultException e) {
      assert e.getMessage().contains("too old") : e;
    }

    Hmac hmac = transit.getHmac("Card", DATA);
    assert transit
        .verify(
            "Card", VaultSignatureVerificationRequest.builder().plaintext(DATA).hmac(hmac).build())
        .isValid();
    assert !hmac.equals(
        transit.getHmac(
            "Card", VaultHmacRequest.builder().plaintext(DATA).algorithm("sha2-512").build()));

    transit.createKey("open", VaultTransitKeyCreationRequest.builder().exportable(true).build());
    for (TransitKeyType type : List.of(TransitKeyType.ENCRYPTION_KEY, TransitKeyType.HMAC_KEY)) {
      assert transit.exportKey("open", type).getKeys().get("1").length() == 44;
    }
  }

  private static void derive(VaultTransitOperations transit) {
    transit.createKey(
        "rows",
        VaultTransitKeyCreationRequest.builder().derived(true).convergentEncryption(true).build());
    VaultTransitContext row = VaultTransitContext.fromContext(new byte[] {7});
    String sealed = transit.encrypt("rows", DATA.getPlaintext(), row);
    assert sealed.equals(transit.encrypt("rows", DATA.getPlaintext(), row));
    assert Plaintext.of(transit.decrypt("rows", transit.rewrap("rows", sealed, row), row))
        .equals(DATA);
  }

  private static void sign(VaultTransitOperations transit) {
    for (String type : List.of("ed25519", "ecdsa-p256", "ecdsa-p384", "rsa-3072")) {
      transit.createKey(
          type, VaultTransitKeyCreationRequest.builder().type(type).exportable(true).build());
      Signature signature = transit.sign(type, DATA);
      assert transit.verify(type, DATA, signature)
          && !transit.verify(type, Plaintext.of("other"), signature);
      assert transit.exportKey(type, TransitKeyType.SIGNING_KEY).getKeys().containsKey("1");
    }
    Signature signature =
        transit.sign(
            "rsa-3072",
            VaultSignRequest.builder()
                .plaintext(DATA)
                .hashAlgorithm("sha2-512")
                .signatureAlgorithm("pkcs1v15")
                .build());
    assert transit
        .verify(
            "rsa-3072",
            VaultSignatureVerificationRequest.builder()
                .plaintext(DATA)
                .signature(signature)
                .hashAlgorithm("sha2-512")
                .signatureAlgorithm("pkcs1v15")
                .build())
        .isValid();
  }
}
