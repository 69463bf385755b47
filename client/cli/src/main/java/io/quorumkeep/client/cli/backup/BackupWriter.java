// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.backup;

import io.quorumkeep.backup.BackupDescription;
import io.quorumkeep.backup.BackupFiles;
import io.quorumkeep.backup.Folder;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.ProgressIndicator;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.v1.BackupServiceGrpc;
import io.quorumkeep.v1.CreateBackupRequest;
import io.quorumkeep.v1.CreateBackupResponse;
import io.quorumkeep.v1.ReadBackupRequest;
import io.quorumkeep.v1.ReadBackupResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Writes one backup. The digests are those of what came, so the check finds what the disk lost. */
final class BackupWriter {
  private static final String TIME = "{time}";
  private static final DateTimeFormatter TIME_IN_NAMES =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** Nodes wait for a minute. */
  private static final int AGAIN_SECONDS = 15;

  private final CommandContext invocation;
  private final BackupFiles files;
  private final long bytesPerSecond;

  BackupWriter(CommandContext invocation) {
    this.invocation = invocation;
    String name = invocation.text("--to").orElseThrow();
    this.files =
        new BackupFiles(
            BackupLocations.at(name.replace(TIME, TIME_IN_NAMES.format(Instant.now()))));
    this.bytesPerSecond = invocation.text("--rate").map(BackupWriter::rate).orElse(Long.MAX_VALUE);
  }

  private static long rate(String text) {
    if (!text.matches("[1-9][0-9]{0,6}")) {
      throw new UsageException("--rate must be at least 1 MiB");
    }
    return Long.parseLong(text) << 20;
  }

  ExitCode write() throws IOException {
    BackupCommands.make(files.folder(), this::fill);
    BackupCommands.print(invocation, BackupCommands.verify(invocation, files), false);
    invocation.message("wrote " + files.folder() + " and checked it");
    return ExitCode.OK;
  }

  private void fill(Folder folder) throws IOException {
    CreateBackupResponse begun =
        invocation
            .admin()
            .createBackup(invocation.fillFlags(CreateBackupRequest.newBuilder()).build());
    BackupDescription description = BackupDescription.parse(begun.getDescription());
    byte[] keys = begun.getSealedKeys().toByteArray();
    folder.write(BackupFiles.KEYS, out -> out.write(keys));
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
    try (ProgressIndicator progress = new ProgressIndicator(invocation.terminal(), 1)) {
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
    return invocation
        .admin()
        .callAsync(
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
