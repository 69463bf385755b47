// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.BackupServiceGrpc;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadBackupRequest;
import io.quorumkeep.v1.ReadBackupResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Writes one backup. The digests are those of what came, so the check finds what the disk lost. */
record BackupDownload(QuorumkeepAdmin admin, long bytesPerSecond, Progress progress) {
  /** Nodes wait for a minute. */
  private static final int AGAIN_SECONDS = 15;

  @FunctionalInterface
  interface Progress {
    void at(long bytes, double fraction);
  }

  void writeTo(Folder folder, CreateBackupResponse begun) throws IOException {
    folder.write(BackupFiles.KEYS, begun.getSealedKeys()::writeTo);
    complete(folder, begun);
  }

  /** Writes the files that follow the keys. */
  void complete(Folder folder, CreateBackupResponse begun) throws IOException {
    BackupDescription description = BackupDescription.parse(begun.getDescription());
    byte[] keys = begun.getSealedKeys().toByteArray();
    MessageDigest state = Hashing.newSha256();
    folder.write(
        BackupFiles.STATE,
        out -> writeState(begun.getBackup(), new DigestOutputStream(out, state)));
    byte[] manifest =
        BackupFiles.manifestOf(description, Hashing.sha256(keys), state.digest())
            .getBytes(StandardCharsets.UTF_8);
    folder.write(BackupFiles.MANIFEST, out -> out.write(manifest));
  }

  /** The next part is on its way while one is written. */
  private void writeState(String backup, OutputStream out) throws IOException {
    long start = System.nanoTime();
    long total = 0;
    AtomicLong number = new AtomicLong();
    ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    try {
      // A node closes a backup that nobody reads, and a slow place may take a part for minutes.
      var unused =
          clock.scheduleWithFixedDelay(
              () -> {
                var unusedPart = ask(backup, number.get());
              },
              AGAIN_SECONDS,
              AGAIN_SECONDS,
              TimeUnit.SECONDS);
      ReadBackupResponse part = ask(backup, 0).join();
      while (!part.getLast()) {
        pause(start, total);
        CompletableFuture<ReadBackupResponse> next = ask(backup, number.incrementAndGet());
        total += write(part, out);
        progress.at(total, part.getProgress() / 1_000.0);
        part = next.join();
      }
      write(part, out);
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    } finally {
      clock.shutdownNow();
    }
  }

  private CompletableFuture<ReadBackupResponse> ask(String backup, long number) {
    return admin.callAsync(
        BackupServiceGrpc.getReadBackupMethod(),
        ReadBackupRequest.newBuilder().setBackup(backup).setPart(number).build());
  }

  private static int write(ReadBackupResponse part, OutputStream out) throws IOException {
    int length = part.getContent().size();
    out.write(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
    part.getContent().writeTo(out);
    return length;
  }

  /** Waits until as much time has passed as {@code bytes} may take. */
  private void pause(long start, long bytes) {
    if (bytesPerSecond < Long.MAX_VALUE) {
      long due = (long) (bytes * 1e9 / bytesPerSecond) - (System.nanoTime() - start);
      if (due > 0) {
        try {
          TimeUnit.NANOSECONDS.sleep(due);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
