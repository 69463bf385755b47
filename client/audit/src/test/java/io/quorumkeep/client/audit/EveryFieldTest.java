// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.AuditDetail;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.Decision;
import io.quorumkeep.v1.Permission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No field of a record can be changed in its JSON without the verifier's notice. */
class EveryFieldTest {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final List<String> RESOURCES =
      List.of("namespaces/pay/keys/card-ü", "namespaces/pay", "grants/one", "cluster");

  @Test
  @Tag("slow")
  void givenRecordsOfEveryKind_whenAnyOneFieldIsChanged_thenItIsFoundAtItsRecord() {
    List<String> lines = lines(everyKind());
    assertThat(AuditTrails.firstBreak(lines)).isEmpty();

    int changes = 0;
    for (int i = 1; i < lines.size(); i++) {
      ObjectNode record = AuditTrails.read(lines.get(i));
      for (Change change : changes(record)) {
        change.make().run();
        List<String> changed = List.of(lines.get(i - 1), AuditTrails.write(record));
        change.undo().run();

        assertThat(AuditTrails.firstBreak(changed))
            .as("%s of %s", change.what(), lines.get(i))
            .isPresent();
        changes++;
      }
      assertThat(AuditTrails.write(record)).isEqualTo(lines.get(i));
    }
    assertThat(changes).isGreaterThan(lines.size() * 60);
  }

  @Test
  void givenAnotherClusterInEveryRecord_whenTheBootstrapIsThere_thenItIsFound() {
    List<String> renamed =
        lines(everyKind()).stream()
            .map(line -> line.replace(AuditTrails.CLUSTER + "/audit", "other/audit"))
            .map(line -> line.replace("_uid\":\"" + AuditTrails.CLUSTER, "_uid\":\"other"))
            .map(line -> line.replace("_name\":\"" + AuditTrails.CLUSTER, "_name\":\"other"))
            .toList();

    assertThat(AuditTrails.firstBreak(renamed).orElseThrow())
        .isEqualTo(new ChainBreak(1, "it names a cluster other than the one it bootstrapped"));
  }

  @Test
  void givenTheSameRecordWrittenByAnotherTool_whenVerified_thenItIsTheSame() {
    List<String> lines =
        lines(everyKind()).stream()
            .map(line -> AuditTrails.read(line).toPrettyString().replace("ü", "\\u00fc"))
            .toList();

    assertThat(AuditTrails.firstBreak(lines)).isEmpty();
  }

  private static List<String> lines(List<AuditRecord> records) {
    List<ClaimedRecord> chained = AuditTrails.chain(records);
    return chained.stream().map(record -> AuditTrails.write(AuditTrails.json(record))).toList();
  }

  /** Every operation with every decision, beginning with the bootstrap. */
  private static List<AuditRecord> everyKind() {
    List<AuditRecord> records = new ArrayList<>();
    records.add(
        record(
            1,
            "BOOTSTRAP",
            Decision.DECISION_ALLOWED,
            List.of(AuditTrails.detail("cluster_id", AuditTrails.CLUSTER))));
    for (Permission permission : Permission.values()) {
      for (Decision decision :
          List.of(
              Decision.DECISION_ALLOWED, Decision.DECISION_DENIED, Decision.DECISION_REJECTED)) {
        int sequence = records.size() + 1;
        records.add(
            record(
                sequence,
                permission.name().replace("PERMISSION_", ""),
                decision,
                List.of(
                    AuditTrails.detail("algorithm", "AES_256"), AuditTrails.detail("label", ""))));
      }
    }
    return records;
  }

  private static AuditRecord record(
      int sequence, String operation, Decision decision, List<AuditDetail> details) {
    return AuditRecord.newBuilder()
        .setSequence(sequence)
        .setTime(Times.timestamp(Instant.ofEpochMilli(1_772_366_400_000L + sequence)))
        .setRaftTerm(2)
        .setRaftIndex(100 + sequence)
        .setNode("node-1")
        .setPrincipal("spiffe://example.org/app/payments")
        .setSource(sequence % 5 == 0 ? "" : "127.0.0.1:50000")
        .setOperation(operation)
        .setResource(RESOURCES.get(sequence % RESOURCES.size()))
        .setVersion(sequence % 3)
        .setRequestId(new UUID(0x0123_4567_89ab_4cdeL, sequence).toString())
        .setDecision(decision)
        .setReason(decision == Decision.DECISION_ALLOWED ? "" : "PERMISSION_DENIED")
        .addAllDetails(details)
        .build();
  }

  /** Each value changed a little, and each object with one more. */
  private static List<Change> changes(ObjectNode record) {
    List<Change> changes = new ArrayList<>();
    collect(record, "", changes);
    return changes;
  }

  private static void collect(JsonNode node, String path, List<Change> changes) {
    if (node instanceof ObjectNode object) {
      changes.add(
          new Change(path + " with one more", () -> object.put("x", 1), () -> object.remove("x")));
      for (Iterator<String> names = object.deepCopy().fieldNames(); names.hasNext(); ) {
        String name = names.next();
        each(object.get(name), path + "/" + name, value -> object.set(name, value), changes);
      }
    } else if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        int at = i;
        each(array.get(i), path + "/" + i, value -> array.set(at, value), changes);
      }
    }
  }

  private static void each(
      JsonNode value, String path, Consumer<JsonNode> place, List<Change> changes) {
    List<JsonNode> others = new ArrayList<>();
    if (value.isNumber()) {
      others.add(JSON.numberNode(value.longValue() + 1));
      others.add(JSON.numberNode((double) value.longValue()));
    } else if (value.isTextual()) {
      String text = value.textValue();
      others.add(TextNode.valueOf(text.isEmpty() ? "0" : flipLast(text)));
    }
    for (JsonNode other : others) {
      changes.add(
          new Change(path + " as " + other, () -> place.accept(other), () -> place.accept(value)));
    }
    collect(value, path, changes);
  }

  private static String flipLast(String text) {
    int last = text.length() - 1;
    return text.substring(0, last) + (text.charAt(last) == '1' ? '2' : '1');
  }

  private record Change(String what, Runnable make, Runnable undo) {}
}
