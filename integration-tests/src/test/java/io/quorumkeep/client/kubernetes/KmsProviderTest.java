// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.quorumkeep.client.DatedCiphertext;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.cli.InProcessCli;
import io.quorumkeep.kubernetes.v2.DecryptSeedRequest;
import io.quorumkeep.kubernetes.v2.EncryptSeedRequest;
import io.quorumkeep.kubernetes.v2.EncryptedSeed;
import io.quorumkeep.kubernetes.v2.KeyManagementServiceGrpc;
import io.quorumkeep.kubernetes.v2.ProviderStatus;
import io.quorumkeep.kubernetes.v2.ProviderStatusRequest;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.grpc.ApiFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The provider before a node in this process, asked as an API server asks. */
@Tag("slow")
class KmsProviderTest {
  private static final String KEY = "namespaces/kubernetes/keys/one";
  private static final String GRANT =
      "grant create kms --principal spiffe://quorumkeep.test/kms --resource kubernetes/*"
          + " --permission ";
  private static final ByteString SEED =
      ByteString.copyFromUtf8("the seed of an API server, 32 by");

  private final SingleNode node = SingleNode.start();
  private final ApiFixture cluster = ApiFixture.of(node);
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final EventLoopGroup network =
      new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

  @TempDir Path home;
  private Path socket;
  private QuorumkeepClient client;
  private @Nullable ManagedChannel channel;

  @BeforeEach
  void prepare() throws IOException {
    socket = home.resolve("run/kms.sock");
    admin("key create kubernetes/one --exportable false");
    admin(GRANT + "encrypt,decrypt");
    client = connect(cluster.environment("kms"));
    opened.push(client);
  }

  private static QuorumkeepClient connect(Map<String, String> settings) {
    return QuorumkeepClient.builder()
        .nodes(settings.getOrDefault("QUORUMKEEP_NODES", ""))
        .identity(
            Path.of(settings.getOrDefault("QUORUMKEEP_CERT", "")),
            Path.of(settings.getOrDefault("QUORUMKEEP_KEY", "")))
        .trust(Path.of(settings.getOrDefault("QUORUMKEEP_CA", "")))
        .build();
  }

