// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.crypto.bc;

import io.quorumkeep.node.crypto.CryptoException;
import io.quorumkeep.node.crypto.EscrowSealer;
import io.quorumkeep.node.crypto.MalformedEscrowException;
import io.quorumkeep.node.crypto.SecretBytes;
import io.quorumkeep.tls.Fingerprint;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.cms.CMSAlgorithm;
import org.bouncycastle.cms.CMSAuthEnvelopedData;
import org.bouncycastle.cms.CMSAuthEnvelopedDataGenerator;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.CMSProcessableByteArray;
import org.bouncycastle.cms.PKIXRecipientId;
import org.bouncycastle.cms.RecipientInformation;
import org.bouncycastle.cms.jcajce.JceCMSContentEncryptorBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.OutputAEADEncryptor;

/**
 * Escrow copies as CMS AuthEnvelopedData: the content under AES-256-GCM (RFC 5084), its key for
 * each recipient by RSA-OAEP with SHA-256 (RFC 8017), or by ephemeral ECDH and AES-256 key wrap
 * (RFC 5753). Any tool that knows CMS opens them.
 *
 * <p>The key of the content is in the collector's hands after use: the library has no way to wipe
 * it. It opens this one escrow copy, whose material was on the same heap.
 */
public final class CmsEscrowSealer implements EscrowSealer {
  private final List<RecoveryRecipient> recipients;
  private final List<String> fingerprints;

  /** Made for the first escrow copy: it takes a fifth of a second, and most nodes seal none. */
  private static final class Library {
    static final BouncyCastleProvider PROVIDER = new BouncyCastleProvider();
  }

  /**
   * Seals to {@code certificates}.
   *
   * @param certificates from {@link RecoveryCertificates}; empty to seal nothing
   */
  public CmsEscrowSealer(List<X509Certificate> certificates) {
    this.recipients = certificates.stream().map(RecoveryRecipient::of).toList();
    this.fingerprints = certificates.stream().map(Fingerprint::of).toList();
  }

  @Override
  public List<String> fingerprints() {
    return fingerprints;
  }

  @Override
  public boolean isConfigured() {
    return !recipients.isEmpty();
  }

  @Override
  public List<String> names() {
    return recipients.stream().map(RecoveryRecipient::name).toList();
  }

  @Override
  public byte[] seal(SecretBytes payload) {
    if (recipients.isEmpty()) {
      throw new IllegalStateException("no recovery recipient is configured");
    }
    return payload.lend(this::sealed);
  }

  private byte[] sealed(byte[] payload) {
    try {
      CMSAuthEnvelopedDataGenerator generator = new CMSAuthEnvelopedDataGenerator();
      for (RecoveryRecipient recipient : recipients) {
        generator.addRecipientInfoGenerator(recipient.generator(Library.PROVIDER));
      }
      OutputAEADEncryptor content =
          (OutputAEADEncryptor)
              new JceCMSContentEncryptorBuilder(CMSAlgorithm.AES256_GCM)
                  .setProvider(Library.PROVIDER)
                  .build();
      return generator
          .generate(new CMSProcessableByteArray(payload), content)
          .toASN1Structure()
          .getEncoded(ASN1Encoding.DER);
    } catch (CMSException | IOException | GeneralSecurityException e) {
      throw new CryptoException("cannot encrypt an escrow copy for its recipients", e);
    }
  }

  @Override
  public List<Recipient> recipients(byte[] image) {
    List<RecoveryRecipient> left = new ArrayList<>(recipients);
    List<Recipient> found = new ArrayList<>();
    for (RecipientInformation information : parse(image).getRecipientInfos()) {
      if (!(information.getRID() instanceof PKIXRecipientId id) || id.getIssuer() == null) {
        throw new MalformedEscrowException(
            "the escrow copy has an unsupported recipient identifier");
      }
      boolean configured = left.removeIf(recipient -> recipient.is(id));
      found.add(
          new Recipient(
              RecoveryRecipient.text(id.getIssuer()),
              id.getSerialNumber().toString(16),
              true,
              configured));
    }
    left.forEach(recipient ->
        found.add(
            new Recipient(
                recipient.issuer(),
                recipient.serial(),
                /* inImage= */ false,
                /* configured= */ true)));
    return found;
  }

  private static CMSAuthEnvelopedData parse(byte[] image) {
    try {
      CMSAuthEnvelopedData envelope = new CMSAuthEnvelopedData(image);
      if (!CMSAlgorithm.AES256_GCM.getId().equals(envelope.getEncryptionAlgOID())) {
        throw new MalformedEscrowException("the escrow copy is not encrypted with AES-256-GCM");
      }
      return envelope;
    } catch (CMSException | IllegalArgumentException | IllegalStateException e) {
      throw new MalformedEscrowException("not CMS AuthEnvelopedData", e);
    } catch (NullPointerException | ClassCastException e) {
      // The library finds some damage only by stumbling over it.
      throw new MalformedEscrowException("damaged CMS AuthEnvelopedData", e);
    }
  }
}
