// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import io.quorumkeep.node.runtime.config.HostAndPort;
import io.quorumkeep.node.runtime.config.NodeConfig;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.List;

/**
 * The configuration that is in force, with defaults and environment, for others to read. How to
 * reach the brokers may hold passwords, so of those properties it has only the names.
 */
final class EffectiveConfigPrinter {
  private final StringBuilder text = new StringBuilder();

  private EffectiveConfigPrinter() {}

  static String of(NodeConfig config) {
    EffectiveConfigPrinter writer = new EffectiveConfigPrinter();
    writer.write("", config);
    return writer.text.toString();
  }

  private void write(String name, Object value) {
    if (value instanceof NodeConfig.Kafka kafka) {
      line(name + ".bootstrapServers", kafka.bootstrapServers());
      line(name + ".topic", kafka.topic());
      kafka.properties().keySet().forEach(key -> line(name + ".properties." + key, "(redacted)"));
    } else if (value instanceof Record group && !(value instanceof HostAndPort)) {
      for (RecordComponent part : group.getClass().getRecordComponents()) {
        write(name.isEmpty() ? part.getName() : name + "." + part.getName(), read(part, group));
      }
    } else if (value instanceof List<?> several) {
      for (int i = 0; i < several.size(); i++) {
        write(name + "[" + i + "]", several.get(i));
      }
    } else {
      line(name, value);
    }
  }

  private void line(String name, Object value) {
    text.append(name).append(": ").append(value).append('\n');
  }

  private static Object read(RecordComponent part, Record group) {
    try {
      Object value = part.getAccessor().invoke(group);
      return value == null ? "(none)" : value;
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("cannot read the record component " + part.getName(), e);
    }
  }
}
