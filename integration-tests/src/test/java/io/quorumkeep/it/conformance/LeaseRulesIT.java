// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.conformance;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Runs each lease script with each library, on a simulated clock. */
@Tag("conformance")
class LeaseRulesIT {
  @TestFactory
  Stream<DynamicTest> scripts() throws IOException {
    return LeaseScript.all().stream()
        .flatMap(script ->
            Library.drivers().stream()
                .map(driver ->
                    DynamicTest.dynamicTest(
                        driver + " " + script.title(), () -> script.run(driver))));
  }
}
