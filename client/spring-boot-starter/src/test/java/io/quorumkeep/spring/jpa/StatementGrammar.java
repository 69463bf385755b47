// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Draws HQL and its parameters from statements.txt. */
final class StatementGrammar {
  private static final Pattern SYMBOL = Pattern.compile("\\{(\\w+)}");
  private static final Pattern PARAMETER = Pattern.compile(":(([a-z]+)\\d*)");
  private static final int MAX_DEPTH = 6;

  private final Map<String, List<String>> rules = new HashMap<>();
  final Set<String> nodeTypes = new HashSet<>();

  StatementGrammar(List<String> functions) throws IOException {
    rules.put("function", functions);
    for (String line : Files.readAllLines(Path.of("src/test/resources/statements.txt"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] parts = line.split("\\|", 3);
        rules.computeIfAbsent(parts[0].strip(), symbol -> new ArrayList<>()).add(parts[2].strip());
        nodeTypes.addAll(List.of(parts[1].split(" ", -1)));
      }
    }
  }

  String statement(SplittableRandom random) {
    return expand("{statement}", 0, new AtomicInteger(), random)
        .replaceAll("\\bA\\b", any(TwinModel.ATTRIBUTES, random))
        .replaceAll("\\bB\\b", any(TwinModel.ATTRIBUTES, random));
  }

  private String expand(String text, int depth, AtomicInteger parameters, SplittableRandom random) {
    return SYMBOL
        .matcher(text)
        .replaceAll(symbol -> {
          List<String> choices = rules.get(symbol.group(1));
          return choices == null
              ? ":" + symbol.group(1) + parameters.incrementAndGet()
              : Matcher.quoteReplacement(
                  expand(
                      depth < MAX_DEPTH ? any(choices, random) : choices.get(0),
                      depth + 1,
                      parameters,
                      random));
        });
  }

  static Map<String, @Nullable Object> parameters(
      String statement, TwinModel model, SplittableRandom random) {
    Map<String, @Nullable Object> values = new TreeMap<>();
    for (MatchResult name : PARAMETER.matcher(statement).results().toList()) {
      if (name.group(2).equals("vs")) {
        values.put(
            name.group(1), TwinModel.TEXTS.stream().filter(each -> random.nextBoolean()).toList());
      } else {
        List<?> choices = name.group(2).equals("t") ? model.typed : TwinModel.TEXTS;
        values.put(name.group(1), random.nextInt(12) == 0 ? null : any(choices, random));
      }
    }
    return values;
  }

  static <T> T any(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
