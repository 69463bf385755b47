// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.node.transport.kmip.wire.TtlvDecoder;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.RetrieveKeyResponse;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import org.jspecify.annotations.Nullable;

/**
 * An object that a client registers. A raw AES or HMAC key becomes a key that the cluster computes
 * with. Anything else becomes a secret: the material is stored wrapped, and the structure around it
 * in an attribute, so Get returns the object as it came.
 */
final class RegisteredObject {
  private static final String SHAPE = KmipAttribute.INTERNAL + "object";
  private static final int PASSWORD = 1;
  private static final int X_509 = 1;
  private static final int MIN_HMAC_BYTES = 32;
  private static final int MAX_HMAC_BYTES = 1_024;

  /** Of a structure that is known to hold no secret but its material. */
  private static final List<Tag> KEY_BLOCK_FIELDS =
      List.of(
          Tag.KEY_FORMAT_TYPE,
          Tag.KEY_COMPRESSION_TYPE,
          Tag.KEY_VALUE,
          Tag.CRYPTOGRAPHIC_ALGORITHM,
          Tag.CRYPTOGRAPHIC_LENGTH,
          Tag.KEY_WRAPPING_DATA);

  private final ObjectType type;
  private final Ttlv object;
  private final List<KmipAttribute> attributes = new ArrayList<>();
  private final Ttlv material;

  /** Reads the object, and the attributes that it implies. */
  RegisteredObject(ObjectType type, Ttlv object, AttributeCodec codec) {
    this.type = type;
    this.object = object.only(type.fields());
    attributes.add(KmipAttribute.of(type.encode()));
    this.material =
        switch (type) {
          case TEMPLATE -> readTemplate(codec);
          case CERTIFICATE -> readCertificate();
          case OPAQUE_OBJECT -> object.require(Tag.OPAQUE_DATA_VALUE);
          default -> readKeyBlock(object.require(Tag.KEY_BLOCK).only(KEY_BLOCK_FIELDS), codec);
        };
  }

  private Ttlv readTemplate(AttributeCodec codec) {
    codec.readAll(object).stream()
        .filter(each -> each.is(StandardAttribute.NAME))
        .forEach(attributes::add);
    return object;
  }

  private Ttlv readKeyBlock(Ttlv block, AttributeCodec codec) {
    attributes.add(codec.read(block.require(Tag.KEY_FORMAT_TYPE)));
    for (Tag tag : List.of(Tag.CRYPTOGRAPHIC_ALGORITHM, Tag.CRYPTOGRAPHIC_LENGTH)) {
      block.all(tag).forEach(value -> attributes.add(codec.read(value)));
    }
    Ttlv value = block.require(Tag.KEY_VALUE);
    if (value.type() != Ttlv.Type.STRUCTURE) {
      return value;
    }
    value.only(List.of(Tag.KEY_MATERIAL, codec.isTagged() ? Tag.ATTRIBUTES : Tag.ATTRIBUTE));
    attributes.addAll(
        codec.isTagged()
            ? value.read(Tag.ATTRIBUTES, codec::readAll, List.of())
            : codec.readAll(value));
    return value.require(Tag.KEY_MATERIAL);
  }

  private Ttlv readCertificate() {
    Ttlv kind = object.require(Tag.CERTIFICATE_TYPE);
    Ttlv value = object.require(Tag.CERTIFICATE_VALUE);
    attributes.add(KmipAttribute.of(kind));
    attributes.add(KmipAttribute.of(Ttlv.integer(Tag.CERTIFICATE_LENGTH, value.length())));
    if (kind.asEnumeration() != X_509) {
      return value;
    }
    try {
      X509Certificate certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(value.asBytes().newInput());
      for (Rdn part : new LdapName(certificate.getSubjectX500Principal().getName()).getRdns()) {
        if (part.getType().equals("CN") && part.getValue() instanceof String name) {
          attributes.add(KmipAttribute.of(Ttlv.text(Tag.CERTIFICATE_SUBJECT_CN, name)));
        }
      }
      return value;
    } catch (CertificateException | InvalidNameException e) {
      throw ResultReason.INVALID_FIELD.because("Certificate Value is not an X.509 certificate");
    }
  }

  /** The type of key that it becomes; null for a secret. */
  @Nullable KeyType keyType() {
    int bits = material.length() * Byte.SIZE;
    if (type != ObjectType.SYMMETRIC_KEY
        || !material.is(Tag.KEY_MATERIAL)
        || material.type() != Ttlv.Type.BYTE_STRING
        || object.require(Tag.KEY_BLOCK).find(Tag.KEY_WRAPPING_DATA) != null
        || read(StandardAttribute.KEY_FORMAT_TYPE, Ttlv::asEnumeration) != KeyBlocks.RAW
        || read(StandardAttribute.CRYPTOGRAPHIC_LENGTH, Ttlv::asInteger) != bits
        || bits == 0) {
      return null;
    }
    int algorithm = read(StandardAttribute.CRYPTOGRAPHIC_ALGORITHM, Ttlv::asEnumeration);
    KeyType found = KeyType.find(algorithm, algorithm == KeyType.AES ? bits : 0, 0);
    boolean fitsHmac = material.length() >= MIN_HMAC_BYTES && material.length() <= MAX_HMAC_BYTES;
    return found != null && (found.isHmac() ? fitsHmac : !found.isPair()) ? found : null;
  }

