// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.access;

import io.quorumkeep.client.cli.args.ListenAddress;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.IdentitySource;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.client.cli.oidc.OidcSession;
import io.quorumkeep.v1.GetCallerRequest;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code quorumkeep login}, {@code logout} and {@code whoami}. */
public final class LoginCommands {
  private LoginCommands() {}

  public static CliCommand login() {
    return CliCommand.of(
            "login",
            "Logs in with your OIDC provider, so that you need no certificate.",
            "Set QUORUMKEEP_OIDC_ISSUER and QUORUMKEEP_OIDC_CLIENT_ID in the settings file or the"
                + " environment. QUORUMKEEP_NODES must name the HTTP ports, usually 7446. See"
                + " docs/guides/login.md.")
        .flag("--device", "", "Show a code to enter in a browser on any machine.")
        .flag(
            "--no-browser", "", "Only print the URL. Default: also open it, with $BROWSER if set.")
        .flag("--port", "PORT", "The port of the redirect to 127.0.0.1. Default: any free port.")
        .flag("--no-consent", "", "Omit prompt=consent, if your provider forbids user consent.")
        .does(LoginCommands::logIn);
  }

  public static CliCommand logout() {
    return CliCommand.of("logout", "Deletes your stored tokens, and revokes the refresh token.")
        .does(invocation -> {
          invocation.oidcSession().logOut();
          return ExitCode.OK;
        });
  }

  public static CliCommand whoami() {
    return CliCommand.of("whoami", "Shows your principal, groups and permissions.")
        .does(LoginCommands::showCaller);
  }

  private static ExitCode showCaller(CommandContext invocation) {
    var caller = invocation.admin().getCaller(GetCallerRequest.getDefaultInstance());
    if (invocation.output().isJson()) {
      invocation.output().print(caller);
      return ExitCode.OK;
    }
    TextTable table = new TextTable("FIELD", "VALUE");
    table.row("principal", caller.getPrincipal());
    caller.getGroupsList().forEach(group -> table.row("group", group));
    for (var access : caller.getAccessList()) {
      table.row(
          "on " + access.getResource(),
          access.getPermissionsList().stream()
              .map(permission -> permission.name().replace("PERMISSION_", "").replace('_', '-'))
              .collect(Collectors.joining(", "))
              .toLowerCase(Locale.ROOT));
    }
    invocation.output().print(table);
    if (caller.getTruncated()) {
      invocation.message("you have access to more resources than are shown");
    }
    return ExitCode.OK;
  }

  private static ExitCode logIn(CommandContext invocation) throws InterruptedException {
    OidcSession session = invocation.oidcSession();
    if (invocation.identitySource() != IdentitySource.OIDC_ISSUER) {
      throw new UsageException(
          invocation.identitySource().variable() + " would override the login; unset it");
    }
    if (!invocation.has("--device")) {
      session.logInWithBrowser(
          invocation
              .text("--port")
              .or(() -> invocation.setting("OIDC_PORT"))
              .map(ListenAddress::userPort)
              .orElse(0),
          !invocation.has("--no-consent") && asksForConsent(invocation),
          uri -> open(invocation, uri));
    } else if (Stream.of("--no-browser", "--port", "--no-consent").anyMatch(invocation::has)) {
      throw new UsageException("--no-browser, --port and --no-consent do not apply to --device");
    } else {
      session.logInWithDeviceCode();
    }
    invocation.message("stored your tokens; checking them with the cluster …");
    invocation.message("logged in as " + invocation.principal());
    return ExitCode.OK;
  }

  private static boolean asksForConsent(CommandContext invocation) {
    String given = invocation.setting("OIDC_CONSENT").orElse("true");
    if (!given.matches("true|false")) {
      throw new UsageException("QUORUMKEEP_OIDC_CONSENT must be true or false");
    }
    return given.equals("true");
  }

  private static void open(CommandContext invocation, URI uri) {
    invocation.message("Log in at this address, in a browser on this machine:");
    invocation.message(uri.toString());
    if (invocation.has("--no-browser")) {
      return;
    }
    String usual = System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open";
    String program = invocation.terminal().environment().getOrDefault("BROWSER", usual);
    try {
      new ProcessBuilder(program, uri.toString())
          .redirectOutput(Redirect.DISCARD)
          .redirectError(Redirect.DISCARD)
          .start()
          .getOutputStream()
          .close();
    } catch (IOException e) {
      invocation.message("cannot run " + program + "; open the address yourself, or use --device");
    }
  }
}
