// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.v1.CreateCredentialRequest;
import io.quorumkeep.v1.CreateCredentialResponse;
import io.quorumkeep.v1.Credential;
import io.quorumkeep.v1.CredentialServiceGrpc;
import io.quorumkeep.v1.RevokeTokensRequest;
import io.quorumkeep.v1.RotateCredentialRequest;
import io.quorumkeep.v1.RotateCredentialResponse;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Commands about the credentials of clients that have no certificate. */
public final class CredentialCommands {
  private static final String CREDENTIALS = "credentials/";
  private static final String ISSUERS = "issuers/";
  private static final String NAME = "billing, or credentials/billing.";
  private static final String REASON = "The reason, for the audit record.";
  private static final String LIFETIME = "Its lifetime from now. Default: 365d.";
  private static final String SHOWN =
      "The secret is shown only once, as shell variables for AWS clients and AppRole.";

  private CredentialCommands() {}

  public static List<CliCommand> all() {
    return List.of(
        issuing("create", "Creates a credential that authenticates a client as a principal.")
            .filling(CreateCredentialRequest.getDefaultInstance())
            .about("CREDENTIAL", CredentialCommands::name, "Its name, such as billing.")
            .field(
                "--principal",
                "The principal that the client acts as. Its grants apply to the client.")
            .last(Flag::required)
            .field("--lifetime", LIFETIME)
            .field("--reason", REASON)
            .does(CredentialCommands::create),
        CliCommand.calling(
            "list", CredentialServiceGrpc.getListCredentialsMethod(), "Lists all credentials."),
        issuing("rotate", "Gives a credential a new secret.")
            .filling(RotateCredentialRequest.getDefaultInstance())
            .about("CREDENTIAL", CredentialCommands::name, NAME)
            .field("--overlap", "How long the old secret and its tokens stay valid. Default: 24h.")
            .field("--reason", REASON)
            .does(CredentialCommands::rotate),
        CliCommand.calling(
                "prolong",
                CredentialServiceGrpc.getProlongCredentialMethod(),
                "Changes when a credential expires. Its secret stays the same.")
            .about("CREDENTIAL", CredentialCommands::name, NAME)
            .field("--lifetime", LIFETIME)
            .field("--reason", REASON),
        CliCommand.calling(
                "revoke",
                CredentialServiceGrpc.getRevokeCredentialMethod(),
                "Revokes a credential and all tokens obtained with it.")
            .about("CREDENTIAL", CredentialCommands::name, NAME)
            .sets("--previous", "previous_only", "true", "Revoke only the previous secret.")
            .field("--reason", REASON)
            .asking("Revoking a secret of %s takes effect immediately and cannot be undone."),
        CliCommand.calling(
                "revoke-token", CredentialServiceGrpc.getRevokeTokenMethod(), "Revokes one token.")
            .about(
                "ID",
                id -> id,
                "The ID shown by list-tokens, or in the 'token' detail of audit records."),
        selecting(
            CliCommand.calling(
                "list-tokens",
                CredentialServiceGrpc.getListTokensMethod(),
                "Lists the tokens that have neither expired nor been revoked.")),
        selecting(
                CliCommand.of(
                        "revoke-tokens",
                        "Revokes all tokens of an issuer or a principal.",
                        "With both flags, a token must match both. Does not block new logins.")
                    .filling(RevokeTokensRequest.getDefaultInstance()))
            .field("--reason", REASON)
            .flag("--yes", "", "Do not prompt for confirmation.")
            .does(CredentialCommands::revokeTokens));
  }

  private static CliCommand selecting(CliCommand command) {
    return command
        .field("--issuer", "Only tokens obtained with a JWT from this issuer: ci, or issuers/ci.")
        .last(flag -> flag.named(text -> text.startsWith(ISSUERS) ? text : ISSUERS + text))
        .field("--principal", "Only tokens of this SPIFFE ID, or of all IDs under it: ID/*.");
  }

  private static ExitCode revokeTokens(CommandContext invocation) {
    RevokeTokensRequest request = invocation.fill(RevokeTokensRequest.newBuilder()).build();
    String whose = request.getPrincipal().isEmpty() ? request.getIssuer() : request.getPrincipal();
    if (whose.isEmpty()) {
      throw new UsageException("specify whose tokens to revoke: --issuer, --principal or both");
    }
    invocation.confirm(
        "Revoking the tokens of " + whose + " takes effect immediately and cannot be undone.",
        whose);
    return invocation.call(CredentialServiceGrpc.getRevokeTokensMethod(), request);
  }

  private static CliCommand issuing(String name, String description) {
    return CliCommand.of(name, description, SHOWN)
        .flag(
            "--out",
            "FILE",
            "Write to a new file that only you can read. Default: standard output.");
  }

  private static String name(String text) {
    return text.startsWith(CREDENTIALS) ? text : CREDENTIALS + text;
  }

  private static ExitCode create(CommandContext invocation) throws IOException {
    CreateCredentialRequest request = invocation.fill(CreateCredentialRequest.newBuilder()).build();
    return show(
        invocation,
        () -> {
          CreateCredentialResponse made = invocation.admin().createCredential(request);
          return new Issued(made.getCredential(), made.getSecret());
        });
  }

  private static ExitCode rotate(CommandContext invocation) throws IOException {
    RotateCredentialRequest request = invocation.fill(RotateCredentialRequest.newBuilder()).build();
    return show(
        invocation,
        () -> {
          RotateCredentialResponse made = invocation.admin().rotateCredential(request);
          return new Issued(made.getCredential(), made.getSecret());
        });
  }

  /** Asks for the secret only when there is a place for it. */
  private static ExitCode show(CommandContext invocation, Supplier<Issued> issue)
      throws IOException {
    OutputTarget to =
        OutputTarget.ofSecret(
            invocation.terminal(), invocation.text("--out").orElse(InputFiles.STANDARD));
    return to.take(out -> {
      Issued issued = issue.get();
      if (invocation.output().isJson()) {
        PrintStream text = new PrintStream(out, false, StandardCharsets.UTF_8);
        new OutputPrinter(text, /* json= */ true, /* headers= */ false).print(issued.values());
        if (text.checkError()) {
          throw new IOException("the secret could not be written");
        }
      } else {
        out.write(issued.lines().getBytes(StandardCharsets.UTF_8));
      }
      return "the secret of " + issued.credential().getName();
    });
  }

  private record Issued(Credential credential, ByteString secret) {
    String id() {
      return credential.getName().substring(CREDENTIALS.length());
    }

    Map<String, Object> values() {
      Map<String, Object> values = new LinkedHashMap<>();
      values.put("id", id());
      values.put("secret", secret.toStringUtf8());
      values.put("principal", credential.getPrincipal());
      values.put("expireTime", Times.instant(credential.getExpireTime()));
      return values;
    }

    /** Neither an id nor a secret has a character that a shell would read. */
    String lines() {
      String old =
          credential.hasPreviousExpireTime()
              ? "# The old secret expires at "
                  + Times.instant(credential.getPreviousExpireTime())
                  + ".\n"
              : "";
      return String.format(
          Locale.ROOT,
          """
          # %1$s acts as %3$s until %4$s.
          %5$sexport AWS_ACCESS_KEY_ID=%1$s AWS_SECRET_ACCESS_KEY=%2$s
          export VAULT_ROLE_ID=%1$s VAULT_SECRET_ID=%2$s
          """,
          id(),
          secret.toStringUtf8(),
          credential.getPrincipal(),
          Times.instant(credential.getExpireTime()),
          old);
    }
  }
}
