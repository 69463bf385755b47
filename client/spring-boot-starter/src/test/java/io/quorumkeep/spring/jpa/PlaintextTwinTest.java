// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.SemanticException;
import org.hibernate.sql.ast.SqlAstWalker;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Runs generated statements on encrypted entities and on their plaintext twins. The results and the
 * tables afterward are equal, or the statement is refused before it runs. A refusal is wrong if
 * release 0.4 gets the statement right.
 */
@Tag("tools")
class PlaintextTwinTest {
  private static final int SEEDS = 80;
  private static final int STATEMENTS = 250;
  private static final int OTHER_TRIES = 600;
  private static final String REFUSED = "refused";
  private static final String ERROR = "error: ";

  /** Hibernate or the database has found before running it that the column has another type. */
  private static final String MISTYPED = ERROR + "mistyped";

  private static final List<String> TABLES =
      List.of(
          "select p, p.typed from Person p",
          "select p.id, p.badge from Staff p",
          "select w from Ward w",
          "select p.id, h.digits from Person p join p.phones h");

  @AutoClose private final Deployment shop = new Deployment();

  /** In all but the first, half of the rows have a former form. */
  private enum State {
    SETTLED,
    FROM_PLAINTEXT,
    REPLACING_KEYS,
    RENAMING
  }

  static LongStream seeds() {
    long first = Long.getLong("quorumkeep.seed", 1);
    return LongStream.range(
        first, first + (SEEDS * Long.getLong("quorumkeep.sweep", 5) + 99) / 100);
  }

  @Test
  void givenHibernatesTree_whenItsNodeTypesAreListed_thenTheGrammarHasEach() throws IOException {
    assertThat(
            Stream.of(SqlAstWalker.class.getMethods())
                .map(visit -> visit.getParameterTypes()[0].getSimpleName()))
        .isSubsetOf(new StatementGrammar(List.of()).nodeTypes);
  }

  @ParameterizedTest(name = "-Dquorumkeep.seed={0}")
  @MethodSource("seeds")
  void givenGeneratedStatements_whenRunOnBothTwins_thenEachIsEqualOrRefused(long seed)
      throws IOException {
    State state = State.values()[Math.floorMod(seed, State.values().length)];
    TwinModel model = new TwinModel(seed, state == State.FROM_PLAINTEXT);
    Map<String, Class<?>> classes = Build.CURRENT.compile(model.plain());
    Database plain = shop.start(classes.values());
    model.save(plain, classes, 0);
    model.save(plain, classes, 1);
    Database current = encrypted(Build.CURRENT, model, state, seed);
    Database released =
        state.compareTo(State.FROM_PLAINTEXT) > 0
            ? null
            : encrypted(Build.RELEASED, model, state, seed);
    // The first two are native SQL, and the others have no fixed result.
    StatementGrammar grammar =
        new StatementGrammar(
            plain
                .factory()
                .unwrap(SessionFactoryImplementor.class)
                .getQueryEngine()
                .getSqmFunctionRegistry()
                .getValidFunctionKeys()
                .stream()
                .filter(name -> !name.matches("sql|column|rand.*|.*agg|current.*|local.*"))
                .sorted()
                .toList());

    List<String> faults = new ArrayList<>();
    SplittableRandom random = new SplittableRandom(seed);
    int valid = 0;
    int refused = 0;
    int mistyped = 0;
    for (int drawn = 0; valid < STATEMENTS && drawn < 4 * STATEMENTS; drawn++) {
      String statement = grammar.statement(random);
      var parameters = StatementGrammar.parameters(statement, model, random);
      String expected = run(plain, statement, parameters);
      if (expected.startsWith(ERROR)) {
        continue;
      }
      valid++;
      String actual = run(current, statement, parameters);
      if (actual.equals(REFUSED) || actual.equals(MISTYPED)) {
        refused++;
        mistyped += actual.equals(MISTYPED) ? 1 : 0;
        if (released != null && isRight(released, plain, statement, model)) {
          faults.add("right in 0.4, but refused: " + statement);
        }
      } else if (!actual.equals(expected)) {
        faults.add(statement + " with " + parameters + "\n  is " + actual + "\n  not " + expected);
      }
    }
    System.out.printf(
        Locale.ROOT,
        "seed %d, %s: %d statements, %d refused, %d of them as mistyped%n",
        seed,
        state,
        valid,
        refused,
        mistyped);
    assertThat(String.join("\n", faults)).isEmpty();
    assertThat(valid).isEqualTo(STATEMENTS);
    assertThat(refused).isLessThan(STATEMENTS * 3 / 4);
  }

