// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Locates the jars of the Kafka broker, which the build keeps off all other class paths. */
final class KafkaJars {
  /** Names another directory with the jars of a broker. */
  private static final String PROPERTY = "quorumkeep.kafka.lib";

  private KafkaJars() {}

  static Optional<Path> find() {
    return Optional.ofNullable(System.getProperty(PROPERTY))
        .map(Path::of)
        .or(() -> Checkout.find().map(root -> root.resolve("deploy/kafka-broker/target/lib")))
        .filter(Files::isDirectory);
  }

  static Path directory() {
    String advice = "run mvn -pl deploy/kafka-broker package, or set -D" + PROPERTY;
    return find().orElseThrow(() -> new IllegalStateException("no Kafka broker found: " + advice));
  }
}
