// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Wraps help only between words. Picocli also breaks inside paths, times and addresses. */
final class HelpText {
  /** Wider than any paragraph, so that picocli wraps none. */
  private static final int UNWRAPPED = 2_000;

  /** What precedes the text of a row: its flag, argument or command, or else the indentation. */
  private static final Pattern HEAD = Pattern.compile(" {1,7}(?:\\S+, +)*\\S+ +| *");

  /** A quoted example counts as one word. */
  private static final Pattern WORD = Pattern.compile("'[^']*'(?!\\w)\\S*|\\S+");

  private static final Pattern STYLE = Pattern.compile("\\e\\[[0-9;]*m");

  private HelpText() {}

  static String of(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    int width = usage.width();
    usage.autoWidth(false).width(UNWRAPPED);
    return command
        .getUsageMessage()
        .lines()
        .map(line -> wrap(line, width) + System.lineSeparator())
        .collect(Collectors.joining());
  }

  /** A word that is longer than a line sticks out, so that it can be copied. */
  private static String wrap(String line, int width) {
    Matcher head = HEAD.matcher(line);
    if (length(line) < width || !head.lookingAt()) {
      return line;
    }
    int margin = length(head.group());
    String newLine = System.lineSeparator() + " ".repeat(margin == 0 ? 0 : margin + 2);
    StringBuilder text = new StringBuilder(head.group());
    int column = margin;
    String space = "";
    Matcher word = WORD.matcher(line.substring(head.end()));
    while (word.find()) {
      if (!space.isEmpty() && column + 1 + length(word.group()) >= width) {
        text.append(newLine);
        column = newLine.length() - System.lineSeparator().length();
        space = "";
      }
      text.append(space).append(word.group());
      column += space.length() + length(word.group());
      space = " ";
    }
    return text.toString();
  }

  private static int length(String text) {
    return STYLE.matcher(text).replaceAll("").length();
  }
}
