// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.KmsClients;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.KmsEnvelopeAead;
import com.google.crypto.tink.aead.LegacyKmsAeadParameters;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.jca.CertificateRequests;
import io.quorumkeep.client.jca.QuorumkeepProvider;
import io.quorumkeep.client.jca.RemotePrivateKey;
import io.quorumkeep.client.tink.QuorumkeepKmsClient;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Provider;
import java.security.Security;
import java.security.Signature;
import java.security.SignatureException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Libraries that know no cluster use its keys.
 *
 * <p>Tink publishes no tests for those who implement its interfaces. So its own classes run on our
 * {@link Aead} here, and this checks what the tests of Tink's other KMS clients check.
 */
@Timeout(120)
class ForeignInterfacesIT {
  private static final String CARD = "quorumkeep://namespaces/pay/keys/card";
  private static final String OTHER = "quorumkeep://namespaces/pay/keys/other";
  private static final byte[] TEXT = "4111 1111 1111 1111".getBytes(UTF_8);
  private static final byte[] CONTEXT = "customer 7".getBytes(UTF_8);
  private static final byte[] EMPTY = {};
  private static final Provider PROVIDER = new QuorumkeepProvider();
  private static final Provider BOUNCY_CASTLE = new BouncyCastleProvider();

  @TempDir private static Path directory;

  private static LocalCluster cluster;
  private static QuorumkeepClient client;
  private static QuorumkeepKmsClient kms;

  @BeforeAll
  static void start() throws GeneralSecurityException {
    cluster =
        LocalCluster.create(directory, ClusterOptions.oneNode().withJvmFlags(FastCrypto.FLAGS));
    cluster.start();
    client = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
    create("card", KeyAlgorithm.KEY_ALGORITHM_AES_256);
    create("other", KeyAlgorithm.KEY_ALGORITHM_AES_256);
    kms = new QuorumkeepKmsClient(client);
    KmsClients.add(kms);
    AeadConfig.register();
    Security.addProvider(PROVIDER);
    Security.addProvider(BOUNCY_CASTLE);
  }

  @AfterAll
  static void stop() {
    Security.removeProvider(PROVIDER.getName());
    Security.removeProvider(BOUNCY_CASTLE.getName());
    client.close();
    cluster.close();
  }

  private static String create(String id, KeyAlgorithm algorithm, KeyUsage... usages) {
    return client
        .admin()
        .createKey(
            CommonRequests.newKey("namespaces/pay/keys/" + id)
                .setAlgorithm(algorithm)
                .addAllUsages(List.of(usages))
                .setExportable(false)
                .build())
        .getKey()
        .getName();
  }

  /** The contract of {@link Aead}: any change to anything is noticed. */
  private static void assertKeepsTheContract(Aead aead) throws GeneralSecurityException {
    byte[] ciphertext = aead.encrypt(TEXT, CONTEXT);

    assertThat(aead.decrypt(ciphertext, CONTEXT)).isEqualTo(TEXT);
    assertThat(aead.decrypt(aead.encrypt(EMPTY, CONTEXT), CONTEXT)).isEmpty();
    assertThat(aead.decrypt(aead.encrypt(TEXT, EMPTY), null)).isEqualTo(TEXT);
    assertThat(aead.decrypt(aead.encrypt(TEXT, null), EMPTY)).isEqualTo(TEXT);
    assertRefused(aead, ciphertext, EMPTY);
    assertRefused(aead, ciphertext, TEXT);
    assertRefused(aead, TEXT, CONTEXT);
    for (int i = 0; i < ciphertext.length; i++) {
      byte[] changed = ciphertext.clone();
      changed[i] ^= 1;
      assertRefused(aead, changed, CONTEXT);
      assertRefused(aead, Arrays.copyOf(ciphertext, i), CONTEXT);
    }
    assertRefused(aead, Arrays.copyOf(ciphertext, ciphertext.length + 1), CONTEXT);
  }

