// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import io.quorumkeep.node.transport.kmip.wire.KmipException;
import io.quorumkeep.node.transport.kmip.wire.ProtocolVersion;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that read and change the attributes of an object. */
final class AttributeOperations {
  private AttributeOperations() {}

  static CompletableFuture<Ttlv> get(KmipCall call) {
    AttributeCodec codec = call.codec();
    List<String> wanted =
        references(call.payload()).stream().map(codec::nameOf).distinct().toList();
    return call.describe(call.id())
        .thenApply(object -> {
          List<KmipAttribute> all = shown(call, object);
          List<Ttlv> values = new ArrayList<>();
          for (String name :
              wanted.isEmpty()
                  ? all.stream().map(KmipAttribute::name).distinct().toList()
                  : wanted) {
            List<KmipAttribute> named = named(all, name);
            for (int i = 0; i < named.size(); i++) {
              values.add(codec.write(named.get(i), i));
            }
          }
          return withId(
              object, codec.isTagged() ? List.of(Ttlv.structure(Tag.ATTRIBUTES, values)) : values);
        });
  }

  static CompletableFuture<Ttlv> list(KmipCall call) {
    return call.describe(call.id())
        .thenApply(object ->
            withId(
                object,
                shown(call, object).stream().map(call.codec()::reference).distinct().toList()));
  }

  private static List<Ttlv> references(Ttlv payload) {
    return payload.items().stream()
        .filter(item -> item.is(Tag.ATTRIBUTE_NAME) || item.is(Tag.ATTRIBUTE_REFERENCE))
        .toList();
  }

  private static List<KmipAttribute> shown(KmipCall call, ManagedObject object) {
    List<KmipAttribute> shown = new ArrayList<>(object.attributes());
    shown.removeIf(attribute -> !call.codec().shows(attribute));
    if (!call.version().isAtLeast(ProtocolVersion.V1_1)) {
      shown.replaceAll(AttributeOperations::withoutDigestFormat);
    }
    return shown;
  }

  private static KmipAttribute withoutDigestFormat(KmipAttribute attribute) {
    return attribute.is(StandardAttribute.DIGEST)
        ? KmipAttribute.of(
            Ttlv.structure(
                Tag.DIGEST,
                attribute.value().items().stream()
                    .filter(item -> !item.is(Tag.KEY_FORMAT_TYPE))
                    .toList()))
        : attribute;
  }

  private static List<KmipAttribute> named(List<KmipAttribute> attributes, String name) {
    return attributes.stream().filter(attribute -> attribute.name().equals(name)).toList();
  }

  private static Ttlv withId(ManagedObject object, List<Ttlv> fields) {
    return Ttlv.structure(
        Tag.RESPONSE_PAYLOAD,
        Stream.concat(Stream.of(object.id().encode()), fields.stream()).toList());
  }

  static CompletableFuture<Ttlv> add(KmipCall call) {
    KmipAttribute added = newAttribute(call);
    return call.change(
        call.id(),
        object -> {
          requireWritable(object, added);
          int index = named(object.stored(), added.name()).size();
          if (index > 0 && !added.isRepeatable()) {
            throw ResultReason.ATTRIBUTE_SINGLE_VALUED.because(
                "the object has " + added.name() + " already");
          }
          return call.setAttributes(object, List.of(), List.of(added), echo(call, added, index));
        });
  }

  static CompletableFuture<Ttlv> modify(KmipCall call) {
    KmipAttribute next = newAttribute(call);
    Ttlv payload = call.payload();
    Ttlv indexed = call.codec().isTagged() ? payload : payload.require(Tag.ATTRIBUTE);
    return call.change(
        call.id(),
        object -> {
          requireWritable(object, next);
          List<KmipAttribute> values = named(object.stored(), next.name());
          int index = indexOf(call, values, indexed);
          return call.setAttributes(
              object, List.of(values.get(index)), List.of(next), echo(call, next, index));
        });
  }

  /** Set Attribute adds a value, or replaces the only one. */
  static CompletableFuture<Ttlv> set(KmipCall call) {
    KmipAttribute next = newAttribute(call);
    return call.change(
        call.id(),
        object -> {
          requireWritable(object, next);
          List<KmipAttribute> values = named(object.stored(), next.name());
          if (values.size() > 1) {
            throw ambiguous(values);
          }
          return call.setAttributes(object, values, List.of(next), null);
        });
  }

