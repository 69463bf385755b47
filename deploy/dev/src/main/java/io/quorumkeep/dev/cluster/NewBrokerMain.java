// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.PrintStream;

/**
 * Formats the data of a Kafka broker and then runs it, so that Kafka's classes are loaded once.
 * Those are on no class path of the build, so it calls them by name.
 */
public final class NewBrokerMain {
  private NewBrokerMain() {}

  /** Takes the file with the broker's settings, and the ID of its cluster. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    String[] format = {"format", "--standalone", "-c", arguments[0], "-t", arguments[1]};
    Object status =
        Class.forName("kafka.tools.StorageTool")
            .getMethod("execute", String[].class, PrintStream.class)
            .invoke(null, format, System.out);
    if (!Integer.valueOf(0).equals(status)) {
      throw new IllegalStateException("the broker's data cannot be formatted");
    }
    Object settings = new String[] {arguments[0]};
    Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, settings);
  }
}