  private int read(StandardAttribute attribute, Function<Ttlv, Integer> reader) {
    return KmipAttribute.read(attributes, attribute, reader, 0);
  }

  /** What the object itself says. */
  List<KmipAttribute> attributes() {
    return List.copyOf(attributes);
  }

  /** The attribute from which {@link #restore} makes the object again. */
  KmipAttribute shape() {
    Ttlv empty =
        material.type() == Ttlv.Type.STRUCTURE
            ? Ttlv.structure(material.tag(), List.of())
            : Ttlv.of(material.tag(), Ttlv.Type.BYTE_STRING, new byte[0]);
    Ttlv shape = withMaterial(object, unused -> empty);
    return new KmipAttribute(SHAPE, Ttlv.structure(Tag.ATTRIBUTE_VALUE, shape));
  }

  /** A new copy of the material, for a secret field. */
  ByteString material() {
    if (material.length() == 0) {
      throw ResultReason.INVALID_FIELD.because("the object is empty");
    }
    return material.type() == Ttlv.Type.STRUCTURE
        ? UnsafeByteOperations.unsafeWrap(material.encode())
        : material.asBytes();
  }

  /** Replaces the material. Attributes beside it are dropped: they are stored like all others. */
  private static Ttlv withMaterial(Ttlv item, UnaryOperator<Ttlv> replace) {
    boolean isStructure = item.type() == Ttlv.Type.STRUCTURE;
    if (item.is(Tag.KEY_VALUE) && isStructure) {
      return Ttlv.structure(Tag.KEY_VALUE, replace.apply(item.require(Tag.KEY_MATERIAL)));
    }
    if (Stream.of(Tag.KEY_VALUE, Tag.OPAQUE_DATA_VALUE, Tag.CERTIFICATE_VALUE, Tag.TEMPLATE)
        .anyMatch(item::is)) {
      return replace.apply(item);
    }
    return isStructure && !item.is(Tag.KEY_WRAPPING_DATA)
        ? Ttlv.structure(
            item.tag(), item.items().stream().map(each -> withMaterial(each, replace)).toList())
        : item;
  }

  /** The type of a secret with these attributes. */
  static ObjectType typeOf(List<Attribute> stored) {
    Ttlv shape = shapeIn(stored);
    return Stream.of(ObjectType.values())
        .filter(type -> shape.is(type.tag()))
        .findFirst()
        .orElse(ObjectType.SECRET_DATA);
  }

  /** A secret that another API created is a password. */
  private static Ttlv shapeIn(List<Attribute> stored) {
    for (Attribute attribute : stored) {
      KmipAttribute shape =
          attribute.getName().equals(SHAPE) ? KmipAttribute.ofStored(attribute) : null;
      if (shape != null
          && shape.value().type() == Ttlv.Type.STRUCTURE
          && shape.value().length() > 0) {
        return shape.value().items().get(0);
      }
    }
    return Ttlv.structure(
        Tag.SECRET_DATA,
        Ttlv.enumeration(Tag.SECRET_DATA_TYPE, PASSWORD),
        Ttlv.structure(
            Tag.KEY_BLOCK,
            Ttlv.enumeration(Tag.KEY_FORMAT_TYPE, KeyBlocks.OPAQUE),
            Ttlv.structure(Tag.KEY_VALUE, Ttlv.bytes(Tag.KEY_MATERIAL, ByteString.EMPTY))));
  }

  /**
   * The object of a secret, with a copy of its material.
   *
   * @param format a Key Format Type, or 0 for the one that it was registered in
   */
  static Ttlv restore(RetrieveKeyResponse secret, int format) {
    ByteString material = secret.getMaterial();
    return withMaterial(
        inFormat(shapeIn(secret.getAttributesList()), format),
        empty ->
            empty.type() == Ttlv.Type.STRUCTURE
                ? TtlvDecoder.decode(material.asReadOnlyByteBuffer())
                : Ttlv.of(empty.tag(), Ttlv.Type.BYTE_STRING, material.toByteArray()));
  }

  /** Raw and Opaque are the same bytes. Nothing else is converted. */
  private static Ttlv inFormat(Ttlv item, int format) {
    if (format == 0 || !(item.type() == Ttlv.Type.STRUCTURE || item.is(Tag.KEY_FORMAT_TYPE))) {
      return item;
    }
    if (!item.is(Tag.KEY_FORMAT_TYPE)) {
      return Ttlv.structure(
          item.tag(), item.items().stream().map(each -> inFormat(each, format)).toList());
    }
    List<Integer> both = List.of(format, item.asEnumeration());
    if (format != item.asEnumeration()
        && !both.containsAll(List.of(KeyBlocks.RAW, KeyBlocks.OPAQUE))) {
      throw KeyBlocks.unsupportedFormat();
    }
    return Ttlv.enumeration(Tag.KEY_FORMAT_TYPE, format);
  }
}