  @AfterEach
  void stop() throws Exception {
    try (cluster) {
      for (AutoCloseable each : opened) {
        each.close();
      }
      var unused = network.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }

  @Test
  void givenRotation_whenAsked_thenTheIdIsNewAndOldSeedsStillOpen() throws IOException {
    start(KEY);
    assertThat(log.get(1)).as("tried before it listens").contains(KEY + "/versions/1@");
    EncryptedSeed old = encrypt();

    admin("key rotate kubernetes/one");

    assertThat(old.getKeyId()).startsWith(KEY + "/versions/1@");
    String id = encrypt().getKeyId();
    assertThat(id).startsWith(KEY + "/versions/2@");
    assertThat(status())
        .returns("v2", ProviderStatus::getVersion)
        .returns("ok", ProviderStatus::getHealthz)
        .returns(id, ProviderStatus::getKeyId);
    assertThat(decrypt(old)).isEqualTo(SEED);
    assertThat(page("/metrics").body())
        .contains(
            "quorumkeep_kms_healthy 1.0",
            "quorumkeep_kms_key_version 2.0",
            "quorumkeep_kms_request_seconds_count{code=\"OK\",method=\"Encrypt\"} 2");
    assertThat(String.join("\n", log)).doesNotContain(SEED.toStringUtf8());
  }

  @Test
  void givenOtherMaterialUnderTheSameName_whenAsked_thenTheIdDiffers() throws IOException {
    start(KEY);
    try (ApiFixture other = ApiFixture.of(SingleNode.start())) {
      List<String> create = List.of("key", "create", "kubernetes/one");
      assertThat(InProcessCli.run(other.environment("admin"), home, create).exitCode()).isZero();
      try (QuorumkeepClient admin = connect(other.environment("admin"))) {
        Deadline end = Deadline.after(20, TimeUnit.SECONDS);

        assertThat(new DekSeedCipher(admin, KEY).encrypt(SEED, end).getKeyId())
            .startsWith(KEY + "/versions/1@")
            .isNotEqualTo(status().getKeyId());
      }
    }
  }

  @Test
  void givenIdOfAnOlderProvider_whenDecrypted_thenTheSeedOpens() throws IOException {
    start(KEY);

    EncryptedSeed old = encrypt().toBuilder().setKeyId(KEY + "/versions/1").build();

    assertThat(decrypt(old)).isEqualTo(SEED);
  }

  @Test
  void givenDatedId_whenAnOlderProviderSendsItAsTheName_thenTheSeedOpens() throws IOException {
    start(KEY);
    EncryptedSeed seed = encrypt();
    byte[] ciphertext = seed.getCiphertext().toByteArray();
    byte[] purpose = ByteString.copyFromUtf8("purpose=kubernetes-kms").toByteArray();

    assertThat(client.decrypt(seed.getKeyId(), ciphertext, purpose)).isEqualTo(SEED.toByteArray());
    assertThatThrownBy(
            () -> client.decrypt(KEY + "/versions/1@" + Instant.EPOCH, ciphertext, purpose))
        .hasMessageContaining("INPUT_REFUSED");
  }

  @Test
  void givenUpgradeThatCanStillBeRolledBack_whenAsked_thenTheIdIsAsReleased() throws IOException {
    try (ApiFixture old = ApiFixture.of(SingleNode.startAt(10));
        QuorumkeepClient admin = connect(old.environment("admin"))) {
      List<String> create = List.of("key", "create", "kubernetes/one");
      assertThat(InProcessCli.run(old.environment("admin"), home, create).exitCode()).isZero();
      Deadline end = Deadline.after(20, TimeUnit.SECONDS);

      assertThat(new DekSeedCipher(admin, KEY).encrypt(SEED, end).getKeyId())
          .isEqualTo(KEY + "/versions/1");
    }
  }

  @Test
  void givenOlderAndNewerNodes_whenTheyAnswerInTurn_thenTheIdChangesOnlyOnce() {
    KeyIds ids = new KeyIds();
    String first = KEY + "/versions/1";
    String second = KEY + "/versions/2";
    byte[] none = new byte[0];

    assertThat(ids.of(new DatedCiphertext(first, none, null))).isEqualTo(first);
    String id = ids.of(new DatedCiphertext(first, none, Instant.EPOCH));
    assertThat(id).isEqualTo(first + "@1970-01-01T00:00:00Z");
    assertThat(ids.of(new DatedCiphertext(first, none, null))).isEqualTo(id);
    assertThat(ids.of(new DatedCiphertext(second, none, null))).isEqualTo(second);
  }

  @Test
  void givenAnotherKey_whenStartedWithIt_thenSeedsOfTheFirstStillOpen() throws IOException {
    KmsProvider first = start(KEY);
    EncryptedSeed old = encrypt();
    first.close();
    admin("key create kubernetes/two");

    start("namespaces/kubernetes/keys/two");

    assertThat(status().getKeyId()).startsWith("namespaces/kubernetes/keys/two/versions/1@");
    assertThat(decrypt(old)).isEqualTo(SEED);
  }

  @Test
  void givenSuspension_whenAsked_thenTheIdIsWithheldUntilTheKeyIsBack() throws IOException {
    start(KEY);
    EncryptedSeed seed = encrypt();

    admin("key suspend kubernetes/one --reason drill");

    assertThat(status().getHealthz()).contains("SUSPENDED");
    assertThat(status().getKeyId()).isEmpty();
    assertFails(Code.FAILED_PRECONDITION, () -> decrypt(seed));
    assertThat(page("/livez").statusCode()).isEqualTo(200);
    assertThat(page("/readyz").statusCode()).isEqualTo(503);
    assertThat(page("/metrics").body()).contains("quorumkeep_kms_healthy 0.0");
    assertThat(log).filteredOn(line -> line.contains("the key cannot be used")).hasSize(1);

    node.holdLog();
    assertThat(impatientStatus().getKeyId()).as("an outage does not bring it back").isEmpty();
    node.releaseLog();
    admin("key reactivate kubernetes/one");

    assertThat(status().getHealthz()).isEqualTo("ok");
    assertThat(decrypt(seed)).isEqualTo(SEED);
    assertThat(page("/readyz").statusCode()).isEqualTo(200);
  }

  @Test
  void givenNoRightToDecrypt_whenStarted_thenItListensAndSaysSo() throws IOException {
    admin("grant revoke kms --yes");
    admin(GRANT.replace("create kms", "create half") + "encrypt");

    start(KEY);

    assertThat(status().getHealthz()).contains("PERMISSION_DENIED");
    assertThat(status().getKeyId()).isEmpty();
  }

  @Test
  void givenKeyWithLongCiphertexts_whenAsked_thenItSaysWhichToTake() throws IOException {
    admin("key create kubernetes/long --algorithm X_WING_AES_256");

    start("namespaces/kubernetes/keys/long");

    assertThat(status().getHealthz()).contains("too long for Kubernetes; use an AES key");
  }

  @Test
  void givenNoQuorum_whenAsked_thenItAnswersInTimeAndKeepsTheId() throws IOException {
    start(KEY);
    node.holdLog();

    ProviderStatus status = impatientStatus();

    assertThat(status.getHealthz()).contains("no node responded");
    assertThat(status.getKeyId()).startsWith(KEY + "/versions/1@");
    node.releaseLog();
    assertThat(status().getHealthz()).isEqualTo("ok");
  }

  @Test
  void givenInputThatIsNoSeedOfOurs_whenDecrypted_thenItIsRefused() throws IOException {
    start(KEY);
    EncryptedSeed seed = encrypt();
    admin("key rotate kubernetes/one");
    byte[] foreign = client.encrypt(KEY, SEED.toByteArray(), new byte[0]);
    EncryptedSeed.Builder newer = seed.toBuilder().setKeyId(KEY + "/versions/2");

    assertFails(Code.INVALID_ARGUMENT, () -> decrypt(newer.build()));
    newer.setCiphertext(ByteString.copyFrom(foreign));
    assertFails(Code.INVALID_ARGUMENT, () -> decrypt(newer.build()));
    newer.clearCiphertext();
    assertFails(Code.INVALID_ARGUMENT, () -> decrypt(newer.build()));
    newer.setCiphertext(ByteString.copyFrom(new byte[UnixSocketServer.MAX_MESSAGE_BYTES]));
    assertFails(Code.RESOURCE_EXHAUSTED, () -> decrypt(newer.build()));
    assertThat(page("/other").statusCode()).isEqualTo(404);
  }

  @Test
  void givenTooManyCalls_whenAnotherComes_thenOnlyThatIsRefused() throws Exception {
    start(KEY);
    node.holdLog();
    EncryptSeedRequest request = EncryptSeedRequest.newBuilder().setPlaintext(SEED).build();
    List<Future<EncryptedSeed>> calls = new ArrayList<>();
    for (int i = 0; i <= KmsService.THREADS + KmsService.MAX_WAITING; i++) {
      calls.add(KeyManagementServiceGrpc.newFutureStub(requireNonNull(channel)).encrypt(request));
    }

    await().until(() -> calls.stream().anyMatch(Future::isDone));

    Future<EncryptedSeed> refused = calls.stream().filter(Future::isDone).findAny().orElseThrow();
    assertFails(Code.RESOURCE_EXHAUSTED, refused::get);
    calls.removeIf(Future::isDone);
    assertThat(calls).hasSize(KmsService.THREADS + KmsService.MAX_WAITING);
    node.releaseLog();
    for (Future<EncryptedSeed> call : calls) {
      assertThat(call.get(30, TimeUnit.SECONDS).getKeyId()).startsWith(KEY);
    }
  }

  @Test
  void givenTooManyConnections_whenAnotherComes_thenItIsClosed() throws IOException {
    start(KEY);
    List<Boolean> greeted = new ArrayList<>();

    for (int i = 0; i <= UnixSocketServer.MAX_CONNECTIONS; i++) {
      SocketChannel connection = SocketChannel.open(UnixDomainSocketAddress.of(socket));
      opened.push(connection);
      greeted.add(connection.read(ByteBuffer.allocate(1)) > 0);
    }

    assertThat(greeted).startsWith(true, true).endsWith(false);
  }

  @Test
  void givenSocketOfADeadProcess_whenStarted_thenAPrivateOneReplacesIt() throws IOException {
    Files.createDirectories(home.resolve("run"));
    try (ServerSocketChannel dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(socket));
    }

    KmsProvider provider = start(KEY);

    assertThat(status().getHealthz()).isEqualTo("ok");
    assertThat(Files.getPosixFilePermissions(socket))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    provider.close();
    assertThat(home.resolve("run")).isEmptyDirectory();
  }

