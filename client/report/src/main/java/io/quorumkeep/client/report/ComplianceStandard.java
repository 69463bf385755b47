// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import static io.quorumkeep.client.report.EvidenceTopic.ACCESS;
import static io.quorumkeep.client.report.EvidenceTopic.COMPLETENESS;
import static io.quorumkeep.client.report.EvidenceTopic.COMPROMISE;
import static io.quorumkeep.client.report.EvidenceTopic.CRYPTOPERIODS;
import static io.quorumkeep.client.report.EvidenceTopic.CUSTODIANS;
import static io.quorumkeep.client.report.EvidenceTopic.DISTRIBUTION;
import static io.quorumkeep.client.report.EvidenceTopic.DUAL_CONTROL;
import static io.quorumkeep.client.report.EvidenceTopic.GENERATION;
import static io.quorumkeep.client.report.EvidenceTopic.INVENTORY;
import static io.quorumkeep.client.report.EvidenceTopic.QUANTUM;
import static io.quorumkeep.client.report.EvidenceTopic.RECOVERY;
import static io.quorumkeep.client.report.EvidenceTopic.RETIREMENT;
import static io.quorumkeep.client.report.EvidenceTopic.SEPARATION;
import static io.quorumkeep.client.report.EvidenceTopic.STORAGE;
import static io.quorumkeep.client.report.EvidenceTopic.SUBSTITUTION;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The standards that reports know, and which evidence belongs to which of their requirements. */
public enum ComplianceStandard {
  PCI("PCI DSS 4.0.1"),
  HIPAA("HIPAA, 45 CFR"),
  NIS2("NIS2, annex of Regulation 2024/2690"),
  DORA("DORA, Regulation 2024/1774"),
  ISO27001("ISO/IEC 27001:2022"),
  SOC2("SOC 2"),
  ALL("All standards");

  private final String title;

  ComplianceStandard(String title) {
    this.title = title;
  }

  /**
   * The standard that a user names.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static ComplianceStandard of(String id) {
    return Stream.of(values())
        .filter(standard -> standard.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the standard must be one of "
                    + Stream.of(values()).map(ComplianceStandard::id).toList()));
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String title() {
    return title;
  }

  List<ComplianceRequirement> requirements() {
    return switch (this) {
      case PCI -> pci();
      case HIPAA ->
          List.of(
              unchecked("164.308(a)(4)", "Management of access", ACCESS),
              unchecked("164.308(a)(7)", "Contingency plan", RECOVERY),
              checked("164.312(a)(1)", "Access control", ACCESS),
              checked("164.312(b)", "Audit controls", DISTRIBUTION, COMPLETENESS),
              checked("164.312(c)(1)", "Integrity", COMPLETENESS));
      case NIS2 -> nis2();
      case DORA ->
          List.of(
              checked("7(1)", "The whole life of keys", wholeLife()),
              checked("7(3)", "Keys that are lost, compromised or damaged", COMPROMISE, RECOVERY));
      case ISO27001 ->
          List.of(
              unchecked("A.5.18", "Access rights", ACCESS),
              unchecked("A.8.24", "Use of cryptography", wholeLife(COMPROMISE)));
      case SOC2 ->
          List.of(
              unchecked("CC6.1", "Logical access", ACCESS),
              unchecked("CC6.2", "Giving access and taking it away", ACCESS),
              unchecked("CC6.3", "Least privilege and separate duties", ACCESS, DUAL_CONTROL),
              unchecked("CC8.1", "Approval of changes", DUAL_CONTROL));
      case ALL ->
          Stream.of(values())
              .filter(standard -> standard != ALL)
              .flatMap(standard -> standard.requirements().stream())
              .toList();
    };
  }

  private List<ComplianceRequirement> pci() {
    return List.of(
        checked("3.6.1.1", "Description of the architecture", INVENTORY, STORAGE, SEPARATION),
        checked("3.6.1.2", "The forms in which keys are stored", STORAGE),
        checked("3.6.1.3", "As few custodians as necessary", STORAGE, CUSTODIANS),
        checked("3.6.1.4", "As few places as possible", STORAGE),
        checked("3.7.1", "Generation of strong keys", GENERATION),
        checked("3.7.2", "Secure distribution", DISTRIBUTION),
        checked("3.7.3", "Secure storage", STORAGE),
        checked("3.7.4", "Change at the end of the cryptoperiod", CRYPTOPERIODS),
        checked("3.7.5", "Retirement, replacement and destruction", RETIREMENT, COMPROMISE),
        checked("3.7.6", "Split knowledge and dual control", DUAL_CONTROL),
        checked("3.7.7", "No substitution of keys", SUBSTITUTION),
        checked("3.7.8", "Custodians accept their duties", CUSTODIANS),
        unchecked("7.2.4", "Review of accounts and their rights", ACCESS),
        unchecked("10.3", "Protection of audit logs", COMPLETENESS),
        unchecked("12.3.3", "Review of the algorithms in use", INVENTORY, QUANTUM));
  }

  /** Some copies of the annex number the same points 9.1.2. */
  private List<ComplianceRequirement> nis2() {
    return List.of(
        unchecked("9.2(b)", "Algorithms, and readiness to change them", QUANTUM),
        unchecked("9.2(c)(i)", "Generating keys", GENERATION),
        unchecked("9.2(c)(iii)", "Distributing keys", DISTRIBUTION),
        unchecked("9.2(c)(iv)", "Storing keys, and access to them", STORAGE, ACCESS),
        unchecked("9.2(c)(v)", "Changing keys", CRYPTOPERIODS),
        unchecked("9.2(c)(vi)", "Compromised keys", COMPROMISE),
        unchecked("9.2(c)(vii)", "Revoking keys", RETIREMENT),
        unchecked("9.2(c)(viii)", "Recovering keys", RECOVERY),
        unchecked("9.2(c)(ix)", "Backups and archives", RECOVERY),
        unchecked("9.2(c)(x)", "Destroying keys", RETIREMENT),
        unchecked("9.2(c)(xi)", "Logging and auditing", COMPLETENESS),
        unchecked("9.2(c)(xii)", "Dates of activation and deactivation", CRYPTOPERIODS));
  }

  private static EvidenceTopic[] wholeLife(EvidenceTopic... more) {
    return Stream.concat(
            Stream.of(
                INVENTORY, CRYPTOPERIODS, GENERATION, DISTRIBUTION, STORAGE, RETIREMENT, RECOVERY),
            Stream.of(more))
        .toArray(EvidenceTopic[]::new);
  }

  private ComplianceRequirement checked(String number, String subject, EvidenceTopic... topics) {
    return new ComplianceRequirement(title, number, subject, /* checked= */ true, ids(topics));
  }

  private ComplianceRequirement unchecked(String number, String subject, EvidenceTopic... topics) {
    return new ComplianceRequirement(title, number, subject, /* checked= */ false, ids(topics));
  }

  private static List<String> ids(EvidenceTopic... topics) {
    return Stream.of(topics).map(EvidenceTopic::id).toList();
  }
}
