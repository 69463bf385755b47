// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import com.google.protobuf.Message;
import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.manifest.Declaration;
import io.quorumkeep.client.cli.manifest.Manifest;
import io.quorumkeep.client.cli.manifest.ManifestField;
import io.quorumkeep.client.cli.manifest.Problems;
import io.quorumkeep.client.cli.manifest.ResourceKind;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.client.cli.manifest.Specs;
import io.quorumkeep.common.Feature;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.ValidateChangesRequest;
import io.quorumkeep.v1.ValidateChangesResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares a manifest with the cluster. It only reads. */
final class Planner {
  private static final int PROGRESS_INTERVAL = 500;
  private static final Set<String> IMMUTABLE =
      Set.of("algorithm", "usages", "macSecret", "derived", "convergent");

  /** The defaults of these are the less safe values, so omitting one never resets it. */
  private static final Set<String> PROTECTIONS =
      Set.of("exportable", "deletable", "mirrored", "compactCiphertexts", "withoutEnd");

  private final CommandContext invocation;
  private final Manifest manifest;
  private final Problems problems;
  private final LiveState live;
  private final SortedMap<ResourceRef, ResourceChange> changes = new TreeMap<>();
  private final boolean marksEverything;
  private final Instant now;

  Planner(CommandContext invocation, Manifest manifest, Problems problems) {
    this.invocation = invocation;
    this.manifest = manifest;
    this.problems = problems;
    this.live = new LiveState(invocation.admin());
    ValidateChangesResponse cluster =
        invocation.admin().validateChanges(ValidateChangesRequest.getDefaultInstance());
    this.marksEverything = Feature.KEY_AND_POLICY_MANAGERS.isEnabledAt(cluster.getFeatureLevel());
    this.now = cluster.hasReadTime() ? Times.instant(cluster.getReadTime()) : Instant.now();
  }

  /** Plans the valid resources, and reports the others as problems. */
  Plan plan() {
    Map<ResourceRef, Message> desired = normalize();
    int compared = 0;
    for (Declaration declaration : manifest.declarations().values()) {
      Message spec = desired.get(declaration.ref());
      if (spec != null) {
        compare(declaration, spec);
      }
      if (++compared % PROGRESS_INTERVAL == 0) {
        invocation.message(
            "compared " + compared + " of " + manifest.declarations().size() + " resources");
      }
    }
    if (problems.isEmpty()) {
      if (invocation.has("--prune")) {
        prune();
      }
      managed().filter(Planner::isTemporary).filter(this::isUndeclared).forEach(this::remove);
    }
    return new Plan(manifest, live, List.copyOf(changes.values()), marksEverything);
  }

  /** The specs as the cluster would store them. Omits what is invalid or depends on that. */
  private Map<ResourceRef, Message> normalize() {
    List<Step> creations =
        manifest.declarations().values().stream()
            .filter(Declaration::valid)
            .map(each -> new ResourceChange(each.ref(), null, each.spec()).step())
            .toList();
    Map<ResourceRef, Message> desired = new HashMap<>();
    RemoteValidator.validate(invocation.admin(), creations, /* fieldsOnly= */ true)
        .forEach((step, result) -> {
          Declaration declaration = Objects.requireNonNull(manifest.declarations().get(step.ref()));
          if (!result.getReason().isEmpty()) {
            report(declaration, result.getField(), declaration.translate(result.getDetail()));
          } else if (step.ref().dependency(step.request()).stream()
              .allMatch(needed -> isUndeclared(needed) || desired.containsKey(needed))) {
            desired.put(
                step.ref(),
                (Message) result.getNormalized().getAllFields().values().iterator().next());
          }
        });
    return desired;
  }

  private void compare(Declaration declaration, Message desired) {
    ResourceRef ref = declaration.ref();
    Message current = live.read(ref);
    boolean isMarked =
        marksEverything || (ref.kind() != ResourceKind.KEY && ref.kind() != ResourceKind.POLICY);
    String own = isMarked ? manifest.manager() : "";
    if (current == null) {
      create(ref, Specs.withManager(desired, own));
      return;
    }
    int problemsBefore = problems.count();
    boolean differs = !ref.kind().differences(current, desired).isEmpty();
    boolean takesOver =
        invocation.has("--adopt")
            || (differs && live.isDefaultPolicy(ref))
            || (differs
                && invocation.texts("--revive").stream()
                    .map(ResourceRef::grant)
                    .anyMatch(ref::equals)
                && Specs.manager(current).isEmpty());
    String manager = takesOver ? own : Specs.manager(current);
    if (ref.kind() == ResourceKind.KEY) {
      checkKeyState(declaration);
    }
    if (live.isBuiltIn(ref)) {
      report(declaration, "", "this role is built in; choose another name");
    } else if (differs && !manager.isEmpty() && !manager.equals(manifest.manager())) {
      report(declaration, "", "it is managed by " + manager + "; pass --adopt to take it over");
    } else if (ref.kind() == ResourceKind.KEY) {
      checkKeyFields(declaration, current, desired);
      if (isMarked && manager.isEmpty() && problems.count() == problemsBefore) {
        checkUnmanagedKey(declaration, (CreateKeyRequest) current, (CreateKeyRequest) desired);
      }
    }
    Message after = Specs.withManager(desired, manager);
    boolean adopted = !Specs.manager(after).equals(Specs.manager(current));
    if ((differs || adopted) && problems.count() == problemsBefore) {
      changes.put(ref, new ResourceChange(ref, current, after));
    }
  }

