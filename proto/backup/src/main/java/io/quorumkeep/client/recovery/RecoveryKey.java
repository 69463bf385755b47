// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.recovery;

import io.quorumkeep.backup.RecoveryKeyName;
import io.quorumkeep.text.PemBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.RSAPrivateKey;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cms.CMSAuthEnvelopedData;
import org.bouncycastle.cms.CMSException;
import org.bouncycastle.cms.KeyAgreeRecipientInformation;
import org.bouncycastle.cms.KeyTransRecipientInformation;
import org.bouncycastle.cms.PKIXRecipientId;
import org.bouncycastle.cms.Recipient;
import org.bouncycastle.cms.RecipientInformation;
import org.bouncycastle.cms.jcajce.JceKeyAgreeAuthEnvelopedRecipient;
import org.bouncycastle.cms.jcajce.JceKeyTransAuthEnvelopedRecipient;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8DecryptorProviderBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.jspecify.annotations.Nullable;

/**
 * The private key of a recovery recipient, put together for as long as it takes.
 *
 * <p>Java gives no way to wipe a private key: it is left to the collector. Use a machine that
 * nobody else uses, and end the process when done.
 */
public final class RecoveryKey {
  private final BouncyCastleProvider provider;
  private final PrivateKey key;

  private RecoveryKey(BouncyCastleProvider provider, PrivateKey key) {
    this.provider = provider;
    this.key = key;
  }

  /**
   * Reads a private key as PEM.
   *
   * @param passphrase of an encrypted one; the caller wipes it
   * @throws RecoveryException if the file holds no such key, or the passphrase is missing or wrong
   */
  public static RecoveryKey read(Path file, Optional<char[]> passphrase) {
    return read(file, passphrase, PemText::read);
  }

  /**
   * The same, for a caller that reads files in its own way.
   *
   * @param reader gives what a file holds, which is wiped
   */
  public static RecoveryKey read(
      Path file, Optional<char[]> passphrase, Function<Path, byte[]> reader) {
    PemBlock pem =
        PemText.find("private key", file, reader.apply(file), type -> type.endsWith("PRIVATE KEY"))
            .get(0);
    byte[] content = pem.content();
    byte[] encoded = {};
    try {
      if (!pem.encrypted()) {
        encoded = pkcs8(pem);
        return of(encoded);
      }
      if (!pem.type().equals("ENCRYPTED PRIVATE KEY")) {
        throw new RecoveryException(
            "the key in "
                + file
                + " uses legacy encryption; convert it with: openssl pkcs8 -topk8 -in "
                + file
                + " -out NEW-FILE");
      }
      return decrypt(
          content,
          passphrase.orElseThrow(() ->
              new RecoveryException(
                  "the key in " + file + " is encrypted; a passphrase is needed")));
    } finally {
      Arrays.fill(content, (byte) 0);
      Arrays.fill(encoded, (byte) 0);
    }
  }

