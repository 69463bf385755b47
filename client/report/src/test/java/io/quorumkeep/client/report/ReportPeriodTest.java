// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportPeriodTest {
  @ParameterizedTest
  @CsvSource({
    "last-quarter, 2030-01-01, 2029-10-01, 2030-01-01",
    "last-quarter, 2030-06-30, 2030-01-01, 2030-04-01",
    "this-quarter, 2030-12-31, 2030-10-01, 2031-01-01",
    "last-month, 2028-03-31, 2028-02-01, 2028-03-01",
    "last-year, 2030-07-04, 2029-01-01, 2030-01-01",
    "2026, 2030-07-04, 2026-01-01, 2027-01-01",
    "2026-Q3, 2030-07-04, 2026-07-01, 2026-10-01",
    "2026-12, 2030-07-04, 2026-12-01, 2027-01-01"
  })
  void givenName_whenRead_thenItIsThatPartOfTheCalendar(
      String name, String today, String from, String to) {
    ReportPeriod period = ReportPeriod.named(name).apply(midnight(today));

    assertThat(period).isEqualTo(new ReportPeriod(midnight(from), midnight(to)));
    assertThat(period.contains(midnight(from))).isTrue();
    assertThat(period.contains(midnight(to))).isFalse();
  }

  private static Instant midnight(String day) {
    return Instant.parse(day + "T00:00:00Z");
  }
}
