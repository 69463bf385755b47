// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.AttributeType;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One value of an attribute, whatever the version of KMIP.
 *
 * @param name as the cluster stores it: that of a standard attribute, or {@code VENDOR-NAME}
 */
record KmipAttribute(String name, Ttlv value) {
  /** The adapter's own attributes begin so. Clients do not see them. */
  static final String INTERNAL = "kmip:";

  /**
   * PyKMIP gives every unnamed object the name of its type, and Barbican relies on that. Such a
   * Name is stored as another attribute, which need not be unique.
   */
  private static final String SHARED_NAME = "Shared Name";

  private static final Set<String> PLACEHOLDER_NAMES =
      Set.of(
          "Symmetric Key",
          "Public Key",
          "Private Key",
          "Secret Data",
          "Opaque Object",
          "Certificate",
          "X.509 Certificate");

  private static final int TEXT_NAME = 1;
  private static final int URI_NAME = 2;

  KmipAttribute {
    value = value.as(Tag.ATTRIBUTE_VALUE);
  }

  /** The standard attribute that has the tag of the value. */
  static KmipAttribute of(Ttlv tagged) {
    return new KmipAttribute(Tag.labelOf(tagged.tag()), tagged);
  }

  static KmipAttribute name(String text, boolean isUri) {
    return of(
        Ttlv.structure(
            Tag.NAME,
            Ttlv.text(Tag.NAME_VALUE, text),
            Ttlv.enumeration(Tag.NAME_TYPE, isUri ? URI_NAME : TEXT_NAME)));
  }

  /** The value of the first of these attributes that is the wanted one, or null. */
  static @Nullable Ttlv valueOf(List<KmipAttribute> attributes, StandardAttribute wanted) {
    for (KmipAttribute attribute : attributes) {
      if (attribute.is(wanted)) {
        return attribute.value.as(wanted.tag());
      }
    }
    return null;
  }

  /** Reads the value of an attribute, if there is one. */
  static <T> T read(
      List<KmipAttribute> attributes,
      StandardAttribute wanted,
      Function<Ttlv, T> reader,
      T otherwise) {
    Ttlv value = valueOf(attributes, wanted);
    return value == null ? otherwise : reader.apply(value);
  }

  /** The defaults, except those that have one value and are given, and then the given ones. */
  static List<KmipAttribute> merge(List<KmipAttribute> defaults, List<KmipAttribute> given) {
    return Stream.concat(
            defaults.stream()
                .filter(each -> !given.contains(each))
                .filter(each -> each.isRepeatable() || given.stream().noneMatch(each::hasNameOf)),
            given.stream())
        .toList();
  }

  /** Null for a custom attribute. */
  @Nullable StandardAttribute standard() {
    return StandardAttribute.ofLabel(name);
  }

  boolean is(StandardAttribute standard) {
    return name.equals(standard.label());
  }

  boolean hasNameOf(KmipAttribute other) {
    return name.equals(other.name);
  }

  /** What a client may do with it. */
  StandardAttribute.Access access() {
    StandardAttribute standard = standard();
    if (standard != null) {
      return standard.access();
    }
    return AttributeCodec.isCustom(name)
        ? StandardAttribute.Access.MANY
        : StandardAttribute.Access.SERVER;
  }

  boolean isRepeatable() {
    return access() == StandardAttribute.Access.MANY;
  }

