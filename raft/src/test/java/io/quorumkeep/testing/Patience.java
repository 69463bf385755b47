// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * How long a test waits for something that must happen. Only a failing test waits that long, so the
 * limit is chosen for an overloaded machine. JUnit finds this extension on the class path, and it
 * makes the limit Awaitility's default.
 */
public final class Patience implements BeforeAllCallback {
  public static final Duration LIMIT = Duration.ofMinutes(1);

  @Override
  public void beforeAll(ExtensionContext context) {
    Awaitility.setDefaultTimeout(LIMIT);
    // Awaitility's handler is global, so one test would fail for a thread of another. Ratis ends
    // some threads with an exception when a server stops.
    Awaitility.doNotCatchUncaughtExceptionsByDefault();
  }
}