  @Test
  void givenPlaceThatCannotBeHad_whenTheCommandRuns_thenItSaysWhyAndTouchesNothing()
      throws IOException {
    start(KEY);
    Path file = Files.writeString(home.resolve("notes"), "mine");
    String taken = operations().getAuthority();

    assertThat(refused("--socket " + socket)).contains("another process is listening on " + socket);
    assertThat(refused("--socket " + file)).contains("exists and is not a socket");
    assertThat(refused("--socket " + home.resolve("s".repeat(100)))).contains("too long");
    assertThat(refused("--socket " + socket + "2 --operations " + taken))
        .contains("cannot listen on " + taken);

    assertThat(status().getHealthz()).isEqualTo("ok");
    assertThat(file).hasContent("mine");
    assertThat(home.resolve("run").toFile().list()).containsExactly("kms.sock");
  }

  private KmsProvider start(String key) throws IOException {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    KmsProvider provider =
        KmsProvider.start(client, new KmsProvider.Options(key, socket, anyPort), log::add);
    opened.push(provider);
    channel = UnixSocketServer.connect(socket, network);
    opened.push(channel::shutdownNow);
    return provider;
  }

  private KeyManagementServiceGrpc.KeyManagementServiceBlockingStub within(int seconds) {
    return KeyManagementServiceGrpc.newBlockingStub(requireNonNull(channel))
        .withDeadlineAfter(seconds, TimeUnit.SECONDS);
  }

