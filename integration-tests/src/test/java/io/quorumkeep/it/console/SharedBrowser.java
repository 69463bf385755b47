// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.console;

import io.quorumkeep.dev.cluster.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/** The browser that the tests of the console share. JUnit closes it after the last class. */
final class SharedBrowser implements BeforeAllCallback, AfterAllCallback {
  private @Nullable Browser browser;

  @Override
  public void beforeAll(ExtensionContext context) {
    browser =
        context
            .getRoot()
            .getStore(Namespace.create(SharedBrowser.class))
            .computeIfAbsent(Running.class, key -> Running.start(), Running.class)
            .browser();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (browser != null) {
      browser.clear();
    }
  }

  /** Returns the browser, which saves files in this directory from now on. */
  Browser savingTo(Path directory) {
    Browser running = Objects.requireNonNull(browser, "the browser starts before the tests");
    running.saveTo(directory);
    return running;
  }

  private record Running(Path home, Browser browser) implements AutoCloseable {
    static Running start() {
      try {
        Path home = Files.createTempDirectory("quorumkeep-browser-");
        return new Running(home, new Browser(home));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot make a directory for the browser", e);
      }
    }

    @Override
    public void close() throws IOException {
      browser.close();
      LocalCluster.delete(home);
    }
  }
}
