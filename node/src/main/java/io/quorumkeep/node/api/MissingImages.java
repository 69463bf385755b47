// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.node.api.operations.ArchiveOperations;
import io.quorumkeep.node.api.operations.Canonical;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.batch.Intent;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.batch.Settled;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.keys.material.Images;
import io.quorumkeep.node.state.commit.RequestFailedException;
import io.quorumkeep.node.state.commit.RequestFailure;
import io.quorumkeep.node.state.commit.Submissions;
import io.quorumkeep.v1.ArchiveKeyVersionRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Makes the images that a change of a mirrored key needs before it may happen. The log says that
 * they are missing, so permission is judged first, and a key that is not mirrored costs nothing.
 * The caller's right to the change is the right to the images.
 */
final class MissingImages {
  /** Images of one request on their way through the log at once. */
  private static final int IN_FLIGHT = 16;

  private final Submissions submissions;
  private final Images images;
  private final Executor worker;

  MissingImages(Submissions submissions, Images images, Executor worker) {
    this.submissions = submissions;
    this.images = images;
    this.worker = worker;
  }

  /** Makes them, and archives them. What fails is for the change to find out. */
  CompletableFuture<Void> make(
      Submissions.Request request, Intent.Change change, Permission permission) {
    if (!(change instanceof Intent.ChangeKey of) || of.command() instanceof KeyCommand.Archive) {
      return CompletableFuture.completedFuture(null);
    }
    long deadline = submissions.deadline(submissions.nanos(), request.timeout());
    return CompletableFuture.completedFuture(1)
        .thenComposeAsync(
            from -> make(new Work(request, of.command(), permission, deadline), from), worker);
  }

  private record Work(
      Submissions.Request request, KeyCommand change, Permission permission, long deadline) {}

  private CompletableFuture<Void> make(Work work, int from) {
    List<KeyVersionName> next =
        images.missing(work.change().name(), work.change().version(), from, IN_FLIGHT);
    List<CompletableFuture<Outcome>> made = new ArrayList<>(next.size());
    next.forEach(name -> made.add(archive(work, name)));
    CompletableFuture<Void> all =
        CompletableFuture.allOf(made.toArray(CompletableFuture<?>[]::new))
            .exceptionally(failure -> null);
    return next.size() < IN_FLIGHT
        ? all
        : all.thenComposeAsync(done -> make(work, next.get(next.size() - 1).version() + 1), worker);
  }

  private CompletableFuture<Outcome> archive(Work work, KeyVersionName name) {
    long left = work.deadline() - submissions.nanos();
    if (left <= 0) {
      throw new RequestFailedException(RequestFailure.IMAGES_INCOMPLETE);
    }
    ArchiveKeyVersionRequest request =
        ArchiveKeyVersionRequest.newBuilder().setName(name.toString()).build();
    return submissions.submit(
        new Submissions.Request(
            work.request().origin(), work.request().id(), 0, Duration.ofNanos(left)),
        new CommandBody.Request(
            ArchiveOperations.ARCHIVE_KEY_VERSION,
            Canonical.bytesOf(request),
            Settled.ofImage(images.make(name), work.permission())));
  }
}