  private ProviderStatus status() {
    return within(20).status(ProviderStatusRequest.getDefaultInstance());
  }

  /** With the usual timeout of an API server. */
  private ProviderStatus impatientStatus() {
    return within(3).status(ProviderStatusRequest.getDefaultInstance());
  }

  private EncryptedSeed encrypt() {
    return within(20).encrypt(EncryptSeedRequest.newBuilder().setPlaintext(SEED).build());
  }

  private ByteString decrypt(EncryptedSeed seed) {
    return within(20)
        .decrypt(
            DecryptSeedRequest.newBuilder()
                .setKeyId(seed.getKeyId())
                .setCiphertext(seed.getCiphertext())
                .build())
        .getPlaintext();
  }

  private static void assertFails(Code code, ThrowingCallable call) {
    assertThatThrownBy(call).extracting(e -> Status.fromThrowable(e).getCode()).isEqualTo(code);
  }

  private URI operations() {
    return URI.create(log.get(0).substring(log.get(0).indexOf("http://")));
  }

  private HttpResponse<String> page(String path) {
    return HttpClient.newHttpClient()
        .sendAsync(
            HttpRequest.newBuilder(operations().resolve(path)).build(), BodyHandlers.ofString())
        .join();
  }

  private String refused(String flags) throws IOException {
    InProcessCli run = run("kms", "kubernetes-kms kubernetes/one " + flags);
    assertThat(run.exitCode()).isEqualTo(1);
    return run.printed();
  }

  private void admin(String command) throws IOException {
    InProcessCli run = run("admin", command);
    assertThat(run.exitCode()).as(run.printed()).isZero();
  }

  private InProcessCli run(String who, String command) throws IOException {
    return InProcessCli.run(cluster.environment(who), home, List.of(command.split(" ", -1)));
  }
}
