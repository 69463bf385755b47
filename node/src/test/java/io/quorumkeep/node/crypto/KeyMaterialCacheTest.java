// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeyMaterialCacheTest {
  private static final int CAPACITY = 4;

  private final KeyMaterialCache cache = new KeyMaterialCache(CAPACITY, new SystemEntropy());

  @Test
  void givenKeptMaterial_whenOpened_thenTheSame() {
    keep(1, 32);
    keep(2, 64);

    assertThat(open(1)).isEqualTo(material(1, 32));
    assertThat(open(2)).isEqualTo(material(2, 64));
    assertThat(open(2)).isEqualTo(material(2, 64));
    assertThat(open(3)).isNull();
  }

  @Test
  void givenOtherBlobOfTheSameVersion_whenOpened_thenNothing() {
    keep(1, 32);

    assertThat(cache.open(context(1), new byte[] {2})).isNull();
  }

  @Test
  void givenMoreThanThereIsRoomFor_whenOpened_thenTheOldestAreGone() {
    for (int version = 1; version <= CAPACITY + 1; version++) {
      keep(version, 32);
    }

    assertThat(open(1)).isNull();
    assertThat(open(2)).isEqualTo(material(2, 32));
    assertThat(open(CAPACITY + 1)).isEqualTo(material(CAPACITY + 1, 32));
  }

  @Test
  void givenManyThatAreOpenedOnce_whenOpened_thenTheyDisplacedNothing() {
    keep(1, 32);

    for (int version = 2; version <= 10 * CAPACITY; version++) {
      openOnce(version, 32);
    }

    assertThat(open(1)).isEqualTo(material(1, 32));
    assertThat(open(2)).isNull();
  }

  @Test
  void givenLongMaterial_whenKept_thenItIsNotRemembered() {
    keep(1, 65);

    assertThat(open(1)).isNull();
  }

  @Test
  void givenKeptMaterial_whenClosed_thenNothingOpensAnyMore() {
    keep(1, 32);

    cache.close();
    keep(2, 32);

    assertThat(open(1)).isNull();
    assertThat(open(2)).isNull();
  }

  @Test
  void givenPlacesThatChangeAllTheTime_whenOpened_thenTheRightMaterialOrNone() throws Exception {
    ExecutorService readers = Executors.newFixedThreadPool(2);
    try {
      List<Future<Integer>> results = new ArrayList<>();
      for (int reader = 0; reader < 2; reader++) {
        results.add(readers.submit(this::openAll));
      }
      for (int i = 0; i < 20_000; i++) {
        keep(1 + i % (2 * CAPACITY), 32);
      }
      for (Future<Integer> result : results) {
        assertThat(result.get()).isPositive();
      }
    } finally {
      readers.shutdownNow();
    }
  }

  /** Returns how often there was something. */
  private int openAll() {
    int found = 0;
    for (int i = 0; i < 200_000 || found == 0; i++) {
      int version = 1 + i % (2 * CAPACITY);
      byte[] opened = open(version);
      if (opened != null) {
        assertThat(opened).isEqualTo(material(version, 32));
        found++;
      }
    }
    return found;
  }

  /** Opens a blob twice in a row. */
  private void keep(int version, int bytes) {
    openOnce(version, bytes);
    openOnce(version, bytes);
  }

  private void openOnce(int version, int bytes) {
    try (SecretBytes material = SecretBytes.takeOwnership(material(version, bytes))) {
      cache.keep(context(version), blob(version), material);
    }
  }

  private byte @Nullable [] open(int version) {
    try (SecretBytes material = cache.open(context(version), blob(version))) {
      return material == null ? null : material.lend(byte[]::clone);
    }
  }

  private static byte[] blob(int version) {
    return new byte[] {(byte) version};
  }

  private static byte[] material(int version, int bytes) {
    byte[] material = new byte[bytes];
    Arrays.fill(material, (byte) version);
    return material;
  }

  private static WrappingContext context(int version) {
    return new WrappingContext("cluster", "payments", "cards", version, "AES_256", 5);
  }
}
