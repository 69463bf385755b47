// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The upgrade from the last release. */
class TwoBuildsIT {
  @Test
  void givenLoadOnTheLastRelease_whenUpgradedWithARollbackAndAReplacement_thenNoRequestFails(
      @TempDir Path directory) throws Exception {
    RollingUpgrade.from(OlderBuild.lastRelease(), directory);
  }
}