  /** In 2.x, a reference without a current value deletes all values. */
  static CompletableFuture<Ttlv> delete(KmipCall call) {
    KmipAttribute current = wrapped(call, Tag.CURRENT_ATTRIBUTE);
    List<Ttlv> references = references(call.payload());
    if (references.size() > 1 || (references.isEmpty() && current == null)) {
      throw ResultReason.INVALID_FIELD.because("Delete Attribute needs exactly one attribute");
    }
    String name = current == null ? call.codec().nameOf(references.get(0)) : current.name();
    return call.change(
        call.id(),
        object -> {
          List<KmipAttribute> values = named(shown(call, object), name);
          boolean deletesAll = call.codec().isTagged() && current == null && !values.isEmpty();
          int index = deletesAll ? 0 : indexOf(call, values, call.payload());
          KmipAttribute deleted = values.get(index);
          requireWritable(object, deleted);
          if (deleted.access() == StandardAttribute.Access.SCHEDULE
              || !object.stored().contains(deleted)) {
            throw ResultReason.ATTRIBUTE_READ_ONLY.because("this " + name + " cannot be deleted");
          }
          return call.setAttributes(
              object,
              deletesAll ? values : List.of(deleted),
              List.of(),
              echo(call, deleted, index));
        });
  }

  private static KmipAttribute newAttribute(KmipCall call) {
    KmipAttribute wrapped = wrapped(call, Tag.NEW_ATTRIBUTE);
    return wrapped != null
        ? wrapped
        : call.codec()
            .read(
                call.payload()
                    .require(call.codec().isTagged() ? Tag.NEW_ATTRIBUTE : Tag.ATTRIBUTE));
  }

  /** The attribute in a New Attribute or a Current Attribute of 2.x, or null. */
  private static @Nullable KmipAttribute wrapped(KmipCall call, Tag tag) {
    Ttlv wrapper = call.payload().find(tag);
    if (wrapper != null && wrapper.items().size() != 1) {
      throw ResultReason.INVALID_FIELD.because(tag.label() + " must hold exactly one attribute");
    }
    return wrapper == null ? null : call.codec().read(wrapper.items().get(0));
  }

  /** Which value is meant: 1.x gives its Attribute Index, and 2.x the value itself. */
  private static int indexOf(KmipCall call, List<KmipAttribute> values, Ttlv indexed) {
    KmipAttribute current = wrapped(call, Tag.CURRENT_ATTRIBUTE);
    if (current == null && call.codec().isTagged() && values.size() > 1) {
      throw ambiguous(values);
    }
    int index =
        current == null
            ? indexed.read(Tag.ATTRIBUTE_INDEX, Ttlv::asInteger, 0)
            : values.indexOf(current);
    if (index < 0 || index >= values.size()) {
      throw ResultReason.ATTRIBUTE_NOT_FOUND.because("the object has no such attribute");
    }
    return index;
  }

  private static KmipException ambiguous(List<KmipAttribute> values) {
    return ResultReason.INVALID_FIELD.because(
        values.get(0).name() + " has several values; name the Current Attribute");
  }

  /** A response of 1.x repeats the attribute. */
  private static @Nullable Ttlv echo(KmipCall call, KmipAttribute attribute, int index) {
    return call.codec().isTagged() ? null : call.codec().write(attribute, index);
  }

  private static void requireWritable(ManagedObject object, KmipAttribute attribute) {
    StandardAttribute.Access access = attribute.access();
    ObjectState state = object.state();
    if (access == StandardAttribute.Access.SERVER || access == StandardAttribute.Access.CREATION) {
      throw NewAttributes.notSettable(attribute);
    }
    boolean isSettled =
        access == StandardAttribute.Access.SCHEDULE
            && state != ObjectState.PRE_ACTIVE
            && (state != ObjectState.ACTIVE
                || attribute.is(StandardAttribute.ACTIVATION_DATE)
                || object.hasPassed(Objects.requireNonNull(attribute.standard())));
    if (isSettled || state.isDestroyed()) {
      throw state.forbids(attribute.name() + " cannot be changed");
    }
  }
}
