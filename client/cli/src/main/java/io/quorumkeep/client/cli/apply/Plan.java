// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.apply;

import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.manifest.Declaration;
import io.quorumkeep.client.cli.manifest.Location;
import io.quorumkeep.client.cli.manifest.Manifest;
import io.quorumkeep.client.cli.manifest.ResourceRef;
import io.quorumkeep.v1.ChangeValidation;
import io.quorumkeep.v1.RevokeGrantRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes that would make a cluster match a manifest.
 *
 * @param signsPrunes whether the cluster tells a prune from a revocation by a person
 */
record Plan(Manifest manifest, LiveState live, List<ResourceChange> changes, boolean signsPrunes) {
  /** The location of problems with resources that are in no file. */
  static final Location CLUSTER = new Location("(cluster)", 0);

  /** Access comes first, so that a new key is not exposed to the grants that are being removed. */
  List<Step> steps() {
    return Stream.concat(
            accessSteps().stream(),
            changes.stream()
                .filter(change -> !AccessRollout.handles(change.ref()))
                .map(change -> withEtag(change.step())))
        .toList();
  }

  List<Step> accessSteps() {
    return new AccessRollout(live.specs(), changes)
        .steps(manifest.manager()).stream()
            .map(step ->
                signsPrunes && step.request() instanceof RevokeGrantRequest
                    ? step.with("managed_by", manifest.manager())
                    : step)
            .toList();
  }

  Map<Step, ChangeValidation> validate(QuorumkeepAdmin admin) {
    return RemoteValidator.validate(admin, steps(), /* fieldsOnly= */ false);
  }

  /** Leaves out these resources, and the access changes that are not safe without them. */
  Plan without(Set<ResourceRef> postponed) {
    Set<ResourceRef> all = new AccessRollout(live.specs(), changes).withDependents(postponed);
    return new Plan(
        manifest,
        live,
        changes.stream().filter(change -> !all.contains(change.ref())).toList(),
        signsPrunes);
  }

  long unchanged() {
    return manifest.declarations().size()
        - changes.stream().filter(change -> change.after() != null).count();
  }

  Location locate(ResourceRef ref) {
    Declaration declaration = manifest.declarations().get(ref);
    return declaration == null ? CLUSTER : declaration.location();
  }

  private Step withEtag(Step step) {
    if (!(step.request() instanceof UpdateKeyRequest update)) {
      return step;
    }
    UpdateKeyRequest.Builder request = update.toBuilder();
    request.getKeyBuilder().setEtag(live.key(step.ref()).getEtag());
    return new Step(step.change(), request.build());
  }
}
