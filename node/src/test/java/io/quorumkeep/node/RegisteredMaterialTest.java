// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.batch.Command;
import io.quorumkeep.node.state.codec.LogCodec;
import io.quorumkeep.node.state.store.Table;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.Permission;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Material in a create request: who may send it, and that nothing durable tells what it was. */
class RegisteredMaterialTest {
  private static final String PASSWORD = "correct horse battery staple";

  private final SingleNode node = SingleNode.start();

  @AfterEach
  void stop() {
    node.close();
  }

  private static CreateKeyRequest.Builder register(String password) {
    return CreateKeyRequest.newBuilder()
        .setParent("namespaces/db")
        .setKeyId("password")
        .setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_SECRET)
        .addAttributes(Attribute.newBuilder().setName("Name").setValue("root"))
        .setMaterial(ByteString.copyFromUtf8(password));
  }

  private static List<ByteString> entriesOf(SingleNode node) {
    List<ByteString> entries = new ArrayList<>();
    ((ImmediateLog) node.log())
        .scan(0, node.log().status().appliedIndex(), (position, entry) -> entries.add(entry));
    return entries;
  }

  private static List<Command> commandsOf(SingleNode node) {
    return entriesOf(node).stream()
        .flatMap(entry -> LogCodec.decodeEntry(entry).batches().stream())
        .flatMap(batch -> batch.commands().stream())
        .toList();
  }

  @Test
  void givenTwoPasswords_whenRegistered_thenTheLoggedHashConfirmsNeither() {
    try (SingleNode other = SingleNode.start()) {
      node.ask(SingleNode.ADMIN, register(PASSWORD).build());
      other.ask(SingleNode.ADMIN, register("hunter2").build());

      List<Command> one = commandsOf(node);
      List<Command> two = commandsOf(other);
      assertThat(one.get(one.size() - 1).requestHash())
          .isNotZero()
          .isEqualTo(two.get(two.size() - 1).requestHash());
    }
  }

  @Test
  void givenRegisteredPassword_whenTheLogAndAllRowsAreSearched_thenNeitherItNorItsDigestIsThere() {
    node.ask(SingleNode.ADMIN, register(PASSWORD).build());

    List<ByteString> durable = entriesOf(node);
    for (Table table : Table.values()) {
      node.store().scan(table, new byte[0], (key, row) -> durable.add(ByteString.copyFrom(row)));
    }
    String digest =
        HexFormat.of().formatHex(Hashing.sha256(PASSWORD.getBytes(StandardCharsets.UTF_8)), 0, 8);
    assertThat(durable)
        .map(bytes ->
            bytes.toString(StandardCharsets.ISO_8859_1)
                + HexFormat.of().formatHex(bytes.toByteArray()))
        .anyMatch(text -> text.contains("root"))
        .noneMatch(text -> text.contains("horse") || text.contains(digest));
  }

  @Test
  void givenCallerWhoMayOnlyCreate_whenItSendsMaterial_thenItIsDenied() {
    Principal creator = new Principal("spiffe://quorumkeep.test/creator");
    node.ask(
        SingleNode.ADMIN,
        CreateGrantRequest.newBuilder()
            .setGrantId("creator")
            .setEffect(Effect.EFFECT_ALLOW)
            .setPrincipal(creator.uri())
            .setResource("*")
            .addPermissions(Permission.PERMISSION_CREATE_KEY)
            .build());

    assertThatThrownBy(() -> node.ask(creator, register(PASSWORD).build()))
        .hasMessageContaining("missing permission register-material");
    node.ask(creator, register("").setAlgorithm(KeyAlgorithm.KEY_ALGORITHM_AES_256).build());
  }
}