  /** As the cluster stores it. */
  Attribute stored(boolean ofPublicKey) {
    Attribute.Builder out = Attribute.newBuilder().setName(name).setPublicKey(ofPublicKey);
    if (is(StandardAttribute.NAME)) {
      Ttlv parts = value.as(Tag.NAME).only(List.of(Tag.NAME_VALUE, Tag.NAME_TYPE));
      String text = parts.require(Tag.NAME_VALUE).asText();
      int type = parts.read(Tag.NAME_TYPE, Ttlv::asEnumeration, TEXT_NAME);
      if (type != TEXT_NAME && type != URI_NAME) {
        throw ResultReason.INVALID_FIELD.because("Name Type must be a text string or a URI");
      }
      return out.setName(PLACEHOLDER_NAMES.contains(text) ? SHARED_NAME : name)
          .setValue(text)
          .setType(
              type == URI_NAME
                  ? AttributeType.ATTRIBUTE_TYPE_URI
                  : AttributeType.ATTRIBUTE_TYPE_TEXT)
          .build();
    }
    return switch (value.type()) {
      case TEXT_STRING -> typed(out, AttributeType.ATTRIBUTE_TYPE_TEXT, value.asText());
      case INTEGER -> typed(out, AttributeType.ATTRIBUTE_TYPE_INTEGER, value.asInteger());
      case ENUMERATION ->
          typed(
              out,
              AttributeType.ATTRIBUTE_TYPE_ENUMERATION,
              Integer.toUnsignedLong(value.asEnumeration()));
      case BOOLEAN -> typed(out, AttributeType.ATTRIBUTE_TYPE_BOOLEAN, value.asBoolean());
      case DATE_TIME -> typed(out, AttributeType.ATTRIBUTE_TYPE_TIME, value.asTime());
      case BYTE_STRING ->
          typed(
              out,
              AttributeType.ATTRIBUTE_TYPE_BYTES,
              HexFormat.of().formatHex(value.asBytes().toByteArray()));
      default ->
          typed(out, AttributeType.ATTRIBUTE_TYPE_TTLV, HexFormat.of().formatHex(value.encode()));
    };
  }

  private static Attribute typed(Attribute.Builder out, AttributeType type, Object value) {
    return out.setType(type).setValue(value.toString()).build();
  }

  /** Reads what the cluster stores. Null if another API gave a standard attribute another type. */
  static @Nullable KmipAttribute ofStored(Attribute stored) {
    if (stored.getName().equals(StandardAttribute.NAME.label())
        || (stored.getName().equals(SHARED_NAME)
            && PLACEHOLDER_NAMES.contains(stored.getValue()))) {
      return name(stored.getValue(), stored.getType() == AttributeType.ATTRIBUTE_TYPE_URI);
    }
    KmipAttribute read = new KmipAttribute(stored.getName(), valueOf(stored));
    StandardAttribute standard = read.standard();
    return standard == null || standard.type() == read.value.type() ? read : null;
  }

  private static Ttlv valueOf(Attribute stored) {
    Tag tag = Tag.ATTRIBUTE_VALUE;
    String text = stored.getValue();
    return switch (stored.getType()) {
      case ATTRIBUTE_TYPE_INTEGER -> {
        long number = Long.parseLong(text);
        yield Ttlv.number(
            tag, number == (int) number ? Ttlv.Type.INTEGER : Ttlv.Type.LONG_INTEGER, number);
      }
      case ATTRIBUTE_TYPE_ENUMERATION -> Ttlv.enumeration(tag, Integer.parseUnsignedInt(text));
      case ATTRIBUTE_TYPE_BOOLEAN -> Ttlv.bool(tag, Boolean.parseBoolean(text));
      case ATTRIBUTE_TYPE_TIME -> Ttlv.time(tag, Instant.parse(text));
      case ATTRIBUTE_TYPE_BYTES -> Ttlv.bytes(tag, ByteString.fromHex(text));
      case ATTRIBUTE_TYPE_TTLV -> decodeOrBytes(ByteString.fromHex(text));
      default -> Ttlv.text(tag, text);
    };
  }

  /** The cluster checks only that the value is hexadecimal. */
  private static Ttlv decodeOrBytes(ByteString bytes) {
    try {
      return TtlvDecoder.decode(bytes.asReadOnlyByteBuffer());
    } catch (KmipException notTtlv) {
      return Ttlv.bytes(Tag.ATTRIBUTE_VALUE, bytes);
    }
  }
}