  private static void assertRefused(Aead aead, byte[] ciphertext, byte[] context) {
    assertThatThrownBy(() -> aead.decrypt(ciphertext, context))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void givenKeyUri_whenTinkMakesTheAead_thenItKeepsTheContract() throws Exception {
    Aead made =
        KeysetHandle.generateNew(LegacyKmsAeadParameters.create(CARD), RegistryConfiguration.get())
            .getPrimitive(RegistryConfiguration.get(), Aead.class);

    assertKeepsTheContract(made);
    assertThat(kms.getAead(CARD).decrypt(made.encrypt(TEXT, CONTEXT), CONTEXT)).isEqualTo(TEXT);
    assertRefused(kms.getAead(OTHER), made.encrypt(TEXT, CONTEXT), CONTEXT);
  }

  @Test
  void givenEnvelopeOfTink_whenItsKeysAreEncryptedByTheCluster_thenItKeepsTheContract()
      throws Exception {
    assertKeepsTheContract(
        KmsEnvelopeAead.create(PredefinedAeadParameters.AES256_GCM, kms.getAead(CARD)));
  }

  @Test
  void givenKeysetOfTink_whenEncryptedByAKey_thenNoOtherKeyOpensIt() throws Exception {
    KeysetHandle keyset =
        KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, RegistryConfiguration.get());
    Aead other = kms.getAead(OTHER);

    byte[] sealed =
        TinkProtoKeysetFormat.serializeEncryptedKeyset(
            keyset, kms.getAead(CARD), EMPTY, RegistryConfiguration.get());

    assertThat(
            TinkProtoKeysetFormat.parseEncryptedKeyset(
                    sealed, kms.getAead(CARD), EMPTY, RegistryConfiguration.get())
                .equalsKeyset(keyset))
        .isTrue();
    assertThatThrownBy(() ->
            TinkProtoKeysetFormat.parseEncryptedKeyset(
                sealed, other, EMPTY, RegistryConfiguration.get()))
        .isInstanceOf(GeneralSecurityException.class);
  }

  private static String openSsl(Object... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("openssl"));
    for (Object argument : arguments) {
      command.add(argument.toString());
    }
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }

  /** The request is signed through Java's own interface. Others verify it. */
  @ParameterizedTest
  @CsvSource({
    "EC_P256, true",
    "EC_P384, true",
    "EC_P521, true",
    "RSA_3072, true",
    "ED25519, true",
    "ML_DSA_65, false",
    "SLH_DSA_SHA2_128S, false"
  })
  void givenKeyPair_whenACertificateIsRequested_thenTheRequestIsSignedWithIt(
      String algorithm, boolean knownToOpenSsl) throws Exception {
    String key =
        create(
            "request-" + algorithm.toLowerCase(java.util.Locale.ROOT).replace('_', '-'),
            KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm),
            KeyUsage.KEY_USAGE_SIGN,
            KeyUsage.KEY_USAGE_VERIFY);

    PKCS10CertificationRequest request =
        CertificateRequests.create(
            client,
            key,
            new X500Name("CN=pay.example.org,O=Example"),
            List.of(new GeneralName(GeneralName.dNSName, "pay.example.org")));

    assertThat(
            request.isSignatureValid(
                new JcaContentVerifierProviderBuilder()
                    .setProvider(BOUNCY_CASTLE)
                    .build(request.getSubjectPublicKeyInfo())))
        .isTrue();
    assertThat(request.getSubject()).hasToString("CN=pay.example.org,O=Example");
    if (knownToOpenSsl) {
      Path file = Files.write(directory.resolve(algorithm + ".csr"), request.getEncoded());
      assertThat(openSsl("req", "-inform", "DER", "-in", file, "-noout", "-verify", "-text"))
          .contains("verify OK", "DNS:pay.example.org");
    }
  }

  @ParameterizedTest
  @CsvSource({"EC_P256, SHA256withECDSA", "RSA_3072, RSASSA-PSS", "ED25519, Ed25519"})
  void givenInstalledProvider_whenAnyProgramSigns_thenJavaFindsItByTheKey(
      String algorithm, String name) throws Exception {
    String key =
        create(
            "sign-" + algorithm.toLowerCase(java.util.Locale.ROOT).replace('_', '-'),
            KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm),
            KeyUsage.KEY_USAGE_SIGN,
            KeyUsage.KEY_USAGE_VERIFY);
    KeyPair pair = RemotePrivateKey.pair(client, key);

    Signature signing = Signature.getInstance(name);
    signing.initSign(pair.getPrivate());
    signing.update(TEXT);
    byte[] signature = signing.sign();

    Signature verifying = Signature.getInstance(name);
    if (signing.getParameters() != null) {
      verifying.setParameter(
          signing.getParameters().getParameterSpec(java.security.spec.PSSParameterSpec.class));
    }
    verifying.initVerify(pair.getPublic());
    verifying.update(TEXT);
    assertThat(verifying.verify(signature)).isTrue();

    client.admin().rotateKey(CommonRequests.rotateKey(key));
    signing.update(TEXT);
    assertThatThrownBy(signing::sign)
        .isInstanceOf(SignatureException.class)
        .hasMessageContaining("rotated");
  }
}
