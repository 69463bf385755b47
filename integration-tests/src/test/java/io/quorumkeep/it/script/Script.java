// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Plays a script in the grammar of docs/by-example/README.md. It ends at the first difference. */
final class Script {
  private static final String RULE = "----";
  private static final List<String> NOTHING = List.of("(nothing)");
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?<command>.+?)(?: \\| grep '(?<grep>.+)')?(?:  # refused: (?<refusal>.+))?");

  private final String name;
  private final Function<String, Answer> stage;
  private final Regeneration regeneration;
  private final OutputMasks masks = new OutputMasks();

  /** Which outputs are taken as they come. A refusal is always written by a person. */
  enum Regeneration {
    NONE,
    MISSING,
    ALL
  }

  /**
   * What a command did.
   *
   * @param refusal empty if it succeeded
   */
  record Answer(String refusal, String printed) {}

  Script(String name, Function<String, Answer> stage, Regeneration regeneration) {
    this.name = name;
    this.stage = stage;
    this.regeneration = regeneration;
  }

  /** Returns the script with the outputs that were regenerated. */
  List<String> play(List<String> lines) {
    List<String> played = new ArrayList<>();
    List<String> printed = List.of();
    int next = 0;
    while (next < lines.size()) {
      String line = lines.get(next++);
      String place = name + ":" + next;
      played.add(line);
      if (line.equals(RULE)) {
        List<String> expected =
            lines.stream().skip(next).takeWhile(each -> !each.isEmpty()).toList();
        played.addAll(compare(place, printed.stream().map(masks::mask).toList(), expected));
        next += expected.size();
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        printed = run(place, line);
      }
    }
    return played;
  }

  private List<String> run(String place, String line) {
    Matcher parts = COMMAND.matcher(line);
    assertThat(parts.matches()).as(place).isTrue();
    Answer answer = stage.apply(masks.unmask(parts.group("command")));
    assertThat(answer.refusal())
        .as("%s: the refusal of %s%n%s", place, line, new OutputMasks().mask(answer.printed()))
        .isEqualTo(Objects.requireNonNullElse(parts.group("refusal"), ""));
    Pattern wanted = Pattern.compile(Objects.requireNonNullElse(parts.group("grep"), "."));
    List<String> kept =
        answer.printed().lines().map(String::stripTrailing).filter(wanted.asPredicate()).toList();
    return kept.isEmpty() ? NOTHING : kept;
  }

  private List<String> compare(String place, List<String> printed, List<String> expected) {
    boolean isTaken =
        regeneration == Regeneration.ALL
            || (regeneration == Regeneration.MISSING && expected.isEmpty());
    // A filter that matches nothing is mostly a mistake, so a person must write that it is meant.
    if (!isTaken || printed.equals(NOTHING)) {
      assertThat(String.join("\n", printed)).as(place).isEqualTo(String.join("\n", expected));
    }
    return printed;
  }
}
