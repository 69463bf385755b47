// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.test;

import io.quorumkeep.client.KeyNames;
import io.quorumkeep.client.QuorumkeepClient;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.RevocationReason;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.RevokeKeyRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A real node in this JVM: a cluster of one, with its own CA, on a free loopback port and in a
 * temporary directory. Safe for use by many threads. {@link QuorumkeepTest} starts and stops it.
 */
public final class TestNode implements AutoCloseable {
  /** The name of the identity that the application under test uses. */
  public static final String APPLICATION = "app";

  private static final String ADMIN = "admin";
  private static final Pattern KEY_NAME = Pattern.compile("(namespaces/[^/]+)/keys/([^/]+)");
  private static final int AUDIT_PAGE_SIZE = 1000;

  /** Machines that run tests are busy. */
  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private final Path directory;
  private final MovableClock clock;
  private final IsolatedNode node;
  private final Map<String, TestIdentity> identities = new HashMap<>();
  private final Map<String, QuorumkeepClient> clients = new HashMap<>();
  private final AtomicInteger grants = new AtomicInteger();
  private boolean closed;

  private TestNode(Path directory, MovableClock clock, IsolatedNode node) {
    this.directory = directory;
    this.clock = clock;
    this.node = node;
  }

  /**
   * Starts a node without the extension. The caller closes it.
   *
   * @param keys to make with {@link #createKey}
   */
  public static TestNode start(String... keys) {
    TestNode node;
    try {
      node = layOut(Files.createTempDirectory("quorumkeep-test"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the files of the test node", e);
    }
    try {
      node.startWith(keys);
      return node;
    } catch (RuntimeException e) {
      try (node) {
        throw e;
      }
    }
  }

  private void startWith(String... keys) {
    if (keys.length == 0) {
      node.start();
      return;
    }
    CompletableFuture<Void> prepared =
        CompletableFuture.runAsync(
            this::prepareToCreateKeys, task -> new Thread(task, "quorumkeep-test-client").start());
    node.start();
    prepared.join();
    Stream.of(keys).forEach(this::createKey);
  }

  /** The first client of a JVM has many classes to load too. It connects at its first call. */
  private void prepareToCreateKeys() {
    var unusedAdmin = admin();
    var unusedIdentity = identity(APPLICATION);
    // Loads the schemas without naming a protobuf type, which the shaded client relocates.
    var unusedKeySchema = CreateKeyRequest.getDefaultInstance().hashCode();
    var unusedGrantSchema = CreateGrantRequest.getDefaultInstance().hashCode();
  }

  private static TestNode layOut(Path directory) throws IOException {
    MovableClock clock = new MovableClock();
    try {
      return new TestNode(directory, clock, new IsolatedNode(directory, clock));
    } catch (IOException | RuntimeException e) {
      delete(directory);
      throw e;
    }
  }

  /** Where clients connect, as {@code host:port}. */
  public String address() {
    return node.address();
  }

  /** The PEM file of the CA that clients must trust. */
  public Path ca() {
    return directory.resolve("pki/client-ca.pem");
  }

  /**
   * The certificate of {@code spiffe://quorumkeep.local/NAME}, issued on first use. It has no
   * permissions until it gets a {@link #grant}, unless its name is {@code admin}.
   */
  public synchronized TestIdentity identity(String name) {
    if (closed) {
      throw new IllegalStateException("the test node has been stopped");
    }
    Path files = directory.resolve("pki/clients");
    return identities.computeIfAbsent(
        name,
        unused ->
            new TestIdentity(
                node.addClient(name), files.resolve(name + ".pem"), files.resolve(name + ".key")));
  }

  /** The client of the {@link #APPLICATION}. The node closes it. */
  public QuorumkeepClient client() {
    return client(APPLICATION);
  }

  /** The client of an {@link #identity}. The node closes it. */
  public synchronized QuorumkeepClient client(String name) {
    TestIdentity identity = identity(name);
    return clients
        .computeIfAbsent(
            name,
            unused ->
                QuorumkeepClient.builder()
                    .nodes(address())
                    .identity(identity.certificate(), identity.privateKey())
                    .trust(ca())
                    .build())
        .withDeadline(DEADLINE);
  }

  /** The first administrator, who has all permissions. */
  public QuorumkeepAdmin admin() {
    return client(ADMIN).admin();
  }

  /**
   * Creates an AES-256 key such as {@code pay/card}. Lets the {@link #APPLICATION} encrypt,
   * decrypt, re-encrypt and generate data keys with it, but not retrieve it.
   */
  public void createKey(String key) {
    Matcher name = KEY_NAME.matcher(KeyNames.expand(key));
    if (!name.matches()) {
      throw new IllegalArgumentException("expected a key name such as pay/card, found " + key);
    }
    admin()
        .createKey(
            CreateKeyRequest.newBuilder()
                .setParent(name.group(1))
                .setKeyId(name.group(2))
                .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256)
                .build());
    grant(
        APPLICATION,
        key,
        Permission.PERMISSION_ENCRYPT,
        Permission.PERMISSION_DECRYPT,
        Permission.PERMISSION_RE_ENCRYPT,
        Permission.PERMISSION_GENERATE_DATA_KEY);
  }

  /** Gives a key a new current version. */
  public void rotateKey(String key) {
    admin().rotateKey(RotateKeyRequest.newBuilder().setName(KeyNames.expand(key)).build());
  }

  /** Revokes a key or a version as compromised, so that it neither encrypts nor decrypts. */
  public void revokeKey(String key) {
    admin()
        .revokeKey(
            RevokeKeyRequest.newBuilder()
                .setName(KeyNames.expand(key))
                .setReason(RevocationReason.REVOCATION_REASON_KEY_COMPROMISE)
                .build());
  }

  /**
   * Gives an {@link #identity} permissions on a key or another resource.
   *
   * @return the name of the grant
   */
  public String grant(String identity, String resource, Permission... permissions) {
    String id = "test-" + grants.incrementAndGet();
    admin()
        .createGrant(
            CreateGrantRequest.newBuilder()
                .setGrantId(id)
                .setPrincipal(identity(identity).principal())
                .setResource(KeyNames.expand(resource))
                .addAllPermissions(List.of(permissions))
                .setEffect(Effect.EFFECT_ALLOW)
                .build());
    return "grants/" + id;
  }

  /** Revokes a grant by the name that {@link #grant} returned. */
  public void revokeGrant(String grant) {
    admin().revokeGrant(RevokeGrantRequest.newBuilder().setName(grant).build());
  }

  /** The node's clock. It runs like the machine's, ahead of it by what was {@link #advance}d. */
  public Clock clock() {
    return clock;
  }

  /**
   * Moves the node's clock forward. Returns when the rotations, deactivations and destructions that
   * became due are done. Certificates and the clients' timeouts keep to the machine's clock.
   */
  public void advance(Duration duration) {
    clock.advance(duration);
    node.catchUpWithClock();
  }

  /** The audit records of all that the {@link #APPLICATION} did or was refused, oldest first. */
  public List<AuditRecord> auditRecords() {
    return auditRecords(APPLICATION);
  }

  /** The same for another {@link #identity}. */
  public List<AuditRecord> auditRecords(String identity) {
    ListAuditRecordsRequest.Builder request =
        ListAuditRecordsRequest.newBuilder()
            .setPrincipal(identity(identity).principal())
            .setPageSize(AUDIT_PAGE_SIZE);
    ListAuditRecordsResponse page = admin().listAuditRecords(request.build());
    // Each read adds a record, so the end is that of the first.
    long last = page.getLastSequence();
    List<AuditRecord> records = new ArrayList<>(page.getRecordsList());
    while (page.getNextSequence() <= last) {
      page = admin().listAuditRecords(request.setFromSequence(page.getNextSequence()).build());
      records.addAll(page.getRecordsList());
    }
    return List.copyOf(records);
  }

  /** Stops the node and deletes its files. A test may do so early, to try an outage. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    try (node) {
      clients.values().forEach(QuorumkeepClient::close);
    } finally {
      delete(directory);
    }
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + directory, e);
    }
  }
}
