// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.wire;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The versions of KMIP that this server speaks, the oldest first. */
public enum ProtocolVersion {
  V1_0(1, 0),
  V1_1(1, 1),
  V1_2(1, 2),
  V1_3(1, 3),
  V1_4(1, 4),
  V2_0(2, 0),
  V2_1(2, 1);

  /** The version is the first field of the first field of a message, so its place is fixed. */
  private static final int MAJOR_AT = 32;

  private static final int MINOR_AT = 48;

  private final int major;
  private final int minor;

  ProtocolVersion(int major, int minor) {
    this.major = major;
    this.minor = minor;
  }

  /** Reads the structure. Null if it names another version. */
  public static @Nullable ProtocolVersion of(Ttlv version) {
    return of(
        version.require(Tag.PROTOCOL_VERSION_MAJOR).asInteger(),
        version.require(Tag.PROTOCOL_VERSION_MINOR).asInteger());
  }

  private static @Nullable ProtocolVersion of(int major, int minor) {
    for (ProtocolVersion known : values()) {
      if (known.major == major && known.minor == minor) {
        return known;
      }
    }
    return null;
  }

  /** The version in which to refuse a message that may be malformed or incomplete. */
  public static ProtocolVersion guess(ByteBuffer message) {
    ByteBuffer in = message.slice();
    ProtocolVersion named =
        in.limit() < MINOR_AT + Integer.BYTES ? null : of(in.getInt(MAJOR_AT), in.getInt(MINOR_AT));
    return named == null ? V1_0 : named;
  }

  public boolean isAtLeast(ProtocolVersion other) {
    return compareTo(other) >= 0;
  }

  public Ttlv encode() {
    return Ttlv.structure(
        Tag.PROTOCOL_VERSION,
        Ttlv.integer(Tag.PROTOCOL_VERSION_MAJOR, major),
        Ttlv.integer(Tag.PROTOCOL_VERSION_MINOR, minor));
  }
}