  /** OpenSSL has a form of its own for each algorithm, too. */
  private static byte[] pkcs8(PemBlock pem) {
    try {
      return switch (pem.type()) {
        case "RSA PRIVATE KEY" ->
            new PrivateKeyInfo(
                    new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE),
                    RSAPrivateKey.getInstance(pem.content()))
                .getEncoded();
        case "EC PRIVATE KEY" -> {
          ECPrivateKey key = ECPrivateKey.getInstance(pem.content());
          yield new PrivateKeyInfo(
                  new AlgorithmIdentifier(
                      X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()),
                  key)
              .getEncoded();
        }
        default -> pem.content().clone();
      };
    } catch (IOException | IllegalArgumentException e) {
      throw new RecoveryException("not a recovery key that this version supports", e);
    }
  }

  /**
   * Joins shares.
   *
   * @throws RecoveryException if they are too few, of several keys, or damaged
   */
  public static RecoveryKey ofShares(List<Path> files) {
    return ofShares(files, PemText::read);
  }

  /**
   * The same, for a caller that reads files in its own way.
   *
   * @param files each with one share or more
   * @param reader gives what a file holds, which is wiped
   */
  public static RecoveryKey ofShares(List<Path> files, Function<Path, byte[]> reader) {
    List<RecoveryShare> shares =
        files.stream()
            .flatMap(file -> RecoveryShare.read(file, reader.apply(file)).stream())
            .toList();
    byte[] encoded = {};
    try {
      encoded = SharedKey.join(shares);
      return of(encoded);
    } finally {
      shares.forEach(RecoveryShare::wipe);
      Arrays.fill(encoded, (byte) 0);
    }
  }

  private static RecoveryKey decrypt(byte[] content, char[] passphrase) {
    byte[] encoded = {};
    try {
      PrivateKeyInfo info =
          new PKCS8EncryptedPrivateKeyInfo(content)
              .decryptPrivateKeyInfo(
                  new JceOpenSSLPKCS8DecryptorProviderBuilder()
                      .setProvider(new BouncyCastleProvider())
                      .build(passphrase));
      encoded = info.getEncoded();
      return of(encoded);
    } catch (IOException | OperatorCreationException | PKCSException e) {
      throw new RecoveryException("the recovery key cannot be decrypted with this passphrase", e);
    } finally {
      Arrays.fill(encoded, (byte) 0);
    }
  }

  private static RecoveryKey of(byte[] encoded) {
    BouncyCastleProvider provider = new BouncyCastleProvider();
    try {
      String algorithm =
          PrivateKeyInfo.getInstance(encoded).getPrivateKeyAlgorithm().getAlgorithm().getId();
      return new RecoveryKey(
          provider,
          KeyFactory.getInstance(algorithm, provider)
              .generatePrivate(new PKCS8EncodedKeySpec(encoded)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new RecoveryException("not a recovery key that this version supports", e);
    }
  }

  /**
   * Opens an escrow copy.
   *
   * @param image CMS AuthEnvelopedData, DER or BER
   * @return what it holds, which the caller closes
   * @throws RecoveryException if it is no escrow copy, is sealed to others, or was changed
   */
  public OpenedEscrowCopy open(byte[] image) {
    return OpenedEscrowCopy.of(decrypt(image, "escrow copy"));
  }

  /**
   * Opens the sealed keys of a backup.
   *
   * @param keys CMS AuthEnvelopedData, DER or BER
   * @return what they are, which the caller closes
   * @throws RecoveryException if they are something else, are sealed to others, or were changed
   */
  public OpenedBackupKeys openBackup(byte[] keys) {
    return OpenedBackupKeys.of(decrypt(keys, "backup"));
  }

  /**
   * The {@link RecoveryKeyName} of each key that opens an escrow copy, or the keys of a backup.
   *
   * @throws RecoveryException if it is neither
   */
  public static Set<String> recipientsOf(byte[] sealed) {
    return namesIn(sealed, recipient -> true);
  }

  /** The names that this key has among the recipients. */
  public Set<String> namesIn(byte[] sealed) {
    return namesIn(
        sealed,
        recipient -> {
          byte[] payload = tryToOpen(recipient);
          Arrays.fill(payload, (byte) 0);
          return payload.length > 0;
        });
  }

  private static Set<String> namesIn(byte[] sealed, Predicate<RecipientInformation> wanted) {
    Set<String> names = new TreeSet<>();
    for (RecipientInformation recipient : parse(sealed).getRecipientInfos()) {
      if (recipient.getRID() instanceof PKIXRecipientId id
          && id.getIssuer() != null
          && wanted.test(recipient)) {
        try {
          X500Principal issuer = new X500Principal(id.getIssuer().getEncoded());
          names.add(RecoveryKeyName.of(issuer, id.getSerialNumber()));
        } catch (IOException e) {
          throw new RecoveryException("the name of a recovery key is malformed", e);
        }
      }
    }
    return names;
  }

  private byte[] decrypt(byte[] sealed, String what) {
    for (RecipientInformation recipient : parse(sealed).getRecipientInfos()) {
      byte[] payload = tryToOpen(recipient);
      if (payload.length > 0) {
        return payload;
      }
    }
    throw new RecoveryException(
        "the "
            + what
            + " cannot be decrypted: it is encrypted for other recovery keys, or was changed");
  }

  private static CMSAuthEnvelopedData parse(byte[] image) {
    try {
      return new CMSAuthEnvelopedData(image);
    } catch (CMSException | RuntimeException e) {
      throw new RecoveryException("this is not data that a cluster encrypted for recovery keys", e);
    }
  }

  /** Returns nothing if the recipient is another one: only trying tells. */
  private byte[] tryToOpen(RecipientInformation recipient) {
    try {
      Recipient opener = opener(recipient);
      return opener == null ? new byte[0] : recipient.getContent(opener);
    } catch (CMSException | RuntimeException e) {
      return new byte[0];
    }
  }

  private @Nullable Recipient opener(RecipientInformation recipient) {
    boolean rsa = key.getAlgorithm().equals("RSA");
    if (rsa && recipient instanceof KeyTransRecipientInformation) {
      return new JceKeyTransAuthEnvelopedRecipient(key).setProvider(provider);
    }
    if (!rsa && recipient instanceof KeyAgreeRecipientInformation) {
      return new JceKeyAgreeAuthEnvelopedRecipient(key).setProvider(provider);
    }
    return null;
  }

  @Override
  public String toString() {
    return "RecoveryKey(" + key.getAlgorithm() + ", redacted)";
  }
}
