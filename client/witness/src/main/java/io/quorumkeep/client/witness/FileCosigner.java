// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.witness;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorumkeep.text.PemBlock;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.edec.EdECObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** A key in the directory of the witness, as PKCS #8 in PEM. */
public final class FileCosigner implements Cosigner {
  private static final String NAME = "witness.key";

  private final Ed25519PrivateKeyParameters key;
  private final byte[] publicKey;

  private FileCosigner(Ed25519PrivateKeyParameters key) throws IOException {
    this.key = key;
    this.publicKey =
        SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(key.generatePublicKey())
            .getEncoded();
  }

  /** Reads the key, also while a witness runs. If there is none, it is made. */
  public static FileCosigner in(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.exists(file)) {
      try (WitnessDirectory locked = new WitnessDirectory(directory)) {
        if (Files.notExists(file)) {
          locked.write(NAME, newKey());
        }
      }
    }
    byte[] content = Files.readAllBytes(file);
    String problem = file + " contains no Ed25519 key; restore the file that the witness created";
    try {
      List<PemBlock> blocks = PemBlock.in(content);
      if (blocks.size() == 1
          && PrivateKeyFactory.createKey(blocks.get(0).content())
              instanceof Ed25519PrivateKeyParameters key) {
        return new FileCosigner(key);
      }
    } catch (IOException | RuntimeException e) {
      // Bouncy Castle throws many kinds for bytes that are no key.
      throw new IOException(problem, e);
    }
    throw new IOException(problem);
  }

  /** Without the public key, because not every tool reads the form that has it. */
  private static byte[] newKey() throws IOException {
    ASN1OctetString seed =
        new DEROctetString(new Ed25519PrivateKeyParameters(new SecureRandom()).getEncoded());
    PrivateKeyInfo info =
        new PrivateKeyInfo(new AlgorithmIdentifier(EdECObjectIdentifiers.id_Ed25519), seed);
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject("PRIVATE KEY", info.getEncoded()));
    }
    return text.toString().getBytes(US_ASCII);
  }

  @Override
  public byte[] publicKey() {
    return publicKey.clone();
  }

  @Override
  public byte[] sign(byte[] message) {
    Ed25519Signer signer = new Ed25519Signer();
    signer.init(true, key);
    signer.update(message, 0, message.length);
    return signer.generateSignature();
  }
}
