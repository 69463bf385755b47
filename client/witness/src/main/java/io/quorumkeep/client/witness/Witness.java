// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.MerkleProofs;
import io.quorumkeep.audit.NoteText;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import io.quorumkeep.client.audit.TrustedKeys;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which checkpoints are cosigned, and remembers the last one of each cluster.
 *
 * <p>It keeps each in its directory and in all further memories before it answers. Of what they
 * hold, the largest counts. So the witness is rolled back only if all of them are.
 */
public final class Witness implements Closeable {
  private static final String OLD = "old ";
  private static final Duration BETWEEN_WARNINGS = Duration.ofSeconds(10);

  private final Cosigner cosigner;
  private final VerifierKey key;
  private final TrustedKeysFile trust;
  private final WitnessDirectory directory;
  private final List<CheckpointStore> memories = new ArrayList<>();
  private final Consumer<String> log;

  /** By the hash of the origin. It is read without the lock, so that readers wait for no writer. */
  private final Map<String, CosignedCheckpoint> last = new ConcurrentHashMap<>();

  /** The hash of the name that a cluster has told, by the hash of its origin. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  /** The notices of clusters that a restore has replaced, by origin. */
  private final Map<String, SignedNote> successors = new HashMap<>();

  /** When the last warning was given, by the status of its reply. Anybody can cause some. */
  private final Map<Integer, Long> warnedNanos = new HashMap<>();

  /** After a failure, nobody knows what the memories hold. */
  private boolean isInDoubt;

  /**
   * What a witness consists of.
   *
   * @param name of its key; null for the default
   * @param trust a file with the keys of the clusters
   * @param memories where it keeps checkpoints beside its directory
   */
  public record Dependencies(
      Path directory,
      Cosigner cosigner,
      @Nullable String name,
      Path trust,
      List<CheckpointStore> memories) {}

  private record Offer(long oldSize, List<byte[]> proof, SignedNote note) {
    static Offer parse(String body) {
      int proof = body.indexOf('\n') + 1;
      int note = body.indexOf("\n\n") + 2;
      if (!body.startsWith(OLD) || note < 2) {
        throw new IllegalArgumentException(
            "a request must have the line \"old SIZE\", a proof, an empty line and a checkpoint");
      }
      return new Offer(
          NoteText.number(body.substring(OLD.length(), proof - 1)),
          NoteText.hashes(body.substring(proof, note - 1)),
          SignedNote.parse(body.substring(note)));
    }

    String origin() {
      return note.text().substring(0, note.text().indexOf('\n'));
    }
  }

