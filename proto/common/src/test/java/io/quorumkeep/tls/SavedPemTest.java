// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorumkeep.text.PemBlock;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates and keys in the forms in which people have them. */
class SavedPemTest {
  @TempDir Path directory;

  private Path certificate;
  private Path key;
  private Path authority;
  private TlsIdentity plain;

  @BeforeEach
  void make() {
    TestPki pki = TestPki.create(directory, "ours");
    certificate = pki.caller();
    key = TestPki.keyOf(certificate);
    authority = pki.authority();
    plain = new TlsFiles(certificate, key, authority).read();
  }

  @Test
  void givenTextAsEditorsShellsAndMailLeaveIt_whenRead_thenItIsTheSame() throws IOException {
    Map<String, UnaryOperator<String>> forms =
        Map.of(
            "Windows", text -> text.replace("\n", "\r\n"),
            "blanks", text -> text.replace("\n", "  \n") + "\n\n",
            "indented", text -> text.replaceAll("(?m)^", "    "),
            "explained", text -> "Subject: CN=Zo\u00eb\nBag Attributes: <None>\n" + text + "bye\n",
            "in one line", text -> text.replace("\n", "\\n"),
            "byte order mark", text -> "\uFEFF" + text);
    for (var form : forms.entrySet()) {
      for (Path file : List.of(certificate, key, authority)) {
        String before = Files.readString(file);
        Files.writeString(file, form.getValue().apply(before));
        assertThat(read(certificate, key)).as(form.getKey() + " " + file).isEqualTo(plain);
        Files.writeString(file, before);
      }
    }
  }

  @Test
  void givenUtf16OfPowerShell_whenRead_thenItIsTheSame() throws IOException {
    for (Path file : List.of(certificate, key, authority)) {
      String text = Files.readString(file);
      Files.write(file, ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE));
    }

    assertThat(read(certificate, key)).isEqualTo(plain);
  }

  @Test
  void givenCertificateAndKeyInOneFile_whenRead_thenEachIsFound() throws IOException {
    Path both = write(Files.readString(key) + Files.readString(certificate));

    assertThat(read(both, both)).isEqualTo(plain);
    assertThat(read(both, key)).isEqualTo(plain);
  }

  @Test
  void givenCaFirstAndAllTwice_whenRead_thenTheChainIsInOrder() throws IOException {
    String all = Files.readString(authority) + Files.readString(certificate);

    List<X509Certificate> chain = read(write(all + all), key).chain();

    assertThat(chain).containsExactly(plain.certificate(), plain.authorities().get(0));
  }

  @Test
  void givenDer_whenRead_thenItIsTheSame() throws Exception {
    Path binary = directory.resolve("certificate.der");
    Files.write(binary, plain.certificate().getEncoded());
    Path binaryKey = directory.resolve("key.der");
    Files.write(binaryKey, plain.privateKey().getEncoded());

    assertThat(read(binary, binaryKey)).isEqualTo(plain);
  }

  /** As {@code openssl ecparam -genkey} writes it, and with no curve in the key itself. */
  @Test
  void givenOlderFormOfTheKey_whenRead_thenItIsTheSame() throws IOException {
    PrivateKeyInfo info = PrivateKeyInfo.getInstance(plain.privateKey().getEncoded());
    String parameters =
        pem(
            "EC PARAMETERS",
            info.getPrivateKeyAlgorithm().getParameters().toASN1Primitive().getEncoded());
    String old = pem("EC PRIVATE KEY", info.getPrivateKey().getOctets());

    assertThat(read(certificate, write(parameters + old))).isEqualTo(plain);
  }

  @Test
  void givenFileThatCannotBeUsed_whenRead_thenItSaysWhyAndWhatToDo() throws IOException {
    refuses(certificate, write(pem("ENCRYPTED PRIVATE KEY", new byte[9])), "openssl pkey -in");
    refuses(
        certificate,
        write(
            """
            -----BEGIN RSA PRIVATE KEY-----
            Proc-Type: 4,ENCRYPTED
            DEK-Info: AES-256-CBC,00

            AAAA
            -----END RSA PRIVATE KEY-----
            """),
        "is encrypted");
    refuses(key, certificate, "contains no \"BEGIN CERTIFICATE\" block, but: PRIVATE KEY");
    refuses(certificate, certificate, "contains no \"BEGIN PRIVATE KEY\" block, but: CERTIFICATE");
    refuses(write("0 what is this"), key, "is it PEM?");
    String text = Files.readString(certificate);
    refuses(write(text + text.substring(0, 200)), key, "is truncated in its block");
  }

  private void refuses(Path chain, Path privateKey, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(chain, privateKey))
        .withMessageContaining(message);
  }

  @Test
  void givenBlock_whenPrinted_thenNothingOfItsContentShows() throws IOException {
    assertThat(PemBlock.in(Files.readAllBytes(key))).hasToString("[PRIVATE KEY]");
  }

  private TlsIdentity read(Path chain, Path privateKey) {
    return new TlsFiles(chain, privateKey, authority).read();
  }

  private Path write(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "saved", ".pem"), text);
  }

  private static String pem(String type, byte[] content) throws IOException {
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject(type, content));
    }
    return text.toString();
  }

  @Test
  void givenPublicKey_whenWritten_thenItsLinesHave64Columns() {
    assertThat(PemBlock.ofPublicKey(new byte[51]))
        .isEqualTo(
            "-----BEGIN PUBLIC KEY-----\n" + "A".repeat(64) + "\nAAAA\n-----END PUBLIC KEY-----\n");
  }
}
