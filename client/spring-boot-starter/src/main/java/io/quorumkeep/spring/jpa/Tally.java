// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects a {@link KeyVersionReport}. */
final class Tally {
  private static final int MAX_FAILURES = 1_000;

  private final Map<String, Long> versions = new HashMap<>();
  private final Set<KeyVersionReport.Failure> gaps = new LinkedHashSet<>();
  private final List<KeyVersionReport.Failure> failures = new ArrayList<>();
  private long read;
  private long rewritten;
  private long plaintext;
  private long failed;

  /** Returns how many values were read so far. */
  long read() {
    return ++read;
  }

  void rewrote(long values) {
    rewritten += values;
  }

  /** A null version stands for plaintext. */
  void needs(@Nullable String version, long values) {
    if (version == null) {
      plaintext += values;
    } else {
      versions.merge(version, values, Long::sum);
    }
  }

  void fail(EncryptedColumn column, List<Object> row, String reason) {
    if (failed++ < MAX_FAILURES) {
      failures.add(new KeyVersionReport.Failure(column.attribute(), List.copyOf(row), reason));
    }
  }

  /** Something that could not be covered or finished. It counts as a failure without a row. */
  void gap(String attribute, String reason) {
    gaps.add(new KeyVersionReport.Failure(attribute, List.of(), reason));
  }

  /** Whether the other has no kind of value that this lacks. */
  boolean covers(Tally other) {
    return versions.keySet().containsAll(other.versions.keySet())
        && (plaintext > 0 || other.plaintext == 0)
        && (failed > 0 || other.failed == 0);
  }

  KeyVersionReport report() {
    return new KeyVersionReport(
        read,
        rewritten,
        versions,
        plaintext,
        failed + gaps.size(),
        Stream.concat(gaps.stream(), failures.stream()).limit(MAX_FAILURES).toList());
  }
}
