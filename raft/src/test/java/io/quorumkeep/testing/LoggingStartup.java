// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.testing;

import org.junit.jupiter.api.extension.Extension;
import org.slf4j.LoggerFactory;

/**
 * While one thread starts SLF4J, all others get substitutes, whose output a test cannot capture.
 * JUnit creates this extension before it runs classes in parallel, so the start is over by then.
 */
public final class LoggingStartup implements Extension {
  public LoggingStartup() {
    var unused = LoggerFactory.getILoggerFactory();
  }
}
