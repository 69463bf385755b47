// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.DurationFormat;
import io.quorumkeep.client.cli.args.Flag;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.command.CliCommand;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.manifest.Manifest;
import io.quorumkeep.client.cli.manifest.ManifestFiles;
import io.quorumkeep.client.cli.manifest.ManifestReader;
import io.quorumkeep.client.cli.manifest.Problems;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.GrantOverride;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;

/** The commands {@code apply}, {@code diff} and {@code export}. */
public final class ApplyCommands {
  private static final String REASON_PATTERN = "\\P{Cc}{0,256}";

  private ApplyCommands() {}

  public static CliCommand apply() {
    return withManifestFlags(
            CliCommand.of(
                "apply",
                "Makes policies, keys, aliases, roles and grants match YAML files.",
                "Validates everything first. A change that needs approval becomes a proposal, which"
                    + " a later run executes. See docs/guides/apply.md."))
        .flag("--allow-pending", "", "Exit with 0 instead of 9 if proposals wait for approval.")
        .flag("--reason", "TEXT", "For the audit records of keys, policies and proposals.")
        .does(ApplyCommands::runApply);
  }

  public static CliCommand diff() {
    return withManifestFlags(
            CliCommand.of(
                "diff",
                "Shows what apply would change, and which recent callers would be refused.",
                "Changes nothing. Exits with 8 if there are differences."))
        .flag("--since", "SPAN", "How far back to look for callers; 0s to skip. Default: 1d.")
        .does(ApplyCommands::runDiff);
  }

  public static CliCommand export() {
    return CliCommand.of(
            "export",
            "Prints policies, keys, aliases, roles and grants as a file for apply.",
            "It has no key material, so it is not a backup.")
        .flag("--namespace", "NAMESPACE", "Only this namespace, the grants on it and their roles.")
        .last(Flag::repeated)
        .flag("--schema", "", "Print the JSON Schema of such files instead. Works offline.")
        .flag("--out", "FILE", "Write to a new file. Default: standard output.")
        .does(Exporter::run);
  }

  private static CliCommand withManifestFlags(CliCommand command) {
    return command
        .flag(
            "--filename,-f",
            "FILE",
            "A file, a folder of .yaml, .yml and .json files, or - for standard input.")
        .last(flag -> flag.repeated().required())
        .flag("--recursive,-R", "", "Also read subfolders.")
        .flag(
            "--prune",
            "",
            "Remove the grants, roles and aliases with the same managedBy that the files no longer"
                + " declare. The files must set managedBy. Never removes keys or policies.")
        .flag("--max-prune", "N", "Fail if more would be pruned. Default: half of those managed.")
        .flag("--adopt", "", "Take over the declared resources that others created.")
        .flag(
            "--revive",
            "GRANT",
            "Restore this grant, although somebody has revoked or replaced it.")
        .last(Flag::repeated);
  }

  private static ExitCode runApply(CommandContext invocation) throws IOException {
    if (!invocation.text("--reason").orElse("").matches(REASON_PATTERN)) {
      throw new UsageException("--reason takes one line of at most 256 characters");
    }
    return withValidPlan(invocation, new Applier(invocation)::apply);
  }

  private static ExitCode runDiff(CommandContext invocation) throws IOException {
    Duration period = DurationFormat.parse(invocation.text("--since").orElse("1d"));
    return withValidPlan(
        invocation,
        (plan, results) -> {
          DiffPrinter.print(invocation, plan, results);
          DiffPrinter.printUndeclaredGrants(invocation, plan);
          new RefusalForecast(invocation).print(plan.accessSteps(), period);
          return plan.changes().isEmpty() ? ExitCode.OK : ExitCode.DIFFERENT;
        });
  }

  private static ExitCode withValidPlan(
      CommandContext invocation, BiFunction<Plan, Map<Step, ChangeValidation>, ExitCode> action)
      throws IOException {
    if (invocation.has("--max-prune") && !invocation.has("--prune")) {
      throw new UsageException("--max-prune needs --prune");
    }
    Problems problems = new Problems();
    Manifest manifest = read(invocation, problems);
    Plan plan;
    Map<Step, ChangeValidation> results;
    try {
      plan = new Planner(invocation, manifest, problems).plan();
      results = plan.validate(invocation.admin());
    } catch (QuorumkeepException | UsageException e) {
      if (problems.isEmpty()) {
        throw e;
      }
      invocation.message("warning: the cluster could not check for more errors: " + e.getMessage());
      return fail(invocation, problems);
    }
    results.forEach((step, result) -> {
      if (!result.getReason().isEmpty()) {
        problems.add(
            plan.locate(step.ref()),
            "cannot " + step.change().action() + " " + step.ref() + ": " + result.getDetail());
      }
    });
    results.forEach((step, result) -> checkGrant(invocation, plan, step, result, problems));
    return problems.isEmpty() ? action.apply(plan, results) : fail(invocation, problems);
  }

  /** Git must not undo what a person did in an incident. */
  private static void checkGrant(
      CommandContext invocation, Plan plan, Step step, ChangeValidation result, Problems problems) {
    ResourceRef ref = step.ref();
    if (!plan.manifest().declarations().containsKey(ref)) {
      return;
    }
    result
        .getWarningsList()
        .forEach(
            why -> invocation.message("warning: " + plan.locate(ref) + ": " + ref + ": " + why));
    if (result.hasOverride()
        && invocation.texts("--revive").stream().map(ResourceRef::grant).noneMatch(ref::equals)) {
      GrantOverride override = result.getOverride();
      problems.add(
          plan.locate(ref),
          ref
              + " was "
              + (override.getReplaced() ? "replaced" : "revoked")
              + " by "
              + override.getPrincipal()
              + " at "
              + Times.instant(override.getTime())
              + (override.getReason().isEmpty() ? "" : " (" + override.getReason() + ")")
              + "; make the file match that, or pass --revive "
              + ref.id());
    }
  }

  private static Manifest read(CommandContext invocation, Problems problems) throws IOException {
    ManifestFiles found =
        new ManifestFiles(invocation.texts("--filename"), invocation.has("--recursive"));
    for (Path folder : found.skippedFolders()) {
      if (invocation.has("--prune")) {
        throw new UsageException(
            "--prune would remove what " + folder + " declares; pass -R, or name each file");
      }
      invocation.message("warning: skipped " + folder + "; pass -R to read subfolders");
    }
    ManifestReader reader = new ManifestReader(problems);
    for (String file : found.files()) {
      reader.read(file, invocation.inputs().read(file, ManifestReader.MAX_BYTES, "a manifest"));
    }
    boolean prunes = invocation.has("--prune");
    if (problems.isEmpty() && prunes && !reader.manifest().namesManager()) {
      throw new UsageException(
          "--prune needs managedBy in each file, or it could remove what other repositories"
              + " declare; give these"
              + " files a name of their own, and apply them once with --adopt");
    }
    if (problems.isEmpty()
        && reader.manifest().declarations().isEmpty()
        && !invocation.has("--max-prune")) {
      throw new UsageException(
          "the files declare no resources; nothing was changed"
              + (prunes ? ". To prune everything, pass --max-prune" : ""));
    }
    return reader.manifest();
  }

  private static ExitCode fail(CommandContext invocation, Problems problems) {
    problems.lines().forEach(invocation::message);
    invocation.message(
        "error: "
            + problems.count()
            + (problems.count() == 1 ? " problem" : " problems")
            + "; nothing was changed");
    return ExitCode.USAGE;
  }
}
