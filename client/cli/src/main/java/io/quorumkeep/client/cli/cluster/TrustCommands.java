// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.cluster;

import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.CommonHelp;
import io.quorumkeep.client.cli.args.PointInTimeParser;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CertificatePrincipal;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.text.PemBlock;
import io.quorumkeep.tls.Fingerprint;
import io.quorumkeep.tls.Pem;
import io.quorumkeep.v1.RetireTrustedKeyRequest;
import io.quorumkeep.v1.RetireTrustedKeyResponse;
import io.quorumkeep.v1.RevokeCertificateRequest;
import io.quorumkeep.v1.TrustKind;
import io.quorumkeep.v1.TrustServiceGrpc;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Commands about trusted keys and revoked certificates. */
public final class TrustCommands {
  private static final int MAX_FILE_BYTES = 1 << 20;

  /** The format, the threshold and the number of shares precede the public key. */
  private static final int UNSEAL_KEY_HEADER = 3;

  private TrustCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        CliCommand.calling(
            "list",
            TrustServiceGrpc.getListTrustMethod(),
            "Lists unseal keys, recovery keys, CAs and revoked certificates."),
        CliCommand.of(
                "revoke",
                "Permanently revokes certificates of a client or a node, with their tokens.",
                "Give one of --certificate, --older-than, and --principal with --issued-before.")
            .flag(
                "--certificate",
                "FILE",
                "Revokes this certificate, and any other for the same key."
                    + " For a node, use its peer.pem.")
            .flag(
                "--older-than",
                "FILE",
                "Keeps this certificate, and revokes all earlier ones of its principal.")
            .flag("--principal", "ID", "A SPIFFE ID. That of a node ends with /node/NAME.")
            .flag(
                "--issued-before",
                "TIME",
                "RFC 3339, or 'now'. Most CAs backdate a certificate by some minutes, so this"
                    + " can also revoke one that is issued just afterward.")
            .flag("--reason", "TEXT", CommonHelp.WHY)
            .does(TrustCommands::revoke),
        CliCommand.of(
                "retire",
                "Permanently retires an unseal key, a recovery key or a CA.",
                "It is refused while the quorum or your own certificate depends on that key.")
            .argument("KEY", "Its fingerprint from 'trust list', or its PEM file.")
            .flag("--reason", "TEXT", CommonHelp.WHY)
            .does(TrustCommands::retire));
  }

  private static ExitCode revoke(CommandContext invocation) {
    if (Stream.of("--certificate", "--older-than", "--principal").filter(invocation::has).count()
            != 1
        || invocation.has("--principal") != invocation.has("--issued-before")) {
      throw new UsageException(
          "give one of --certificate, --older-than, and --principal with --issued-before");
    }
    var request =
        RevokeCertificateRequest.newBuilder().setReason(invocation.text("--reason").orElse(""));
    if (invocation.has("--principal")) {
      String time = invocation.text("--issued-before").orElseThrow();
      invocation.message(
          "note: init backdates certificates by five minutes, and most CAs do so too."
              + " A replacement counts only if it is dated after this time");
      request
          .setPrincipal(invocation.text("--principal").orElseThrow())
          .setIssuedBefore(
              Times.timestamp(
                  time.equals("now")
                      ? Instant.now().truncatedTo(ChronoUnit.SECONDS)
                      : PointInTimeParser.time(time)));
    } else {
      Path file =
          Path.of(
              invocation
                  .text("--certificate")
                  .or(() -> invocation.text("--older-than"))
                  .orElseThrow());
      List<X509Certificate> chain = Pem.certificates("certificate", file);
      if (chain.stream().skip(1).anyMatch(each -> each.getBasicConstraints() < 0)) {
        throw new UsageException(file + " has several certificates; revoke each by itself");
      }
      request.setPrincipal(CertificatePrincipal.of(file));
      if (invocation.has("--certificate")) {
        request.setFingerprint(Fingerprint.of(chain.get(0)));
      } else {
        request.setIssuedBefore(Times.timestamp(chain.get(0).getNotBefore().toInstant()));
      }
    }
    return invocation.call(TrustServiceGrpc.getRevokeCertificateMethod(), request.build());
  }

  private static ExitCode retire(CommandContext invocation) {
    String key = invocation.argument(0);
    RetireTrustedKeyResponse response =
        invocation
            .admin()
            .retireTrustedKey(
                RetireTrustedKeyRequest.newBuilder()
                    .setFingerprint(
                        key.matches("\\p{XDigit}+") ? key : fingerprintIn(key, invocation))
                    .setReason(invocation.text("--reason").orElse(""))
                    .build());
    invocation.print(response);
    if (response.getEntry().getKind() == TrustKind.TRUST_KIND_UNKNOWN) {
      invocation.message(
          "warning: no member had reported this key; compare it with 'quorumkeep trust list'");
    }
    return ExitCode.OK;
  }

  private static String fingerprintIn(String file, CommandContext invocation) {
    List<PemBlock> blocks =
        PemBlock.in(invocation.inputs().read(file, MAX_FILE_BYTES, "a public key"));
    if (blocks.size() != 1) {
      throw new UsageException(
          file
              + " must have exactly one key or certificate;"
              + " or use a fingerprint from 'trust list'");
    }
    byte[] content = blocks.get(0).content();
    return blocks.get(0).type().equals("QUORUMKEEP UNSEAL KEY")
            && content.length > UNSEAL_KEY_HEADER
        ? Fingerprint.of(Arrays.copyOfRange(content, UNSEAL_KEY_HEADER, content.length))
        : Fingerprint.of(Pem.certificates("certificate", Path.of(file)).get(0));
  }
}
