// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_DECRYPT;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_DERIVE_KEY;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_ENCRYPT;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_KEY_AGREEMENT;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_MAC_GENERATE;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_MAC_VERIFY;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_SIGN;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_UNWRAP_KEY;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_VERIFY;
import static io.quorumkeep.v1.KeyUsage.KEY_USAGE_WRAP_KEY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.quorumkeep.client.ClusterHealth;
import io.quorumkeep.client.DataKey;
import io.quorumkeep.client.DataKeyPair;
import io.quorumkeep.client.EncryptedData;
import io.quorumkeep.client.MacTag;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.QuorumkeepClientBuilder;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.RetrievalResult;
import io.quorumkeep.client.RetrievedKey;
import io.quorumkeep.client.Signature;
import io.quorumkeep.client.UseReceipt;
import io.quorumkeep.client.VersionedSecret;
import io.quorumkeep.client.WrappedKey;
import io.quorumkeep.client.envelope.Envelope;
import io.quorumkeep.client.tink.QuorumkeepKmsClient;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.dev.cluster.ClusterOptions;
import io.quorumkeep.dev.cluster.CommonRequests;
import io.quorumkeep.dev.cluster.LocalCluster;
import io.quorumkeep.dev.cluster.NodeProcess;
import io.quorumkeep.it.chaos.ChaosInvariants;
import io.quorumkeep.it.chaos.DelayProxy;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateTokenRequest;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.GrantConditions;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.RevokeTokenRequest;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.KeyAgreement;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The plain API of the Java client on a real node, with a certificate and with tokens. */
@Timeout(120)
class ClientIT {
  private static final byte[] TEXT = "4111 1111 1111 1111".getBytes(UTF_8);
  private static final byte[] ACME = "tenant=acme".getBytes(UTF_8);
  private static final byte[] OTHER = "tenant=other".getBytes(UTF_8);
  private static final String ISSUER =
      """
      issuers:
        - name: pods
          keysFile: KEYS
          audience: quorumkeep
          rules:
            - claims: {sub: "{name}"}
              principal: spiffe://quorumkeep.local/pods/{name}
      """;

  @TempDir private static Path directory;

  private static LocalCluster cluster;
  private static NodeProcess node;
  private static ECKey issuer;
  private static QuorumkeepClient admin;
  private static QuorumkeepClient adminByToken;

  @BeforeAll
  static void start() throws Exception {
    issuer = new ECKeyGenerator(Curve.P_256).keyID("one").generate();
    Path keys = Files.writeString(directory.resolve("jwks.json"), new JWKSet(issuer).toString());
    cluster = ReusedJvms.cluster(directory.resolve("cluster"), ClusterOptions.oneNode()).openHttp();
    node = cluster.nodes().get(0);
    Files.writeString(
        node.config(), ISSUER.replace("KEYS", keys.toString()), StandardOpenOption.APPEND);
    cluster.start();
    admin = cluster.client(LocalCluster.ADMIN, ChaosInvariants.TIMEOUT);
    String token = newToken();
    adminByToken = overHttp().token(() -> token).build();
    create("card", "AES_256", KEY_USAGE_ENCRYPT, KEY_USAGE_DECRYPT);
    create("wrap", "AES_256", KEY_USAGE_WRAP_KEY, KEY_USAGE_UNWRAP_KEY);
    create("mac", "HMAC_SHA256", KEY_USAGE_MAC_GENERATE, KEY_USAGE_MAC_VERIFY);
    create("derive", "HMAC_SHA256", KEY_USAGE_DERIVE_KEY);
    create("sign", "EC_P256", KEY_USAGE_SIGN, KEY_USAGE_VERIFY);
    create("agree", "X25519", KEY_USAGE_KEY_AGREEMENT);
    create("kem", "ML_KEM_768", KEY_USAGE_KEY_AGREEMENT);
  }

  @AfterAll
  static void stop() {
    adminByToken.close();
    admin.close();
    cluster.close();
  }

  private static void create(String id, String algorithm, KeyUsage... usages) {
    admin
        .admin()
        .createKey(
            CommonRequests.newKey("namespaces/pay/keys/" + id)
                .setAlgorithm(KeyAlgorithm.valueOf("KEY_ALGORITHM_" + algorithm))
                .addAllUsages(List.of(usages))
                .setExportable(id.equals("card"))
                .build());
  }

