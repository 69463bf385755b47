// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static io.quorumkeep.node.architecture.ProjectFiles.FILES;
import static io.quorumkeep.node.architecture.ProjectFiles.ROOT;
import static io.quorumkeep.node.architecture.ProjectFiles.lines;
import static io.quorumkeep.node.architecture.ProjectFiles.name;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The log and the store keep enums as numbers, and the samples of a release have only some of them.
 */
class StoredNumbersTest {
  private static final String SOURCES = "node/src/main/java/";
  private static final String PINNED = "node/src/test/resources/golden/stored-numbers.txt";

  @Test
  void givenEnumsWithNumbers_whenListed_thenEachConstantKeepsItsNumber()
      throws ReflectiveOperationException {
    List<String> numbers = new ArrayList<>();
    for (Path file : FILES) {
      if (name(file).startsWith(SOURCES)
          && !name(file).contains("/transport/")
          && lines(file).stream().anyMatch(line -> line.contains("int number()"))) {
        String type = name(file).replace(SOURCES, "").replace(".java", "").replace('/', '.');
        for (Class<?> member : Class.forName(type).getNestMembers()) {
          numbers.addAll(numbersOf(member));
        }
      }
    }

    assertThat(numbers)
        .as("add new constants to %s, and never change a released number", PINNED)
        .containsExactlyInAnyOrderElementsOf(lines(ROOT.resolve(PINNED)));
  }

  private static List<String> numbersOf(Class<?> type) throws ReflectiveOperationException {
    List<String> numbers = new ArrayList<>();
    for (Method method : type.getDeclaredMethods()) {
      if (type.isEnum() && method.getName().equals("number")) {
        method.setAccessible(true);
        String name = type.getName().substring(type.getPackageName().length() + 1);
        for (Object constant : type.getEnumConstants()) {
          numbers.add(name + " " + method.invoke(constant) + " " + ((Enum<?>) constant).name());
        }
      }
    }
    return numbers;
  }
}
