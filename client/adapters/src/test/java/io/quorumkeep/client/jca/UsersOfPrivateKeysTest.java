// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.JWSVerifier;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.Curve;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipFile;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import jdk.security.jarsigner.JarSigner;
import org.bouncycastle.cert.jcajce.JcaCertStore;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.CMSSignedData;
import org.bouncycastle.cms.CMSSignedDataGenerator;
import org.bouncycastle.cms.jcajce.JcaSignerInfoGeneratorBuilder;
import org.bouncycastle.cms.jcajce.JcaSimpleSignerInfoVerifierBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaDigestCalculatorProviderBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Gives keys of the cluster to what people sign with. */
@Timeout(240)
@Tag("slow")
class UsersOfPrivateKeysTest {
  private static final byte[] CONTENT = {1, 2, 3};

  @TempDir Path directory;

  /** Both sides show the same certificate, and sign with the cluster. */
  @ParameterizedTest
  @CsvSource({
    "RSA_2048, TLSv1.2",
    "RSA_3072, TLSv1.2",
    "RSA_4096, TLSv1.2",
    "EC_P256, TLSv1.2",
    "EC_P384, TLSv1.2",
    "EC_P521, TLSv1.2",
    "ED25519, TLSv1.2",
    "RSA_2048, TLSv1.3",
    "RSA_3072, TLSv1.3",
    "RSA_4096, TLSv1.3",
    "EC_P256, TLSv1.3",
    "EC_P384, TLSv1.3",
    "EC_P521, TLSv1.3",
    "ED25519, TLSv1.3"
  })
  void givenRemoteKeys_whenServerAndClientUseThem_thenTheyTrustEachOther(
      String kind, String protocol) throws Exception {
    try (RemoteKeyFixture key = new RemoteKeyFixture(directory, kind)) {
      X509Certificate certificate = key.certificate();
      SSLContext context = context(key.keyStore(certificate), certificate);
      InetAddress loopback = InetAddress.getLoopbackAddress();
      try (SSLServerSocket server =
              (SSLServerSocket)
                  context.getServerSocketFactory().createServerSocket(0, 1, loopback);
          SSLSocket caller =
              (SSLSocket)
                  context.getSocketFactory().createSocket(loopback, server.getLocalPort())) {
        server.setNeedClientAuth(true);
        caller.setEnabledProtocols(new String[] {protocol});
        CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answer(server));

        assertThat(caller.getInputStream().read()).isEqualTo(7);
        assertThat(caller.getSession().getProtocol()).isEqualTo(protocol);
        assertThat(caller.getSession().getPeerCertificates()).containsExactly(certificate);
        answered.join();
      }
    }
  }

  private static SSLContext context(KeyStore keys, X509Certificate trusted) throws Exception {
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, new char[0]);
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null, null);
    authorities.setCertificateEntry("peer", trusted);
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(authorities);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static void answer(SSLServerSocket server) {
    try (SSLSocket connection = (SSLSocket) server.accept()) {
      connection.getOutputStream().write(7);
      connection.getSession().getPeerCertificates();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA_2048", "RSA_3072", "RSA_4096", "EC_P256", "EC_P384", "ED25519"})
  void givenRemoteKey_whenAJarIsSigned_thenJavaVerifiesIt(String kind) throws Exception {
    Path plain = directory.resolve("plain.jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plain))) {
      jar.putNextEntry(new JarEntry("content"));
      jar.write(CONTENT);
    }
    Path signed = directory.resolve("signed.jar");
    try (RemoteKeyFixture key = new RemoteKeyFixture(directory, kind);
        ZipFile from = new ZipFile(plain.toFile());
        OutputStream to = Files.newOutputStream(signed)) {
      X509Certificate certificate = key.certificate();
      JarSigner.Builder signer =
          new JarSigner.Builder(
              key.remote().getPrivate(),
              CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)));
      // By default, Java chooses PKCS #1 v1.5 for RSA, and newer versions choose SHA-384 for P-256.
      if (kind.startsWith("RSA")) {
        signer.signatureAlgorithm("RSASSA-PSS");
      } else if (kind.equals("EC_P256")) {
        signer.signatureAlgorithm("SHA256withECDSA");
      }
      signer.build().sign(from, to);
    }

    try (JarFile jar = new JarFile(signed.toFile(), true)) {
      JarEntry entry = jar.getJarEntry("content");
      assertThat(jar.getInputStream(entry).readAllBytes()).isEqualTo(CONTENT);
      assertThat(entry.getCodeSigners()).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RSA_2048, PS256",
    "RSA_3072, PS384",
    "RSA_4096, PS512",
    "EC_P256, ES256",
    "EC_P384, ES384",
    "EC_P521, ES512"
  })
  void givenRemoteKey_whenAJsonWebTokenIsSigned_thenItVerifies(String kind, String name)
      throws Exception {
    try (RemoteKeyFixture key = new RemoteKeyFixture(directory, kind)) {
      JWSAlgorithm algorithm = JWSAlgorithm.parse(name);
      PrivateKey remote = key.remote().getPrivate();
      boolean rsa = kind.startsWith("RSA");
      JWSSigner signer =
          rsa
              ? new RSASSASigner(remote)
              : new ECDSASigner(remote, Curve.forJWSAlgorithm(algorithm).iterator().next());
      signer.getJCAContext().setProvider(new QuorumkeepProvider());
      JWSObject token = new JWSObject(new JWSHeader(algorithm), new Payload("{}"));

      token.sign(signer);

      JWSVerifier verifier =
          rsa
              ? new RSASSAVerifier((RSAPublicKey) key.publicKey())
              : new ECDSAVerifier((ECPublicKey) key.publicKey());
      assertThat(token.verify(verifier)).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA_2048", "RSA_3072", "EC_P256", "EC_P521", "ED25519"})
  void givenRemoteKey_whenAMessageIsSigned_thenItsReceiverVerifiesIt(String kind) throws Exception {
    try (RemoteKeyFixture key = new RemoteKeyFixture(directory, kind)) {
      X509Certificate certificate = key.certificate();
      CMSSignedDataGenerator generator = new CMSSignedDataGenerator();
      generator.addSignerInfoGenerator(
          new JcaSignerInfoGeneratorBuilder(new JcaDigestCalculatorProviderBuilder().build())
              .build(
                  new JcaContentSignerBuilder(key.signatureName()).build(key.remote().getPrivate()),
                  certificate));
      generator.addCertificates(new JcaCertStore(List.of(certificate)));

      byte[] message = generator.generate(new CMSProcessableByteArray(CONTENT), true).getEncoded();

      assertThat(new CMSSignedData(message).getSignerInfos())
          .singleElement()
          .satisfies(signer ->
              assertThat(
                      signer.verify(
                          new JcaSimpleSignerInfoVerifierBuilder()
                              .build(new JcaX509CertificateHolder(certificate))))
                  .isTrue());
    }
  }

  @Test
  void givenSchemeThatTheClusterDoesNotHave_whenSigning_thenTheRightOneIsNamed() throws Exception {
    try (RemoteKeyFixture key = new RemoteKeyFixture(directory, "RSA_2048")) {
      PrivateKey remote = key.remote().getPrivate();

      for (String name : List.of("SHA256withRSA", "SHA1withRSA", "SHA256withECDSA")) {
        Signature signature = Signature.getInstance(name);
        assertThatThrownBy(() -> signature.initSign(remote))
            .isInstanceOf(InvalidKeyException.class)
            .hasMessageContaining("signs with SHA256withRSAandMGF1, not with SHA");
      }
    }
  }
}
