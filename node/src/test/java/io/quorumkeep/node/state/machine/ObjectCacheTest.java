// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObjectCacheTest {
  private final List<String> asked = new ArrayList<>();
  private final ObjectCache<String, String> recent = new ObjectCache<>(2, this::find);

  private @Nullable String find(String key) {
    asked.add(key);
    return key.startsWith("no") ? null : key;
  }

  @Test
  void givenSomethingMissing_whenAskedTwiceInAnEntry_thenLookedForOnce() {
    assertThat(recent.get("no-1")).isNull();
    assertThat(recent.get("no-1")).isNull();
    assertThat(asked).containsExactly("no-1");

    recent.put("no-1", "made");
    assertThat(recent.get("no-1")).isEqualTo("made");
  }

  @Test
  void givenFullCache_whenAnotherValueIsUsedInManyEntries_thenItGetsIn() {
    recent.get("a");
    recent.get("b");
    for (int entry = 0; entry < 100; entry++) {
      recent.get("c");
      recent.trim();
    }

    assertThat(asked).hasSizeBetween(4, 30);
    assertThat(recent.remembers("c")).isTrue();
    assertThat(recent.remembers("a")).isFalse();
  }

  @Test
  void givenManyNamesThatAreMadeUp_whenAskedFor_thenTheyDisplaceNothing() {
    recent.get("a");
    recent.get("b");
    for (int i = 0; i < 100; i++) {
      recent.get("no-" + i);
      recent.trim();
    }
    asked.clear();

    assertThat(recent.get("a")).isEqualTo("a");
    assertThat(recent.get("b")).isEqualTo("b");
    assertThat(asked).isEmpty();
    assertThat(recent.remembers("no-1")).isFalse();
  }
}
