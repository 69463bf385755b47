// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli;

import io.quorumkeep.client.cli.access.AccessCommands;
import io.quorumkeep.client.cli.access.CredentialCommands;
import io.quorumkeep.client.cli.access.GovernanceCommands;
import io.quorumkeep.client.cli.access.GrantCommands;
import io.quorumkeep.client.cli.access.LoginCommands;
import io.quorumkeep.client.cli.access.RoleCommands;
import io.quorumkeep.client.cli.apply.ApplyCommands;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.audit.AuditCommands;
import io.quorumkeep.client.cli.audit.CheckpointCommands;
import io.quorumkeep.client.cli.audit.EvidenceCommands;
import io.quorumkeep.client.cli.audit.ReportCommands;
import io.quorumkeep.client.cli.backup.BackupCommands;
import io.quorumkeep.client.cli.cluster.ClusterCommands;
import io.quorumkeep.client.cli.cluster.ErasureCommands;
import io.quorumkeep.client.cli.cluster.OffsiteCommands;
import io.quorumkeep.client.cli.cluster.TrustCommands;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.command.ErrorPrinter;
import io.quorumkeep.client.cli.command.GlobalOptions;
import io.quorumkeep.client.cli.crypto.CryptoCommands;
import io.quorumkeep.client.cli.crypto.EnvelopeCommands;
import io.quorumkeep.client.cli.crypto.FileCommands;
import io.quorumkeep.client.cli.escrow.EscrowCommands;
import io.quorumkeep.client.cli.escrow.RecoveryKeyCommands;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.client.cli.io.OutputTarget;
import io.quorumkeep.client.cli.io.Terminal;
import io.quorumkeep.client.cli.io.TerminalDetection;
import io.quorumkeep.client.cli.key.AliasCommands;
import io.quorumkeep.client.cli.key.KeyCommands;
import io.quorumkeep.client.cli.kmip.EnrollCommand;
import io.quorumkeep.client.cli.migrate.MigrateCommands;
import io.quorumkeep.client.cli.server.ConsoleCommand;
import io.quorumkeep.client.cli.server.KubernetesKmsCommand;
import io.quorumkeep.client.cli.server.WitnessCommand;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The command line: what it consists of, and how one command is run. */
public final class QuorumkeepCli {
  private static final String FOOTER =
      "%nOptions are read from flags, then the environment, then the settings file: the one"
          + " given by --config or QUORUMKEEP_CONFIG, or ~/.config/quorumkeep/client.env. It"
          + " has lines such as QUORUMKEEP_NODES=127.0.0.1:7443.%n";

  /** What every command takes. */
  private static final List<Flag> COMMON =
      List.of(
          new Flag("--nodes", "HOST:PORT,…", "The node addresses (QUORUMKEEP_NODES).", null),
          new Flag("--ca", "FILE", "PEM: the nodes' CA certificate (QUORUMKEEP_CA).", null),
          new Flag("--cert", "FILE", "PEM: your certificate (QUORUMKEEP_CERT).", null),
          new Flag("--key", "FILE", "PEM: its private key (QUORUMKEEP_KEY).", null),
          new Flag("--timeout", "SPAN", "The timeout, such as 5s (QUORUMKEEP_TIMEOUT).", null),
          new Flag(
              "--output,-o",
              "table|json",
              "A table, or one JSON object per line (QUORUMKEEP_OUTPUT).",
              null),
          new Flag("--no-headers", "", "Omit the column headers.", null),
          new Flag("--config,--context", "FILE", "The settings file (QUORUMKEEP_CONFIG).", null),
          new Flag("--debug", "", "Print the stack trace of an error.", null));

