// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.it.storm.Call.Outcome;
import io.quorumkeep.it.storm.Call.Result;
import io.quorumkeep.it.storm.Evidence.Entry;
import io.quorumkeep.it.storm.Violation.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants one bug at a time in a correct run. Exactly the expected checks must find it. */
class CheckerTest {
  private static final String KEY = "namespaces/storm/keys/key-0";
  private static final String FORBIDS = "KEY_STATE_FORBIDS";

  private final List<Call> history = new ArrayList<>();
  private final List<Entry> trail = new ArrayList<>();
  private final List<Entry> topic = new ArrayList<>();
  private final Map<String, KeyModel> keys = new HashMap<>();
  private final Map<String, String> material = new HashMap<>();
  private final Map<String, String> digests = new HashMap<>(Map.of("a", "1", "b", "1", "c", "1"));
  private long now;

  /** Uses every operation, and leaves {@link #KEY} active and granted at version 2. */
  @BeforeEach
  void runCorrectly() {
    change(Operation.CREATE_KEY, "other");
    change(Operation.REVOKE_KEY, "other");
    Stream.of(
            Operation.CREATE_KEY,
            Operation.ROTATE_KEY,
            Operation.CREATE_GRANT,
            Operation.REVOKE_GRANT,
            Operation.CREATE_GRANT,
            Operation.SUSPEND_KEY)
        .forEach(operation -> change(operation, KEY));
    record(call(Operation.RETRIEVE_KEY, KEY, Result.error(Outcome.REFUSED, FORBIDS)), FORBIDS);
    change(Operation.REACTIVATE_KEY, KEY);
    record(release(Operation.ENCRYPT, 2, ""), "");
    record(release(Operation.DECRYPT, 1, KEY), "");
    record(retrieval(), "");
  }

  @Test
  void givenCorrectRun_whenChecked_thenItPasses() {
    assertFound();
  }

  @Test
  void givenTimedOutChange_whenItTakesEffectMuchLater_thenItPasses() {
    Call late = call(Operation.REACTIVATE_KEY, KEY, Result.error(Outcome.UNKNOWN, "TIMEOUT"));
    change(Operation.SUSPEND_KEY, KEY);
    apply(late);
    record(retrieval(), "");
    assertFound();
  }

  @Test
  void givenRetriedUse_whenBothAttemptsAreRecorded_thenItPasses() {
    Call retried = retrieval();
    record(retried, "");
    record(retried, "");
    assertFound();
  }

  @Test
  void givenReleaseThatOverlapsRevocation_whenItIsOrderedFirst_thenItPasses() {
    Call slow = new Call("slow", Operation.REVOKE_KEY, KEY, now++, now + 100, Result.changed(2));
    history.add(slow);
    record(retrieval(), "");
    apply(slow);
    assertFound();
  }

  @Test
  void givenAcknowledgedChange_whenTheLogLosesIt_thenItIsFound() {
    call(Operation.ROTATE_KEY, KEY, Result.changed(3));
    assertFound(Check.DURABILITY, Check.LINEARIZABILITY);
  }

  @Test
  void givenRecordedChange_whenTheStoreLosesIt_thenItIsFound() {
    record(call(Operation.REVOKE_GRANT, KEY, Result.changed(0)), "");
    assertFound(Check.DURABILITY);
  }

  @Test
  void givenOldVersion_whenItsMaterialIsLost_thenItIsFound() {
    material.remove(KEY + "/versions/1");
    assertFound(Check.DURABILITY);
  }

  @ParameterizedTest
  @EnumSource(names = {"SUSPEND_KEY", "REVOKE_KEY", "REVOKE_GRANT"})
  void givenRevocation_whenAllReplicasIgnoreIt_thenItIsFound(Operation revocation) {
    change(revocation, KEY);
    record(retrieval(), "");
    assertFound(Check.REVOCATION, Check.LINEARIZABILITY);
  }

  @Test
  void givenDivergedReplica_whenItReleasesWhatTheTrailRefuses_thenItIsFound() {
    change(Operation.SUSPEND_KEY, KEY);
    record(retrieval(), FORBIDS);
    assertFound(Check.REVOCATION, Check.LINEARIZABILITY, Check.TOPIC);
  }

