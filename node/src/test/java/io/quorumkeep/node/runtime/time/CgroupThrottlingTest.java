// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CgroupThrottlingTest {
  @TempDir Path root;

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0::/                    | .       | cpu.max          | 20000 100000 | 7
          0::/                    | .       | cpu.max          | max 100000   | 0
          0::/pod/node            | pod     | cpu.max          | 20000 100000 | 7
          0::/pod/node            | other   | cpu.max          | 20000 100000 | 0
          3:cpu,cpuacct:/pod/node | cpu     | cpu.cfs_quota_us | 20000        | 7
          3:cpu:/a:b              | cpu/a:b | cpu.cfs_quota_us | 20000        | 7
          3:cpu:/                 | cpu     | cpu.cfs_quota_us | -1           | 0
          3:cpuset:/              | cpu     | cpu.cfs_quota_us | 20000        | 0
          """)
  void givenRunningProcess_whenAGroupGetsALimit_thenItCountsOnlyIfItApplies(
      String membership, String group, String file, String limit, int periods) throws IOException {
    CgroupThrottling throttling = new CgroupThrottling(root);
    assertThat(throttling.periods()).isZero();

    write("proc/self/cgroup", "9:memory:/other\n" + membership);
    write("sys/fs/cgroup/" + group + "/" + file, limit);
    write("sys/fs/cgroup/" + group + "/cpu.stat", "nr_periods 90\nnr_throttled 7\nnr_bursts 1");

    assertThat(LongStream.generate(throttling::periods).limit(CgroupThrottling.READS_PER_SEARCH))
        .endsWith((long) periods);
  }

  @Test
  void givenUnreadableFile_whenAsked_thenTheProcessCountsAsUnlimited() throws IOException {
    Files.createDirectories(root.resolve("proc/self/cgroup"));

    assertThat(new CgroupThrottling(root).periods()).isZero();
  }

  @Test
  void givenGroupWhoseNameIsNoPathHere_whenAsked_thenTheProcessCountsAsUnlimited()
      throws IOException {
    write("proc/self/cgroup", "0::/a\0");

    assertThat(new CgroupThrottling(root).periods()).isZero();
  }
}
