// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import io.quorumkeep.node.transport.kmip.wire.ResultReason;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.CreateKeyResponse;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyTraits;
import io.quorumkeep.v1.KeyUsage;
import io.quorumkeep.v1.RotateKeyRequest;
import io.quorumkeep.v1.RotateKeyResponse;
import io.quorumkeep.v1.VersionLimits;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Create, Create Key Pair, Register and Re-key. Each takes effect in one log entry. */
final class CreationOperations {

  private CreationOperations() {}

  static CompletableFuture<Ttlv> create(KmipCall call) {
    ObjectType type = ObjectType.of(call.payload().require(Tag.OBJECT_TYPE));
    if (type != ObjectType.SYMMETRIC_KEY) {
      throw ResultReason.INVALID_FIELD.because("Create makes only symmetric keys");
    }
    return NewAttributes.read(call, Tag.TEMPLATE_ATTRIBUTE, Tag.ATTRIBUTES)
        .thenCompose(given -> {
          KeyType key = keyType(given, /* isPair= */ false);
          CreateKeyRequest.Builder request = request(call, key, given, List.of());
          addGenerated(request, key, given, /* isPublic= */ false);
          return send(call, request, () -> ByteString.EMPTY);
        })
        .thenApply(id -> KmipCall.response(type.encode(), id.encode()));
  }

  static CompletableFuture<Ttlv> createKeyPair(KmipCall call) {
    CompletableFuture<List<KmipAttribute>> common =
        NewAttributes.read(call, Tag.COMMON_TEMPLATE_ATTRIBUTE, Tag.COMMON_ATTRIBUTES);
    return half(call, common, Tag.PRIVATE_KEY_TEMPLATE_ATTRIBUTE, Tag.PRIVATE_KEY_ATTRIBUTES)
        .thenCompose(ofPrivate ->
            half(call, common, Tag.PUBLIC_KEY_TEMPLATE_ATTRIBUTE, Tag.PUBLIC_KEY_ATTRIBUTES)
                .thenCompose(ofPublic -> createPair(call, ofPrivate, ofPublic)))
        .thenApply(id ->
            KmipCall.response(
                id.encode().as(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER),
                id.otherHalf().encode().as(Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER)));
  }

  private static CompletableFuture<List<KmipAttribute>> half(
      KmipCall call, CompletableFuture<List<KmipAttribute>> common, Tag older, Tag newer) {
    return common.thenCompose(shared ->
        NewAttributes.read(call, older, newer).thenApply(own -> KmipAttribute.merge(shared, own)));
  }

  private static CompletableFuture<ObjectId> createPair(
      KmipCall call, List<KmipAttribute> ofPrivate, List<KmipAttribute> ofPublic) {
    KeyType key = keyType(ofPrivate, /* isPair= */ true);
    if (!key.equals(keyType(KmipAttribute.merge(ofPrivate, ofPublic), /* isPair= */ true))) {
      throw ResultReason.INVALID_FIELD.because("the two halves have different key types");
    }
    CreateKeyRequest.Builder request = request(call, key, ofPrivate, ofPublic);
    addGenerated(request, key, ofPrivate, /* isPublic= */ false);
    addGenerated(request, key, ofPublic, /* isPublic= */ true);
    return send(call, request, () -> ByteString.EMPTY);
  }

  static CompletableFuture<Ttlv> register(KmipCall call) {
    ObjectType type = ObjectType.of(call.payload().require(Tag.OBJECT_TYPE));
    Ttlv payload =
        call.payload()
            .only(List.of(Tag.OBJECT_TYPE, Tag.TEMPLATE_ATTRIBUTE, Tag.ATTRIBUTES, type.tag()));
    RegisteredObject object = new RegisteredObject(type, payload.require(type.tag()), call.codec());
    return NewAttributes.read(call, Tag.TEMPLATE_ATTRIBUTE, Tag.ATTRIBUTES)
        .thenCompose(given -> {
          List<KmipAttribute> all = NewAttributes.consistent(given, object.attributes());
          KeyType key = object.keyType();
          CreateKeyRequest.Builder request = request(call, key, all, List.of());
          add(request, key, all, /* isPublic= */ false);
          if (key == null) {
            request.addAttributes(object.shape().stored(false));
          }
          return send(call, request, object::material);
        })
        .thenApply(id -> KmipCall.response(id.encode()));
  }

