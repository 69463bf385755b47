// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import static io.quorumkeep.node.transport.kmip.wire.ProtocolVersion.V1_0;
import static io.quorumkeep.node.transport.kmip.wire.ProtocolVersion.V1_1;
import static io.quorumkeep.node.transport.kmip.wire.ProtocolVersion.V1_2;
import static io.quorumkeep.node.transport.kmip.wire.ProtocolVersion.V2_0;
import static io.quorumkeep.node.transport.kmip.wire.Tag.UNIQUE_IDENTIFIER;

import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The operations, each with the fields that its request may have. Others are refused. */
enum KmipOperation {
  CREATE(
      0x01,
      V1_0,
      CreationOperations::create,
      Tag.OBJECT_TYPE,
      Tag.TEMPLATE_ATTRIBUTE,
      Tag.ATTRIBUTES),
  CREATE_KEY_PAIR(
      0x02,
      V1_0,
      CreationOperations::createKeyPair,
      Tag.COMMON_TEMPLATE_ATTRIBUTE,
      Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE,
      Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE,
      Tag.COMMON_ATTRIBUTES,
      Tag.PRIVATE_KEY_ATTRIBUTES,
      Tag.PUBLIC_KEY_ATTRIBUTES),
  /** Its fields depend on the Object Type, so it checks them itself. */
  REGISTER(0x03, V1_0, CreationOperations::register),
  RE_KEY(
      0x04,
      V1_0,
      CreationOperations::rekey,
      UNIQUE_IDENTIFIER,
      Tag.OFFSET,
      Tag.TEMPLATE_ATTRIBUTE,
      Tag.ATTRIBUTES),
  LOCATE(
      0x08,
      V1_0,
      LocateOperation::locate,
      Tag.MAXIMUM_ITEMS,
      Tag.OFFSET_ITEMS,
      Tag.STORAGE_STATUS_MASK,
      Tag.OBJECT_GROUP_MEMBER,
      Tag.ATTRIBUTE,
      Tag.ATTRIBUTES,
      Tag.TEMPLATE_ATTRIBUTE),
  CHECK(
      0x09,
      V1_0,
      LifecycleOperations::check,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_USAGE_MASK,
      Tag.LEASE_TIME),
  GET(0x0A, V1_0, GetOperation::get, UNIQUE_IDENTIFIER, Tag.KEY_FORMAT_TYPE, Tag.KEY_WRAP_TYPE),
  GET_ATTRIBUTES(
      0x0B,
      V1_0,
      AttributeOperations::get,
      UNIQUE_IDENTIFIER,
      Tag.ATTRIBUTE_NAME,
      Tag.ATTRIBUTE_REFERENCE),
  GET_ATTRIBUTE_LIST(0x0C, V1_0, AttributeOperations::list, UNIQUE_IDENTIFIER),
  ADD_ATTRIBUTE(
      0x0D, V1_0, AttributeOperations::add, UNIQUE_IDENTIFIER, Tag.ATTRIBUTE, Tag.NEW_ATTRIBUTE),
  MODIFY_ATTRIBUTE(
      0x0E,
      V1_0,
      AttributeOperations::modify,
      UNIQUE_IDENTIFIER,
      Tag.ATTRIBUTE,
      Tag.CURRENT_ATTRIBUTE,
      Tag.NEW_ATTRIBUTE),
  DELETE_ATTRIBUTE(
      0x0F,
      V1_0,
      AttributeOperations::delete,
      UNIQUE_IDENTIFIER,
      Tag.ATTRIBUTE_NAME,
      Tag.ATTRIBUTE_INDEX,
      Tag.CURRENT_ATTRIBUTE,
      Tag.ATTRIBUTE_REFERENCE),
  ACTIVATE(0x12, V1_0, LifecycleOperations::activate, UNIQUE_IDENTIFIER),
  REVOKE(
      0x13,
      V1_0,
      LifecycleOperations::revoke,
      UNIQUE_IDENTIFIER,
      Tag.REVOCATION_REASON,
      Tag.COMPROMISE_OCCURRENCE_DATE),
  DESTROY(0x14, V1_0, LifecycleOperations::destroy, UNIQUE_IDENTIFIER),
  QUERY(0x18, V1_0, ServerOperations::query, Tag.QUERY_FUNCTION),
  DISCOVER_VERSIONS(0x1E, V1_1, ServerOperations::discoverVersions, Tag.PROTOCOL_VERSION),
  ENCRYPT(
      0x1F,
      V1_2,
      CipherOperations::encrypt,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_PARAMETERS,
      Tag.DATA,
      Tag.IV_COUNTER_NONCE,
      Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA),
  DECRYPT(
      0x20,
      V1_2,
      CipherOperations::decrypt,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_PARAMETERS,
      Tag.DATA,
      Tag.IV_COUNTER_NONCE,
      Tag.AUTHENTICATED_ENCRYPTION_ADDITIONAL_DATA,
      Tag.AUTHENTICATED_ENCRYPTION_TAG),
  SIGN(
      0x21,
      V1_2,
      SignatureOperations::sign,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_PARAMETERS,
      Tag.DATA,
      Tag.DIGESTED_DATA),
  SIGNATURE_VERIFY(
      0x22,
      V1_2,
      SignatureOperations::verifySignature,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_PARAMETERS,
      Tag.DATA,
      Tag.DIGESTED_DATA,
      Tag.SIGNATURE_DATA),
  MAC(
      0x23,
      V1_2,
      SignatureOperations::mac,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_PARAMETERS,
      Tag.DATA),
  MAC_VERIFY(
      0x24,
      V1_2,
      SignatureOperations::verifyMac,
      UNIQUE_IDENTIFIER,
      Tag.CRYPTOGRAPHIC_PARAMETERS,
      Tag.DATA,
      Tag.MAC_DATA),
  RNG_RETRIEVE(0x25, V1_2, ServerOperations::randomBytes, Tag.DATA_LENGTH),
  LOG(0x2C, V2_0, ServerOperations::log, Tag.LOG_MESSAGE),
  SET_ATTRIBUTE(0x31, V2_0, AttributeOperations::set, UNIQUE_IDENTIFIER, Tag.NEW_ATTRIBUTE),
  INTEROP(0x34, V2_0, ServerOperations::interop, Tag.INTEROP_FUNCTION, Tag.INTEROP_IDENTIFIER);

  private final int number;
  private final ProtocolVersion since;

  @SuppressWarnings("ImmutableEnumChecker") // a static method
  private final Function<KmipCall, CompletableFuture<Ttlv>> handler;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<Tag> fields;

  KmipOperation(
      int number,
      ProtocolVersion since,
      Function<KmipCall, CompletableFuture<Ttlv>> handler,
      Tag... fields) {
    this.number = number;
    this.since = since;
    this.handler = handler;
    this.fields = List.of(fields);
  }

  static @Nullable KmipOperation of(int number) {
    for (KmipOperation known : values()) {
      if (known.number == number) {
        return known;
      }
    }
    return null;
  }

  /** For Query. A request of an older version is served all the same. */
  boolean existsIn(ProtocolVersion version) {
    return version.isAtLeast(since);
  }

  Ttlv encode() {
    return Ttlv.enumeration(Tag.OPERATION, number);
  }

  /** The response payload. This may throw, or the future may fail. */
  CompletableFuture<Ttlv> answer(KmipCall call) {
    if (this != REGISTER) {
      call.payload().only(fields);
    }
    return handler.apply(call);
  }
}
