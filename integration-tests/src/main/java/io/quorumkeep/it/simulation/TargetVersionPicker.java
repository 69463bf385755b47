// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.KeyVersionName;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a person looks up before asking for something that most versions are not fit for. */
record TargetVersionPicker(InvariantChecker checker, SimRecoveryKeyHolder safe) {
  /** A destroyed version with an escrow copy; null if there is none. */
  @Nullable KeyVersionName recoverable(SeededRandom random) {
    return any(random, checker.versions(each -> each.isDestroyed() && each.archived() != null));
  }

  /** A version with an escrow copy that is not destroyed; null if there is none. */
  @Nullable KeyVersionName archived(SeededRandom random) {
    return any(random, checker.versions(each -> !each.isDestroyed() && each.archived() != null));
  }

  /** A key with a version that is active; null if there is none. */
  @Nullable KeyVersionName active(SeededRandom random) {
    KeyVersionName found = any(random, checker.versions(each -> each.state().equals("ACTIVE")));
    return found == null ? null : new KeyVersionName(found.key(), 0);
  }

  /** The current version of a key of this algorithm; null if there is none. */
  @Nullable KeyVersionName newestOf(KeyAlgorithm algorithm, SeededRandom random) {
    List<KeyVersionName> found = new ArrayList<>();
    checker
        .keys()
        .forEach((name, key) -> {
          if (key.terms().kind().algorithm().equals(algorithm.name())) {
            found.add(new KeyVersionName(KeyName.parse(name), key.current()));
          }
        });
    return any(random, found);
  }

  boolean isDestroyed(KeyVersionName name) {
    KeyModel key = checker.key(name.key());
    return key != null
        && name.version() <= key.current()
        && key.version(name.version()).isDestroyed();
  }

  KeyKindModel kindOf(KeyName name) {
    KeyModel key = checker.key(name);
    return key == null ? KeyKindModel.UNKNOWN : key.terms().kind();
  }

  private static @Nullable KeyVersionName any(SeededRandom random, List<KeyVersionName> found) {
    return found.isEmpty() ? null : random.pick(found);
  }

  /**
   * What somebody decrypted from an escrow copy of a version, the last one mostly; nothing if there
   * is none. Often it is of another version.
   */
  byte[] payload(KeyVersionName name, SeededRandom random) {
    KeyVersionName other = random.chance(500) ? archived(random) : null;
    List<byte[]> all = safe.payloadsOf(other == null ? name : other);
    if (all.isEmpty()) {
      return new byte[0];
    }
    return random.chance(850) ? all.get(all.size() - 1) : random.pick(all);
  }
}
