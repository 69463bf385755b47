// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.internal.BatchedReEncryption;
import io.quorumkeep.client.internal.CallContext;
import io.quorumkeep.client.internal.ClusterConnection;
import io.quorumkeep.client.internal.CryptoCalls;
import io.quorumkeep.client.internal.ResultHandoff;
import io.quorumkeep.client.internal.RetrievalCalls;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * A connection to a Quorumkeep cluster. Safe for use by many threads; one per process is enough.
 *
 * <pre>{@code
 * try (QuorumkeepClient client =
 *     QuorumkeepClient.builder()
 *         .nodes("127.0.0.1:7443,127.0.0.1:7453,127.0.0.1:7463")
 *         .identity(Path.of("app.crt"), Path.of("app.key"))
 *         .trust(Path.of("ca.crt"))
 *         .build()) {
 *   try (RetrievedKey key = client.retrieve("namespaces/pay/keys/card")) {
 *     key.useMaterial(bytes -> cipher.init(ENCRYPT_MODE, new SecretKeySpec(bytes, "AES"), spec));
 *   }
 * }
 * }</pre>
 *
 * <p>Any node serves any request, and the client spreads its calls over all nodes. If a node cannot
 * answer, the client asks the next one with the same request id, until the deadline. So a request
 * takes effect at most once. All methods throw {@link QuorumkeepException}.
 */
public final class QuorumkeepClient implements AutoCloseable {
  private final ClusterConnection connection;
  private final CallContext context;
  private final Consumer<UseReceipt> receipts;
  private final boolean owner;

  private QuorumkeepClient(
      ClusterConnection connection,
      CallContext context,
      Consumer<UseReceipt> receipts,
      boolean owner) {
    this.receipts = receipts;
    this.connection = connection;
    this.context = context;
    this.owner = owner;
  }

  /** Starts to build a client. */
  public static QuorumkeepClientBuilder builder() {
    return new QuorumkeepClientBuilder();
  }

  static QuorumkeepClient over(ClusterConnection connection, CallContext context) {
    return new QuorumkeepClient(connection, context, receipt -> {}, true);
  }

  /** A client with another deadline, over the same connection. Nobody needs to close it. */
  public QuorumkeepClient withDeadline(Duration deadline) {
    return new QuorumkeepClient(
        connection, context.withDeadlines(deadline, deadline), receipts, false);
  }

  /**
   * A client for one request with a known request id, over the same connection. Use it to repeat a
   * request whose outcome is unknown, even from another process. Nobody needs to close it.
   */
  public QuorumkeepClient withRequestId(UUID requestId) {
    return new QuorumkeepClient(connection, context.withRequestId(requestId), receipts, false);
  }

  /**
   * A client that gives a receipt for each computation, over the same connection. Nobody needs to
   * close it. The receiver runs on the caller's thread, before the method returns. {@link
   * #reEncryptAll} gives no receipts, and a retrieved key has {@link RetrievedKey#receipt its own}.
   */
  public QuorumkeepClient withReceipts(Consumer<UseReceipt> receiver) {
    return new QuorumkeepClient(connection, context, receiver, false);
  }

  /** Retrieves the current version of a key, or the version that {@code name} names. */
  public RetrievedKey retrieve(String name) {
    return ResultHandoff.await(retrievals().retrieve(name));
  }

  /**
   * Retrieves an older version of a key, to decrypt with it. That needs a permission of its own.
   */
  public RetrievedKey retrieve(String key, int version) {
    return retrieve(key + "/versions/" + version);
  }

  /** As {@link #retrieve(String)}; completes on the callback executor. */
  public CompletableFuture<RetrievedKey> retrieveAsync(String name) {
    return ResultHandoff.to(connection.callbacks(), retrievals().retrieve(name));
  }

  /**
   * Retrieves the current version of a key, and says how much the caller will protect with it. That
   * counts against the usage budget of the key.
   */
  public RetrievedKey retrieve(String key, UseAmount amount) {
    return ResultHandoff.await(retrievals().retrieve(key, amount));
  }

  /**
   * Retrieves up to 256 keys or versions. Each has an outcome of its own, in the order of the
   * names. The caller closes every key.
   */
  public List<RetrievalResult> retrieveAll(List<String> names) {
    return ResultHandoff.await(retrievals().retrieveAll(names));
  }

  /** As {@link #retrieveAll}; completes on the callback executor. */
  public CompletableFuture<List<RetrievalResult>> retrieveAllAsync(List<String> names) {
    return ResultHandoff.to(connection.callbacks(), retrievals().retrieveAll(names));
  }

