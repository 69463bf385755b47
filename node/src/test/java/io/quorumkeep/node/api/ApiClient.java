// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import com.google.protobuf.Message;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.batch.CommandOutcome;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyUsages;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Asks for changes as a protocol adapter of the API would, and hears what became of them in the
 * log.
 */
public final class ApiClient {
  private final OperationDispatcher api;

  public ApiClient(OperationDispatcher api) {
    this.api = api;
  }

  /** What a new key is to be. */
  public record NewKey(
      KeyName name,
      KeyAlgorithm algorithm,
      KeyUsages usages,
      boolean preActive,
      @Nullable Instant activation,
      KeyAttributes attributes) {
    /** An active AES-256 key without a cryptoperiod. */
    public static NewKey aes(KeyName name) {
      return aes(name, KeyAttributes.of(UsagePeriods.WITHOUT_END, List.of()));
    }

    public static NewKey aes(KeyName name, KeyAttributes attributes) {
      return new NewKey(
          name, KeyAlgorithm.AES_256, KeyUsages.DATA_ENCRYPTION, false, null, attributes);
    }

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

  public CompletableFuture<CommandOutcome> create(RequestSubmitter.Request request, NewKey key) {
    return ask(request, key.message());
  }

  public CompletableFuture<CommandOutcome> rotate(RequestSubmitter.Request request, KeyName name) {
    return change(request, new KeyCommand.Rotate(name, 1, new WrappedMaterial(1, new byte[1])));
  }

  public CompletableFuture<CommandOutcome> archive(
      RequestSubmitter.Request request, KeyVersionName name) {
    return change(request, new KeyCommand.Archive(name.key(), name.version(), null));
  }

  public CompletableFuture<CommandOutcome> change(
      RequestSubmitter.Request request, KeyCommand command) {
    return ask(request, ApiRequests.message(command));
  }

  /** Asks for anything. */
  public CompletableFuture<CommandOutcome> ask(RequestSubmitter.Request request, Message message) {
    return api.submit(
        new OperationDispatcher.Caller(request.origin(), request.id(), request.timeout()), message);
  }
}