  private static final CliCommand ROOT =
      CliCommand.group(
          "quorumkeep",
          "Manages and retrieves keys of a Quorumkeep cluster.",
          () ->
              List.of(
                  CliCommand.group(
                      "key",
                      "Creates, shows, changes, revokes and retrieves keys.",
                      KeyCommands::all),
                  CliCommand.group(
                      "grant",
                      "Manages access control: who may do what with which keys.",
                      GrantCommands::all),
                  CliCommand.group(
                      "role", "Manages roles: named sets of permissions.", RoleCommands::all),
                  CliCommand.group(
                      "credential",
                      "Manages credentials for clients without a certificate, such as AWS and"
                          + " Vault clients.",
                      CredentialCommands::all),
                  CliCommand.group(
                      "alias", "Manages alternative names for keys.", AliasCommands::all),
                  CliCommand.group(
                      "namespace",
                      "Lists namespaces and manages their policies.",
                      GovernanceCommands::ofNamespaces),
                  CliCommand.group(
                      "proposal",
                      "Proposes and approves operations under dual control.",
                      GovernanceCommands::ofProposals),
                  CliCommand.group(
                      "crypto",
                      "Runs cryptographic operations with keys that stay in the cluster.",
                      CryptoCommands::all),
                  CliCommand.group(
                      "envelope",
                      "Encrypts and decrypts in the format of the Java client's envelopes.",
                      EnvelopeCommands::all),
                  CliCommand.group(
                      "file", "Encrypts and signs files of any size.", FileCommands::all),
                  CliCommand.group(
                      "audit",
                      "Reads, verifies and proves the audit trail.",
                      () ->
                          Stream.concat(
                                  AuditCommands.all().stream(), CheckpointCommands.all().stream())
                              .toList()),
                  ApplyCommands.apply(),
                  ApplyCommands.diff(),
                  ApplyCommands.export(),
                  CliCommand.group(
                      "migrate", "Moves keys in from Vault or OpenBao.", MigrateCommands::all),
                  CliCommand.group(
                      "kmip",
                      "Enrolls databases, storage and hypervisors that speak KMIP.",
                      () -> List.of(EnrollCommand.command())),
                  WitnessCommand.command(),
                  CliCommand.group(
                      "report",
                      "Creates and verifies compliance reports for auditors.",
                      ReportCommands::all),
                  CliCommand.group(
                      "evidence",
                      "Records custodians, recovery drills and root key protection.",
                      EvidenceCommands::all),
                  CliCommand.group(
                      "cluster",
                      "Shows the status of the cluster and administers it.",
                      ClusterCommands::all),
                  CliCommand.group(
                      "trust",
                      "Revokes certificates, and retires CAs and the keys that people hold.",
                      TrustCommands::all),
                  CliCommand.group(
                      "access",
                      "Checks past access and simulates grant changes.",
                      AccessCommands::all),
                  CliCommand.group(
                          "escrow",
                          "Lists, verifies, creates and exports escrow copies of key versions.",
                          EscrowCommands::all)
                      .formerly("archive"),
                  CliCommand.group(
                      "backup",
                      "Creates and verifies encrypted backups of a cluster.",
                      BackupCommands::all),
                  CliCommand.group(
                      "recovery-key",
                      "Generates the key that decrypts escrow copies. Works offline.",
                      RecoveryKeyCommands::all),
                  CliCommand.group(
                      "erasure",
                      "Makes the destruction of key versions final (crypto-shredding).",
                      ErasureCommands::all),
                  CliCommand.group(
                      "offsite",
                      "Requires key versions to be off-site before their first use.",
                      OffsiteCommands::all),
                  LoginCommands.login(),
                  LoginCommands.logout(),
                  LoginCommands.whoami(),
                  ConsoleCommand.command(),
                  KubernetesKmsCommand.command(),
                  CliCommand.of("completion", "Prints a completion script for bash or zsh.")
                      .argument("SHELL", "bash or zsh.")
                      .does(QuorumkeepCli::complete)));

  private QuorumkeepCli() {}

  /** Runs one command and exits with its {@link ExitCode}. */
  public static void main(String[] args) {
    Logger.getLogger("").setLevel(Level.WARNING);
    Terminal terminal =
        new Terminal(
            System.in,
            utf8(FileDescriptor.out),
            utf8(FileDescriptor.err),
            TerminalDetection.isTerminal(1),
            TerminalDetection.isTerminal(0),
            Map.copyOf(System.getenv()),
            Path.of(System.getProperty("user.home", ".")),
            "UTF-8".equals(System.getProperty("sun.jnu.encoding")));
    int exitCode = run(terminal, args);
    System.exit(exitCode);
  }

  /** Whatever the locale says: names and labels may be in any script, and JSON is UTF-8. */
  private static PrintStream utf8(FileDescriptor descriptor) {
    return new PrintStream(
        new BufferedOutputStream(new FileOutputStream(descriptor)), false, StandardCharsets.UTF_8);
  }

