// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * The one list behind {@code cluster check}, its card in the console, its metric, and the checklist
 * in SECURITY.md.
 */
public enum Safeguard {
  VOTERS(
      "At least three voters.",
      "One failed node stops the cluster, and a damaged one cannot heal.",
      "Run `quorumkeep cluster member add NODE`. Helm: `replicas=3`."),
  MEMBERS(
      "Every member is ready and unsealed.",
      "The next failure can stop the cluster, or seal it.",
      "Start the node, and do what `quorumkeep doctor` says there; or remove it."),
  ZONES(
      "No zone has half of the voters.",
      "An outage of one zone can stop the cluster.",
      "Spread the voters over three zones, and set `site.name` on each. Helm: `spread.zones`."),
  ROOT_KEY(
      "A KMS, an HSM or Shamir shares protect the root key.",
      "Anyone who can read the passphrase file and a node's disk has all keys.",
      "Set `seal.unsealKey` or a KMS seal, and remove `seal.passphraseFile`."),
  CERTIFICATES(
      "No certificate is from a development CA.",
      "Its private key is stored next to the nodes, and can issue any identity.",
      "Issue certificates with `quorumkeep init --host`, or from your own CAs."),
  RECOVERY_KEY(
      "A recovery key exists that the cluster does not hold.",
      "No backup can be made, or whoever has a node's files can open the backups.",
      "Run `quorumkeep ceremony`, and set `archive.recipients`. Helm: `recoveryCertificates`."),
  TRUST(
      "All members trust the same keys and CAs, and the former ones are retired.",
      "Former holders can unseal a node or open its backups, or a former CA can issue identities.",
      "Install the current files on each node, and run `quorumkeep trust retire` for the former."),
  OFFSITE(
      "Every key version is off-site before its first use.",
      "Losing all disks loses the newest keys, and the data that they protect.",
      "Run `quorumkeep backup follow --to URL`, then `quorumkeep offsite require`."),
  BACKUP(
      "A full backup was taken in the last two days.",
      "A restore is slow or impossible.",
      "Run `quorumkeep backup follow --to URL`. Helm: `backup.follow.target`."),
  DRILL(
      "The last restore drill passed, within 90 days and with a current recovery key.",
      "Nobody knows whether the backups and the shares work.",
      "Run `quorumkeep backup drill`."),
  AUDIT_EXPORT(
      "The audit trail is published to Kafka.",
      "The trail is lost with the nodes, and a restore cannot replay revocations.",
      "Set `audit.kafka`, and check that Kafka works."
          + " If you ship the audit file instead, accept this gap."),
  WITNESSES(
      "A witness cosigns the checkpoints.",
      "A rollback of all disks goes unnoticed, and undoes revocations.",
      "Run `quorumkeep witness` elsewhere, and set `audit.witnesses`."),
  DUAL_CONTROL(
      "A second person can approve, and no namespace waives that.",
      "Either nobody can recover or destroy a key at once, or one person can do it alone.",
      "Run `quorumkeep grant create NAME --principal ID --role approver --resource '*'`, and set no"
          + " approvals to 0."),
  WIDE_GRANTS(
      "At most three administrators can use all keys, and no wildcard can create grants.",
      "One stolen identity exposes every key.",
      "Run `quorumkeep grant create NAME --replace` with a narrower resource or principal."),
  UNMATCHED_GRANTS(
      "Every grant and deny can match a caller and a key.",
      "Such a deny stops nobody, and such an allow may match somebody else later.",
      "Correct the grant, or run `quorumkeep grant revoke NAME`."),
  EXPIRY(
      "No certificate expires within three weeks, and no usable version within 180 days.",
      "Clients cannot connect, or their data cannot be decrypted.",
      "Renew the certificate. For a version, run `quorumkeep key rotate` or `quorumkeep key"
          + " extend`."),
  UPGRADE(
      "The last upgrade is finalized.",
      "The safeguards of the new release are off.",
      "Upgrade all nodes, then run `quorumkeep cluster upgrade finalize`."),
  WARNINGS(
      "No node reports a warning.",
      "The node serves now, but may not survive the next restart or outage.",
      "Do what the warning says, or run `quorumkeep doctor` on the node."),
  HOSTS(
      "Swap and core dumps are off, and the clocks have several time sources.",
      "Secrets can reach a disk, and one wrong time server can expire keys.",
      "Check this on each host."),
  CUSTODY(
      "Different people hold the shares. Administrators cannot alter the topic, the witness or the"
          + " backups.",
      "One person can open the backups, or hide what they did.",
      "Check this with those people, and record it with `quorumkeep evidence accept-custody`.");

  private final String requirement;
  private final String consequence;
  private final String fix;

  Safeguard(String requirement, String consequence, String fix) {
    this.requirement = requirement;
    this.consequence = consequence;
    this.fix = fix;
  }

  /** The safeguard of a gap, such as {@code wide-grants:payments}. */
  public static Optional<Safeguard> ofGap(String gap) {
    return Arrays.stream(values())
        .filter(each -> gap.equals(each.id()) || gap.startsWith(each.id() + ":"))
        .findFirst();
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String requirement() {
    return requirement;
  }

  /** What can happen without it. */
  public String consequence() {
    return consequence;
  }

  public String fix() {
    return fix;
  }
}
