// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The upgrade from feature level 10. Unlike the last release, that build always has a lower level
 * than this one, so a rollback changes what a node announces, and the upgrade ends with a raise.
 */
@Tag("long")
class SkippedReleaseIT {
  @Test
  void givenLoadOnLevelTen_whenUpgradedWithARollbackAndAnEmptyDisk_thenTheLevelCanBeRaised(
      @TempDir Path directory) throws Exception {
    RollingUpgrade.from(OlderBuild.of("7d4f72b0"), directory);
  }
}
