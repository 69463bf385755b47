// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates the source checkout that this code was built in, whatever the working directory is. */
public final class Checkout {
  private Checkout() {}

  /** Returns its root directory, or empty if this code runs from an installed package. */
  static Optional<Path> find() {
    for (Path at = codeSource(Checkout.class); at != null; at = at.getParent()) {
      if (Files.exists(at.resolve("deploy/dev/pom.xml"))) {
        return Optional.of(at);
      }
    }
    return Optional.empty();
  }

  /** Returns its root directory, and fails if there is no checkout. */
  public static Path root() {
    return find().orElseThrow(() -> new IllegalStateException("this needs a source checkout"));
  }

  /** Returns the jar or directory that a class was loaded from. */
  static Path codeSource(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot locate " + type, e);
    }
  }
}
