// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.Label;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.DecryptRequest;
import io.quorumkeep.v1.EncryptRequest;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import io.quorumkeep.v1.RetrieveKeyRequest;
import io.quorumkeep.v1.SetAliasRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Capitals in names, and the tags and descriptions of AWS. */
class ExtendedNamesTest {
  private static final String PARENT = "namespaces/pay";
  private static final String CARD = PARENT + "/keys/Card";

  /** A letter that takes two chars, and four bytes. */
  private static final String WIDE = "\ud840\udc00";

  @Test
  void givenTheLevelBefore_whenAnyIsAsked_thenNothingReachesTheLog() {
    byte[] header = Ciphertext.header(new KeyVersionName(KeyName.parse(CARD), 1), 1);
    List<Message> requests =
        List.of(
            create("Card").build(),
            create("a").setParent("namespaces/a~b").build(),
            create("a").putLabels("Name", "x").build(),
            create("a").putLabels("name", "x".repeat(129)).build(),
            create("a").setDescription("two\nlines").build(),
            GetKeyRequest.newBuilder().setName(CARD).build(),
            RetrieveKeyRequest.newBuilder().setName(CARD).build(),
            EncryptRequest.newBuilder().setName(CARD).build(),
            DecryptRequest.newBuilder()
                .setCiphertext(ByteString.copyFrom(Arrays.copyOf(header, 80)))
                .build(),
            SetAliasRequest.newBuilder().setParent(PARENT).setAliasId("a").setKeyId("Card").build(),
            CreateGrantRequest.newBuilder().setResource(CARD + "*").build(),
            list("labels.Name:*").build(),
            list("labels.\"name\":*").build(),
            list("name = Card").build());
    try (SingleNode node = SingleNode.startAt(Feature.EXTENDED_NAMES.level() - 1)) {
      long before = node.auditSequence();

      for (Message request : requests) {
        assertThatThrownBy(() -> ask(node, request, response -> true), "%s", request)
            .hasMessageContaining("needs feature level 14");
      }

      assertThat(node.auditSequence()).isEqualTo(before);
    }
  }

  @Test
  @Tag("slow")
  void givenKeysAtEveryLimit_whenListed_thenTheyAreWholeAndNoneIsLeftOut() {
    CreateKeyRequest.Builder request = create("").setDescription("a\r\n\t" + WIDE.repeat(8_188));
    for (int i = 1; i < Label.MAX_COUNT; i++) {
      request.putLabels((10 + i) + WIDE.repeat(126), WIDE.repeat(256));
    }
    request.putLabels("Cost Center=a", "42");
    try (SingleNode node = SingleNode.start()) {
      for (int i = 0; i < 45; i++) {
        ask(node, request.setKeyId("Card" + i).build(), response -> true);
      }

      List<Key> keys = new ArrayList<>();
      ListKeysRequest.Builder list = list("labels.\"Cost Center=a\" = 42 AND name = \"C*\"");
      do {
        ListKeysResponse page = ask(node, list.build(), (ListKeysResponse found) -> found);
        keys.addAll(page.getKeysList());
        list.setPageToken(page.getNextPageToken());
      } while (!list.getPageToken().isEmpty());

      assertThat(keys.stream().map(Key::getName).distinct()).hasSize(45);
      assertThat(keys.get(44).getLabelsMap()).isEqualTo(request.getLabelsMap());
      assertThat(keys.get(44).getDescription()).isEqualTo(request.getDescription());
      ListAuditRecordsRequest records =
          ListAuditRecordsRequest.newBuilder().setResource(CARD + "0").build();
      assertThat(
              ask(node, records, ListAuditRecordsResponse::getRecordsList).get(0).getDetailsList())
          .anyMatch(detail -> detail.getValue().equals(request.getDescription()));
    }
  }

  private static CreateKeyRequest.Builder create(String id) {
    return CreateKeyRequest.newBuilder()
        .setParent(PARENT)
        .setKeyId(id)
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256);
  }

  private static ListKeysRequest.Builder list(String filter) {
    return ListKeysRequest.newBuilder().setParent(PARENT).setFilter(filter);
  }

  private static <A extends Message, T> T ask(
      SingleNode node, Message request, Function<A, T> reader) {
    Origin origin = new Origin(SingleNode.ADMIN, "");
    return node.gateway().answer(origin, Duration.ofSeconds(30), request, reader).join();
  }
}
