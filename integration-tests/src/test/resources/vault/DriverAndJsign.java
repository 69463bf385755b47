// SPDX-License-Identifier: Apache-2.0
import io.github.jopenlibs.vault.SslConfig;
import io.github.jopenlibs.vault.Vault;
import io.github.jopenlibs.vault.VaultConfig;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.Map;
import net.jsign.jca.HashiCorpVaultSigningService;

/** Creates a key with vault-java-driver, and signs the file "data" with it as jsign does. */
class DriverAndJsign {
  public static void main(String[] arguments) throws Exception {
    String mount = System.getenv("MOUNT");
    // Given a CA, the driver offers only TLS 1.2.
    SslConfig tls = new SslConfig().pemFile(new File(System.getenv("VAULT_CACERT"))).build();
    Vault vault = Vault.create(new VaultConfig().sslConfig(tls).build(), 1);
    int status =
        vault
            .logical()
            .write(mount + "/keys/code", Map.of("type", "rsa-3072"))
            .getRestResponse()
            .getStatus();
    assert status == 200 : status;

    // It sends only a bearer header.
    HashiCorpVaultSigningService jsign =
        new HashiCorpVaultSigningService(
            System.getenv("VAULT_ADDR") + "/v1/" + mount,
            System.getenv("VAULT_TOKEN"),
            alias -> new Certificate[0]);
    assert jsign.aliases().contains("code");
    byte[] data = Files.readAllBytes(Path.of("data"));
    Files.write(
        Path.of("data.sig"),
        jsign.sign(jsign.getPrivateKey("code:1", null), "SHA256withRSA", data));
  }
}
