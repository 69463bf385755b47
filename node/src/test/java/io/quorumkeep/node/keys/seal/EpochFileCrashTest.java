// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.keys.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.crypto.EpochSecrets;
import io.quorumkeep.node.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every way in which writes of an epoch file can end, several after another: what was acknowledged
 * last always loads, and what was forgotten is in no slot.
 */
@Tag("slow")
class EpochFileCrashTest {
  private static final String CLUSTER = "0b1f8c2e-5a3d-4e6f-9a7b-1c2d3e4f5a6b";
  private static final Path NAME = Path.of("epoch");
  private static final int SECTOR = 512;

  /** The epochs that are there after each step of a run; one less is a forgotten one. */
  private static final List<List<Integer>> STEPS = List.of(List.of(1, 2), List.of(2));

  @Test
  void givenAnyByte_whenTheWriteIsCutThere_thenTheNewestAcknowledgedSecretsLoad() {
    // Between the sealed bytes and the digest there are zeros only.
    int sealedEnd = 400;
    List<Integer> cuts =
        IntStream.rangeClosed(0, EpochFileSlot.BYTES)
            .filter(at -> at < sealedEnd || at > EpochFileSlot.BYTES - 33 || at % SECTOR == 0)
            .boxed()
            .toList();

    int runs = everyRun(1, cuts);

    assertThat(runs).isGreaterThan(4 * 3 * sealedEnd);
  }

  @Test
  void givenThreeFailuresInARow_whenAnyWriteEndsInAnyWay_thenTheNewestAcknowledgedSecretsLoad() {
    int runs = everyRun(3, List.of(20, EpochFileSlot.BYTES));

    assertThat(runs).isGreaterThan(5_000);
  }

  /** Runs with every combination of up to so many failures. */
  private static int everyRun(int failures, List<Integer> cuts) {
    List<Integer> appendOutcomes = new ArrayList<>();
    int runs = 0;
    do {
      Disk disk = new Disk(appendOutcomes, failures, cuts);
      try {
        new Run(disk).run();
      } catch (AssertionError e) {
        throw new AssertionError("with writes that end as " + disk.appendOutcomes, e);
      }
      runs++;
      appendOutcomes = disk.next();
    } while (!appendOutcomes.isEmpty());
    return runs;
  }

  /** A process that does one step after the other, and is started again when it ends. */
  private static final class Run {
    private final Disk disk;
    private final List<List<Integer>> possible = new ArrayList<>();
    private List<Integer> acknowledged = List.of();
    private @Nullable EpochFile opened;

    Run(Disk disk) {
      this.disk = disk;
    }

    void run() {
      possible.add(acknowledged);
      start();
      for (List<Integer> epochs : STEPS) {
        while (!acknowledged.equals(epochs)) {
          step(epochs);
        }
      }
    }

    private void step(List<Integer> epochs) {
      possible.add(epochs);
      try (EpochSecrets secrets = secrets(acknowledged)) {
        if (epochs.size() < acknowledged.size()) {
          file().forget(secrets, acknowledged.get(0));
        } else {
          epochs.stream().filter(epoch -> !secrets.has(epoch)).forEach(e -> secrets.add(e, of(e)));
          file().store(CLUSTER, secrets);
        }
        assertThat(loaded()).isEqualTo(epochs);
        checkAcknowledged();
      } catch (PowerCut e) {
        start();
      } catch (EpochFileException e) {
        if (disk.endsProcess()) {
          start();
        }
      }
    }

    private EpochFile file() {
      return Objects.requireNonNull(opened);
    }

    /** Starts, as often as it takes. */
    private void start() {
      opened = null;
      while (opened == null) {
        try {
          opened = new EpochFile(NAME, disk, new PlainSeal());
        } catch (PowerCut | IOException e) {
          // Once more: the run has only so many failures.
        }
      }
      checkAcknowledged();
    }

    private void checkAcknowledged() {
      acknowledged = loaded();
      assertThat(possible).contains(acknowledged);
      possible.clear();
      possible.add(acknowledged);
      if (!acknowledged.isEmpty()) {
        assertThat(Arrays.equals(disk.onDisk[0], disk.onDisk[1])).as("both slots").isTrue();
        assertThat(EpochFileSlot.decode(disk.onDisk[0])).isNotNull();
      }
    }

