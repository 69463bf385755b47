// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.Attribute;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Reads and checks the attributes that a client gives a new object. */
final class NewAttributes {
  private static final int MAX_TEMPLATES = 8;

  private NewAttributes() {}

  /**
   * Reads a list of the payload, with the attributes of the templates that it names.
   *
   * @param older the tag of the list in 1.x
   */
  static CompletableFuture<List<KmipAttribute>> read(KmipCall call, Tag older, Tag newer) {
    AttributeCodec codec = call.codec();
    if (call.payload().find(codec.isTagged() ? older : newer) != null) {
      throw ResultReason.INVALID_FIELD.because(
          (codec.isTagged() ? older : newer).label() + " belongs to another version of KMIP");
    }
    Ttlv list = call.payload().find(codec.isTagged() ? newer : older);
    CompletableFuture<List<KmipAttribute>> all = CompletableFuture.completedFuture(List.of());
    if (list == null) {
      return all;
    }
    List<KmipAttribute> given = settable(codec.readAll(list));
    List<Ttlv> templates =
        codec.isTagged() ? List.of() : list.only(List.of(Tag.NAME, Tag.ATTRIBUTE)).all(Tag.NAME);
    if (templates.size() > MAX_TEMPLATES) {
      throw ResultReason.SERVER_LIMIT_EXCEEDED.because("at most 8 templates may be named");
    }
    for (Ttlv name : templates) {
      all =
          all.thenCompose(
              before -> template(call, name).thenApply(next -> KmipAttribute.merge(before, next)));
    }
    return all.thenApply(defaults -> KmipAttribute.merge(defaults, given));
  }

  private static CompletableFuture<List<KmipAttribute>> template(KmipCall call, Ttlv name) {
    List<KmipAttribute> wanted =
        List.of(KmipAttribute.of(name), KmipAttribute.of(ObjectType.TEMPLATE.encode()));
    return LocateOperation.first(call, wanted)
        .thenCompose(id -> GetOperation.objectOf(call, id, 0))
        .thenApply(response ->
            settable(call.codec().readAll(response.require(Tag.TEMPLATE))).stream()
                .filter(each -> !each.is(StandardAttribute.NAME))
                .toList());
  }

  private static List<KmipAttribute> settable(List<KmipAttribute> attributes) {
    for (KmipAttribute attribute : attributes) {
      if (attribute.access() == StandardAttribute.Access.SERVER) {
        throw notSettable(attribute);
      }
    }
    return attributes;
  }

  static KmipException notSettable(KmipAttribute attribute) {
    return attribute.standard() == null
        ? ResultReason.UNSUPPORTED_ATTRIBUTE.because(
            attribute.name() + " is not supported; the name of a custom attribute begins with x-")
        : ResultReason.ATTRIBUTE_READ_ONLY.because(attribute.name() + " is read-only");
  }

  /** Joins what the request gives with what the object implies. A value may be in both. */
  static List<KmipAttribute> consistent(List<KmipAttribute> given, List<KmipAttribute> implied) {
    List<KmipAttribute> all = new ArrayList<>(given);
    implied.stream().filter(each -> !given.contains(each)).forEach(all::add);
    for (KmipAttribute attribute : all) {
      if (!attribute.isRepeatable()
          && !attribute.is(StandardAttribute.CERTIFICATE_SUBJECT_CN)
          && all.stream()
              .anyMatch(other -> other.hasNameOf(attribute) && !other.equals(attribute))) {
        throw ResultReason.INVALID_FIELD.because(attribute.name() + " has conflicting values");
      }
    }
    return all;
  }

  /** The cluster would refuse a repeated Name too, but not with KMIP's reason for that. */
  static List<Attribute> withDistinctNames(List<Attribute> attributes) {
    List<String> names =
        attributes.stream()
            .filter(each -> each.getName().equals(StandardAttribute.NAME.label()))
            .map(Attribute::getValue)
            .toList();
    if (names.stream().distinct().count() != names.size()) {
      throw ResultReason.NON_UNIQUE_NAME_ATTRIBUTE.because("the object has this Name already");
    }
    return attributes;
  }
}
