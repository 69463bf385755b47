// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.jca;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.fake.FakeCluster;
import io.quorumkeep.v1.GetPublicKeyResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.SignRequest;
import io.quorumkeep.v1.SignResponse;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PublicKey;
import java.security.Security;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A fake cluster with one key pair, which signs as a real one does, and the provider for it. */
final class RemoteKeyFixture implements AutoCloseable {
  static final String NAME = "namespaces/pay/keys/tls";

  /** Large ones take seconds to make. */
  private static final Map<String, KeyPair> PAIRS = new ConcurrentHashMap<>();

  private final SigningScheme scheme;
  private final KeyPair pair;
  private final FakeCluster cluster;
  private final QuorumkeepClient client;

  /** Makes a key of a kind such as {@code RSA_2048}. */
  RemoteKeyFixture(Path directory, String kind) throws GeneralSecurityException {
    scheme =
        SigningScheme.ALL.stream()
            .filter(each -> each.kind().equals(kind))
            .findFirst()
            .orElseThrow();
    pair = PAIRS.computeIfAbsent(kind, unused -> generate(scheme));
    cluster = FakeCluster.start(directory, 1);
    answerWithKind(KeyAlgorithm.valueOf("KEY_ALGORITHM_" + kind));
    cluster.onAll("Sign", this::sign);
    client = cluster.client().build();
    Security.addProvider(new QuorumkeepProvider());
  }

  void answerWithKind(KeyAlgorithm kind) {
    cluster.onAll(
        "GetPublicKey",
        asked ->
            Optional.of(
                GetPublicKeyResponse.newBuilder()
                    .setName(NAME + "/versions/1")
                    .setAlgorithm(kind)
                    .setPublicKey(ByteString.copyFrom(pair.getPublic().getEncoded()))
                    .build()));
  }

  FakeCluster cluster() {
    return cluster;
  }

  KeyPair remote() throws GeneralSecurityException {
    return RemotePrivateKey.pair(client, NAME);
  }

  private static KeyPair generate(SigningScheme scheme) {
    try {
      boolean edwards = scheme.kind().equals("ED25519");
      KeyPairGenerator generator =
          KeyPairGenerator.getInstance(edwards ? "Ed25519" : scheme.keyAlgorithm());
      if (!edwards) {
        generator.initialize(Integer.parseInt(scheme.kind().replaceAll("\\D", "")));
      }
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  PublicKey publicKey() {
    return pair.getPublic();
  }

  String signatureName() {
    return scheme.names().get(0);
  }

  /** Signed by the key itself. */
  X509Certificate certificate() throws Exception {
    X500Name name = new X500Name("CN=localhost");
    Instant now = Instant.now();
    return new JcaX509CertificateConverter()
        .getCertificate(
            new JcaX509v3CertificateBuilder(
                    name,
                    BigInteger.ONE,
                    Date.from(now.minus(Duration.ofHours(1))),
                    Date.from(now.plus(Duration.ofHours(1))),
                    name,
                    pair.getPublic())
                .build(new JcaContentSignerBuilder(signatureName()).build(remote().getPrivate())));
  }

  KeyStore keyStore(X509Certificate certificate) throws Exception {
    KeyStore keys = KeyStore.getInstance(QuorumkeepProvider.NAME);
    keys.load(null, null);
    keys.setKeyEntry("tls", remote().getPrivate(), null, new Certificate[] {certificate});
    return keys;
  }

  private Optional<Message> sign(Message asked) {
    SignRequest request = (SignRequest) asked;
    try {
      Signature signature;
      if (scheme.parameters() != null) {
        signature = Signature.getInstance("RAWRSASSA-PSS", new BouncyCastleProvider());
        signature.setParameter(scheme.parameters());
      } else {
        signature = Signature.getInstance(scheme.digest() == null ? "Ed25519" : "NONEwithECDSA");
      }
      signature.initSign(pair.getPrivate());
      signature.update(
          (scheme.digest() == null ? request.getMessage() : request.getDigest()).toByteArray());
      return Optional.of(
          SignResponse.newBuilder()
              .setName(NAME + "/versions/1")
              .setSignature(ByteString.copyFrom(signature.sign()))
              .build());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    Security.removeProvider(QuorumkeepProvider.NAME);
    client.close();
    cluster.close();
  }
}
