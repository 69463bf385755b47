// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.raft.ratis.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorumkeep.common.Fsync;
import io.quorumkeep.raft.LogPosition;
import io.quorumkeep.raft.ReplicaFaultException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.Properties;
import java.util.Set;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.storage.RaftStorageMetadata;

/**
 * Ratis's {@code raft-meta}, the term and vote of this member, with a checksum as an extra
 * property. Ratis ignores it, so older builds read the file too, and write it without.
 */
public record VoteFile(Path path) {
  private static final Set<String> LEGACY_KEYS = Set.of("term", "votedFor");

  public static VoteFile in(Path current) {
    return new VoteFile(current.resolve("raft-meta"));
  }

  /** Replaces the file atomically. The caller syncs the directory. */
  public void write(RaftStorageMetadata vote) throws IOException {
    Path temporary = path.resolveSibling("raft-meta.tmp");
    Files.writeString(temporary, encode(vote), ISO_8859_1);
    Fsync.force(temporary);
    Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Whether the file is exactly what {@link #write} makes of this vote. */
  boolean holds(RaftStorageMetadata vote) throws IOException {
    return !Files.notExists(path) && Files.readString(path, ISO_8859_1).equals(encode(vote));
  }

  /**
   * Checks the file before Ratis reads it.
   *
   * @param last the last entry of this member
   * @throws ReplicaFaultException if the member could vote twice in a term with it
   */
  void verify(LogPosition last) throws IOException {
    if (Files.notExists(path)) {
      if (last.equals(LogPosition.NONE)) {
        return;
      }
      throw ReplicaFaultException.damaged(path + " is missing although there is a log");
    }
    long term = read().getTerm();
    if (term < last.term()) {
      throw ReplicaFaultException.damaged(
          path + " is damaged: it has term " + term + ", but the log reaches term " + last.term());
    }
  }

  private RaftStorageMetadata read() throws IOException {
    String text = Files.readString(path, ISO_8859_1);
    try {
      Properties properties = new Properties();
      properties.load(new StringReader(text));
      RaftStorageMetadata vote =
          RaftStorageMetadata.valueOf(
              Long.parseLong(properties.getProperty("term", "")),
              RaftPeerId.valueOf(properties.getProperty("votedFor", "")));
      boolean isLegacy =
          properties.stringPropertyNames().equals(LEGACY_KEYS) && text.endsWith("\n");
      if (!isLegacy && !text.equals(encode(vote))) {
        throw ReplicaFaultException.damaged(path + " is damaged: it fails its checksum");
      }
      return vote;
    } catch (IllegalArgumentException e) {
      throw ReplicaFaultException.damaged(path + " is damaged: it has no readable term", e);
    }
  }

  /** The checksum comes first, so that truncation cannot remove it. */
  private static String encode(RaftStorageMetadata vote) {
    String body = "term=" + vote.getTerm() + "\nvotedFor=" + vote.getVotedFor() + "\n";
    return "checksum="
        + HexFormat.of().toHexDigits(Checksums.crc32c(body.getBytes(ISO_8859_1)))
        + "\n"
        + body;
  }
}
