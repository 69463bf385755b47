// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.kafka;

import io.quorumkeep.dev.cluster.KafkaBroker;
import io.quorumkeep.node.audit.export.kafka.KafkaSinkSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * The broker that all classes with the tag {@code kafka} share, each test with a topic of its own.
 * A class may leave it dead. JUnit closes it after the last class.
 */
public final class SharedBroker implements BeforeAllCallback {
  private static final AtomicInteger TOPICS = new AtomicInteger();

  private @Nullable KafkaBroker broker;

  @Override
  public void beforeAll(ExtensionContext context) {
    broker =
        context
            .getRoot()
            .getStore(Namespace.create(SharedBroker.class))
            .computeIfAbsent(KafkaBroker.class, key -> start(), KafkaBroker.class);
    long pid = broker.pid();
    if (ProcessHandle.current().children().noneMatch(child -> child.pid() == pid)) {
      broker.start();
    }
  }

  private static KafkaBroker start() {
    try {
      Path target = Files.createDirectories(Path.of("target", "kafka").toAbsolutePath());
      return KafkaBroker.start(Files.createTempDirectory(target, "broker"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make a directory for the broker", e);
    }
  }

  public KafkaBroker broker() {
    return Objects.requireNonNull(broker, "the broker runs while the tests of a class do");
  }

  public String newTopic() {
    return "quorumkeep.audit.test" + TOPICS.incrementAndGet();
  }

  KafkaSinkSettings settings(String topic) {
    return new KafkaSinkSettings(
        broker().bootstrapServers(),
        topic,
        "zstd",
        Map.of(),
        new KafkaSinkSettings.TopicCreation((short) 1, 1));
  }

  TopicReader reader(String topic) {
    return new TopicReader(broker().bootstrapServers(), topic);
  }
}
