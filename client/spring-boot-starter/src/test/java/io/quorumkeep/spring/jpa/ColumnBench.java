// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures this starter beside that of release 0.4, for {@code deploy/bin/libraries bench}. One
 * caller runs one operation per transaction on PostgreSQL, and the builds take turns.
 */
class ColumnBench {
  private static final int ROWS = 10_000;
  private static final int WARM_UP_ROUNDS = 20;
  private static final int ROUNDS = 15;
  private static final long TURN_NANOS = Duration.ofMillis(300).toNanos();

  @Test
  void givenBothBuilds_whenTheyTakeTurns_thenTheirRatesArePrinted() {
    System.setProperty("postgres.fsync", "on");
    try (Deployment shop = new Deployment()) {
      Map<String, IntConsumer> current = workloads(shop, Build.CURRENT);
      Map<String, IntConsumer> released = workloads(shop, Build.RELEASED);
      Map<String, List<double[]>> rates = new LinkedHashMap<>();
      for (int round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
        current.forEach((name, work) ->
            rates
                .computeIfAbsent(name, same -> new ArrayList<>())
                .add(new double[] {rate(work), rate(Objects.requireNonNull(released.get(name)))}));
      }
      rates.forEach((name, all) -> {
        List<double[]> measured = all.subList(WARM_UP_ROUNDS, all.size());
        measured.sort(Comparator.comparingDouble(pair -> pair[0] / pair[1]));
        double[] ratios = measured.stream().mapToDouble(pair -> pair[0] / pair[1]).toArray();
        System.out.printf(
            Locale.ROOT,
            "%s: %.0f/s, %.2f (%.2f to %.2f) of release 0.4%n",
            name,
            measured.get(ROUNDS / 2)[0],
            ratios[ROUNDS / 2],
            ratios[0],
            ratios[ROUNDS - 1]);
      });
    }
  }

  private static Map<String, IntConsumer> workloads(Deployment shop, Build build) {
    Class<?> type = build.compileOne(Customer.SOURCE);
    Database instance = shop.start(build, type, shop.newDatabase());
    AtomicInteger ids = new AtomicInteger();
    Supplier<Object> next =
        () ->
            Deployment.entity(
                type, Map.of("id", ids.get(), "email", "user" + ids.getAndIncrement()));
    instance.save(Stream.generate(next).limit(ROWS).toArray());
    instance.sql("analyze");
    Function<String, List<?>> lookUp =
        email ->
            instance.get(entities ->
                entities
                    .createQuery("from Customer where email = :email", type)
                    .setParameter("email", email)
                    .getResultList());
    Map<String, IntConsumer> all = new LinkedHashMap<>();
    all.put(
        "read by ID",
        row -> instance.run(entities -> Objects.requireNonNull(entities.find(type, (long) row))));
    all.put("lookup", row -> assertThat(lookUp.apply("user" + row)).hasSize(1));
    all.put("insert", row -> instance.save(next.get()));
    all.put("20 inserts", row -> instance.save(Stream.generate(next).limit(20).toArray()));
    return all;
  }

  private static double rate(IntConsumer work) {
    long start = System.nanoTime();
    int done = 0;
    while (System.nanoTime() - start < TURN_NANOS) {
      work.accept(done++ * 31 % ROWS);
    }
    return done * 1e9 / (System.nanoTime() - start);
  }
}