  @Test
  void givenTokenClient_whenOneAddressHangs_thenItDoesNotTakeAllThreads() throws Exception {
    String token = newToken();
    try (DelayProxy proxy = new DelayProxy(URI.create(node.url()).getPort(), Duration.ZERO);
        QuorumkeepClient client =
            overHttp()
                .nodes("127.0.0.1:" + proxy.port() + "," + httpAddress())
                .token(() -> token)
                .coalesceCalls(false)
                .maxAttempts(1)
                .build()) {
      IntStream.range(0, 10).forEach(call -> client.encrypt("pay/card", TEXT, OTHER));
      proxy.setRoundTrip(Duration.ofHours(1));
      AtomicInteger served = new AtomicInteger();

      for (int i = 0; i < 100; i++) {
        var unused =
            client.async().encrypt("pay/card", TEXT, OTHER).thenRun(served::incrementAndGet);
      }

      await().until(() -> served.get() > 100 - 32);
    }
  }

  private static String newToken() {
    return admin
        .admin()
        .call(CredentialServiceGrpc.getCreateTokenMethod(), CreateTokenRequest.getDefaultInstance())
        .getSecret()
        .toStringUtf8();
  }

  private static String httpAddress() {
    return URI.create(node.url()).getAuthority();
  }

  private static QuorumkeepClientBuilder overHttp() {
    return QuorumkeepClient.builder()
        .nodes(httpAddress())
        .trust(cluster.clientCa())
        .retrieveDeadline(ChaosInvariants.TIMEOUT)
        .adminDeadline(ChaosInvariants.TIMEOUT);
  }

