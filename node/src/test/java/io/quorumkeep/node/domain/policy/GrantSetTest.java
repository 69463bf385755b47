// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.policy;

import static io.quorumkeep.node.domain.Permission.GET_KEY;
import static io.quorumkeep.node.domain.Permission.LIST_KEYS;
import static io.quorumkeep.node.domain.Permission.READ_CLUSTER;
import static io.quorumkeep.node.domain.Permission.RETRIEVE_KEY;
import static io.quorumkeep.node.domain.policy.GrantFixtures.allow;
import static io.quorumkeep.node.domain.policy.GrantFixtures.deny;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.key.KeyFixtures;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrantSetTest {
  private static final Principal APP = new Principal("spiffe://a/app");
  private static final String CARD = "namespaces/pay/keys/card";
  private static final String ALL_OF_PAY = "namespaces/pay/keys/*";

  @ParameterizedTest
  @EnumSource(Permission.class)
  void givenNoGrant_whenAsked_thenDenied(Permission permission) {
    assertThat(GrantSet.NONE.allow(APP, permission, CARD)).isFalse();
    assertThat(GrantSet.NONE.allow(APP, permission, "*")).isFalse();
  }

  @ParameterizedTest
  @EnumSource(Permission.class)
  void givenOnePermission_whenAnotherIsAsked_thenDenied(Permission permission) {
    GrantSet grants = of(allow("g", APP.uri(), "*", permission));

    for (Permission asked : Permission.values()) {
      assertThat(grants.allow(APP, asked, CARD)).as("%s", asked).isEqualTo(asked == permission);
    }
  }

  @Test
  void givenAllow_whenAskedForWhatItCovers_thenAllowed() {
    GrantSet grants = of(allow("g", APP.uri(), ALL_OF_PAY, GET_KEY, RETRIEVE_KEY));

    assertThat(grants.allow(APP, RETRIEVE_KEY, CARD)).isTrue();
    assertThat(grants.allow(APP, GET_KEY, ALL_OF_PAY)).isTrue();
    assertThat(grants.allow(APP, RETRIEVE_KEY, "namespaces/pay2/keys/card")).isFalse();
    assertThat(grants.allow(APP, RETRIEVE_KEY, "*")).isFalse();
  }

  /** Neither a longer name, nor another trust domain, nor one above is the one that was granted. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "spiffe://a/apple",
        "spiffe://a/ap",
        "spiffe://a/app2",
        "spiffe://a/app.x",
        "spiffe://a/APP",
        "spiffe://a/app/x",
        "spiffe://a/x/app",
        "spiffe://aa/app",
        "spiffe://a.b/app",
        "spiffe://a/a",
      })
  void givenGrantForOnePrincipal_whenAnotherAsks_thenDenied(String other) {
    GrantSet grants = of(allow("g", APP.uri(), "*", RETRIEVE_KEY));

    assertThat(grants.allow(APP, RETRIEVE_KEY, CARD)).isTrue();
    assertThat(grants.allow(new Principal(other), RETRIEVE_KEY, CARD)).isFalse();
  }

  @Test
  void givenGrantBelowAPath_whenAsked_thenWholeSegmentsCount() {
    GrantSet grants = of(allow("g", "spiffe://a/app/*", "*", RETRIEVE_KEY));

    for (String below : List.of("spiffe://a/app/x", "spiffe://a/app/x/y/z", "spiffe://a/app/app")) {
      assertThat(grants.allow(new Principal(below), RETRIEVE_KEY, CARD)).as(below).isTrue();
    }
    for (String other :
        List.of("spiffe://a/app", "spiffe://a/apple/x", "spiffe://a/x/app/y", "spiffe://b/app/x")) {
      assertThat(grants.allow(new Principal(other), RETRIEVE_KEY, CARD)).as(other).isFalse();
    }
  }

  @Test
  void givenAllowAndDeny_whenBothMatch_thenDenied() {
    for (String denied : List.of(APP.uri(), "spiffe://a/app/*")) {
      Principal principal = new Principal(denied.endsWith("*") ? "spiffe://a/app/x" : denied);
      GrantSet grants =
          of(
              allow("a-first", principal.uri(), "*", RETRIEVE_KEY),
              deny("b", denied, CARD, RETRIEVE_KEY),
              allow("z-last", principal.uri(), CARD, RETRIEVE_KEY));

      assertThat(grants.allow(principal, RETRIEVE_KEY, CARD)).isFalse();
      assertThat(grants.allow(principal, RETRIEVE_KEY, CARD + "2")).isTrue();
    }
  }

  @Test
  void givenDenyOfOneKey_whenMoreIsAsked_thenItCountsOnlyForEveryPart() {
    GrantSet grants =
        of(allow("a", APP.uri(), "*", LIST_KEYS, GET_KEY), deny("d", APP.uri(), CARD, LIST_KEYS));

    for (String more : List.of(ALL_OF_PAY, "namespaces/pay/keys/ca*", "*")) {
      assertThat(grants.allow(APP, LIST_KEYS, more)).as(more).isTrue();
      assertThat(grants.allowEveryPart(APP, LIST_KEYS, more)).as(more).isFalse();
      assertThat(grants.allowEveryPart(APP, GET_KEY, more)).as(more).isTrue();
    }
    for (String other : List.of("namespaces/pay/keys/x*", "namespaces/other/keys/*")) {
      assertThat(grants.allowEveryPart(APP, LIST_KEYS, other)).as(other).isTrue();
    }
    assertThat(grants.allow(APP, LIST_KEYS, CARD)).isFalse();
    assertThat(grants.allowWithoutDenies(APP, LIST_KEYS, CARD)).isTrue();
  }

  @Test
  void givenDenyOfANamespace_whenAskedWithinIt_thenDenied() {
    GrantSet grants =
        of(allow("a", APP.uri(), "*", LIST_KEYS), deny("d", APP.uri(), ALL_OF_PAY, LIST_KEYS));

    for (String within : List.of(ALL_OF_PAY, "namespaces/pay/keys/ca*", CARD)) {
      assertThat(grants.allow(APP, LIST_KEYS, within)).as(within).isFalse();
    }
    assertThat(grants.allow(APP, LIST_KEYS, "*")).isTrue();
  }

  @Test
  void givenTwoPartsOfANamespace_whenTheWholeIsAsked_thenNeitherCoversIt() {
    GrantSet grants =
        of(
            allow("a", APP.uri(), "namespaces/pay/keys/a*", LIST_KEYS),
            allow("b", APP.uri(), "namespaces/pay/keys/b*", LIST_KEYS));

    assertThat(grants.allow(APP, LIST_KEYS, ALL_OF_PAY)).isFalse();
    assertThat(grants.allow(APP, LIST_KEYS, "namespaces/pay/keys/ab*")).isTrue();
  }

  @Test
  void givenKeysOfANamespace_whenTheClusterIsAsked_thenDenied() {
    GrantSet keys = of(allow("a", APP.uri(), ALL_OF_PAY, READ_CLUSTER));
    GrantSet all = of(allow("a", APP.uri(), "*", READ_CLUSTER));

    assertThat(keys.allow(APP, READ_CLUSTER, "*")).isFalse();
    assertThat(all.allow(APP, READ_CLUSTER, "*")).isTrue();
  }

  @Test
  void givenGrants_whenChanged_thenTheOnesBeforeAreAsTheyWere() {
    GrantSet before = of(allow("a", APP.uri(), "*", GET_KEY));
    GrantSet more = before.with(deny("b", APP.uri(), "*", GET_KEY));
    GrantSet less = more.without("a").without("no-such");

    assertThat(before.allow(APP, GET_KEY, CARD)).isTrue();
    assertThat(more.allow(APP, GET_KEY, CARD)).isFalse();
    assertThat(before.size()).isEqualTo(1);
    assertThat(more.all()).extracting(Grant::id).containsExactly("a", "b");
    assertThat(less.all()).extracting(Grant::id).containsExactly("b");
    assertThat(less.find("b")).isNotNull();
    assertThat(less.find("a")).isNull();
    assertThat(more.without("b").allow(APP, GET_KEY, CARD)).isTrue();
  }

  @Test
  void givenPermissionsInAnyOrder_whenGrantMade_thenEachOnceInTheirOrder() {
    List<Permission> mixed = new ArrayList<>(List.of(RETRIEVE_KEY, GET_KEY, RETRIEVE_KEY));
    Grant grant = allow("g", APP.uri(), "*", mixed.toArray(Permission[]::new));

    assertThat(grant.permissions()).containsExactly(GET_KEY, RETRIEVE_KEY);
    assertThatThrownBy(() -> allow("g", APP.uri(), "*"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> allow("../g", APP.uri(), "*", GET_KEY))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(grant.creator()).isEqualTo(KeyFixtures.ALICE.uri());
  }

  private static GrantSet of(Grant... grants) {
    return GrantSet.of(List.of(grants));
  }
}