  @Test
  void givenRotation_whenStaleVersionIsServed_thenItIsFound() {
    record(release(Operation.RETRIEVE_KEY, 1, "material 1"), "");
    assertFound(Check.LINEARIZABILITY);
  }

  @Test
  void givenCallsOnTwoKeys_whenTheTrailReversesRealTime_thenItIsFound() {
    Call first = call(Operation.CREATE_KEY, "third", Result.changed(1));
    record(retrieval(), "");
    apply(first);
    assertFound(Check.LINEARIZABILITY);
  }

  @Test
  void givenRetriedChange_whenItTakesEffectTwice_thenItIsFound() {
    Call rotation = call(Operation.ROTATE_KEY, KEY, Result.error(Outcome.UNKNOWN, "TIMEOUT"));
    apply(rotation);
    apply(rotation);
    assertFound(Check.LINEARIZABILITY);
  }

  @Test
  void givenDefiniteError_whenTheChangeTakesEffect_thenItIsFound() {
    apply(call(Operation.ROTATE_KEY, KEY, Result.error(Outcome.FAILED, "NO_LEADER")));
    assertFound(Check.LINEARIZABILITY);
  }

  @Test
  void givenActiveKey_whenItIsRefused_thenItIsFound() {
    record(call(Operation.RETRIEVE_KEY, KEY, Result.error(Outcome.REFUSED, FORBIDS)), FORBIDS);
    assertFound(Check.LINEARIZABILITY);
  }

  @ParameterizedTest
  @EnumSource(names = {"RETRIEVE_KEY", "DECRYPT"})
  void givenUse_whenItReturnsWrongBytes_thenItIsFound(Operation use) {
    record(release(use, 2, "garbage"), "");
    assertFound(Check.MATERIAL);
  }

  @Test
  void givenRelease_whenItHasNoRecord_thenItIsFound() {
    retrieval();
    assertFound(Check.LINEARIZABILITY, Check.TOPIC);
  }

  @Test
  void givenRelease_whenItIsPublishedTwice_thenItIsFound() {
    topic.add(topic.get(topic.size() - 1));
    assertFound(Check.TOPIC);
  }

  @Test
  void givenRecord_whenThePublisherSkipsIt_thenItIsFound() {
    topic.remove(1);
    assertFound(Check.TOPIC);
  }

  @Test
  void givenReplicas_whenOneDiffers_thenItIsFound() {
    digests.put("b", "2");
    assertFound(Check.REPLICAS);
  }

  @Test
  void givenRunThatDidNothing_whenChecked_thenItFails() {
    history.clear();
    digests.clear();
    assertFound(Check.PROGRESS, Check.REPLICAS);
  }

  private void assertFound(Check... expected) {
    List<Violation> found =
        Checker.check(history, new Evidence(trail, topic, keys, material, digests));
    assertThat(found.stream().map(Violation::check).distinct())
        .as("%s", found)
        .containsExactlyInAnyOrder(expected);
  }

  private Call retrieval() {
    return release(Operation.RETRIEVE_KEY, 2, "material 2");
  }

  private Call release(Operation use, int version, String value) {
    return call(use, KEY, Result.released(version, trail.size() + 1L, value));
  }

  private void change(Operation operation, String key) {
    apply(call(operation, key, Result.changed(0)));
  }

  private Call call(Operation operation, String key, Result result) {
    Call call = new Call("request-" + now, operation, key, now++, now++, result);
    history.add(call);
    return call;
  }

  private void apply(Call call) {
    KeyModel after = keys.getOrDefault(call.key(), KeyModel.ABSENT).after(call.operation());
    keys.put(call.key(), after);
    material.put(call.key() + "/versions/" + after.version(), "material " + after.version());
    record(call, "");
  }

  private void record(Call call, String reason) {
    Entry entry =
        new Entry(
            trail.size() + 1L,
            call.requestId(),
            call.operation().name(),
            call.key(),
            call.result().version(),
            reason,
            0);
    trail.add(entry);
    topic.add(entry);
  }
}
