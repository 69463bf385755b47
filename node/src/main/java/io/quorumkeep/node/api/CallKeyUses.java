// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.RequestId;
import io.quorumkeep.node.domain.batch.CommandBody;
import io.quorumkeep.node.domain.key.KeyUseKind;
import io.quorumkeep.node.domain.key.KeyUseVariant;
import io.quorumkeep.node.domain.policy.FieldsMet;
import io.quorumkeep.node.keys.material.KeyUseSubmitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The key uses that one call needs. Items with the same request id that use a key in the same way
 * are one use of the key: they are evaluated together, and have one audit record, which says how
 * many they are. So a call of a hundred items costs the log as little as a call of one.
 */
final class CallKeyUses {

  /** A nonce has one byte for the number of its item. */
  private static final int MAX_SHARING = 256;

  private final int featureLevel;
  private final List<KeyUseSubmitter.Item> items = new ArrayList<>();
  private final List<Integer> counts = new ArrayList<>();
  private final Map<Same, Integer> known = new LinkedHashMap<>();

  /**
   * Where an item finds its outcome.
   *
   * @param index among the results of {@link #items()}
   * @param number of this item among those that share it, from 0
   */
  record Place(int index, int number, CommandBody.Use use) {}

  /** Items that differ in what a grant asks of their associated data are evaluated apart. */
  private record Same(
      KeyName name,
      int version,
      KeyUseKind kind,
      RequestId id,
      @Nullable FieldsMet fieldsMet,
      @Nullable Duration lease,
      KeyUseVariant variant,
      String counterpart) {}

  CallKeyUses(int featureLevel) {
    this.featureLevel = featureLevel;
  }

  Place add(CommandBody.Use use, RequestId id) {
    KeyUseKind kind = use.kind();
    if (kind.releases()
        || (!kind.protects() && !Feature.SHARED_PROCESSING_RECORDS.isEnabledAt(featureLevel))) {
      return addAlone(use, id);
    }
    Same same =
        new Same(
            use.name(),
            use.version(),
            kind,
            id,
            use.fieldsMet(),
            use.lease(),
            use.variant(),
            use.counterpart());
    Integer index = known.get(same);
    if (index == null || counts.get(index) == MAX_SHARING) {
      Place place = addAlone(use, id);
      known.put(same, place.index());
      return place;
    }
    int number = counts.get(index);
    counts.set(index, number + 1);
    items.set(index, new KeyUseSubmitter.Item(items.get(index).use().and(use), id));
    return new Place(index, number, use);
  }

  private Place addAlone(CommandBody.Use use, RequestId id) {
    items.add(new KeyUseSubmitter.Item(use, id));
    counts.add(1);
    return new Place(items.size() - 1, 0, use);
  }

  /** All uses, in the order in which the first item of each came. */
  List<KeyUseSubmitter.Item> items() {
    return items;
  }
}
