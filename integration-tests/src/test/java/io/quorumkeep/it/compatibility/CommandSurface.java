// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import io.quorumkeep.client.cli.QuorumkeepCli;
import io.quorumkeep.dev.DevMain;
import io.quorumkeep.node.Main;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The commands of both sides, with everything that they take, and the exit codes. */
final class CommandSurface {
  private final Set<String> lines = new TreeSet<>();

  private CommandSurface() {}

  static Set<String> lines() {
    CommandSurface surface = new CommandSurface();
    surface.addCommand("quorumkeep", client().getCommandSpec());
    surface.addCommand(
        "quorumkeep", new CommandLine(new Main()).addSubcommand(new DevMain()).getCommandSpec());
    return surface.lines;
  }

  /** The command line makes its commands only when they are asked for, so it is asked for all. */
  private static CommandLine client() {
    try {
      Method all = QuorumkeepCli.class.getDeclaredMethod("line", Predicate.class);
      all.setAccessible(true);
      Predicate<String> everything = name -> true;
      return (CommandLine) all.invoke(null, everything);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot list the commands", e);
    }
  }

  /** A command is listed under each of its aliases too. */
  private void addCommand(String name, CommandSpec command) {
    lines.add(name);
    command
        .usageMessage()
        .exitCodeList()
        .keySet()
        .forEach(code -> lines.add(name + " exits with " + code));
    for (OptionSpec option : command.options()) {
      if (!option.inherited()) {
        for (String each : option.names()) {
          add(name + " " + each, option);
        }
        addIfRequired(name, option.longestName(), option);
      }
    }
    command
        .positionalParameters()
        .forEach(argument -> {
          add(name + " [" + argument.index() + "]", argument);
          addIfRequired(name, argument.paramLabel(), argument);
        });
    command
        .subcommands()
        .forEach((word, each) -> addCommand(name + " " + word, each.getCommandSpec()));
  }

  private void addIfRequired(String command, String name, ArgSpec argument) {
    if (argument.required()) {
      lines.add(command + " must have " + name);
    }
  }

  /** A value is known by the word that stands for it in the help. */
  private void add(String name, ArgSpec argument) {
    lines.add(name + (argument.arity().max() == 0 ? "" : " " + argument.paramLabel()));
    if (argument.isMultiValue()) {
      lines.add(name + " repeatedly");
    }
  }
}
