// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.witness;

import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.audit.SuccessorNotice;
import io.quorumkeep.audit.VerifierKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A client of a witness: an external service that remembers the cluster's last checkpoint. Its
 * responses are not believed until their signature was verified. A future fails if there is no
 * usable answer in a few seconds.
 */
public interface WitnessClient {
  /** The key of its cosignatures. It also has its name. */
  VerifierKey key();

  /** The TLS certificate of its last response, if there was one. */
  default Optional<X509Certificate> certificate() {
    return Optional.empty();
  }

  /**
   * The last checkpoint of a cluster that it has published, which may be stale. Empty only if it
   * says that it has cosigned none; fails for a witness that publishes nothing.
   */
  CompletableFuture<Optional<SignedNote>> last(String origin);

  /**
   * Asks for a cosignature.
   *
   * @param oldSize of the checkpoint that it is believed to hold
   * @param proof that the new one extends that one
   */
  CompletableFuture<Answer> add(long oldSize, List<byte[]> proof, SignedNote checkpoint);

  /** What a witness says to a checkpoint. */
  sealed interface Answer {
    /** It holds this checkpoint now. */
    record Cosigned(List<SignedNote.Line> cosignatures) implements Answer {}

    /** It holds a checkpoint of another size than was believed. */
    record Holds(long size) implements Answer {}

    /** A restore has replaced the cluster, so the witness signs nothing more for it. */
    record Replaced(SignedNote note) implements Answer {

      /** Returns the notice, or throws unless this witness has signed it for this cluster. */
      public SuccessorNotice verify(VerifierKey witness, String origin) {
        SuccessorNotice notice = SuccessorNotice.parse(note.text());
        if (!notice.origin().equals(origin)
            || note.signatures().stream()
                .filter(witness::isNamedBy)
                .noneMatch(line -> witness.verifiesEd25519(note.text(), line.signature()))) {
          throw new IllegalStateException(
              "its successor notice is for another cluster, or not signed with the configured key");
        }
        return notice;
      }
    }

    /** The checkpoint does not extend the one that it holds. */
    record Inconsistent() implements Answer {}

    /**
     * It does not trust the checkpoint's key, or a proxy answered in its place.
     *
     * @param isUnknownCluster whether the witness itself said that it has no key of this cluster
     */
    record Distrusted(int status, boolean isUnknownCluster) implements Answer {
      public String advice() {
        return "it returned status "
            + status
            + ": its URL is wrong, or it does not trust this cluster; give it the output of"
            + " \"quorumkeep audit keys\"";
      }
    }
  }
}
