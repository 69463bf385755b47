// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.spring.jpa;

import java.util.List;
import java.util.Map;

/**
 * Which key versions the stored values of an entity need.
 *
 * @param read values that were read; null is no value
 * @param rewritten values that this call has encrypted or re-encrypted
 * @param valuesByVersion by names such as {@code namespaces/pay/keys/card/versions/2}. A version
 *     that only the key of a searchable column needs is listed with 0
 * @param plaintext values that are not encrypted
 * @param failed values that could not be authenticated or still have a former form, plus one for
 *     each gap, such as a tenant that was not read. Unless this is 0, the report is no all-clear
 * @param failures the first 1,000 of them
 */
public record KeyVersionReport(
    long read,
    long rewritten,
    Map<String, Long> valuesByVersion,
    long plaintext,
    long failed,
    List<Failure> failures) {
  /** Copies the collections. */
  public KeyVersionReport {
    valuesByVersion = Map.copyOf(valuesByVersion);
    failures = List.copyOf(failures);
  }

  /**
   * A value that was left as it is, or a gap.
   *
   * @param attribute such as {@code org.example.Card.number}
   * @param row its primary key, or that of its owner if it has none; empty for a gap
   * @param reason never contains the value
   */
  public record Failure(String attribute, List<Object> row, String reason) {}
}
