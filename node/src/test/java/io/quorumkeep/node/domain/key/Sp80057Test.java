// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.key;

import static io.quorumkeep.node.domain.key.KeyFixtures.ALICE;
import static io.quorumkeep.node.domain.key.KeyFixtures.NOON;
import static io.quorumkeep.node.domain.key.KeyState.DESTROYED;
import static io.quorumkeep.node.domain.key.KeyState.PRE_ACTIVE;
import static io.quorumkeep.node.domain.key.KeyState.SUSPENDED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The transitions of NIST SP 800-57 Part 1 Rev. 5, section 7, with the numbers of its figure 3
 * where we could check them. What is ours and not the standard's is said at its test.
 */
class Sp80057Test {
  /** 7.1, transition 1: a key is in the pre-activation state at once when it is generated. */
  @Test
  void transition1_generatedKeyIsPreActive() {
    KeyDecision decision = KeyDecider.decide(null, null, KeyFixtures.create(true), NOON, ALICE);

    KeyEvent first = ((KeyDecision.Accepted) decision).events().get(0);
    assertThat(KeyEvolution.evolve(null, first).state()).isEqualTo(PRE_ACTIVE);
  }

  /** That commands follow this table is checked by {@code KeyLifecycleModelTest}. */
  @Test
  void onlyTheTransitionsOfTheStandardAreAllowed() {
    List<String> covered = new ArrayList<>();
    for (KeyState state : KeyState.values()) {
      for (KeyState next : successors(state)) {
        covered.add(state + " to " + next);
      }
    }

    assertThat(covered)
        .containsExactly(
            "PRE_ACTIVE to ACTIVE", // 7.1, transition 4
            "PRE_ACTIVE to COMPROMISED", // 7.1, transition 3
            "PRE_ACTIVE to DESTROYED", // 7.1, transition 2
            "ACTIVE to SUSPENDED", // 7.2, transition 7
            "ACTIVE to DEACTIVATED", // 7.2, transition 8
            "ACTIVE to COMPROMISED", // 7.2, transition 6
            "ACTIVE to DESTROYED", // 7.2, transition 5
            "SUSPENDED to ACTIVE", // 7.3, transition 10
            "SUSPENDED to DEACTIVATED", // 7.3, transition 12
            "SUSPENDED to COMPROMISED", // 7.3, transition 11
            "SUSPENDED to DESTROYED", // 7.3, transition 9
            "DEACTIVATED to ACTIVE", // not in the standard; the cryptoperiod stays as it was
            "DEACTIVATED to COMPROMISED", // 7.4
            "DEACTIVATED to DESTROYED", // 7.4
            "COMPROMISED to DESTROYED"); // 7.5
  }

  /** 7.3: a suspended key protects nothing. Ours: it processes nothing either. */
  @Test
  void suspensionIsStricterThanEverythingButDestruction() {
    for (KeyState other : EnumSet.complementOf(EnumSet.of(DESTROYED))) {
      assertThat(SUSPENDED.orStricter(other)).isEqualTo(SUSPENDED);
      assertThat(other.orStricter(SUSPENDED)).isEqualTo(SUSPENDED);
    }
  }

  /** The numbers are in every log and on the wire. */
  @Test
  void numbersArePermanent() {
    assertThat(KeyState.values())
        .extracting(state -> state.number() + " " + state)
        .containsExactly(
            "1 PRE_ACTIVE",
            "2 ACTIVE",
            "3 SUSPENDED",
            "4 DEACTIVATED",
            "5 COMPROMISED",
            "6 DESTROYED");
    assertThat(RevocationReason.values())
        .extracting(reason -> reason.number() + " " + reason)
        .containsExactly(
            "1 KEY_COMPROMISE",
            "2 CA_COMPROMISE",
            "3 AFFILIATION_CHANGED",
            "4 SUPERSEDED",
            "5 CESSATION_OF_OPERATION",
            "6 PRIVILEGE_WITHDRAWN",
            "7 UNSPECIFIED");
    assertThat(KeyAlgorithm.values())
        .extracting(algorithm -> algorithm + " " + algorithm.strengthBits())
        .contains("AES_128 128", "AES_256 256", "RSA_2048 112", "EC_P384 192", "ML_DSA_87 256");
  }

  private static EnumSet<KeyState> successors(KeyState state) {
    EnumSet<KeyState> successors = EnumSet.noneOf(KeyState.class);
    for (KeyState next : KeyState.values()) {
      if (state.mayBecome(next)) {
        successors.add(next);
      }
    }
    return successors;
  }
}
