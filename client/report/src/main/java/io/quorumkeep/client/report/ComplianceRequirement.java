// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import java.util.List;

/**
 * What a standard asks for, and the evidence that a report gives for it.
 *
 * @param subject in our own words
 * @param checked whether the number was compared with the text of the standard
 * @param sections the ids of the sections with its evidence
 */
public record ComplianceRequirement(
    String standard, String number, String subject, boolean checked, List<String> sections) {
  static final List<String> COLUMNS = List.of("Standard", "Requirement", "Subject", "Evidence");

  /** Whether a user means it: {@code 3.7} means 3.7.1, but {@code 3.6.1.1} not 3.6.1.10. */
  boolean isMeantBy(String prefix) {
    return prefix.isEmpty()
        || (number.regionMatches(true, 0, prefix, 0, prefix.length())
            && (number.length() == prefix.length()
                || !Character.isLetterOrDigit(number.charAt(prefix.length()))));
  }

  String markedNumber() {
    return checked ? number : number + " (number not checked)";
  }
}