    private List<Integer> loaded() {
      try (EpochSecrets secrets = file().load()) {
        return secrets.epochs();
      }
    }

    private static EpochSecrets secrets(List<Integer> epochs) {
      EpochSecrets secrets = new EpochSecrets();
      epochs.forEach(epoch -> secrets.add(epoch, of(epoch)));
      return secrets;
    }

    private static SecretBytes of(int epoch) {
      byte[] bytes = new byte[EpochSecrets.SECRET_BYTES];
      Arrays.fill(bytes, (byte) epoch);
      return SecretBytes.takeOwnership(bytes);
    }
  }

  private static final class PowerCut extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PowerCut() {
      super("power cut", null, false, false);
    }
  }

  /**
   * A disk below a cache. A write may be cut by the power, or fail when it is forced to disk: then
   * the cache shows it, and the disk has any part of it.
   */
  private static final class Disk implements EpochSlotStorage {
    private final byte[][] onDisk = new byte[2][EpochFileSlot.BYTES];
    private final byte[][] cached = new byte[2][EpochFileSlot.BYTES];
    private final List<Integer> planned;
    private final List<Integer> appendOutcomes = new ArrayList<>();
    private final List<Integer> cuts;
    private final int failures;

    Disk(List<Integer> planned, int failures, List<Integer> cuts) {
      this.planned = planned;
      this.failures = failures;
      this.cuts = cuts;
    }

    /** The fates of the run after this one; empty after the last. */
    List<Integer> next() {
      int last = appendOutcomes.size() - 1;
      while (last >= 0 && appendOutcomes.get(last) == ways(last) - 1) {
        last--;
      }
      List<Integer> next = new ArrayList<>(appendOutcomes.subList(0, last + 1));
      if (last >= 0) {
        next.set(last, next.get(last) + 1);
      }
      return next;
    }

    /** In how many ways a write could end: well, or in one of three ways for each cut. */
    private int ways(int write) {
      long failed =
          appendOutcomes.subList(0, write).stream()
              .filter(appendOutcome -> appendOutcome > 0)
              .count();
      return failed < failures ? 1 + 3 * cuts.size() : 1;
    }

    @Override
    public byte[] read() {
      byte[] content = Arrays.copyOf(cached[0], 2 * EpochFileSlot.BYTES);
      System.arraycopy(cached[1], 0, content, EpochFileSlot.BYTES, EpochFileSlot.BYTES);
      return content;
    }

    @Override
    public void write(int slot, byte[] bytes) throws IOException {
      int appendOutcome =
          appendOutcomes.size() < planned.size() ? planned.get(appendOutcomes.size()) : 0;
      appendOutcomes.add(appendOutcome);
      if (appendOutcome == 0) {
        onDisk[slot] = bytes.clone();
        cached[slot] = bytes.clone();
        return;
      }
      int cut = cuts.get((appendOutcome - 1) / 3);
      System.arraycopy(bytes, 0, onDisk[slot], 0, cut);
      if (cut % SECTOR != 0) {
        // The sector in which the power went away is neither the old nor the new one.
        int end = (cut / SECTOR + 1) * SECTOR;
        Arrays.fill(onDisk[slot], cut, end, (byte) 0x5a);
      }
      if ((appendOutcome - 1) % 3 == 0) {
        cached[0] = onDisk[0].clone();
        cached[1] = onDisk[1].clone();
        throw new PowerCut();
      }
      cached[slot] = bytes.clone();
      throw new IOException("cannot force the file to disk");
    }

    /** Whether the process ends over the write that failed last, though the power stays. */
    boolean endsProcess() {
      return (appendOutcomes.get(appendOutcomes.size() - 1) - 1) % 3 == 1;
    }
  }

  /** Seals nothing: what is written is the same in each run. */
  private static final class PlainSeal implements Seal {
    @Override
    public byte[] seal(SecretBytes plaintext, byte[] associatedData) {
      return plaintext.lend(byte[]::clone);
    }

    @Override
    public SecretBytes unseal(byte[] sealed, byte[] associatedData) {
      return SecretBytes.takeOwnership(sealed.clone());
    }

    @Override
    public void close() {}
  }
}
