// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Message;
import io.quorumkeep.node.commit.Submissions;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.Outcome;
import io.quorumkeep.node.domain.feature.Features;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.query.ArchiveQueries;
import io.quorumkeep.node.query.ClusterView;
import io.quorumkeep.node.query.Queries;
import io.quorumkeep.node.query.history.HistoryQueries;
import io.quorumkeep.node.query.history.ScanLimits;
import io.quorumkeep.node.replication.StateDigest;
import io.quorumkeep.node.store.KeyValueStore;
import io.quorumkeep.node.store.StateReader;
import io.quorumkeep.node.upkeep.SealOrders;
import io.quorumkeep.node.upkeep.ShareEntry;
import io.quorumkeep.node.use.Images;
import io.quorumkeep.node.use.Materials;
import io.quorumkeep.raft.ReplicatedLog;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Asks for changes as a front of the API would, and hears what became of them in the log. */
public final class ApiClient {
  private final Api api;

  public ApiClient(Api api) {
    this.api = api;
  }

  /** The door of a node, at the first feature level. */
  public static ApiClient of(
      Submissions submissions,
      Materials materials,
      KeyValueStore store,
      Images.Ports ports,
      ReplicatedLog log,
      SealOrders seals) {
    Executor here = Runnable::run;
    Workshop workshop =
        new Workshop(
            materials,
            new Images(materials, new StateReader(store), ports),
            new Queries(store, new StateReader(store)::usage, here),
            new ArchiveQueries(store, ports.sealer()),
            new HistoryQueries(store, here, ScanLimits.DEFAULT),
            new ClusterView(log, store, StateDigest::ofReplica, ClusterView.News.NONE),
            ShareEntry.none(),
            seals,
            to -> CompletableFuture.completedFuture(null));
    return new ApiClient(
        new Api(Operations.all(), submissions, workshop, () -> Features.FIRST, here));
  }

  /** What a new key is to be. */
  public record NewKey(
      KeyName name,
      KeyAlgorithm algorithm,
      KeyUsages usages,
      boolean preActive,
      @Nullable Instant activation,
      KeyAttributes attributes) {
    /** The request that asks for it. */
    public Message message() {
      return ApiRequests.message(
          new KeyCommand.Create(
              name,
              algorithm,
              usages,
              preActive,
              activation,
              attributes,
              new WrappedMaterial(1, new byte[1])));
    }
  }

  public CompletableFuture<Outcome> create(Submissions.Request request, NewKey key) {
    return ask(request, key.message());
  }

  public CompletableFuture<Outcome> rotate(Submissions.Request request, KeyName name) {
    return change(request, new KeyCommand.Rotate(name, 1, new WrappedMaterial(1, new byte[1]), ""));
  }

  public CompletableFuture<Outcome> archive(Submissions.Request request, KeyVersionName name) {
    return change(request, new KeyCommand.Archive(name.key(), name.version(), null));
  }

  public CompletableFuture<Outcome> change(Submissions.Request request, KeyCommand command) {
    return ask(request, ApiRequests.message(command));
  }

  /** Asks for anything. */
  public CompletableFuture<Outcome> ask(Submissions.Request request, Message message) {
    return api.submit(new Api.Caller(request.origin(), request.id(), request.timeout()), message);
  }
}
