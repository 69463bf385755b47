// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto;

import java.util.List;

/**
 * Seals payloads of escrow copies to recovery recipients: a port. The private keys of recipients
 * are kept outside the cluster, so a node can make escrow copies and look at their envelopes, and
 * open none.
 *
 * <p>Safe from any thread.
 */
public interface EscrowSealer {
  /** Whether there is a recipient to seal to. */
  boolean isConfigured();

  /** The recipients, by their {@link io.quorumkeep.backup.RecoveryKeyName}. */
  List<String> names();

  /** The recipients, by the fingerprints of their public keys. */
  List<String> fingerprints();

  /**
   * Makes an escrow copy that each of the recipients can open alone. The payload stays open and the
   * caller's.
   *
   * @return CMS AuthEnvelopedData (RFC 5083), DER; two escrow copies of one payload differ
   * @throws IllegalStateException if there is no recipient
   * @throws CryptoException if a primitive fails
   */
  byte[] seal(SecretBytes payload);

  /**
   * To whom an escrow copy is sealed, and to whom it would be sealed now: those of the escrow copy
   * first, then the configured ones that it leaves out.
   *
   * @throws MalformedEscrowException if it is no escrow copy
   */
  List<Recipient> recipients(byte[] image);

  /**
   * One recipient, by what an escrow copy names it by.
   *
   * @param issuer of its certificate, as RFC 4514 writes names
   * @param serialNumber of its certificate, in lower-case hexadecimal
   * @param inImage whether the escrow copy is sealed to it
   * @param configured whether new escrow copies are
   */
  record Recipient(String issuer, String serialNumber, boolean inImage, boolean configured) {}
}
