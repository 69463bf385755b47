// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.governance.Visibility;
import io.quorumkeep.node.domain.policy.Grant;
import io.quorumkeep.node.domain.policy.GrantEffect;
import io.quorumkeep.node.domain.policy.GrantSet;
import io.quorumkeep.node.domain.policy.PrincipalPattern;
import io.quorumkeep.node.domain.policy.ResourcePattern;
import io.quorumkeep.node.state.store.InMemoryKeyValueStore;
import io.quorumkeep.node.state.store.KeyValueStore;
import io.quorumkeep.node.state.store.RowKeys;
import io.quorumkeep.node.state.store.RowReader;
import io.quorumkeep.node.state.store.Table;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NamespaceSearchTest {
  private static final String SHOP = "spiffe://quorumkeep.test/shop";

  private final KeyValueStore store = new InMemoryKeyValueStore();
  private int visited;

  @Test
  void givenManyKeysAndNamespaces_whenListed_thenOneRowIsReadForEachThatIsShown() {
    try (KeyValueStore.Batch batch = store.begin()) {
      for (int i = 0; i < 20_000; i++) {
        batch.put(Table.KEYS, RowKeys.keysFrom("n" + i % 100, "k" + i), new byte[1]);
      }
      batch.commit();
    }

    assertThat(search("*").list("n1", 3)).containsExactly("n10", "n11", "n12");
    assertThat(visited).isEqualTo(3);
    assertThat(search("namespaces/n99/keys/*").list("", 3)).containsExactly("n99");
    assertThat(visited).isEqualTo(4);
  }

  private NamespaceSearch search(String allowed) {
    Grant grant =
        new Grant(
            "list",
            new PrincipalPattern(SHOP),
            new ResourcePattern(allowed),
            List.of(Permission.LIST_KEYS),
            GrantEffect.ALLOW,
            Instant.EPOCH,
            SHOP);
    return new NamespaceSearch(
        new CountedRows(), new Visibility(GrantSet.of(List.of(grant)), new Principal(SHOP)), false);
  }

  private final class CountedRows implements RowReader {
    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
      visited++;
      return store.get(table, key);
    }

    @Override
    public void scan(Table table, byte[] from, Visitor visitor) {
      store.scan(table, from, counting(visitor));
    }

    @Override
    public void scanBack(Table table, byte[] from, Visitor visitor) {
      store.scanBack(table, from, counting(visitor));
    }

    private Visitor counting(Visitor visitor) {
      return (key, value) -> {
        visited++;
        return visitor.visit(key, value);
      };
    }
  }
}