  /** A grant that has expired would be refused, and must not hold up the other changes. */
  private void create(ResourceRef ref, Message spec) {
    if (spec instanceof CreateGrantRequest grant
        && grant.getConditions().hasExpireTime()
        && !Times.instant(grant.getConditions().getExpireTime()).isAfter(now)) {
      invocation.message("warning: " + ref + " has expired, so it is not created");
    } else {
      changes.put(ref, new ResourceChange(ref, null, spec));
    }
  }

  /** It may belong to another team, whose manifest created it before keys had managers. */
  private void checkUnmanagedKey(
      Declaration declaration, CreateKeyRequest current, CreateKeyRequest desired) {
    if ((desired.getExportable() && !current.getExportable())
        || (desired.getDeletable() && !current.getDeletable())
        || (current.getMirrored() && !desired.getMirrored())) {
      report(
          declaration,
          "",
          "it has no manager, and would lose a protection; pass --adopt if it is yours");
    }
  }

  private void checkKeyState(Declaration declaration) {
    Key key = live.key(declaration.ref());
    if (key.getState() == KeyState.KEY_STATE_DESTROYED) {
      report(declaration, "", "it was destroyed, and names are never reused; remove or rename it");
    } else if (key.hasScheduledDestructionTime() || key.getState() != KeyState.KEY_STATE_ACTIVE) {
      String state =
          key.hasScheduledDestructionTime()
              ? "scheduled for destruction"
              : MessageFieldParser.shortName(key.getState().getValueDescriptor());
      invocation.message(
          "warning: " + declaration.ref() + " is " + state + "; apply does not change that");
    }
  }

  private void checkKeyFields(Declaration declaration, Message current, Message desired) {
    for (ManifestField field : ResourceKind.KEY.differences(current, desired)) {
      String change =
          field.name() + " from " + field.describe(current) + " to " + field.describe(desired);
      if (IMMUTABLE.contains(field.name())) {
        report(
            declaration, field.path(), "cannot change " + change + "; declare a new key instead");
      } else if (PROTECTIONS.contains(field.name()) && !isExplicit(declaration, field)) {
        report(declaration, "", "the default would change " + change + "; set it explicitly");
      }
    }
  }

  /** A period that is written out also says that the key is to have an end. */
  private static boolean isExplicit(Declaration declaration, ManifestField field) {
    return declaration.fields().keySet().stream()
        .anyMatch(given ->
            given.equals(field)
                || (field.name().equals("withoutEnd") && given.name().equals("processFor")));
  }

  private void prune() {
    if (!live.readAccessIfAllowed()) {
      invocation.message("warning: grants and roles are not pruned, because you lack list-grants");
    }
    for (String namespace : live.namespaces()) {
      try {
        live.readAliases(namespace);
      } catch (QuorumkeepException.PermissionDenied e) {
        invocation.message(
            "warning: aliases in " + namespace + " are not pruned, because you lack read-aliases");
      }
    }
    List<ResourceRef> managed = managed().filter(ref -> !isTemporary(ref)).toList();
    List<ResourceRef> pruned = managed.stream().filter(this::isUndeclared).toList();
    long limit =
        invocation
            .text("--max-prune")
            .map(text -> MessageFieldParser.number(text, Integer.MAX_VALUE))
            .orElse(managed.size() / 2L);
    if (pruned.size() > limit) {
      problems.add(
          Plan.CLUSTER,
          String.format(
              Locale.ROOT,
              "--prune would remove %1$d of the %2$d resources managed by %3$s, such as %4$s; if"
                  + " these are the right files, pass --max-prune %1$d",
              pruned.size(),
              managed.size(),
              manifest.manager(),
              pruned.get(0)));
    }
    pruned.forEach(this::remove);
  }

  private Stream<ResourceRef> managed() {
    return live.specs().entrySet().stream()
        .filter(entry ->
            entry.getKey().kind() != ResourceKind.KEY
                && entry.getKey().kind() != ResourceKind.POLICY)
        .filter(entry -> Specs.manager(entry.getValue()).equals(manifest.manager()))
        .map(Map.Entry::getKey);
  }

  /** Whether an interrupted run left it behind. */
  private static boolean isTemporary(ResourceRef ref) {
    return ref.kind() == ResourceKind.GRANT && ref.id().startsWith(AccessRollout.TEMPORARY_PREFIX);
  }

  private boolean isUndeclared(ResourceRef ref) {
    return !manifest.declarations().containsKey(ref);
  }

  private void remove(ResourceRef ref) {
    changes.put(ref, new ResourceChange(ref, live.specs().get(ref), null));
  }

  private void report(Declaration declaration, String path, String message) {
    problems.add(declaration.locate(path), declaration.ref() + ": " + message);
  }
}
