// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The attributes of the specification that objects can have here. Each is named like its tag. */
enum StandardAttribute {
  UNIQUE_IDENTIFIER(Ttlv.Type.TEXT_STRING, Access.SERVER),
  SHORT_UNIQUE_IDENTIFIER(Ttlv.Type.BYTE_STRING, Access.SERVER, ProtocolVersion.V2_0),
  OBJECT_TYPE(Ttlv.Type.ENUMERATION, Access.CREATION),
  CRYPTOGRAPHIC_ALGORITHM(Ttlv.Type.ENUMERATION, Access.CREATION),
  CRYPTOGRAPHIC_LENGTH(Ttlv.Type.INTEGER, Access.CREATION),
  CRYPTOGRAPHIC_DOMAIN_PARAMETERS(Ttlv.Type.STRUCTURE, Access.CREATION),
  CRYPTOGRAPHIC_USAGE_MASK(Ttlv.Type.INTEGER, Access.CREATION),
  KEY_FORMAT_TYPE(Ttlv.Type.ENUMERATION, Access.CREATION, ProtocolVersion.V2_0),
  CERTIFICATE_TYPE(Ttlv.Type.ENUMERATION, Access.CREATION),
  CERTIFICATE_LENGTH(Ttlv.Type.INTEGER, Access.SERVER, ProtocolVersion.V1_1),
  CERTIFICATE_SUBJECT_CN(Ttlv.Type.TEXT_STRING, Access.SERVER, ProtocolVersion.V2_0),
  DIGITAL_SIGNATURE_ALGORITHM(Ttlv.Type.ENUMERATION, Access.CREATION, ProtocolVersion.V1_1),
  DIGEST(Ttlv.Type.STRUCTURE, Access.SERVER),
  RANDOM_NUMBER_GENERATOR(Ttlv.Type.STRUCTURE, Access.SERVER, ProtocolVersion.V1_3),
  PROTECTION_STORAGE_MASK(Ttlv.Type.INTEGER, Access.SERVER, ProtocolVersion.V2_0),
  SENSITIVE(Ttlv.Type.BOOLEAN, Access.CREATION, ProtocolVersion.V1_4),
  ALWAYS_SENSITIVE(Ttlv.Type.BOOLEAN, Access.SERVER, ProtocolVersion.V1_4),
  EXTRACTABLE(Ttlv.Type.BOOLEAN, Access.CREATION, ProtocolVersion.V1_4),
  NEVER_EXTRACTABLE(Ttlv.Type.BOOLEAN, Access.SERVER, ProtocolVersion.V1_4),
  FRESH(Ttlv.Type.BOOLEAN, Access.CREATION, ProtocolVersion.V1_1),
  LEASE_TIME(Ttlv.Type.INTERVAL, Access.SERVER),
  STATE(Ttlv.Type.ENUMERATION, Access.SERVER),
  INITIAL_DATE(Ttlv.Type.DATE_TIME, Access.SERVER),
  ORIGINAL_CREATION_DATE(Ttlv.Type.DATE_TIME, Access.CREATION, ProtocolVersion.V1_2),
  LAST_CHANGE_DATE(Ttlv.Type.DATE_TIME, Access.SERVER),
  ACTIVATION_DATE(Ttlv.Type.DATE_TIME, Access.SCHEDULE),
  PROCESS_START_DATE(Ttlv.Type.DATE_TIME, Access.SCHEDULE),
  PROTECT_STOP_DATE(Ttlv.Type.DATE_TIME, Access.SCHEDULE),
  DEACTIVATION_DATE(Ttlv.Type.DATE_TIME, Access.SCHEDULE),
  COMPROMISE_DATE(Ttlv.Type.DATE_TIME, Access.SERVER),
  COMPROMISE_OCCURRENCE_DATE(Ttlv.Type.DATE_TIME, Access.SERVER),
  REVOCATION_REASON(Ttlv.Type.STRUCTURE, Access.SERVER),
  DESTROY_DATE(Ttlv.Type.DATE_TIME, Access.SERVER),
  NAME(Ttlv.Type.STRUCTURE, Access.MANY),
  ALTERNATIVE_NAME(Ttlv.Type.STRUCTURE, Access.MANY, ProtocolVersion.V1_2),
  OBJECT_GROUP(Ttlv.Type.TEXT_STRING, Access.MANY),
  APPLICATION_SPECIFIC_INFORMATION(Ttlv.Type.STRUCTURE, Access.MANY),
  CRYPTOGRAPHIC_PARAMETERS(Ttlv.Type.STRUCTURE, Access.MANY),
  LINK(Ttlv.Type.STRUCTURE, Access.MANY),
  CONTACT_INFORMATION(Ttlv.Type.TEXT_STRING, Access.ONE),
  DESCRIPTION(Ttlv.Type.TEXT_STRING, Access.ONE, ProtocolVersion.V1_4),
  COMMENT(Ttlv.Type.TEXT_STRING, Access.ONE, ProtocolVersion.V1_4),
  OPERATION_POLICY_NAME(Ttlv.Type.TEXT_STRING, Access.ONE);

  private static final Map<String, StandardAttribute> BY_LABEL =
      Stream.of(values()).collect(Collectors.toUnmodifiableMap(each -> each.label, each -> each));

  private final Tag tag = Tag.valueOf(name());
  private final String label = tag.label();
  private final Ttlv.Type type;
  private final Access access;
  private final ProtocolVersion since;

  /** What a client may do with an attribute. */
  enum Access {
    /** Only read it. */
    SERVER,
    /** Set it when the object is created. */
    CREATION,
    /** Set or change this date until it has passed. */
    SCHEDULE,
    /** Add, change and delete one value. */
    ONE,
    /** Add, change and delete several values. */
    MANY
  }

  StandardAttribute(Ttlv.Type type, Access access) {
    this(type, access, ProtocolVersion.V1_0);
  }

  StandardAttribute(Ttlv.Type type, Access access, ProtocolVersion since) {
    this.type = type;
    this.access = access;
    this.since = since;
  }

  static @Nullable StandardAttribute ofLabel(String label) {
    return BY_LABEL.get(label);
  }

  Tag tag() {
    return tag;
  }

  /** Its name in KMIP 1.x, and in the cluster. */
  String label() {
    return label;
  }

  Ttlv.Type type() {
    return type;
  }

  Access access() {
    return access;
  }

  boolean existsIn(ProtocolVersion version) {
    return version.isAtLeast(since)
        && !(this == OPERATION_POLICY_NAME && version.isAtLeast(ProtocolVersion.V2_0));
  }
}
