// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.List;

/** The types of managed object that can be stored. */
enum ObjectType {
  CERTIFICATE(1, Tag.CERTIFICATE_TYPE, Tag.CERTIFICATE_VALUE),
  SYMMETRIC_KEY(2, Tag.KEY_BLOCK),
  PUBLIC_KEY(3, Tag.KEY_BLOCK),
  PRIVATE_KEY(4, Tag.KEY_BLOCK),
  TEMPLATE(6, Tag.ATTRIBUTE),
  SECRET_DATA(7, Tag.SECRET_DATA_TYPE, Tag.KEY_BLOCK),
  OPAQUE_OBJECT(8, Tag.OPAQUE_DATA_TYPE, Tag.OPAQUE_DATA_VALUE);

  private final int number;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<Tag> fields;

  ObjectType(int number, Tag... fields) {
    this.number = number;
    this.fields = List.of(fields);
  }

  static ObjectType of(Ttlv type) {
    for (ObjectType known : values()) {
      if (known.number == type.asEnumeration()) {
        return known;
      }
    }
    throw ResultReason.FEATURE_NOT_SUPPORTED.because("this Object Type is not supported");
  }

  /** Of the structure that holds such an object. */
  Tag tag() {
    return Tag.valueOf(name());
  }

  List<Tag> fields() {
    return fields;
  }

  Ttlv encode() {
    return Ttlv.enumeration(Tag.OBJECT_TYPE, number);
  }
}
