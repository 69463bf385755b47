// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.audit.Checkpoint;
import io.quorumkeep.audit.SignedNote;
import io.quorumkeep.common.Hashing;
import java.io.IOException;
import java.util.HexFormat;

/**
 * A checkpoint that a witness has signed.
 *
 * @param note has the signatures of the cluster, and that of the witness as the last one
 */
public record CosignedCheckpoint(Checkpoint checkpoint, SignedNote note) {
  /** Reads what was kept at {@code place}. */
  public static CosignedCheckpoint read(String place, String text) throws IOException {
    try {
      SignedNote note = SignedNote.parse(text);
      return new CosignedCheckpoint(Checkpoint.parse(note.text()), note);
    } catch (IllegalArgumentException e) {
      throw new IOException(place + " is damaged: " + e.getMessage(), e);
    }
  }

  static String hashOf(String origin) {
    return HexFormat.of().formatHex(Hashing.sha256(origin.getBytes(UTF_8)));
  }

  /** How the protocol names the cluster. */
  public String originHash() {
    return hashOf(checkpoint.origin());
  }

  SignedNote.Line cosignature() {
    return note.signatures().get(note.signatures().size() - 1);
  }
}
