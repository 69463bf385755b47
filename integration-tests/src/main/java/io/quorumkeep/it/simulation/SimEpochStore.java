// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.keys.seal.EpochFileException;
import io.quorumkeep.node.keys.seal.EpochStore;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The epoch file of a node, which outlives its processes. A write may fail, with or without having
 * its effect, and the process may end over it.
 */
final class SimEpochStore implements EpochStore {
  private static final int FAILS_PERMILLE = 80;

  private final SimNode node;
  private final SimulationTrace journal;
  private final SeededRandom random;
  private final SeededBug bug;
  private SortedMap<Integer, byte[]> onDisk = new TreeMap<>();
  private String clusterId = Simulation.CLUSTER;
  private long lockedBy;
  private int rootKeys;

  /**
   * Makes the file of a node that was offered the secret of a new cluster.
   *
   * @param first that secret
   */
  SimEpochStore(
      SimNode node, SimulationTrace journal, SeededRandom random, SeededBug bug, byte[] first) {
    this.node = node;
    this.journal = journal;
    this.random = random;
    this.bug = bug;
    onDisk.put(EpochSecrets.CANDIDATE, first.clone());
  }

  /** For one of a minority: the offer may not have reached it. */
  void mayLackFirstSecret() {
    boolean isAimed = journal.isArmed(Fault.EPOCH_FILE_LEFT_OVER);
    if (journal.strikes(Fault.EPOCH_FILE_LEFT_OVER, 400)) {
      onDisk.clear();
      clusterId = "";
      if (isAimed || random.chance(700)) {
        clusterId = "00000000-0000-4000-8000-000000000000";
        byte[] secret = new byte[EpochSecrets.SECRET_BYTES];
        random.fill(secret);
        boolean used = bug == SeededBug.LEFT_OVER_SECRET_USED;
        onDisk.put(used ? EpochSecrets.FIRST : EpochSecrets.CANDIDATE, secret);
      }
    }
  }

  /** The epochs whose secrets are on the disk. */
  Set<Integer> epochs() {
    return onDisk.keySet();
  }

  @Override
  public String clusterId() {
    return clusterId;
  }

  @Override
  public EpochSecrets load() {
    EpochSecrets secrets = new EpochSecrets();
    onDisk.forEach(
        (epoch, secret) -> secrets.add(epoch, SecretBytes.takeOwnership(secret.clone())));
    return secrets;
  }

  @Override
  public void store(String ofCluster, EpochSecrets secrets) {
    SortedMap<Integer, byte[]> next = new TreeMap<>();
    for (int epoch : secrets.epochs()) {
      next.put(epoch, secrets.lend(epoch, byte[]::clone));
    }
    boolean lost =
        bug == SeededBug.EPOCH_SECRET_IN_MEMORY_ONLY && !onDisk.containsKey(EpochSecrets.CANDIDATE);
    write(ofCluster, lost ? onDisk : next);
  }

  @Override
  public void forget(EpochSecrets secrets, int epoch) {
    if (secrets.epochs().equals(List.of(epoch))) {
      throw new IllegalArgumentException("epoch " + epoch + " is the only one");
    }
    SortedMap<Integer, byte[]> next = new TreeMap<>(onDisk);
    next.remove(epoch);
    write(clusterId, bug == SeededBug.OLD_EPOCH_STAYS_ON_DISK ? onDisk : next);
    secrets.remove(epoch);
  }

  @Override
  public void rotateRootKey(EpochSecrets secrets) {
    write(clusterId, onDisk);
    if (bug != SeededBug.ROOT_KEY_NOT_REPLACED) {
      rootKeys++;
    }
  }

  /** How often the root key was replaced. */
  int rootKeys() {
    return rootKeys;
  }

  @Override
  public void forgetRootKey() {
    // There is none: nothing is encrypted here.
  }

  @Override
  public void lock(long order) {
    lockedBy = order;
  }

  @Override
  public long lockedBy() {
    return lockedBy;
  }

  private void write(String ofCluster, SortedMap<Integer, byte[]> next) {
    boolean fails = journal.strikes(Fault.EPOCH_FILE_FAILS, FAILS_PERMILLE);
    if (!fails || random.chance(500)) {
      clusterId = ofCluster;
      onDisk = next;
    }
    if (fails) {
      if (random.chance(500)) {
        node.crash(false);
      }
      throw new EpochFileException("the epoch file of " + node + " fails");
    }
  }
}
