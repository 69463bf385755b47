// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.domain.Origin;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.testing.Patience;
import io.quorumkeep.v1.Effect;
import io.quorumkeep.v1.ListNamespacesRequest;
import io.quorumkeep.v1.Permission;
import io.quorumkeep.v1.SetAliasRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Aliases, and who may change and use them. */
class AliasActionsTest {
  private static final String SET = "{'AliasName':'alias/%s','TargetKeyId':'%s'}";
  private static final String DELETE = "{'AliasName':'alias/%s'}";
  private static final String ENCRYPT = "{'KeyId':'%s','Plaintext':'aGk='}";
  private static final String DENIED = "AccessDeniedException";

  private static HttpFixture plane;
  private static KmsUser admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    plane = HttpFixture.of(SingleNode.start(), directory);
    admin = KmsUser.of(plane, "admin");
  }

  @AfterAll
  static void stop() {
    plane.close();
  }

  private static String keyOf(KmsUser user, String alias) {
    return user.ask("Encrypt", ENCRYPT, alias).get("KeyId").asText().split("/", -1)[1];
  }

  @Test
  void givenAnAlias_whenUpdatedAndDeleted_thenItNamesOneKeyAtATime() {
    String old = admin.createKey("{}");
    String next = admin.createKey("{}");
    assertThat(admin.refusal("UpdateAlias", SET, "My/cards", old)).isEqualTo("NotFoundException");

    admin.ask("CreateAlias", SET, "My/cards", old);
    assertThat(admin.refusal("CreateAlias", SET, "My/cards", next))
        .isEqualTo("AlreadyExistsException");
    assertThat(keyOf(admin, "alias/My/cards")).isEqualTo(old);

    admin.ask("UpdateAlias", SET, "My/cards", next);
    assertThat(admin.lastRecord().getDetailsList())
        .extracting(detail -> detail.getName() + "=" + detail.getValue())
        .contains("alias_id=My/cards", "key_id=" + next, "old_key_id=" + old);
    assertThat(keyOf(admin.in("other"), "arn:aws:kms:pay:000000000000:alias/My/cards"))
        .isEqualTo(next);
    assertThat(admin.in("other").refusal("Encrypt", ENCRYPT, "alias/My/cards"))
        .isEqualTo("NotFoundException");

    admin.ask("DeleteAlias", DELETE, "My/cards");
    assertThat(admin.refusal("Encrypt", ENCRYPT, "alias/My/cards")).isEqualTo("NotFoundException");
    assertThat(admin.refusal("DeleteAlias", DELETE, "My/cards")).isEqualTo("NotFoundException");
  }

  @Test
  void givenAKeyThatDoesNotFit_whenAnAliasIsToNameIt_thenItIsRefused() {
    String key = admin.createKey("{}");
    String mac = admin.createKey("{'KeySpec':'HMAC_256','KeyUsage':'GENERATE_VERIFY_MAC'}");
    String doomed = admin.createKey("{}");
    admin.ask("ScheduleKeyDeletion", "{'KeyId':'%s'}", doomed);
    String foreign = "other/" + admin.in("other").createKey("{}");
    admin.ask("CreateAlias", SET, "fit", key);

    assertThat(List.of(mac, foreign, doomed, "none", "alias/fit"))
        .extracting(
            target -> admin.refusal("UpdateAlias", SET, "fit", target).replace("Exception", ""))
        .containsExactly("Validation", "Validation", "KMSInvalidState", "NotFound", "Validation");
    assertThat(List.of("", "aws/s3", "a".repeat(251)))
        .extracting(name -> admin.refusal("CreateAlias", SET, name, key))
        .containsOnly("InvalidAliasNameException");
    assertThat(List.of("a b", "a:b"))
        .extracting(name -> admin.refusal("CreateAlias", SET, name, key))
        .containsOnly("ValidationException");
    assertThat(keyOf(admin, "alias/fit")).isEqualTo(key);
  }

  @Test
  void givenRightsOnlyToAliasesOrOnlyToAKey_whenAnAliasIsUsed_thenItGivesNothing() {
    KmsUser owner = admin.in("rights");
    String key = owner.createKey("{}");
    owner.ask("CreateAlias", SET, "a", key);
    KmsUser namer = KmsUser.of(plane, "namer").in("rights");
    KmsUser user = KmsUser.of(plane, "user").in("rights");
    admin.asAdmin(
        namer.grant("*", Permission.PERMISSION_CHANGE_ALIASES, Permission.PERMISSION_READ_ALIASES));
    admin.asAdmin(
        user.grant(key, Permission.PERMISSION_ENCRYPT, Permission.PERMISSION_CHANGE_ALIASES));

    namer.ask("CreateAlias", SET, "b", key);

    assertThat(namer.refusal("Encrypt", ENCRYPT, "alias/b")).isEqualTo(DENIED);
    assertThat(user.refusal("CreateAlias", SET, "c", key)).isEqualTo(DENIED);
    assertThat(user.send(user.signed("Encrypt", ENCRYPT, "alias/a")).body())
        .contains(DENIED, "read-aliases on rights/*");
    admin.asAdmin(user.grant("*", Permission.PERMISSION_READ_ALIASES));
    assertThat(keyOf(user, "alias/a")).isEqualTo(key);
    assertThat(user.refusal("DeleteAlias", DELETE, "a")).isEqualTo(DENIED);
  }

  @Test
  void givenADenyOfOneKey_whenAliasesAreChangedOrRead_thenThoseOfThatKeyAreOutOfReach() {
    KmsUser owner = admin.in("denies");
    String root = owner.createKey("{}");
    String other = owner.createKey("{}");
    owner.ask("CreateAlias", SET, "root", root);
    KmsUser user = KmsUser.of(plane, "denied").in("denies");
    Permission[] both = {Permission.PERMISSION_CHANGE_ALIASES, Permission.PERMISSION_READ_ALIASES};
    admin.asAdmin(user.grant("*", both));
    admin.asAdmin(user.grant(root, both).setEffect(Effect.EFFECT_DENY));

    user.ask("CreateAlias", SET, "own", other);

    assertThat(
            List.of(
                user.refusal("UpdateAlias", SET, "own", root),
                user.refusal("UpdateAlias", SET, "root", other),
                user.refusal("DeleteAlias", DELETE, "root")))
        .containsOnly(DENIED);
    assertThat(user.refusal("Encrypt", ENCRYPT, "alias/root")).isEqualTo("NotFoundException");
    assertThat(user.ask("ListAliases", "{}").findValuesAsText("AliasName"))
        .containsExactly("alias/own");
  }

  @Test
  void givenAliasesOfTwoKeys_whenListedInPages_thenEachOfThatKeyComesOnce() {
    KmsUser user = admin.in("list");
    String key = user.createKey("{}");
    user.ask("CreateAlias", SET, "b", user.createKey("{}"));
    List.of("a", "a/a", "c").forEach(name -> user.ask("CreateAlias", SET, name, key));
    admin.in("lists").ask("CreateAlias", SET, "d", admin.in("lists").createKey("{}"));

    JsonNode first = user.ask("ListAliases", "{'KeyId':'%s','Limit':1}", key);
    JsonNode rest =
        user.ask("ListAliases", "{'KeyId':'%s','Marker':%s}", key, first.get("NextMarker"));

    assertThat(first.findValuesAsText("AliasName")).containsExactly("alias/a");
    assertThat(rest.findValuesAsText("AliasName")).containsExactly("alias/a/a", "alias/c");
    assertThat(rest.get("Truncated").asBoolean()).isFalse();
    assertThat(user.ask("ListAliases", "{}").get("Aliases")).hasSize(4);
  }

  @Test
  void givenThreeCreationsInOneEntry_whenApplied_thenOnlyOneWins() {
    List<String> keys =
        List.of(admin.createKey("{}"), admin.createKey("{}"), admin.createKey("{}"));
    Origin origin = new Origin(SingleNode.ADMIN, "127.0.0.1:1");
    plane.node().holdLog();
    // While this entry is in progress, the others gather in the next.
    var unused =
        plane
            .node()
            .gateway()
            .answer(
                origin, Patience.LIMIT, ListNamespacesRequest.getDefaultInstance(), answer -> true);
    List<CompletableFuture<Boolean>> asked =
        keys.stream()
            .map(key ->
                SetAliasRequest.newBuilder()
                    .setParent("namespaces/pay")
                    .setAliasId("race")
                    .setKeyId(key)
                    .build())
            .map(request ->
                plane
                    .node()
                    .gateway()
                    .answer(origin, Patience.LIMIT, request, answer -> true)
                    .exceptionally(refused -> false))
            .toList();
    plane.node().releaseLog();

    assertThat(asked).extracting(CompletableFuture::join).containsExactly(true, false, false);
    assertThat(keyOf(admin, "alias/race")).isEqualTo(keys.get(0));
  }
}