  private static KeyType keyType(List<KmipAttribute> given, boolean isPair) {
    int algorithm =
        KmipAttribute.read(
            given, StandardAttribute.CRYPTOGRAPHIC_ALGORITHM, Ttlv::asEnumeration, 0);
    int bits =
        KmipAttribute.read(given, StandardAttribute.CRYPTOGRAPHIC_LENGTH, Ttlv::asInteger, 0);
    int curve =
        KmipAttribute.read(
            given,
            StandardAttribute.CRYPTOGRAPHIC_DOMAIN_PARAMETERS,
            domain -> domain.read(Tag.RECOMMENDED_CURVE, Ttlv::asEnumeration, 0),
            0);
    KeyType type = KeyType.find(algorithm, bits, curve);
    if (type == null || type.isPair() != isPair || (bits == 0 && curve == 0 && !type.isHmac())) {
      throw ResultReason.INVALID_FIELD.because(
          isPair
              ? "the key type must be RSA of 2048, 3072 or 4096 bits, or EC on P-256,"
                  + " P-384, P-521 or secp256k1"
              : "the key type must be AES of 128, 192 or 256 bits, or HMAC-SHA-2 of its"
                  + " digest's length");
    }
    return type;
  }

  /**
   * A key that never expires, because a database would stop opening. Each of its versions is an
   * object of its own, and so protects until it is revoked.
   *
   * @param type null for a secret
   */
  private static CreateKeyRequest.Builder request(
      KmipCall call,
      @Nullable KeyType type,
      List<KmipAttribute> own,
      List<KmipAttribute> ofPublic) {
    CreateKeyRequest.Builder request =
        CreateKeyRequest.newBuilder()
            .setParent(call.parent())
            .setKeyId(call.session().gateway().newRequestId().toString())
            .setAlgorithm(type == null ? KeyAlgorithm.KEY_ALGORITHM_SECRET : type.core())
            .setWithoutEnd(true);
    if (KmipAttribute.read(own, StandardAttribute.SENSITIVE, Ttlv::asBoolean, false)
        || !KmipAttribute.read(own, StandardAttribute.EXTRACTABLE, Ttlv::asBoolean, true)) {
      request.setExportable(false);
    }
    if (type != null) {
      request
          .addAllUsages(type.usagesFor(maskIn(own) | maskIn(ofPublic)))
          .setVersionLimits(VersionLimits.newBuilder().setOlderVersionsProtect(true));
    }
    if (type != null
        && !type.isPair()
        && request.getUsagesList().contains(KeyUsage.KEY_USAGE_ENCRYPT)) {
      request.setCompactCiphertexts(true).setTraits(KeyTraits.newBuilder().setStandardAead(true));
    }
    return request;
  }

  private static int maskIn(List<KmipAttribute> attributes) {
    return KmipAttribute.read(
        attributes, StandardAttribute.CRYPTOGRAPHIC_USAGE_MASK, Ttlv::asInteger, 0);
  }

  private static void addGenerated(
      CreateKeyRequest.Builder request, KeyType type, List<KmipAttribute> given, boolean isPublic) {
    List<KmipAttribute> implied =
        List.of(
            KmipAttribute.of(type.objectType(isPublic).encode()),
            KmipAttribute.of(
                Ttlv.enumeration(Tag.KEY_FORMAT_TYPE, KeyBlocks.defaultFormat(type, isPublic))));
    add(request, type, NewAttributes.consistent(given, implied), isPublic);
  }

  /** Adds the attributes, except those that {@link DerivedAttributes} gives the same value. */
  private static void add(
      CreateKeyRequest.Builder request,
      @Nullable KeyType type,
      List<KmipAttribute> attributes,
      boolean isPublic) {
    List<KmipAttribute> stored = new ArrayList<>(attributes);
    if (type != null) {
      stored.removeAll(
          Stream.of(
                  Ttlv.enumeration(Tag.CRYPTOGRAPHIC_ALGORITHM, type.algorithm()),
                  Ttlv.integer(Tag.CRYPTOGRAPHIC_LENGTH, type.isHmac() ? 0 : type.bits()),
                  Ttlv.integer(
                      Tag.CRYPTOGRAPHIC_USAGE_MASK,
                      type.defaultMask(request.getUsagesList(), isPublic)),
                  Ttlv.enumeration(Tag.KEY_FORMAT_TYPE, KeyBlocks.defaultFormat(type, isPublic)))
              .map(KmipAttribute::of)
              .toList());
    }
    stored.forEach(attribute -> request.addAttributes(attribute.stored(isPublic)));
  }