  /** Opens a stream for retrieving very many keys. */
  public RetrievalStream openRetrievalStream() {
    return retrievals().stream();
  }

  /**
   * Encrypts data in the cluster, with the current version of a key that never leaves it.
   *
   * @param context must be the same again to decrypt, such as the id of the record that the data
   *     belongs to; may be empty
   * @return the ciphertext, which says itself which key and version it needs
   */
  public byte[] encrypt(String key, byte[] plaintext, byte[] context) {
    return encryptVersioned(key, plaintext, context).ciphertext();
  }

  /** Encrypts as {@link #encrypt} does, and also tells which version of the key was used. */
  public VersionedCiphertext encryptVersioned(String key, byte[] plaintext, byte[] context) {
    DatedCiphertext answer = encryptDated(key, plaintext, context);
    return new VersionedCiphertext(answer.keyVersion(), answer.ciphertext());
  }

  /** Encrypts as {@link #encryptVersioned} does, and also tells when the version was made. */
  public DatedCiphertext encryptDated(String key, byte[] plaintext, byte[] context) {
    return crypto().encrypt(key, plaintext, context);
  }

  /** Decrypts what {@link #encrypt} made. Throws if anything of it was changed. */
  public byte[] decrypt(byte[] ciphertext, byte[] context) {
    return crypto().decrypt("", ciphertext, context);
  }

  /** Decrypts what was encrypted with the public key of a key pair, which does not say its name. */
  public byte[] decrypt(String keyVersion, byte[] ciphertext, byte[] context) {
    return crypto().decrypt(keyVersion, ciphertext, context);
  }

  /**
   * Encrypts many ciphertexts again, with the current version of a key. Nobody sees the plaintext.
   *
   * <p>The stream sends some hundred at a time, and gives the results in the order of the items. So
   * a program that was interrupted goes on after the last item whose result it has stored. It
   * throws if the cluster cannot be reached, and goes on after an item that is refused.
   *
   * @param key to encrypt with; empty for the key that each ciphertext has already
   * @param items of any number; they are read while the results are taken
   * @param data what is encrypted in an item
   */
  public <T> Stream<ReEncryptionResult<T>> reEncryptAll(
      String key, Stream<T> items, Function<T, EncryptedData> data) {
    Iterator<ReEncryptionResult<T>> results =
        new BatchedReEncryption<>(connection, context, key, items.iterator(), data);
    return StreamSupport.stream(
            Spliterators.spliteratorUnknownSize(results, Spliterator.ORDERED), false)
        .onClose(items::close);
  }

  /** Makes a new key for much data, and encrypts it with the current version of {@code key}. */
  public DataKey generateDataKey(String key) {
    return crypto().generateDataKey(key);
  }

  /** Signs a message with the current version of a key pair, whose private key stays there. */
  public Signature sign(String key, byte[] message) {
    return crypto().sign(key, message);
  }

  /**
   * Signs a message by its digest, which the caller computes. RSA and EC keys can do that; the hash
   * function is that of their scheme in docs/reference/algorithms.md.
   */
  public Signature signDigest(String key, byte[] digest) {
    return crypto().signDigest(key, digest);
  }

  /** Verifies a signature. Throws if it is not one of this message by this key version. */
  public void verify(Signature signature, byte[] message) {
    crypto().verify(signature, message);
  }

  /** The public key of a key pair: of its current version, or of the version that is named. */
  public VersionedPublicKey publicKey(String name) {
    return crypto().publicKey(name);
  }

  /**
   * Gets the proof that one's own use of a key is in the audit trail. That needs the permission
   * {@code PROVE_USE} for the key.
   *
   * @return text to keep, which {@code quorumkeep audit check-proof} checks without a cluster
   */
  public String prove(UseReceipt receipt) {
    return crypto().prove(receipt);
  }

  /**
   * The client for administration: keys, grants, policies, the archive, the audit trail. It uses
   * this client's connection, deadlines and request id, and has nothing to close.
   */
  public QuorumkeepAdmin admin() {
    return new QuorumkeepAdmin(connection, context);
  }

  /** Cancels what is in progress and closes the connections. */
  @Override
  public void close() {
    if (owner) {
      connection.close();
    }
  }

  private CryptoCalls crypto() {
    return new CryptoCalls(connection, context, receipts);
  }

  private RetrievalCalls retrievals() {
    return new RetrievalCalls(connection, context);
  }
}
