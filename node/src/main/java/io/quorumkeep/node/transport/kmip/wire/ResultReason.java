// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.wire;

/** Why an operation failed. A client of an older version gets the nearest reason that it knows. */
public enum ResultReason {
  ITEM_NOT_FOUND(0x01),
  RESPONSE_TOO_LARGE(0x02),
  AUTHENTICATION_NOT_SUCCESSFUL(0x03),
  INVALID_MESSAGE(0x04),
  OPERATION_NOT_SUPPORTED(0x05),
  MISSING_DATA(0x06),
  INVALID_FIELD(0x07),
  FEATURE_NOT_SUPPORTED(0x08),
  CRYPTOGRAPHIC_FAILURE(0x0A),
  PERMISSION_DENIED(0x0C),
  KEY_FORMAT_TYPE_NOT_SUPPORTED(0x10),
  GENERAL_FAILURE(0x100),
  SENSITIVE(0x16, ProtocolVersion.V1_4, PERMISSION_DENIED),
  NOT_EXTRACTABLE(0x17, ProtocolVersion.V1_4, PERMISSION_DENIED),
  UNSUPPORTED_ATTRIBUTE(0x1F, INVALID_FIELD),
  ATTRIBUTE_NOT_FOUND(0x21, ITEM_NOT_FOUND),
  ATTRIBUTE_READ_ONLY(0x22, PERMISSION_DENIED),
  ATTRIBUTE_SINGLE_VALUED(0x23, INVALID_FIELD),
  INCOMPATIBLE_CRYPTOGRAPHIC_USAGE_MASK(0x29, PERMISSION_DENIED),
  NON_UNIQUE_NAME_ATTRIBUTE(0x35, INVALID_FIELD),
  OBJECT_DESTROYED(0x36, ITEM_NOT_FOUND),
  OBJECT_NOT_FOUND(0x37, ITEM_NOT_FOUND),
  SERVER_LIMIT_EXCEEDED(0x3A, GENERAL_FAILURE),
  UNSUPPORTED_CRYPTOGRAPHIC_PARAMETERS(0x3E, FEATURE_NOT_SUPPORTED),
  UNSUPPORTED_PROTOCOL_VERSION(0x3F, INVALID_MESSAGE),
  WRONG_KEY_LIFECYCLE_STATE(0x43, PERMISSION_DENIED);

  private final int number;
  private final ProtocolVersion since;
  private final int olderNumber;

  ResultReason(int number) {
    this.number = number;
    this.since = ProtocolVersion.V1_0;
    this.olderNumber = number;
  }

  ResultReason(int number, ResultReason older) {
    this(number, ProtocolVersion.V2_0, older);
  }

  ResultReason(int number, ProtocolVersion since, ResultReason older) {
    this.number = number;
    this.since = since;
    this.olderNumber = older.number;
  }

  public int numberIn(ProtocolVersion version) {
    return version.isAtLeast(since) ? number : olderNumber;
  }

  /** The failure with this reason. Its message goes to the client, and must hold no secret. */
  public KmipException because(String message) {
    return new KmipException(this, message);
  }
}
