// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.protobuf.Message;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.TextTable;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.client.cli.manifest.Specs;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.CreateKeyRequest;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the changes of a plan, field by field. */
final class DiffPrinter {
  private static final Gson JSON = new GsonBuilder().disableHtmlEscaping().create();

  private static final int MAX_NAMED = 50;

  private DiffPrinter() {}

  static void print(CommandContext invocation, Plan plan, Map<Step, ChangeValidation> results) {
    Set<ResourceRef> guarded =
        Applier.select(results, ChangeValidation::getApprovalRequired).stream()
            .map(Step::ref)
            .collect(Collectors.toSet());
    PrintStream out = invocation.terminal().out();
    Map<ResourceRef, List<String>> widenings =
        new AccessRollout(plan.live().specs(), plan.changes()).widenings();
    for (ResourceChange change : plan.changes()) {
      boolean needsApproval = guarded.contains(change.ref());
      List<String> wider = widenings.getOrDefault(change.ref(), keyWidenings(change));
      if (invocation.output().isJson()) {
        out.println(json(change, needsApproval, wider));
      } else {
        out.println(
            change.action() + " " + change.ref() + (needsApproval ? " (needs approval)" : ""));
        lines(change).forEach(line -> out.println(TextTable.printable(line)));
        wider.forEach(line -> out.println(TextTable.printable("!   wider: " + line)));
      }
    }
    out.flush();
    invocation.message(plan.changes().size() + " to change, " + plan.unchanged() + " unchanged");
  }

  /** Names the grants that were made by hand or dropped from the files, which no review shows. */
  static void printUndeclaredGrants(CommandContext invocation, Plan plan) {
    Set<ResourceRef> covered = new HashSet<>(plan.manifest().declarations().keySet());
    plan.changes().forEach(change -> covered.add(change.ref()));
    covered.add(ResourceRef.grant("bootstrap-admin"));
    List<String> names =
        plan.live().specs().entrySet().stream()
            .filter(each ->
                each.getKey().kind() == ResourceKind.GRANT && !covered.contains(each.getKey()))
            .filter(each ->
                List.of("", plan.manifest().manager()).contains(Specs.manager(each.getValue())))
            .map(each -> each.getKey().id())
            .toList();
    if (!names.isEmpty()) {
      invocation.message(
          "grants that are in none of these files and have no other manager: "
              + String.join(", ", names.subList(0, Math.min(MAX_NAMED, names.size())))
              + (names.size() > MAX_NAMED ? " and " + (names.size() - MAX_NAMED) + " more" : ""));
    }
  }

  private static List<String> keyWidenings(ResourceChange change) {
    List<String> wider = new ArrayList<>();
    if (change.before() instanceof CreateKeyRequest before
        && change.after() instanceof CreateKeyRequest after) {
      if (after.getExportable() && !before.getExportable()) {
        wider.add("its material can leave the cluster");
      }
      if (after.getDeletable() && !before.getDeletable()) {
        wider.add("it can be destroyed");
      }
    }
    return wider;
  }

  private static String json(ResourceChange change, boolean needsApproval, List<String> wider) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("kind", change.ref().kind().label());
    object.put("name", change.ref().shortName());
    object.put("action", change.action());
    object.put("approvalRequired", needsApproval);
    object.put("before", values(change.ref(), change.before()));
    object.put("after", values(change.ref(), change.after()));
    object.put("wider", wider);
    return JSON.toJson(object);
  }

  private static List<String> lines(ResourceChange change) {
    Map<String, Object> before = values(change.ref(), change.before());
    Map<String, Object> after = values(change.ref(), change.after());
    Set<String> names = new LinkedHashSet<>(before.keySet());
    names.addAll(after.keySet());
    names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
    List<String> lines = new ArrayList<>();
    for (String name : names) {
      if (before.containsKey(name)) {
        lines.add("-   " + name + ": " + before.get(name));
      }
      if (after.containsKey(name)) {
        lines.add("+   " + name + ": " + after.get(name));
      }
    }
    return lines;
  }

  private static Map<String, Object> values(ResourceRef ref, @Nullable Message spec) {
    Map<String, Object> values = ref.kind().values(spec);
    if (spec != null && !Specs.manager(spec).isEmpty()) {
      values.put("managedBy", Specs.manager(spec));
    }
    return values;
  }
}
