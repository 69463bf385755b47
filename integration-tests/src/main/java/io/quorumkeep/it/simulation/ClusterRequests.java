// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.api.operations.OperationRegistry;
import io.quorumkeep.node.domain.audit.AuditRecord;
import io.quorumkeep.v1.AcceptCustodyRequest;
import io.quorumkeep.v1.AddMemberRequest;
import io.quorumkeep.v1.DrillOutcome;
import io.quorumkeep.v1.EndCustodyRequest;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.RecordDrillRequest;
import io.quorumkeep.v1.RecordRootKeyRequest;
import io.quorumkeep.v1.RemoveMemberRequest;
import io.quorumkeep.v1.RotateRootKeysRequest;
import io.quorumkeep.v1.RotateRootKeysResponse;
import io.quorumkeep.v1.SignReportRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates requests about the cluster itself: members, feature level, root keys and evidence. */
record ClusterRequests(RequestFactory calls, SimEnvironment world, SeededRandom random) {
  private static final String DIGEST = "0".repeat(64);

  /** The log decides these, but no node joins or leaves: Raft's members are fixed here. */
  SimRequest changeMembers() {
    String name = "n" + random.between(1, world.plan().nodes() + 3);
    String replaced = random.chance(300) ? "n" + random.between(1, world.plan().nodes() + 1) : "";
    return calls.call(
        SimOperation.CHANGE_MEMBERS,
        random.chance(500)
            ? RemoveMemberRequest.newBuilder().setName(name)
            : AddMemberRequest.newBuilder()
                .setName(name)
                .setListener(random.chance(300))
                .setReplaces(replaced));
  }

  SimRequest raiseLevel() {
    int level = random.between(calls.level(), OperationRegistry.all().highestLevel() + 1);
    return calls.call(
        SimOperation.RAISE_LEVEL, RaiseFeatureLevelRequest.newBuilder().setLevel(level));
  }

  /** Each node that the response names must have replaced its root key since the request. */
  SimRequest rotateRootKeys() {
    Map<String, Integer> before = rootKeys();
    return calls
        .call(SimOperation.ROTATE_ROOT_KEYS, RotateRootKeysRequest.newBuilder())
        .expecting(
            Expectation.of(
                RotateRootKeysResponse.class,
                response ->
                    response.getRotatedNodesList().stream()
                        .allMatch(node ->
                            rootKeys().getOrDefault(node, 0) > before.getOrDefault(node, 0))));
  }

  private Map<String, Integer> rootKeys() {
    Map<String, Integer> counts = new TreeMap<>();
    world
        .log()
        .nodes()
        .forEach(node -> counts.put(node.id().value(), node.epochStore().rootKeys()));
    return counts;
  }

  SimRequest testify() {
    List<AuditRecord> kept = world.truth().state().keptRecords(0, Integer.MAX_VALUE);
    return calls.call(
        SimOperation.TESTIFY,
        switch (random.below(7)) {
          case 0 ->
              SignReportRequest.newBuilder().setContentSha256(DIGEST).setCitationsSha256(DIGEST);
          case 1 ->
              RecordDrillRequest.newBuilder()
                  .setExercise("restore")
                  .setOutcome(DrillOutcome.DRILL_OUTCOME_PASSED);
          case 2 -> RecordRootKeyRequest.newBuilder();
          case 3, 4 ->
              EndCustodyRequest.newBuilder()
                  .setAcceptance(kept.isEmpty() ? 1 : random.pick(kept).sequence());
          default ->
              AcceptCustodyRequest.newBuilder()
                  .setPerson("custodian")
                  .setCustody("share 1")
                  .setDuties("keeps it");
        });
  }
}
