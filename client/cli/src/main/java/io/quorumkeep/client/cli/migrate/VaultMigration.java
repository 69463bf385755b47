// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.ResourceNameExpander;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** {@code migrate vault}: plans all keys, copies those that can be copied, and reports on each. */
final class VaultMigration {
  /** After these, the next key would fare no better. */
  private static final Set<ExitCode> FATAL = Set.of(ExitCode.UNAVAILABLE, ExitCode.INTERRUPTED);

  private final CommandContext invocation;
  private final MigrationOptions options;
  private final QuorumkeepAdmin admin;
  private final ImportKey importKey;
  private final KeySource source;
  private final List<KeyReport> reports = new ArrayList<>();
  private final Map<KeyReport, KeyPlan> plans = new LinkedHashMap<>();

  VaultMigration(CommandContext invocation) throws IOException {
    this.invocation = invocation;
    options = MigrationOptions.of(invocation);
    Optional<VaultConnection> vault =
        invocation.has("--from")
            ? Optional.empty()
            : Optional.of(new VaultConnection(invocation.terminal()));
    admin = invocation.admin();
    importKey = ImportKey.find(admin, options.namespace());
    source =
        vault.isPresent()
            ? new LiveVault(vault.get(), admin, importKey, options)
            : new SavedResponses(invocation.texts("--from"), invocation.inputs(), admin, importKey);
  }

  ExitCode run() {
    plan();
    tellGrowth();
    if (options.dryRun()) {
      return report("dry run, nothing was changed: ");
    }
    confirm();
    // Ctrl+C must not leave retired versions usable in Vault.
    Thread hook = new Thread(this::cleanUp, "migration-cleanup");
    Runtime.getRuntime().addShutdownHook(hook);
    boolean isClean;
    try {
      copy();
    } finally {
      isClean = cleanUp();
      Runtime.getRuntime().removeShutdownHook(hook);
    }
    ExitCode code = report("");
    if (code == ExitCode.OK && isClean && isLastUseOfImportKey() && importKey.retire()) {
      invocation.message(
          "the import key "
              + ResourceNameExpander.brief(importKey.name())
              + " will be destroyed in 7 days");
    }
    return code == ExitCode.OK && !isClean ? ExitCode.REMOTE : code;
  }

  /** Files that were left out can be imported only as long as the key exists. */
  private boolean isLastUseOfImportKey() {
    return source instanceof LiveVault || reports.size() == source.names().size();
  }

  private void plan() {
    List<String> names = options.select(source.names());
    KeyPlanner planner = new KeyPlanner(admin, source, options);
    invocation.message("comparing " + count(names.size()) + " with " + options.namespace());
    for (String name : names) {
      KeyReport report = new KeyReport(name, options.nameInCluster(name));
      reports.add(report);
      ExitCode code = attempt(() -> plans.put(report, planner.plan(report)), report::blocked);
      if (FATAL.contains(code)) {
        throw new MigrationException(code, report.lastNote());
      }
    }
    if (!importKey.exists() && plans.values().stream().anyMatch(KeyPlan::importsVersions)) {
      KeyPlanner.requireValid(KeyPlanner.validate(admin, importKey.creation()), importKey.name());
    }
  }

  private void tellGrowth() {
    int most = reports.stream().mapToInt(KeyReport::growth).max().orElse(0);
    if (most > 0) {
      invocation.message(
          ("new ciphertexts will be up to " + most + " characters longer than Vault's;")
              + " if a column cannot hold that, add --compact");
    }
  }

  private void confirm() {
    if (source instanceof LiveVault vault) {
      long changed = plans.values().stream().filter(vault::makesExportable).count();
      if (changed > 0) {
        invocation.confirm(
            "This makes " + count(changed) + " exportable in Vault, which cannot be undone.",
            options.mount());
      }
    }
  }

  private void copy() {
    boolean needsImportKey = source instanceof LiveVault || importKey.exists();
    if (needsImportKey && plans.values().stream().anyMatch(KeyPlan::changesCluster)) {
      importKey.open();
    }
    int done = 0;
    for (Map.Entry<KeyReport, KeyPlan> each : plans.entrySet()) {
      KeyReport report = each.getKey();
      ExitCode code =
          attempt(
              new KeyCopier(admin, source, importKey, each.getValue(), report)::copy,
              report::failed);
      done++;
      invocation.message(
          TextTable.printable(
              "["
                  + done
                  + "/"
                  + plans.size()
                  + "] "
                  + report.name()
                  + ": "
                  + KeyReport.word(report.status())));
      if (FATAL.contains(code)) {
        return;
      }
    }
  }

  private boolean cleanUp() {
    return attempt(
            source::cleanUp,
            (code, why) ->
                invocation.message(
                    "error: Vault may still have a lowered min_decryption_version or a key"
                        + " quorumkeep-import-*; run the command again to undo that: "
                        + TextTable.printable(why)))
        == ExitCode.OK;
  }

  /** Hands a failure to {@code failed}, so that the other keys go on. */
  private static ExitCode attempt(Runnable work, BiConsumer<ExitCode, String> failed) {
    try {
      work.run();
      return ExitCode.OK;
    } catch (MigrationException e) {
      failed.accept(e.exitCode(), String.valueOf(e.getMessage()));
      return e.exitCode();
    } catch (QuorumkeepException e) {
      failed.accept(
          ExitCode.of(e), "the cluster answered " + e.reason() + ": " + e.failure().description());
      return ExitCode.of(e);
    }
  }

  private ExitCode report(String heading) {
    KeyReport.print(reports, invocation);
    invocation.terminal().out().flush();
    Map<KeyReport.Status, Integer> counts = new EnumMap<>(KeyReport.Status.class);
    reports.forEach(report -> counts.merge(report.status(), 1, Integer::sum));
    invocation.message(
        counts.entrySet().stream()
            .map(each -> each.getValue() + " " + KeyReport.word(each.getKey()))
            .collect(Collectors.joining(", ", heading + count(reports.size()) + ": ", "")));
    return reports.stream()
        .max(Comparator.comparing(KeyReport::status).thenComparing(KeyReport::exitCode))
        .map(KeyReport::exitCode)
        .orElse(ExitCode.OK);
  }

  private static String count(long keys) {
    return keys + (keys == 1 ? " key" : " keys");
  }
}