  private static String jwt(String pod, long secondsLeft) throws JOSEException {
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .subject(pod)
            .audience("quorumkeep")
            .claim("exp", Instant.now().getEpochSecond() + secondsLeft)
            .build();
    SignedJWT jwt =
        new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("one").build(), claims);
    jwt.sign(new ECDSASigner(issuer));
    return jwt.serialize();
  }

  private static void allowForAcme(String pod) {
    admin
        .admin()
        .createGrant(
            CommonRequests.allow(
                    "pods/" + pod,
                    "namespaces/pay/keys/card",
                    Permission.PERMISSION_ENCRYPT,
                    Permission.PERMISSION_DECRYPT,
                    Permission.PERMISSION_GENERATE_DATA_KEY)
                .toBuilder()
                .setGrantId(pod)
                .setConditions(GrantConditions.newBuilder().addAssociatedData("tenant=acme"))
                .build());
  }

  /** The records of this principal. */
  private static List<AuditRecord> recordsOf(String name) {
    Collection<AuditRecord> trail = ChaosInvariants.verifiedTrail(admin).values();
    return trail.stream()
        .filter(record -> record.getPrincipal().equals(LocalCluster.principal(name)))
        .toList();
  }

  private static void assertRefused(String reason, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            QuorumkeepException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  static Stream<Named<QuorumkeepClient>> clients() {
    return Stream.of(Named.of("certificate", admin), Named.of("token", adminByToken));
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("clients")
  void givenEncryptionKey_whenUsedByItsShortName_thenEachOperationIsUndoneByItsInverse(
      QuorumkeepClient client) {
    byte[] ciphertext = client.encrypt("pay/card", TEXT, ACME);
    byte[] moved =
        client.reEncrypt("pay/card", new EncryptedData(ciphertext, ACME), OTHER).ciphertext();

    assertThat(client.async().decrypt("pay/card/1", moved, OTHER).join()).isEqualTo(TEXT);
    assertRefused("INPUT_REFUSED", () -> client.decrypt(moved, ACME));
    assertThat(client.encryptDeterministically("pay/card", TEXT, ACME))
        .isEqualTo(client.encryptDeterministically("pay/card", TEXT, ACME));
    try (DataKeyPair pair = client.generateDataKeyPair("pay/card", "EC_P256", ACME);
        RetrievedKey key = client.retrieve("pay/card", 1)) {
      assertThat(client.decrypt(pair.ciphertext(), ACME)).isNotEmpty().isEqualTo(pair.privateKey());
      assertThat(key.name()).isEqualTo("namespaces/pay/keys/card/versions/1");
    }
    RetrievalResult result = client.retrieveAll(List.of("pay/card/1")).get(0);
    result.orElseThrow().close();
    assertThat(result.name()).isEqualTo("pay/card/1");
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("clients")
  void givenMacsAndSignatures_whenVerified_thenOnlyTheOriginalPasses(QuorumkeepClient client) {
    byte[] digest = Hashing.sha256(TEXT);
    MacTag mac = client.generateMac("pay/mac", TEXT);
    Signature signature = client.signDigest("pay/sign", digest, "ECDSA-P256-SHA-256");

    client.verifyMac(mac, TEXT);
    client.verify(signature, TEXT);
    client.verifyDigest(signature, digest, "ECDSA-P256-SHA-256");
    assertRefused("INPUT_REFUSED", () -> client.verifyMac(mac, OTHER));
    assertRefused(
        "INPUT_REFUSED",
        () -> client.verifyDigest(signature, Hashing.sha256(OTHER), "ECDSA-P256-SHA-256"));
    assertRefused(
        "KEY_USAGE_FORBIDS", () -> client.signDigest("pay/sign", digest, "RSA-PSS-SHA-256"));
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("clients")
  void givenKeysThatYieldSecrets_whenUsed_thenBothSidesGetTheSame(QuorumkeepClient client)
      throws Exception {
    KeyPair own = KeyPairGenerator.getInstance("X25519").generateKeyPair();
    KeyAgreement agreement = KeyAgreement.getInstance("X25519");
    agreement.init(own.getPrivate());
    agreement.doPhase(
        KeyFactory.getInstance("X25519")
            .generatePublic(new X509EncodedKeySpec(client.publicKey("pay/agree").der())),
        true);
    VersionedSecret derived = client.deriveKey("pay/derive", TEXT, ACME, 48);
    WrappedKey wrapped = client.wrapKey("pay/wrap", derived.bytes());
    DataKey shared = client.encapsulate("pay/kem");

    assertThat(client.agreeKey("pay/agree", own.getPublic().getEncoded()).bytes())
        .isEqualTo(agreement.generateSecret());
    assertThat(client.unwrapKey(wrapped).bytes())
        .hasSize(48)
        .isEqualTo(client.deriveKey("pay/derive", TEXT, ACME, 48).bytes())
        .isNotEqualTo(client.deriveKey("pay/derive", TEXT, OTHER, 48).bytes());
    assertThat(client.decapsulate(shared.keyVersion(), shared.ciphertext()).bytes())
        .isNotEmpty()
        .isEqualTo(shared.plaintext());
    assertThat(client.exportKey("pay/card", own.getPublic().getEncoded(), "X25519").bytes())
        .hasSizeGreaterThan(32);
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("clients")
  void givenThousandItems_whenBatched_thenTheyTakeFourAuditRecords(QuorumkeepClient client) {
    List<UseReceipt> receipts = new CopyOnWriteArrayList<>();

    List<MacTag> macs =
        client
            .withReceipts(receipts::add)
            .batch(
                Collections.nCopies(1_000, TEXT),
                (crypto, text) -> crypto.generateMac("pay/mac", text))
            .stream()
            .map(CompletableFuture::join)
            .toList();
    List<CompletableFuture<Void>> checks =
        client.batch(List.of(TEXT, OTHER), (crypto, text) -> crypto.verifyMac(macs.get(999), text));

    assertThat(receipts).hasSize(1_000);
    assertThat(receipts.stream().distinct()).hasSize(4);
    assertThat(checks.get(0)).succeedsWithin(ChaosInvariants.TIMEOUT);
    assertThatThrownBy(checks.get(1)::join).hasMessageContaining("INPUT_REFUSED");
  }

  @Test
  void givenGrantOnAssociatedData_whenDataKeysAreUsed_thenItDecides() throws Exception {
    allowForAcme("shop");
    String token = jwt("shop", 600);
    try (QuorumkeepClient client = overHttp().token(() -> token).build();
        DataKey key = client.generateDataKey("pay/card", ACME)) {
      Aead tink =
          new QuorumkeepKmsClient(client)
              .getEnvelopeAead("quorumkeep://pay/card", PredefinedAeadParameters.AES256_GCM);

      assertThat(client.decrypt(key.ciphertext(), ACME)).isEqualTo(key.plaintext());
      assertThat(tink.decrypt(tink.encrypt(TEXT, ACME), ACME)).isEqualTo(TEXT);
      assertRefused("PERMISSION_DENIED", () -> client.generateDataKey("pay/card"));
      assertThatThrownBy(() -> tink.encrypt(TEXT, OTHER))
          .hasCauseInstanceOf(QuorumkeepException.PermissionDenied.class);
    }
  }

  @Test
  void givenTokenClientWhoseCallsAreStuck_whenItsGrantIsRevoked_thenItDropsItsDataKey()
      throws Exception {
    allowForAcme("busy");
    String token = jwt("busy", 600);
    Semaphore toBlock = new Semaphore(0);
    Semaphore release = new Semaphore(0);
    Supplier<String> slowTokens =
        () -> {
          if (toBlock.tryAcquire()) {
            release.acquireUninterruptibly();
          }
          return token;
        };
    try (QuorumkeepClient client = overHttp().token(slowTokens).coalesceCalls(false).build()) {
      Envelope cards = client.envelope("pay/card").withKeyContext(ACME);
      await().until(() -> cards.encrypt(TEXT, OTHER).length > 0 && cards.cachedKeys() == 1);
      try {
        // More than the client runs at a time, in case a lease check takes one.
        toBlock.release(34);
        for (int i = 0; i < 34; i++) {
          var unused = client.async().encrypt("pay/card", TEXT, ACME);
        }

        admin.admin().revokeGrant(RevokeGrantRequest.newBuilder().setName("grants/busy").build());

        await().atMost(Duration.ofSeconds(20)).until(() -> cards.cachedKeys() == 0);
      } finally {
        toBlock.drainPermits();
        release.release(34);
      }
    }
  }

  @Test
  void givenCachedDataKeys_whenTheCacheIsFullOrTheTokenIsRevoked_thenTheyAreDropped() {
    String token = newToken();
    try (QuorumkeepClient client = overHttp().token(() -> token).maxDataKeys(1).build()) {
      Envelope cards = client.envelope("pay/card");
      assertThat(cards.decrypt(cards.encrypt(TEXT, ACME), ACME)).isEqualTo(TEXT);
      assertThat(cards.cachedKeys()).isLessThan(2);

      client
          .admin()
          .call(
              CredentialServiceGrpc.getRevokeTokenMethod(),
              RevokeTokenRequest.getDefaultInstance());

      await().until(() -> cards.cachedKeys() == 0);
      assertThatThrownBy(() -> cards.encrypt(TEXT, ACME))
          .isInstanceOf(QuorumkeepException.Unauthenticated.class);
    }
  }

  @Test
  void givenExpiredTokenFile_whenItIsReplaced_thenTheNextCallSucceeds() throws Exception {
    allowForAcme("billing");
    Path file = Files.writeString(directory.resolve("token"), jwt("billing", -600));
    try (QuorumkeepClient client = overHttp().tokenFile(file).build()) {
      assertThat(((ClusterHealth.Down) client.health()).failure())
          .isInstanceOf(QuorumkeepException.Unauthenticated.class);

      Files.writeString(file, jwt("billing", 600) + "\n");
      client.encrypt("pay/card", TEXT, ACME);

      Files.delete(file);
      assertThatThrownBy(() -> client.encrypt("pay/card", TEXT, ACME))
          .isInstanceOf(QuorumkeepException.Unauthenticated.class)
          .hasMessageContaining("cannot read the token file");
    }
    assertThat(recordsOf("pods/billing"))
        .singleElement()
        .satisfies(record ->
            assertThat(record.getDetailsList())
                .extracting(detail -> detail.getValue())
                .contains("protobuf", "issuers/pods"));
  }

  @Test
  void givenCallersWithoutGrants_whenTheyCheckHealth_thenItIsUpAndNotAudited() throws Exception {
    cluster.addClient("monitor");
    String token = jwt("monitor", 600);
    try (QuorumkeepClient certified = cluster.client("monitor", ChaosInvariants.TIMEOUT);
        QuorumkeepClient pod = overHttp().token(() -> token).build()) {
      assertThat(List.of(certified.health(), pod.health()))
          .containsOnly(new ClusterHealth.Up(node.name(), node.name()));
    }

    assertThat(recordsOf("monitor")).isEmpty();
    assertThat(recordsOf("pods/monitor")).isEmpty();
  }

  @Test
  void givenTokenAndASilentNode_whenCalling_thenItIsTriedOnlyOnce() throws Exception {
    String token = jwt("stranger", 600);
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        QuorumkeepClient client =
            overHttp()
                .nodes("127.0.0.1:" + silent.getLocalPort() + "," + httpAddress())
                .adminDeadline(Duration.ofSeconds(8))
                .token(() -> token)
                .build()) {
      List<Integer> attempts = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> client.encrypt("pay/none", TEXT, ACME))
            .isInstanceOfSatisfying(
                QuorumkeepException.PermissionDenied.class,
                e -> attempts.add(e.failure().attempts()));
      }

      assertThat(attempts).containsExactly(2, 1, 1);
    }
  }

  @Test
  void givenTokenAndAWrongSetting_whenCalling_thenTheErrorNamesIt() throws Exception {
    Path strangers =
        LocalCluster.create(directory.resolve("other"), ClusterOptions.threeNodes()).clientCa();
    try (QuorumkeepClient wrongCa = overHttp().trust(strangers).token(() -> "t").build();
        QuorumkeepClient wrongPort =
            overHttp().nodes(cluster.addresses()).maxAttempts(1).token(() -> "t").build()) {
      assertThat(((ClusterHealth.Down) wrongCa.health()).failure().metadata())
          .containsEntry("tls", "NODE_OF_OTHER_AUTHORITY");
      assertThat(((ClusterHealth.Down) wrongPort.health()).failure())
          .hasMessageContaining("HTTP plane");
    }
  }
}
