// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Principal;
import io.quorumkeep.node.domain.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The first eight bytes of SHA-256 of each principal seen recently. */
final class PrincipalHashCache {
  private static final int CAPACITY = 10_000;
  private static final byte[] NOTHING = new byte[0];

  private final Sha256 sha256;
  private final ObjectCache<Principal, Long> known = new ObjectCache<>(CAPACITY, this::hash);

  PrincipalHashCache(Sha256 sha256) {
    this.sha256 = sha256;
  }

  long of(Principal principal) {
    long hash = Objects.requireNonNull(known.get(principal));
    known.trim();
    return hash;
  }

  private long hash(Principal principal) {
    byte[] digest = sha256.digest(principal.uri().getBytes(StandardCharsets.US_ASCII), NOTHING);
    return ByteBuffer.wrap(digest).getLong();
  }
}
