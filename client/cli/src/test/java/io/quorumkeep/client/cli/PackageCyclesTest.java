// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PackageCyclesTest {
  @Test
  void givenThePackagesOfTheCli_whenChecked_thenTheyHaveNoCycles() {
    slices()
        .matching("io.quorumkeep.client.(**)")
        .should()
        .beFreeOfCycles()
        .check(
            new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackagesOf(QuorumkeepCli.class));
  }
}