  /** Runs one command; returns the number of its {@link ExitCode}. */
  public static int run(Terminal terminal, String... args) {
    List<String> words = List.of(args);
    ErrorPrinter errors = new ErrorPrinter(terminal.err());
    CommandLine line = line(name -> name.equals(ROOT.name()) || words.contains(name));
    PrintWriter help = new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8);
    line.setOut(help);
    ExitCode code;
    try {
      requireAsTyped(words, terminal.isUtf8());
      ParseResult given = line.parseArgs(args);
      code = showHelp(given, help) ? ExitCode.OK : run(terminal, given, errors);
    } catch (ParameterException e) {
      code = errors.misused(e);
    } catch (UsageException e) {
      code = errors.local(e);
    }
    if (terminal.out().checkError() && code == ExitCode.OK && !OutputTarget.isPipe()) {
      code =
          errors.local(new UsageException("standard output cannot be written; is the disk full?"));
    }
    terminal.err().flush();
    return code.number();
  }

  /** Shows the help or the version, and returns whether one of them was asked for. */
  private static boolean showHelp(ParseResult given, PrintWriter out) {
    for (CommandLine command : given.asCommandLineList()) {
      if (command.isUsageHelpRequested()) {
        out.print(HelpText.of(command));
        out.flush();
        return true;
      }
      if (command.isVersionHelpRequested()) {
        command.printVersionHelp(out);
        return true;
      }
    }
    return false;
  }

  /** Two names that were read wrongly can be the same, so data would open for somebody else. */
  private static void requireAsTyped(List<String> words, boolean isUtf8) {
    for (String word : words) {
      boolean isAscii = StandardCharsets.US_ASCII.newEncoder().canEncode(word);
      if (word.indexOf('\uFFFD') >= 0 || (!isUtf8 && !isAscii)) {
        throw new UsageException(
            "\""
                + word
                + "\" was not read as UTF-8, so it may not be what you typed; set LC_ALL=C.UTF-8,"
                + " and use a terminal that sends UTF-8");
      }
    }
  }

  static CommandLine line(Predicate<String> wanted) {
    CommandSpec spec = ROOT.spec(wanted);
    for (Flag flag : COMMON) {
      spec.addOption(OptionSpec.builder(flag.spec()).scopeType(ScopeType.INHERIT).build());
    }
    spec.addOption(
        OptionSpec.builder("-h", "--help")
            .usageHelp(true)
            .scopeType(ScopeType.INHERIT)
            .description("Show this help.")
            .build());
    spec.addOption(
        OptionSpec.builder("-V", "--version")
            .versionHelp(true)
            .description("Show the version.")
            .build());
    spec.version("quorumkeep " + version());
    spec.usageMessage()
        .footerHeading(FOOTER)
        .exitCodeListHeading("%nExit codes:%n")
        .exitCodeList(ExitCode.descriptions());
    // The flags read files themselves, byte by byte; picocli would take the words in them.
    return new CommandLine(spec).setExpandAtFiles(false);
  }

  private static ExitCode run(Terminal terminal, ParseResult all, ErrorPrinter errors) {
    CliCommand command = (CliCommand) last(all).commandSpec().userObject();
    try {
      GlobalOptions settings = GlobalOptions.load(terminal, flag -> common(all, flag));
      OutputPrinter output =
          new OutputPrinter(terminal.out(), settings.isJson(), !isCommon(all, "--no-headers"));
      try (CommandContext invocation = new CommandContext(command, last(all), settings, output)) {
        return errors.watch(invocation, isCommon(all, "--debug"));
      }
    } catch (UsageException e) {
      return errors.local(e);
    }
  }

  private static ParseResult last(ParseResult given) {
    return given.hasSubcommand() ? last(given.subcommand()) : given;
  }

  /** A flag that all commands have may stand before or after the name of the command. */
  private static Optional<String> common(ParseResult given, String flag) {
    return Optional.ofNullable(given.matchedOptionValue(flag, (String) null))
        .or(() -> given.hasSubcommand() ? common(given.subcommand(), flag) : Optional.empty());
  }

  private static boolean isCommon(ParseResult given, String flag) {
    return given.hasMatchedOption(flag)
        || (given.hasSubcommand() && isCommon(given.subcommand(), flag));
  }

  private static ExitCode complete(CommandContext invocation) {
    String shell = invocation.argument(0);
    if (!shell.equals("bash") && !shell.equals("zsh")) {
      throw new UsageException("no completion for \"" + shell + "\"; bash or zsh");
    }
    invocation.terminal().out().print(AutoComplete.bash(ROOT.name(), line(name -> true)));
    return ExitCode.OK;
  }

  private static String version() {
    String version = QuorumkeepCli.class.getPackage().getImplementationVersion();
    return version == null ? "(unpackaged)" : version;
  }
}
