// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Marks a test that takes a seed, and runs once for each of its tier's {@link Seeds}. */
@Tag("sweep")
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(Sweep.Provider.class)
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Sweep {
  /** The number of seeds before a release. */
  int value() default 8;

  /** Provides the seeds. */
  final class Provider implements ArgumentsProvider {
    @Override
    public Stream<Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context) {
      int all = context.getRequiredTestMethod().getAnnotation(Sweep.class).value();
      return Seeds.sweep(all).mapToObj(Arguments::of);
    }
  }
}