  private Database encrypted(Build build, TwinModel model, State state, long seed) {
    DataSource data = shop.newDatabase();
    boolean isRenamed = state == State.RENAMING;
    Map<String, Class<?>> classes = compile(build, model.encrypted("", isRenamed ? "new." : null));
    String migrated = state == State.FROM_PLAINTEXT ? TwinModel.migrated() : "";
    Database first = shop.start(build, data, classes.values(), "write-plaintext=" + migrated);
    model.save(first, classes, 0);
    if (state == State.REPLACING_KEYS) {
      shop.beginReplacement(first);
    } else if (isRenamed) {
      classes = compile(build, model.encrypted("new.", ""));
    }
    Database second = shop.start(build, data, classes.values(), "read-plaintext=" + migrated);
    model.save(second, classes, 1);
    return seed / State.values().length % 2 == 0 ? second : first;
  }

  private Map<String, Class<?>> compile(Build build, String source) {
    Map<String, Class<?>> classes = build.compile(source);
    ReflectionUtils.setField(
        Objects.requireNonNull(classes.get("Sealed")).getFields()[0],
        null,
        Deployment.NODE.client().envelope(shop.key));
    return classes;
  }

  /** With one set of rows and parameters, a statement can be right by chance. */
  private static boolean isRight(
      Database released, Database plain, String statement, TwinModel model) {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < OTHER_TRIES; round++) {
      var values = StatementGrammar.parameters(statement, model, random);
      String[] changes =
          Stream.generate(() -> model.change(random)).limit(round % 4).toArray(String[]::new);
      String result = run(released, statement, values, changes);
      if (result.equals(REFUSED) || !result.equals(run(plain, statement, values, changes))) {
        return false;
      }
    }
    return true;
  }

  private static String run(
      Database database,
      String statement,
      Map<String, @Nullable Object> parameters,
      String... changes) {
    try (EntityManager entities = database.factory().createEntityManager()) {
      entities.getTransaction().begin();
      try {
        for (String change : changes) {
          Query update =
              change.contains("'")
                  ? entities.createNativeQuery(change)
                  : entities.createQuery(change);
          update
              .getParameters()
              .forEach(each -> update.setParameter(each.getName(), each.getName()));
          update.executeUpdate();
        }
        Query query = entities.createQuery(statement);
        parameters.forEach(query::setParameter);
        if (!statement.matches("(update|delete|insert).*")) {
          return rows(query, statement.matches(".* order by [^)]*"));
        }
        return query.executeUpdate()
            + " "
            + TABLES.stream()
                .map(all -> rows(entities.createQuery(all), /* isOrdered= */ false))
                .toList();
      } catch (RuntimeException | AssertionError e) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
        if (cause instanceof SQLException refusal && Sql.hasState(refusal, "23505")) {
          return "duplicate";
        }
        List<String> methods =
            Stream.of(cause.getStackTrace()).map(StackTraceElement::getMethodName).toList();
        if (cause instanceof SemanticException
            || methods.contains("createQuery")
            || (cause instanceof SQLException mistake && Sql.hasState(mistake, "42804|42883"))) {
          return MISTYPED;
        }
        boolean hasRun = methods.contains("extract");
        return !hasRun && String.valueOf(cause.getMessage()).startsWith("The encrypted attribute")
            ? REFUSED
            : ERROR + cause + " " + Stream.of(cause.getStackTrace()).limit(3).toList();
      } finally {
        entities.getTransaction().rollback();
      }
    }
  }

  private static String rows(Query query, boolean isOrdered) {
    Stream<String> rows = ((List<?>) query.getResultList()).stream().map(PlaintextTwinTest::text);
    return (isOrdered ? rows : rows.sorted()).toList().toString();
  }

  /** A randomized column keeps the scale and the offset, which PostgreSQL does not. */
  private static String text(@Nullable Object value) {
    if (value instanceof Object[] row) {
      return Stream.of(row).map(PlaintextTwinTest::text).toList().toString();
    }
    if (value instanceof BigDecimal number) {
      return number.stripTrailingZeros().toString();
    }
    return ObjectUtils.nullSafeToString(
        value instanceof OffsetDateTime time ? time.toInstant() : value);
  }
}
