// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.material;

import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Retrieves key material for callers.
 *
 * <p>Material that has left the node cannot be taken back, so its audit record must already be
 * durable. This class therefore unwraps it only after a quorum has committed the use and this node
 * has applied it.
 */
public final class KeyRetriever {
  private final RequestSubmitter submitter;
  private final KeyUseSubmitter useSubmitter;
  private final KeyMaterialService materials;

  public KeyRetriever(
      RequestSubmitter submitter, KeyUseSubmitter useSubmitter, KeyMaterialService materials) {
    this.useSubmitter = useSubmitter;
    this.submitter = submitter;
    this.materials = materials;
  }

  /** As {@link RequestSubmitter#requireRoom}. */
  public void requireRoom(Origin origin, int items) {
    submitter.requireRoom(origin, items);
  }

  /** As {@link RequestSubmitter#hasBacklog}. */
  public boolean hasBacklog(Origin origin) {
    return submitter.hasBacklog(origin);
  }

  /**
   * One key to retrieve.
   *
   * @param name with version 0 for the current one
   * @param operations how many protecting operations it is for, from 1; 0 for a version by number
   * @param bytes how many bytes it is to protect, if the caller knows
   * @param macSecret whether it asks for the second secret, and not the key itself
   */
  public record Item(
      KeyVersionName name, RequestId requestId, long operations, long bytes, boolean macSecret) {
    /** One operation, if it is the current version. */
    public Item(KeyVersionName name, RequestId requestId) {
      this(name, requestId, name.version() == 0 ? 1 : 0, 0, false);
    }

    private KeyUseSubmitter.Item use() {
      CommandBody.Use use = new CommandBody.Use(name.key(), name.version(), operations, bytes);
      return new KeyUseSubmitter.Item(
          macSecret ? use.as(KeyUseVariant.MAC_SECRET) : use, requestId);
    }
  }

  /**
   * Retrieves the keys of one call, each with an outcome of its own.
   *
   * @param items at least one
   */
  public void retrieve(
      Origin origin, List<Item> items, Duration timeout, RetrievalCallback receiver) {
    useSubmitter.send(
        origin,
        items.stream().map(Item::use).toList(),
        timeout,
        results ->
            materials.use(() -> {
              answer(items, results, receiver);
              return results;
            }));
  }

  private void answer(List<Item> items, List<KeyUseResult> results, RetrievalCallback receiver) {
    List<KeyUseResult> all = new ArrayList<>(results.size());
    List<@Nullable SecretBytes> open = new ArrayList<>(results.size());
    try {
      for (KeyUseResult result : results) {
        SecretBytes secret =
            result instanceof KeyUseResult.Allowed allowed
                ? materials.openOrNull(allowed, items.get(all.size()).macSecret())
                : null;
        open.add(secret);
        all.add(
            secret == null && result instanceof KeyUseResult.Allowed allowed
                ? new KeyUseResult.Failed(materials.unopened(allowed.version()))
                : result);
      }
      receiver.answer(all, index -> lend(open.get(index)));
    } finally {
      open.forEach(KeyRetriever::zeroize);
    }
  }

  private static byte[] lend(@Nullable SecretBytes secret) {
    if (secret == null) {
      throw new IllegalStateException("nothing was released for this request");
    }
    return secret.lend(Function.identity());
  }

  private static void zeroize(@Nullable SecretBytes secret) {
    if (secret != null) {
      secret.close();
    }
  }
}
