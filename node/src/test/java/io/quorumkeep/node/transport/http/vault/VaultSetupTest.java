// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.vault;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.node.SingleNode;
import io.quorumkeep.node.transport.http.HttpFixture;
import io.quorumkeep.v1.AuditRecord;
import io.quorumkeep.v1.GetKeyRequest;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListAuditRecordsResponse;
import io.quorumkeep.v1.ScheduleDestructionRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What clients do before they use a key: mounts, child tokens and headers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VaultSetupTest {
  private static final String INVALID = "403 permission denied: invalid token";
  private static final String TRANSIT = "{'type':'transit'}";
  private static final String DATA = "{'plaintext':'aGk='}";
  private static final String SELF = "auth/token/lookup-self";

  private HttpFixture http;
  private VaultCaller admin;

  @BeforeAll
  void start(@TempDir Path directory) {
    http = HttpFixture.of(SingleNode.start(), directory);
    admin = VaultCaller.admin(http);
  }

  @AfterAll
  void stop() {
    http.close();
  }

  @Test
  void givenMount_whenEnabledTunedAndDisabled_thenItReadsBackEachTime() {
    String mount = "sys/mounts/Team/transit";
    assertThat(admin.read(mount).error()).isEqualTo("400 No secret engine mount at Team/transit/");

    admin.write(mount, "{'type':'transit','description':'cards','config':{'max_lease_ttl':'1h'}}");
    assertThat(admin.write(mount, TRANSIT).error()).startsWith("400 path is already in use");
    assertThat(admin.write(mount + "/tune", "{'default_lease_ttl':'60s'}").code()).isEqualTo(204);

    assertThat(admin.read(mount).data("config.max_lease_ttl")).isEqualTo("3600");
    assertThat(admin.read(mount + "/tune").data("default_lease_ttl")).isEqualTo("60");
    assertThat(admin.read("sys/mounts").data("Team/transit/.description")).isEqualTo("cards");
    assertThat(admin.send("DELETE", mount, "").code()).isEqualTo(204);
    assertThat(admin.read("sys/mounts").at("data.Team/transit/").isPresent()).isFalse();
    assertThat(admin.write(mount, TRANSIT).code()).isEqualTo(204);
  }

  @Test
  void givenMountWithAKey_whenDisabled_thenRefusedUntilTheKeyIsToBeDestroyed() {
    admin.write("used/keys/k", "");
    assertThat(admin.read("sys/mounts/used").data("type")).isEqualTo("transit");

    assertThat(admin.send("DELETE", "sys/mounts/used", "").error()).contains("first delete each");
    assertThat(admin.write("used/encrypt/k", DATA).code()).isEqualTo(200);

    String key = "namespaces/used/keys/k";
    UpdateKeyRequest.Builder deletable = UpdateKeyRequest.newBuilder();
    deletable.getKeyBuilder().setName(key).setDeletable(true);
    deletable.getUpdateMaskBuilder().addPaths("deletable");
    admin.gateway(deletable.build());
    admin.gateway(ScheduleDestructionRequest.newBuilder().setName(key).build());
    assertThat(admin.send("DELETE", "sys/mounts/used", "").code()).isEqualTo(204);
    assertThat(admin.read("sys/mounts/used").code()).isEqualTo(400);
  }

  @Test
  void givenMountThatCannotBeHonoured_whenEnabled_thenRefused() {
    assertThat(
            List.of(
                admin.write("sys/mounts/no", "{'type':'kv'}"),
                admin.write("sys/mounts/no", "{'type':'transit','seal_wrap':true}"),
                admin.write("sys/mounts/no", "{'type':'transit','config':{'force_no_cache':true}}"),
                admin.write("sys/mounts/no/keys", TRANSIT),
                admin.write("sys/mounts/no~way", TRANSIT),
                admin.write("sys/mounts/auth/no", TRANSIT),
                admin.write("sys/mounts/quorumkeep-system", TRANSIT),
                admin.write("sys/mounts/no/tune", "{}")))
        .allMatch(reply -> reply.code() == 400);
    assertThat(new VaultCaller(http, "app", "").write("sys/mounts/no", TRANSIT).code())
        .isEqualTo(403);
  }

  @Test
  void givenNamesThatDifferInCaseOrSlashes_whenUsed_thenEachIsItsOwnKey() {
    admin.write("billing/transit/keys/Card", "");
    admin.write("billing/transit/keys/card", "");
    String ciphertext = admin.write("billing/transit/encrypt/Card", DATA).data("ciphertext");
    String body = "{'ciphertext':'" + ciphertext + "'}";

    assertThat(admin.write("billing/transit/decrypt/Card", body).data("plaintext"))
        .isEqualTo("aGk=");
    assertThat(admin.write("billing/transit/decrypt/card", body).code()).isEqualTo(400);
    assertThat(admin.write("billing~transit/decrypt/Card", body).error()).contains("\"~\"");
    admin.gateway(
        GetKeyRequest.newBuilder().setName("namespaces/billing~transit/keys/Card").build());
    assertThat(admin.read("sys/internal/ui/mounts/billing/transit/keys/Card").data("path"))
        .isEqualTo("billing/transit/");
  }

  @Test
  void givenResponse_whenItsRequestIdIsLookedUp_thenTheTrailHasIt() {
    admin.write("ids/keys/k", "");

    String id = admin.write("ids/encrypt/k", DATA).at("request_id").text();

    assertThat(
            admin.gateway(
                ListAuditRecordsRequest.newBuilder().setResource("namespaces/ids").build(),
                ListAuditRecordsResponse::getRecordsList))
        .filteredOn(record -> record.getRequestId().equals(id))
        .extracting(AuditRecord::getOperation)
        .contains("ENCRYPT");
  }

  @Test
  void givenOnlyABearerHeader_whenSent_thenThePathChoosesTheApi() {
    String token = logIn().token();
    admin.write("bearer/keys/k", "");

    assertThat(bearer(token, "/v1/bearer/keys/k").body()).contains("latest_version");
    assertThat(bearer(token, "/v1/namespaces/bearer/keys").body()).contains("nextPageToken");
    assertThat(bearer("wrong", "/v1/bearer/keys/k").body()).contains("invalid token");
    assertThat(bearer("wrong", "/v1/bearer/keys/k").headers().firstValue("X-Request-Id"))
        .isPresent();
    assertThat(admin.send("GET", "bearer/keys/k", "", "X-Vault-Namespace", "root").code())
        .isEqualTo(200);
  }

  @Test
  void givenDescendants_whenTheirAncestorIsRevoked_thenAllEnd() {
    VaultCaller parent = logIn();
    VaultCaller child = childOf(parent, "{'display_name':'terraform','policies':['default']}");
    VaultCaller grandchild = childOf(child, "");
    assertThat(child.read(SELF).data("display_name")).isEqualTo("terraform");
    assertThat(grandchild.write("t/random", "").code()).isEqualTo(200);

    parent.write("auth/token/revoke-self", "");

    assertThat(child.write("t/random", "").error()).startsWith(INVALID);
    assertThat(grandchild.write("t/random", "").error()).startsWith(INVALID);
  }

  @Test
  void givenChild_whenRevokedByItsValue_thenTheParentGoesOn() {
    VaultCaller parent = logIn();
    VaultCaller child = childOf(parent, "");
    String body = "{'token':'" + child.token() + "'}";
    assertThat(parent.write("auth/token/lookup", body).data("id")).isEqualTo(child.token());
    assertThat(parent.write("auth/token/renew", body).code()).isEqualTo(200);

    assertThat(parent.write("auth/token/revoke", body).code()).isEqualTo(204);

    assertThat(child.read(SELF).error()).isEqualTo(INVALID);
    assertThat(parent.write("auth/token/lookup", body).error()).isEqualTo("403 bad token");
    assertThat(parent.write("auth/token/revoke", body).code()).isEqualTo(204);
    assertThat(parent.write("auth/token/revoke-accessor", "{}").code()).isEqualTo(400);
    assertThat(parent.read(SELF).code()).isEqualTo(200);
  }

  @Test
  void givenLimits_whenAChildIsRenewed_thenNoneIsPassed() {
    VaultCaller parent = logIn();
    VaultCaller greedy = childOf(parent, "{'ttl':'48h'}");
    VaultCaller capped = childOf(parent, "{'ttl':'5m','explicit_max_ttl':'10m'}");
    VaultCaller fixed = childOf(parent, "{'ttl':'5m','renewable':false}");

    assertThat(renew(greedy).at("auth.lease_duration").number(0)).isBetween(3_000L, 3_600L);
    assertThat(renew(capped).at("auth.lease_duration").number(0)).isBetween(300L, 600L);
    assertThat(renew(fixed).error()).contains("not renewable");

    parent.write("auth/token/renew-self", "{'increment':'1m'}");
    http.node().advance(Duration.ofMinutes(2));
    assertThat(greedy.write("t/random", "").error()).startsWith(INVALID);
  }

  @Test
  void givenEightGenerations_whenOneMoreIsAsked_thenRefused() {
    VaultCaller last = logIn();
    for (int i = 0; i < 8; i++) {
      last = childOf(last, "");
    }

    assertThat(last.write("auth/token/create", "").error()).contains("at most 8 deep");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'policies':['encrypt-only']}",
        "{'num_uses':1}",
        "{'no_parent':true}",
        "{'period':'1h'}",
        "{'type':'batch'}",
        "{'id':'mine'}",
        "{'no_default_policy':true}"
      })
  void givenLimitThatCannotBeEnforced_whenAChildIsAsked_thenRefused(String body) {
    assertThat(logIn().write("auth/token/create", body).code()).isEqualTo(400);
  }

  private HttpResponse<String> bearer(String token, String path) {
    HttpRequest.Builder request = http.request(path).header("Authorization", "Bearer " + token);
    return http.send("", request);
  }

  private static VaultCaller.Reply renew(VaultCaller holder) {
    return holder.write("auth/token/renew-self", "{'increment':'48h'}");
  }

  private VaultCaller logIn() {
    return holder(admin.write("auth/cert/login", ""));
  }

  private VaultCaller childOf(VaultCaller parent, String body) {
    return holder(parent.write("auth/token/create", body));
  }

  private VaultCaller holder(VaultCaller.Reply issued) {
    assertThat(issued.code()).as(issued.body()).isEqualTo(200);
    return new VaultCaller(http, "", issued.at("auth.client_token").text());
  }
}
