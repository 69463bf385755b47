// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.crypto;

import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.jca.CertificateRequests;
import io.quorumkeep.v1.CryptoServiceGrpc;
import java.io.IOException;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/** Commands that give others what belongs to a private key that stays in the cluster. */
final class KeyPairCommands {
  private static final String PUBLIC_KEY = "public_key";

  private KeyPairCommands() {}

  static CliCommand publicKey() {
    return CliCommand.computing(
            "public-key",
            CryptoServiceGrpc.getGetPublicKeyMethod(),
            PUBLIC_KEY,
            "Writes the public key of a key pair.")
        .about("KEY", ResourceNameExpander::keyOrVersion, CommonHelp.KEY_OR_VERSION)
        .flag("--format", "FORMAT", "der, pem or jwk (a JSON Web Key).")
        .last(flag -> flag.defaultsTo("der"))
        .does(KeyPairCommands::writePublicKey);
  }

  private static ExitCode writePublicKey(CommandContext invocation) throws IOException {
    String format = invocation.text("--format").orElseThrow().toLowerCase(Locale.ROOT);
    return switch (format) {
      case "der" -> invocation.write(CryptoServiceGrpc.getGetPublicKeyMethod(), PUBLIC_KEY);
      case "pem" -> invocation.write(invocation.client().publicKey(invocation.subject()).pem());
      case "jwk" ->
          invocation.write(invocation.client().publicKey(invocation.subject()).jwk() + "\n");
      default -> throw new UsageException("not a format: \"" + format + "\"; one of der, pem, jwk");
    };
  }

  static CliCommand certificateRequest() {
    return CliCommand.of(
            "certificate-request",
            "Creates a certificate signing request (CSR) for a key pair (PKCS #10, as PEM).",
            "The private key signs the request, and stays in the cluster.")
        .about("KEY", ResourceNameExpander::key, CommonHelp.KEY)
        .flag("--subject", "NAME", "The subject DN, such as CN=pay.example.org,O=Example.")
        .last(flag -> flag.defaultsTo(""))
        .flag("--dns", "NAME", "A DNS subject alternative name (SAN). May be repeated.")
        .last(Flag::repeated)
        .flag("--ip", "ADDRESS", "An IP address SAN. May be repeated.")
        .last(Flag::repeated)
        .flag("--uri", "URI", "A URI SAN, such as a SPIFFE ID. May be repeated.")
        .last(Flag::repeated)
        .flag("--out", "FILE", "Write to a new file. Default: standard output.")
        .does(KeyPairCommands::requestCertificate);
  }

  private static ExitCode requestCertificate(CommandContext invocation)
      throws IOException, GeneralSecurityException {
    X500Name subject = subject(invocation.text("--subject").orElseThrow());
    List<GeneralName> names = new ArrayList<>();
    invocation.texts("--dns").forEach(text -> names.add(SubjectAltNameParser.host(text)));
    invocation.texts("--ip").forEach(text -> names.add(SubjectAltNameParser.address(text)));
    invocation.texts("--uri").forEach(text -> names.add(SubjectAltNameParser.uri(text)));
    if (subject.getRDNs().length == 0 && names.isEmpty()) {
      throw new UsageException("specify who the certificate is for with --subject or --dns");
    }
    PKCS10CertificationRequest request =
        CertificateRequests.create(invocation.client(), invocation.subject(), subject, names);
    StringWriter text = new StringWriter();
    try (PemWriter writer = new PemWriter(text)) {
      writer.writeObject(new PemObject("CERTIFICATE REQUEST", request.getEncoded()));
    }
    return invocation.write(text.toString());
  }

  private static X500Name subject(String text) {
    try {
      return new X500Name(text);
    } catch (IllegalArgumentException e) {
      throw new UsageException(
          "not a subject DN: \"" + text + "\"; use CN=pay.example.org,O=Example", e);
    }
  }
}