  /**
   * Locks the directory, and reads all memories.
   *
   * @param log takes lines for the operator
   * @throws IOException if one cannot be read, is damaged, or belongs to another witness
   */
  public Witness(Dependencies deps, Consumer<String> log) throws IOException {
    this.cosigner = deps.cosigner();
    this.key = cosigner.verifierKey(deps.name());
    this.log = log;
    this.trust = new TrustedKeysFile(deps.trust(), log);
    this.directory = new WitnessDirectory(deps.directory());
    memories.add(directory);
    memories.addAll(deps.memories());
    try {
      recall();
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /** What verifiers and the nodes' configuration need. */
  public VerifierKey key() {
    return key;
  }

  WitnessResponse checkpoint(String originHash) {
    CosignedCheckpoint known = last.get(originHash);
    return known == null
        ? new WitnessResponse(WitnessResponse.UNKNOWN, "no checkpoint of this cluster was signed\n")
        : new WitnessResponse(WitnessResponse.OK, known.note().toString());
  }

  /** The newest checkpoint of the clusters with a name. Nodes with empty disks ask for it. */
  WitnessResponse named(String nameHash) {
    return last.values().stream()
        .filter(known -> nameHash.equals(names.get(known.originHash())))
        .max(Comparator.comparing(known -> known.checkpoint().time()))
        .map(known -> new WitnessResponse(WitnessResponse.OK, known.note().toString()))
        .orElse(
            new WitnessResponse(WitnessResponse.UNKNOWN, "no cluster has registered this name\n"));
  }

  /** Answers a request of a cluster that does not tell its name. */
  WitnessResponse add(String body) {
    return add(body, "");
  }

  /** Answers the body of a request to {@code add-checkpoint}. */
  synchronized WitnessResponse add(String body, String nameHash) {
    TrustedKeys trusted = trust.current();
    Offer offer;
    try {
      offer = Offer.parse(body);
    } catch (IllegalArgumentException e) {
      return refuse(WitnessResponse.MALFORMED, String.valueOf(e.getMessage()));
    }
    SignedNote successor = successors.get(offer.origin());
    if (successor != null) {
      warn(WitnessResponse.REPLACED, offer.origin() + " was replaced, but is still running");
      return new WitnessResponse(WitnessResponse.REPLACED, successor.toString());
    }
    if (!trusted.knows(offer.origin())) {
      return refuse(
          WitnessResponse.UNKNOWN,
          "the witness has no key of this cluster; add what 'audit keys' prints to its --trust");
    }
    Checkpoint checkpoint;
    try {
      checkpoint = trusted.verify(offer.note());
    } catch (IllegalArgumentException e) {
      return refuse(WitnessResponse.UNSIGNED, String.valueOf(e.getMessage()));
    }
    if (offer.oldSize() > checkpoint.size()) {
      return refuse(
          WitnessResponse.MALFORMED, "the old size is larger than that of the checkpoint");
    }
    try {
      if (isInDoubt) {
        recall();
      }
      return evaluate(offer, checkpoint, trusted, nameHash);
    } catch (IOException e) {
      return unavailable(e);
    }
  }

  /** Answers a request to {@code add-successor}. The first notice of a cluster is final. */
  synchronized WitnessResponse addSuccessor(String body) {
    SuccessorNotice notice;
    try {
      notice = trust.current().verifySuccessor(SignedNote.parse(body));
    } catch (IllegalArgumentException e) {
      return refuse(WitnessResponse.UNSIGNED, String.valueOf(e.getMessage()));
    }
    SignedNote kept = successors.get(notice.origin());
    if (kept == null) {
      try {
        kept = new SignedNote(notice.text(), List.of(cosign(notice.text())));
        directory.keepSuccessor(notice.origin(), kept);
      } catch (IOException e) {
        return unavailable(e);
      }
      successors.put(notice.origin(), kept);
      log.accept(notice.origin() + " was replaced by " + notice.successor());
    }
    return new WitnessResponse(WitnessResponse.OK, kept.toString());
  }

  private WitnessResponse unavailable(IOException cause) {
    isInDoubt = true;
    warn(WitnessResponse.UNAVAILABLE, "nothing is signed: " + cause.getMessage());
    return new WitnessResponse(
        WitnessResponse.UNAVAILABLE, "the witness cannot sign now; see its log\n");
  }

  private WitnessResponse evaluate(
      Offer offer, Checkpoint checkpoint, TrustedKeys trusted, String nameHash) throws IOException {
    CosignedCheckpoint known = last.get(CosignedCheckpoint.hashOf(checkpoint.origin()));
    long size = known == null ? 0 : known.checkpoint().size();
    if (offer.oldSize() != size) {
      if (checkpoint.size() < size) {
        warn(
            WitnessResponse.OTHER_SIZE,
            describe(checkpoint) + " is older than one that was signed");
      }
      return new WitnessResponse(WitnessResponse.OTHER_SIZE, size + "\n");
    }
    byte[] root = known == null ? new byte[0] : known.checkpoint().root();
    if (!MerkleProofs.isExtension(
        size, root, checkpoint.size(), checkpoint.root(), offer.proof())) {
      return refuse(
          WitnessResponse.INCONSISTENT,
          describe(checkpoint) + " has no valid consistency proof from size " + size);
    }
    if (known != null && known.checkpoint().equals(checkpoint)) {
      return new WitnessResponse(WitnessResponse.OK, known.cosignature().toString());
    }
    CosignedCheckpoint signed = sign(checkpoint, offer.note(), trusted);
    if (checkpoint.size() > size) {
      // The name is not signed. It counts only with a new checkpoint, which cannot be a replay.
      if (!nameHash.isEmpty() && !nameHash.equals(names.get(signed.originHash()))) {
        directory.keepName(signed, nameHash);
        names.put(signed.originHash(), nameHash);
      }
      // The directory comes last: it is not to hold what a shared memory has refused.
      for (int i = memories.size() - 1; i >= 0; i--) {
        memories.get(i).keep(signed);
      }
      last.put(signed.originHash(), signed);
    }
    return new WitnessResponse(WitnessResponse.OK, signed.cosignature().toString());
  }

  /** Of the other signatures, only those stay that were verified, and each only once. */
  private CosignedCheckpoint sign(Checkpoint checkpoint, SignedNote note, TrustedKeys trusted)
      throws IOException {
    List<SignedNote.Line> lines = new ArrayList<>();
    for (VerifierKey signer : trusted.signersOf(note)) {
      lines.add(note.signatures().stream().filter(signer::isNamedBy).findFirst().orElseThrow());
    }
    lines.add(cosign(note.text()));
    return new CosignedCheckpoint(checkpoint, new SignedNote(note.text(), lines));
  }

  private SignedNote.Line cosign(String text) throws IOException {
    long seconds = Instant.now().getEpochSecond();
    byte[] signature = cosigner.sign(VerifierKey.cosigned(text, seconds));
    ByteBuffer timed = ByteBuffer.allocate(Long.BYTES + signature.length);
    return new SignedNote.Line(key.name(), key.id(), timed.putLong(seconds).put(signature).array());
  }

  /** Takes the largest checkpoint of each cluster, and gives it to the memories that lack it. */
  private void recall() throws IOException {
    Map<String, CosignedCheckpoint> largest = new HashMap<>(last);
    List<List<Checkpoint>> held = new ArrayList<>();
    for (CheckpointStore store : memories) {
      List<CosignedCheckpoint> all = store.recall();
      held.add(all.stream().map(CosignedCheckpoint::checkpoint).toList());
      for (CosignedCheckpoint found : all) {
        requireOwn(found.note(), "checkpoint", store);
        CosignedCheckpoint other = largest.get(found.originHash());
        if (other == null || other.checkpoint().size() < found.checkpoint().size()) {
          largest.put(found.originHash(), found);
        } else if (other.checkpoint().size() == found.checkpoint().size()
            && !other.checkpoint().hasTrailOf(found.checkpoint())) {
          throw new IOException(
              "this key has signed two different trails, and "
                  + store
                  + " holds one of them; was a second witness run with it?");
        }
      }
    }
    for (int i = 0; i < memories.size(); i++) {
      for (CosignedCheckpoint newest : largest.values()) {
        if (held.get(i).stream().noneMatch(newest.checkpoint()::hasTrailOf)) {
          memories.get(i).keep(newest);
          log.accept(
              "warning: "
                  + memories.get(i)
                  + " lacked "
                  + describe(newest.checkpoint())
                  + ", and has it now");
        }
      }
    }
    for (CosignedCheckpoint newest : largest.values()) {
      names.put(newest.originHash(), directory.nameOf(newest));
    }
    Map<String, SignedNote> notices = directory.successors();
    for (SignedNote notice : notices.values()) {
      requireOwn(notice, "successor notice", directory);
    }
    successors.putAll(notices);
    last.putAll(largest);
    isInDoubt = false;
  }

  private void requireOwn(SignedNote note, String kind, CheckpointStore store) throws IOException {
    SignedNote.Line line = note.signatures().get(note.signatures().size() - 1);
    if (!key.isNamedBy(line) || !key.verifiesEd25519(note.text(), line.signature())) {
      throw new IOException(
          store
              + " holds a "
              + kind
              + " that was changed, or signed with another key or name ("
              + line.name()
              + "); start the witness with that key and name, or give it a new place");
    }
  }

  private static String describe(Checkpoint checkpoint) {
    return "the checkpoint of size " + checkpoint.size() + " of " + checkpoint.origin();
  }

  private WitnessResponse refuse(int status, String problem) {
    warn(status, "refused: " + problem);
    return new WitnessResponse(status, problem + "\n");
  }

  private void warn(int status, String problem) {
    Long before = warnedNanos.get(status);
    long now = System.nanoTime();
    if (before == null || now - before > BETWEEN_WARNINGS.toNanos()) {
      warnedNanos.put(status, now);
      log.accept("warning: " + problem);
    }
  }

  /** Waits for what is being signed, and unlocks the directory. */
  @Override
  public synchronized void close() throws IOException {
    directory.close();
  }
}