  private static CompletableFuture<ObjectId> send(
      KmipCall call, CreateKeyRequest.Builder request, Supplier<ByteString> material) {
    NewAttributes.withDistinctNames(request.getAttributesList());
    CreateKeyRequest withoutMaterial = request.build();
    ObjectId id = new ObjectId(call.session().namespace(), request.getKeyId(), 1, false);
    return call.ask(
            () -> withoutMaterial.toBuilder().setMaterial(material.get()).build(),
            (CreateKeyResponse created) -> id)
        .whenComplete((created, failure) -> call.leave(created));
  }

  /** The new version gets the attributes of the old one, and takes its Names. */
  static CompletableFuture<Ttlv> rekey(KmipCall call) {
    ObjectId id = call.id();
    return NewAttributes.read(call, Tag.TEMPLATE_ATTRIBUTE, Tag.ATTRIBUTES)
        .thenCompose(given ->
            call.describe(id)
                .thenCompose(old ->
                    call.<RotateKeyResponse>ask(
                        RotateKeyRequest.newBuilder()
                            .setName(id.keyName().toString())
                            .addAllAttributes(inherited(call, old, given))
                            .build())))
        .thenApply(rotated -> {
          if (rotated.getKey().hasWaitingVersion()) {
            // The Names lead to the old version until the new one is off-site.
            call.withholdOutcome();
          }
          ObjectId next = id.withVersion(ManagedObject.newestVersion(rotated.getKey()));
          call.leave(next);
          return KmipCall.response(next.encode());
        });
  }

  private static List<Attribute> inherited(
      KmipCall call, ManagedObject old, List<KmipAttribute> given) {
    KeyType type = old.keyType();
    if (type == null || type.isPair()) {
      throw ResultReason.FEATURE_NOT_SUPPORTED.because("only AES and HMAC keys can be re-keyed");
    }
    if (old.state().isDestroyed()) {
      throw old.state().forbids("it cannot be re-keyed");
    }
    List<KmipAttribute> before = old.attributes();
    List<KmipAttribute> changes = new ArrayList<>();
    for (KmipAttribute attribute : given) {
      if (attribute.access() != StandardAttribute.Access.CREATION) {
        changes.add(attribute);
      } else if (!before.contains(attribute)) {
        throw ResultReason.INVALID_FIELD.because("Re-key cannot change " + attribute.name());
      }
    }
    List<KmipAttribute> kept = new ArrayList<>(old.stored());
    kept.removeIf(each ->
        each.is(StandardAttribute.FRESH)
            || each.is(StandardAttribute.ORIGINAL_CREATION_DATE)
            || each.is(StandardAttribute.CRYPTOGRAPHIC_LENGTH));
    List<KmipAttribute> shifted =
        call.payload().read(Tag.OFFSET, offset -> shifted(old, offset), List.of());
    List<KmipAttribute> all =
        KmipAttribute.merge(
            KmipAttribute.merge(kept, shifted), NewAttributes.consistent(changes, List.of()));
    return NewAttributes.withDistinctNames(all.stream().map(each -> each.stored(false)).toList());
  }

  /**
   * The dates of a key that becomes active after an Offset, and then lives as long as the old one.
   */
  private static List<KmipAttribute> shifted(ManagedObject old, Ttlv offset) {
    Instant activation =
        old.now().plusSeconds(Integer.toUnsignedLong((int) offset.asNumber(Ttlv.Type.INTERVAL)));
    long shift =
        activation.getEpochSecond()
            - old.read(StandardAttribute.ACTIVATION_DATE, Ttlv::asTime, activation)
                .getEpochSecond();
    List<KmipAttribute> dates =
        old.stored().stream()
            .filter(attribute -> attribute.access() == StandardAttribute.Access.SCHEDULE)
            .map(date ->
                new KmipAttribute(
                    date.name(),
                    Ttlv.number(
                        Tag.ATTRIBUTE_VALUE,
                        Ttlv.Type.DATE_TIME,
                        date.value().asTime().getEpochSecond() + shift)))
            .toList();
    return KmipAttribute.merge(
        dates,
        List.of(
            KmipAttribute.of(Ttlv.time(Tag.ACTIVATION_DATE, activation)),
            KmipAttribute.of(old.type().encode())));
  }
}
