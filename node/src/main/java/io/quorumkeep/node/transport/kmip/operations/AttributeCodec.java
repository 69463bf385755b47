// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Attributes as one version of KMIP writes them. In 1.x each is a structure with its name. In 2.x a
 * standard attribute is its tagged value, and a custom one has a vendor.
 *
 * <p>An attribute that another API gave a name of neither kind is shown as the server's own: {@code
 * y-team}, or {@code team} of the vendor {@code y}.
 */
record AttributeCodec(ProtocolVersion version) {
  private static final Pattern CUSTOM = Pattern.compile("(?!y-)[A-Za-z0-9_.]+-.+", Pattern.DOTALL);
  private static final String OF_CLIENT = "x-";
  private static final String OF_SERVER = "y-";

  /** Whether a stored name is that of a client's custom attribute. */
  static boolean isCustom(String name) {
    return CUSTOM.matcher(name).matches();
  }

  boolean isTagged() {
    return version.isAtLeast(ProtocolVersion.V2_0);
  }

  /** Whether a client of this version can be told of an attribute. */
  boolean shows(KmipAttribute attribute) {
    StandardAttribute standard = attribute.standard();
    return standard == null
        ? !attribute.name().startsWith(KmipAttribute.INTERNAL)
        : standard.existsIn(version);
  }

  /** The attributes among the items of a structure of 1.x, or in a list of 2.x. */
  List<KmipAttribute> readAll(Ttlv holder) {
    return (isTagged() ? holder.items() : holder.all(Tag.ATTRIBUTE))
        .stream().map(this::read).toList();
  }

  KmipAttribute read(Ttlv item) {
    KmipAttribute attribute =
        item.is(Tag.ATTRIBUTE)
            ? new KmipAttribute(nameIn(item), item.require(Tag.ATTRIBUTE_VALUE))
            : KmipAttribute.of(item);
    StandardAttribute standard = attribute.standard();
    if (standard != null && standard.type() != attribute.value().type()) {
      throw ResultReason.INVALID_FIELD.because(
          attribute.name() + " must have the type " + standard.type());
    }
    return attribute;
  }

  /** The stored name that an Attribute Name or an Attribute Reference means. */
  String nameOf(Ttlv reference) {
    return switch (reference.type()) {
      case ENUMERATION -> Tag.labelOf(reference.asEnumeration());
      case STRUCTURE -> nameIn(reference);
      default -> storedName(reference.asText());
    };
  }

  private static String nameIn(Ttlv structure) {
    String name = structure.require(Tag.ATTRIBUTE_NAME).asText();
    return storedName(
        structure.read(Tag.VENDOR_IDENTIFICATION, vendor -> vendor.asText() + "-" + name, name));
  }

  private static String storedName(String name) {
    return name.startsWith(OF_SERVER) ? name.substring(OF_SERVER.length()) : name;
  }

  /** Writes a value. {@code index} counts the earlier values of the same attribute. */
  Ttlv write(KmipAttribute attribute, int index) {
    StandardAttribute standard = attribute.standard();
    if (!isTagged()) {
      return Ttlv.structure(
          Tag.ATTRIBUTE,
          reference(attribute),
          index == 0 ? null : Ttlv.integer(Tag.ATTRIBUTE_INDEX, index),
          attribute.value());
    }
    if (standard != null) {
      return attribute.value().as(standard.tag());
    }
    List<Ttlv> vendorAndName = reference(attribute).items();
    return Ttlv.structure(
        Tag.ATTRIBUTE, vendorAndName.get(0), vendorAndName.get(1), attribute.value());
  }

  /** Its Attribute Name, or in 2.x its Attribute Reference. */
  Ttlv reference(KmipAttribute attribute) {
    StandardAttribute standard = attribute.standard();
    String name = attribute.name();
    if (!isTagged()) {
      boolean isKnown = standard != null || name.startsWith(OF_CLIENT);
      return Ttlv.text(Tag.ATTRIBUTE_NAME, isKnown ? name : OF_SERVER + name);
    }
    if (standard != null) {
      return Ttlv.enumeration(Tag.ATTRIBUTE_REFERENCE, standard.tag().number());
    }
    String[] parts = (isCustom(name) ? name : OF_SERVER + name).split("-", 2);
    return Ttlv.structure(
        Tag.ATTRIBUTE_REFERENCE,
        Ttlv.text(Tag.VENDOR_IDENTIFICATION, parts[0]),
        Ttlv.text(Tag.ATTRIBUTE_NAME, parts[1]));
  }
}
