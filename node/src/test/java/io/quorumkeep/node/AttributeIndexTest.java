// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.state.commit.RequestSubmitter;
import io.quorumkeep.node.state.machine.EventReplay;
import io.quorumkeep.node.state.store.KeyIndex;
import io.quorumkeep.testing.Sweep;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.CancelDestructionRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.FindVersionsRequest;
import io.quorumkeep.v1.FindVersionsResponse;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.RaiseFeatureLevelRequest;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.SetAttributesRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The index gives what reading all keys would give. */
class AttributeIndexTest {
  private static final String PARENT = "namespaces/db";
  private static final int KEYS = 8;

  private SingleNode node = SingleNode.standingAt(Instant.parse("2030-01-01T00:00:00Z"));

  @AfterEach
  void stop() {
    var unused = EventReplay.check(node.store());
    node.close();
  }

  private Message ask(Message.Builder request) {
    return node.ask(SingleNode.ADMIN, request.build());
  }

  private static Attribute attribute(String name, String value) {
    return Attribute.newBuilder().setName(name).setValue(value).build();
  }

  private static CreateKeyRequest.Builder create(String id) {
    return CreateKeyRequest.newBuilder()
        .setParent(PARENT)
        .setKeyId(id)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_128);
  }

  private List<String> listed(String filter, String order) {
    ListKeysRequest.Builder request =
        ListKeysRequest.newBuilder()
            .setParent(PARENT)
            .setFilter(filter)
            .setOrderBy(order)
            .setPageSize(2);
    List<String> names = new ArrayList<>();
    for (int pages = 0;
        pages == 0 || (pages < 1_000 && !request.getPageToken().isEmpty());
        pages++) {
      ListKeysResponse page = (ListKeysResponse) ask(request);
      page.getKeysList().forEach(key -> names.add(key.getName()));
      request.setPageToken(page.getNextPageToken());
    }
    return names;
  }

  private List<KeyVersion> found(Attribute wanted) {
    FindVersionsRequest.Builder request =
        FindVersionsRequest.newBuilder().setParent(PARENT).addAttributes(wanted).setPageSize(2);
    List<KeyVersion> versions = new ArrayList<>();
    for (int pages = 0;
        pages == 0 || (pages < 1_000 && !request.getPageToken().isEmpty());
        pages++) {
      FindVersionsResponse page = (FindVersionsResponse) ask(request);
      page.getVersionsList().forEach(each -> versions.add(each.getVersion()));
      request.setPageToken(page.getNextPageToken());
    }
    return versions;
  }

  private List<GetKeyResponse> allVersions() {
    List<GetKeyResponse> all = new ArrayList<>();
    for (String key : listed("", "")) {
      int count =
          ((GetKeyResponse) ask(GetKeyRequest.newBuilder().setName(key)))
              .getKey()
              .getCurrentVersion();
      for (int number = 1; number <= count; number++) {
        all.add(
            (GetKeyResponse) ask(GetKeyRequest.newBuilder().setName(key + "/versions/" + number)));
      }
    }
    return all;
  }

  @Sweep(4)
  @Tag("slow")
  void givenRandomChanges_whenSearched_thenTheIndexAgreesWithTheKeysAndNamesAreUnique(long seed) {
    Random random = new Random(seed);
    int matches = 0;
    for (int round = 0; round < 6; round++) {
      // Those that are sent together can be in one entry.
      for (int i = 0; i < 6; i++) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int j = 0; j < 5; j++) {
          sent.add(send(anyChange(random)));
        }
        sent.forEach(CompletableFuture::join);
        node.pass(Duration.ofHours(random.nextInt(2) * 20L));
      }
      List<GetKeyResponse> all = allVersions();
      for (int value = 0; value < 4; value++) {
        matches += check(all, attribute("Name", "n" + value), "seed " + seed);
        matches += check(all, attribute("x-group", "g" + value), "seed " + seed);
        String team = "t" + value;
        assertThat(listed("labels.team = \"" + team + "\"", ""))
            .isEqualTo(
                keysOf(
                    all.stream().filter(each -> each.getKey().getLabelsMap().containsValue(team))));
      }
    }
    assertThat(matches).as("seed " + seed).isGreaterThan(10);
  }

  /** A change that the rules refuse is as good as any. */
  private CompletableFuture<?> send(Message.Builder change) {
    RequestSubmitter.Request request =
        new RequestSubmitter.Request(
            new Origin(SingleNode.ADMIN, SingleNode.NODE),
            node.gateway().newRequestId(),
            0,
            Duration.ofMinutes(1));
    return node.client().ask(request, change.build());
  }

  private int check(List<GetKeyResponse> all, Attribute wanted, String seed) {
    List<GetKeyResponse> having =
        all.stream()
            .filter(each -> each.getVersion().getAttributesList().contains(wanted))
            .toList();
    List<GetKeyResponse> live =
        having.stream()
            .filter(each -> each.getVersion().getState() != KeyState.KEY_STATE_DESTROYED)
            .toList();
    boolean isName = wanted.getName().equals("Name");
    List<KeyVersion> found = found(wanted);
    String filter = "attributes." + wanted.getName() + " = \"" + wanted.getValue() + "\"";
    List<String> backwards = listed(filter, "name desc");
    Collections.reverse(backwards);

    assertThat(having.size()).as(seed).isLessThanOrEqualTo(isName ? 1 : all.size());
    assertThat(found)
        .as(seed)
        .isSortedAccordingTo(Comparator.comparingLong(each -> -each.getCreateTime().getSeconds()))
        .map(KeyVersion::getName)
        .containsExactlyInAnyOrderElementsOf(
            live.stream().map(each -> each.getVersion().getName()).toList());
    assertThat(listed(filter, ""))
        .as(seed)
        .isEqualTo(keysOf((isName ? having : live).stream()))
        .isEqualTo(backwards);
    return found.size();
  }

  private static List<String> keysOf(Stream<GetKeyResponse> versions) {
    return versions.map(each -> each.getKey().getName()).distinct().toList();
  }

  private static Message.Builder anyChange(Random random) {
    String id = "k" + random.nextInt(KEYS);
    String key = PARENT + "/keys/" + id;
    String version = key + "/versions/" + (1 + random.nextInt(2));
    String either = random.nextInt(4) == 0 ? key : version;
    String team = "t" + random.nextInt(4);
    List<Attribute> attributes =
        Stream.of(
                attribute("Name", "n" + random.nextInt(4)),
                attribute("x-group", "g" + random.nextInt(4)))
            .filter(unused -> random.nextInt(3) > 0)
            .toList();
    return switch (random.nextInt(9)) {
      case 0, 1 -> create(id).putLabels("team", team).addAllAttributes(attributes);
      case 2, 3 -> RotateKeyRequest.newBuilder().setName(key).addAllAttributes(attributes);
      case 4, 5 -> SetAttributesRequest.newBuilder().setName(version).addAllAttributes(attributes);
      case 6 ->
          ScheduleDestructionRequest.newBuilder()
              .setName(either)
              .setAfter(com.google.protobuf.Duration.newBuilder().setSeconds(7 * 86_400));
      case 7 -> CancelDestructionRequest.newBuilder().setName(either);
      default ->
          UpdateKeyRequest.newBuilder()
              .setKey(Key.newBuilder().setName(key).putLabels("team", team))
              .setUpdateMask(FieldMask.newBuilder().addPaths("labels"));
    };
  }

  @Test
  void givenStaleEtagOrDestroyedVersionOrTooMuch_whenAttributesAreSet_thenItIsRefused() {
    SetAttributesRequest.Builder set =
        SetAttributesRequest.newBuilder().setName(PARENT + "/keys/k/versions/1");
    ask(create("k"));

    assertThatThrownBy(() -> ask(set.clone().setEtag("7"))).hasMessageContaining("etag");
    assertThatThrownBy(() -> ask(set.clone().addAttributes(attribute("x-a", "a".repeat(8_192)))))
        .hasMessageContaining("8 KiB");
    ask(ScheduleDestructionRequest.newBuilder().setName(PARENT + "/keys/k"));
    node.pass(Duration.ofDays(31));
    assertThatThrownBy(() -> ask(set)).hasMessageContaining("DESTROYED");
  }

  @Test
  @Tag("slow")
  void givenKeysThatAreOlderThanTheIndex_whenTheLevelIsRaised_thenFiltersAreRightAllAlong() {
    node.close();
    node = SingleNode.startAt(14);
    IntStream.range(0, 1_300)
        .mapToObj(i -> send(create("k" + i).putLabels("team", i % 650 == 9 ? "rare" : "usual")))
        .toList()
        .forEach(CompletableFuture::join);
    assertThatThrownBy(() -> listed("attributes.Name = \"n\"", ""))
        .hasMessageContaining("level 15");

    node.support(15);
    ask(RaiseFeatureLevelRequest.newBuilder().setLevel(15));

    assertThat(KeyIndex.isComplete(node.store())).isFalse();
    for (int i = 0; i < 3; i++) {
      assertThat(listed("labels.team = \"rare\"", ""))
          .containsExactly(PARENT + "/keys/k659", PARENT + "/keys/k9");
    }
    assertThat(KeyIndex.isComplete(node.store())).isTrue();
  }
}
