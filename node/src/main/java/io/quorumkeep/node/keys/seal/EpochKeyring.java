// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import io.quorumkeep.node.crypto.EntropySource;
import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.runtime.Problems;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The epoch secrets of this node: in memory while it runs, and sealed in its own file. What is in
 * memory is on disk: a change that cannot be stored is not made.
 *
 * <p>A keyring is sealed for as long as no provider opens the root key. Then it has no secrets, and
 * changes nothing on disk, with one exception: {@link #add} replaces the file when another member
 * gives all secrets that this one needs.
 *
 * <p>A secret with which a new cluster may begin is a {@link EpochSecrets#CANDIDATE} until the log
 * has named it. So a node can tell what a formation left behind that came to nothing, which it
 * replaces, from secrets that open keys. Those of another cluster it never overwrites: somebody may
 * have mixed up two disks, and this may be the only copy.
 */
public final class EpochKeyring implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EpochKeyring.class);

  private final EpochStore store;
  private final EntropySource entropy;
  private final EpochSecrets secrets = new EpochSecrets();
  private final KeyringLock lock;
  private volatile String clusterId;

  /** For what this node is given next. */
  private @Nullable EpochTransferKey handoverKey;

  /** Empty if the keyring is open. */
  private volatile Optional<String> whySealed =
      Optional.of("the root key has not been requested yet");

  /** Why the last attempt to store secrets failed; empty if it succeeded. */
  private volatile Optional<String> whyNotStored = Optional.empty();

  /** Takes over what is in {@code store}. The keyring is sealed if that does not open now. */
  public EpochKeyring(EpochStore store, EntropySource entropy) {
    this.store = store;
    this.entropy = entropy;
    this.clusterId = store.clusterId();
    this.lock = new KeyringLock(store, secrets);
    if (!unseal()) {
      LOG.warn("this node is starting sealed: {}", whySealed().orElse(""));
    }
  }

  /**
   * Opens the file, or makes an empty one.
   *
   * @throws EpochFileException if it is damaged
   */
  public static EpochKeyring open(Path path, Seal seal, EntropySource entropy) {
    return new EpochKeyring(EpochFile.open(path, seal), entropy);
  }

  /**
   * Tries to open the keyring, if it is sealed.
   *
   * @return whether it is open now
   */
  public synchronized boolean unseal() {
    if (isSealed() && lock.order() == 0) {
      try (EpochSecrets loaded = store.load()) {
        // A write that failed may have had its effect, so the file may name a cluster that is new.
        clusterId = store.clusterId();
        lock.fill(loaded);
        whySealed = Optional.empty();
        whyNotStored = Optional.empty();
      } catch (UnsealException e) {
        LOG.debug("the vault stays sealed", e);
        whySealed = Optional.of(String.valueOf(e.getMessage()));
      }
    }
    return !isSealed();
  }

  /** Keeps the keyring sealed by order. */
  public KeyringLock lock() {
    return lock;
  }

  /** The providers that can open the root key; none before it was open. */
  public List<String> rootKeyProviders() {
    return store.rootKeyProviders();
  }

  /** Seals this node until it is restarted, because it cannot be trusted with keys. */
  public void lockUntilRestart(String why) {
    lock.close(KeyringLock.UNTIL_RESTART, why);
    settle();
  }

  /** Does what is left to do after the lock was closed, and may take its time. */
  public synchronized void settle() {
    if (lock.settle()) {
      whySealed = Optional.of("the root key was overwritten");
    }
  }

  /** Lets providers open the keyring again, unless a later order than {@code lifted} locked it. */
  public synchronized void unlock(long lifted) {
    settle();
    lock.open(lifted);
  }

  public boolean isSealed() {
    return whySealed().isPresent();
  }

  /** What keeps the keyring from opening; empty if it is open. */
  public Optional<String> whySealed() {
    return lock.reason().or(() -> whySealed);
  }

  /** None while the keyring is sealed. */
  public EpochSecrets secrets() {
    return secrets;
  }

  /** The cluster whose secrets these are, or that may begin with one; empty if there are none. */
  public String clusterId() {
    return clusterId;
  }

  /** Why a secret that a cluster needs is not here, if one is not. */
  public String whyLacking(String clusterId) {
    Optional<String> failure = lock.order() == 0 ? whyNotStored : Optional.empty();
    Optional<String> known = Problems.join(Stream.of(whySealed(), failure));
    if (known.isPresent()) {
      return known.get();
    }
    if (clusterId.isEmpty()) {
      return "there is no cluster yet, so there is no epoch secret";
    }
    return conflictWith(clusterId)
        .orElse("this node is fetching missing epoch secrets from the other members");
  }

  /**
   * Why this node cannot have the secrets of a cluster, and what to do; empty if it can.
   *
   * @param cluster its id, or empty for one that is about to begin
   */
  public Optional<String> conflictWith(String cluster) {
    String mine = clusterId;
    boolean mayOpenKeys =
        isSealed() || secrets.epochs().stream().anyMatch(e -> e >= EpochSecrets.FIRST);
    if (mine.equals(cluster) || !mayOpenKeys) {
      return Optional.empty();
    }
    return Optional.of(
        "the epoch file of this node holds the secrets of cluster "
            + mine
            + ", but the node belongs to "
            + (cluster.isEmpty() ? "a new cluster" : "cluster " + cluster)
            + ". Keys may depend on them, so the node does not overwrite them. If the disks of two"
            + " nodes were swapped, put each file back. Otherwise move the file to a safe place and"
            + " restart the node: it gets the secrets of its own cluster from the other members");
  }

  /**
   * Makes a secret with which a new cluster may begin, in place of one that came to nothing.
   *
   * @throws EpochTransferException if this node has secrets of another cluster
   */
  public synchronized void createFirst(String newClusterId) {
    try (EpochSecrets next = new EpochSecrets()) {
      next.add(EpochSecrets.CANDIDATE, newSecret());
      begin(newClusterId, next);
    }
  }

  /**
   * Makes a key for the next secrets that this node is given, in place of the one before.
   *
   * @return its public half
   */
  public synchronized byte[] newHandoverKey() {
    EpochSecretTransfer.rehearseOnce();
    dropHandoverKey();
    EpochTransferKey key = new EpochTransferKey(entropy);
    handoverKey = key;
    return key.publicKey();
  }

  private void dropHandoverKey() {
    if (handoverKey != null) {
      handoverKey.close();
      handoverKey = null;
    }
  }

  /**
   * The secret of {@link #createFirst}, for another member to store.
   *
   * @param key the public half of its handover key
   */
  public synchronized byte[] offer(long term, byte[] key) {
    EpochSecretTransfer.rehearseOnce();
    return EpochTransferKey.seal(key, entropy, EpochSecretTransfer.offer(clusterId, term, secrets));
  }

  /**
   * Stores the secret that a leader offers, in place of one that came to nothing.
   *
   * @param term the present one: an offer of another is refused
   * @return the fingerprint of what is stored now
   * @throws EpochTransferException if it is refused, or this node has secrets of another cluster
   */
  public synchronized String accept(byte[] offer, long term) {
    EpochTransferKey key = handoverKey;
    if (key == null) {
      throw new EpochTransferException(
          "a secret was offered, but this node issued no transport key for it");
    }
    EpochSecretTransfer.Offer read = EpochSecretTransfer.readOffer(key.open(offer));
    dropHandoverKey();
    try (EpochSecrets next = read.secrets()) {
      if (read.term() != term) {
        throw new EpochTransferException(
            "a leader of term " + read.term() + " offers a secret in term " + term);
      }
      String fingerprint = next.fingerprint(EpochSecrets.CANDIDATE, read.clusterId());
      if (!clusterId.equals(read.clusterId())
          || !secrets.has(EpochSecrets.CANDIDATE, clusterId, fingerprint)) {
        begin(read.clusterId(), next);
      }
      return fingerprint;
    }
  }

  private void begin(String newClusterId, EpochSecrets next) {
    Optional<String> conflict = conflictWith("");
    if (conflict.isPresent()) {
      throw new EpochTransferException(conflict.get());
    }
    save(newClusterId, next);
  }

  /** A cluster has begun: if it did with the secret that was offered here, that is in use now. */
  public synchronized void begun(String cluster, @Nullable String fingerprint) {
    if (clusterId.equals(cluster) && secrets.has(EpochSecrets.CANDIDATE, cluster, fingerprint)) {
      try (EpochSecrets next = new EpochSecrets()) {
        next.put(EpochSecrets.FIRST, secrets, EpochSecrets.CANDIDATE);
        save(cluster, next);
      }
    }
  }

  /**
   * Makes a secret for a later epoch, in place of any other of the same.
   *
   * @throws EpochFileException if it cannot be stored, or the keyring is sealed
   */
  public synchronized void create(int epoch) {
    if (isSealed()) {
      throw new EpochFileException("cannot generate an epoch secret: " + whySealed.orElse(""));
    }
    try (EpochSecrets next = secrets.copy()) {
      next.remove(epoch);
      next.add(epoch, newSecret());
      save(clusterId, next);
    }
  }

  /**
   * Has the secrets stored under a new root key.
   *
   * @throws UnsealException if there can be none now; the old one stays
   */
  public synchronized void rotateRootKey() {
    withCopy(store::rotateRootKey);
  }

  /**
   * Stores the secrets again, after {@code replaceRootKey} has run.
   *
   * @throws UnsealException if the keyring is sealed
   */
  public synchronized void rewrite(Runnable replaceRootKey) {
    withCopy(copy -> {
      replaceRootKey.run();
      store.store(clusterId, copy);
    });
  }

  /**
   * The lock can zeroize the secrets while a write waits for a provider. Writing what is left of
   * them would lose every key, so the store only ever gets a copy.
   */
  private void withCopy(Consumer<EpochSecrets> write) {
    try (EpochSecrets copy = lock.copySecrets()) {
      if (isSealed()) {
        throw new UnsealException(
            "a sealed node has no root key to replace: " + whySealed().orElse(""));
      }
      write.accept(copy);
    }
  }

  /** The fingerprint of an epoch's secret, or null if there is none here. */
  public synchronized @Nullable String fingerprint(int epoch) {
    return secrets.has(epoch) ? secrets.fingerprint(epoch, clusterId) : null;
  }

  /**
   * Destroys an epoch's secret: overwrites it on disk, then in memory. Does nothing if there is
   * none.
   *
   * @throws IllegalArgumentException if it is the only one
   */
  public synchronized void forget(int epoch) {
    try (EpochSecrets copy = lock.copySecrets()) {
      if (copy.has(epoch)) {
        store.forget(copy, epoch);
        secrets.remove(epoch);
      }
    }
  }

  /**
   * Asks another node for secrets.
   *
   * @param fingerprints of those that this node lacks
   */
  public synchronized byte[] request(String cluster, Collection<String> fingerprints) {
    return EpochSecretTransfer.request(cluster, lock.lastSeal(), fingerprints, newHandoverKey());
  }

  /**
   * What another node is given when it asks.
   *
   * @throws EpochTransferException if the other belongs elsewhere
   */
  public synchronized byte[] answer(byte[] request) {
    EpochSecretTransfer.rehearseOnce();
    return EpochSecretTransfer.answer(request, clusterId, lock.lastSeal(), secrets, entropy);
  }

  /**
   * Takes those secrets of what another node gave that are {@code wanted}, in place of others of
   * the same epochs, and wipes it. A sealed keyring takes all that are wanted or none, because they
   * replace what it cannot open.
   *
   * @param cluster this node's
   * @param wanted fingerprints by epoch
   * @return whether there were any that this node lacked
   * @throws EpochTransferException if it is not from that cluster, or this node has secrets of
   *     another
   */
  public synchronized boolean add(byte[] answer, String cluster, Map<Integer, String> wanted) {
    try (EpochSecrets given = EpochSecretTransfer.accept(answer, cluster, handoverKey);
        EpochSecrets next = clusterId.equals(cluster) ? secrets.copy() : new EpochSecrets()) {
      dropHandoverKey();
      Optional<String> conflict = conflictWith(cluster);
      if (conflict.isPresent()) {
        throw new EpochTransferException(conflict.get());
      }
      boolean any = false;
      for (Map.Entry<Integer, String> each : wanted.entrySet()) {
        int epoch = each.getKey();
        if (given.has(epoch, cluster, each.getValue())
            && !next.has(epoch, cluster, each.getValue())) {
          next.put(epoch, given, epoch);
          any = true;
        }
      }
      if (any && (!isSealed() || next.epochs().containsAll(wanted.keySet()))) {
        next.remove(EpochSecrets.CANDIDATE);
        save(cluster, next);
        return true;
      }
      return false;
    }
  }

  private SecretBytes newSecret() {
    return SecretBytes.takeOwnership(entropy.bytes(EpochSecrets.SECRET_BYTES));
  }

  private void save(String ofCluster, EpochSecrets next) {
    if (lock.order() != 0) {
      throw new EpochFileException("cannot store an epoch secret now: " + lock.reason().orElse(""));
    }
    try {
      store.store(ofCluster, next);
    } catch (EpochFileException e) {
      whyNotStored = Optional.of(String.valueOf(e.getMessage()));
      throw e;
    }
    whyNotStored = Optional.empty();
    clusterId = ofCluster;
    lock.fill(next);
    whySealed = Optional.empty();
  }

  @Override
  public synchronized void close() {
    dropHandoverKey();
    secrets.close();
  }
}
