// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import io.quorumkeep.common.Hashing;
import io.quorumkeep.node.domain.key.KmipLifecycle;
import io.quorumkeep.node.transport.kmip.wire.Tag;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Completes the stored attributes of an object with those that follow from its key and version. */
final class DerivedAttributes {
  /** Advice on how long to cache a key. The cluster cannot enforce it. */
  static final long LEASE_SECONDS = 3_600;

  private static final int SHA_256 = 6;
  private static final int UNSPECIFIED = 1;
  private static final int SOFTWARE = 1;
  private static final int PUBLIC_KEY_LINK = 0x102;
  private static final int PRIVATE_KEY_LINK = 0x103;
  private static final int REPLACEMENT_OBJECT_LINK = 0x106;
  private static final int REPLACED_OBJECT_LINK = 0x107;

  private final ManagedObject object;
  private final Key key;
  private final KeyVersion version;
  private final List<KmipAttribute> all;

  DerivedAttributes(ManagedObject object) {
    this.object = object;
    this.key = object.key();
    this.version = object.version();
    this.all = new ArrayList<>(object.stored());
  }

  List<KmipAttribute> all() {
    ObjectId id = object.id();
    set(id.encode());
    byte[] digest = Hashing.sha256(id.toString().getBytes(StandardCharsets.US_ASCII));
    set(Ttlv.bytes(Tag.SHORT_UNIQUE_IDENTIFIER, ByteString.copyFrom(digest)));
    set(object.type().encode());
    set(object.state().encode());
    KeyType type = object.keyType();
    if (type != null) {
      ofKeyType(type);
    }
    ofProtection();
    ofDates();
    if (!id.isPublic()) {
      ofRevocation();
    }
    GetKeyResponse found = object.found();
    int previous = id.version() - 1 - found.getSkippedVersions();
    if (previous > 0) {
      link(REPLACED_OBJECT_LINK, id.withVersion(previous));
    }
    if (id.version() < ManagedObject.newestVersion(key)) {
      link(
          REPLACEMENT_OBJECT_LINK,
          id.withVersion(Math.max(id.version() + 1, found.getFollowingVersion())));
    }
    return all;
  }

  private void ofKeyType(KeyType type) {
    boolean isPublic = object.id().isPublic();
    Ttlv format = Ttlv.enumeration(Tag.KEY_FORMAT_TYPE, KeyBlocks.defaultFormat(type, isPublic));
    setIfAbsent(Ttlv.enumeration(Tag.CRYPTOGRAPHIC_ALGORITHM, type.algorithm()));
    if (!type.isHmac() || !version.getImported()) {
      set(Ttlv.integer(Tag.CRYPTOGRAPHIC_LENGTH, type.bits()));
    }
    set(Ttlv.integer(Tag.CRYPTOGRAPHIC_USAGE_MASK, object.usageMask()));
    set(format);
    if (type.curve() != 0) {
      setIfAbsent(
          Ttlv.structure(
              Tag.CRYPTOGRAPHIC_DOMAIN_PARAMETERS,
              Ttlv.enumeration(Tag.RECOMMENDED_CURVE, type.curve())));
    }
    if (type.isPair()) {
      link(isPublic ? PRIVATE_KEY_LINK : PUBLIC_KEY_LINK, object.id().otherHalf());
    }
    int half = isPublic ? 1 : 0;
    if (half < version.getDigestsCount()) {
      set(
          Ttlv.structure(
              Tag.DIGEST,
              Ttlv.enumeration(Tag.HASHING_ALGORITHM, SHA_256),
              Ttlv.bytes(Tag.DIGEST_VALUE, version.getDigests(half)),
              format));
      set(
          Ttlv.structure(
              Tag.RANDOM_NUMBER_GENERATOR, Ttlv.enumeration(Tag.RNG_ALGORITHM, UNSPECIFIED)));
      setTime(Tag.ORIGINAL_CREATION_DATE, version.getCreateTime());
    }
  }

  /** Either flag makes the key not exportable, and that is what the cluster enforces. */
  private void ofProtection() {
    boolean isLocked = !key.getExportable() && !object.id().isPublic();
    boolean isSensitive =
        isLocked && object.read(StandardAttribute.SENSITIVE, Ttlv::asBoolean, false);
    boolean isBarred =
        isLocked && !object.read(StandardAttribute.EXTRACTABLE, Ttlv::asBoolean, true);
    set(Ttlv.bool(Tag.SENSITIVE, isSensitive));
    set(Ttlv.bool(Tag.ALWAYS_SENSITIVE, isSensitive && version.getNeverExportable()));
    set(Ttlv.bool(Tag.EXTRACTABLE, !isLocked || (isSensitive && !isBarred)));
    set(Ttlv.bool(Tag.NEVER_EXTRACTABLE, isBarred && version.getNeverExportable()));
    set(Ttlv.bool(Tag.FRESH, isFresh(object)));
    set(Ttlv.number(Tag.LEASE_TIME, Ttlv.Type.INTERVAL, LEASE_SECONDS));
    set(Ttlv.integer(Tag.PROTECTION_STORAGE_MASK, SOFTWARE));
  }

  static boolean isFresh(ManagedObject object) {
    return object.version().getUseCount() == 0
        && object.read(StandardAttribute.FRESH, Ttlv::asBoolean, true);
  }

  private void ofDates() {
    setTime(Tag.INITIAL_DATE, version.getCreateTime());
    setTime(
        Tag.LAST_CHANGE_DATE,
        version.hasUpdateTime() ? version.getUpdateTime() : version.getCreateTime());
    if (!object.isOfKmip()) {
      setTime(Tag.ACTIVATION_DATE, version.getActivationTime());
    }
    // The version's own time may come from a stored date, which is shown as it is.
    Instant storedEnd =
        new KmipLifecycle(object.versionAttributes(), /* isPublic= */ false).protectionEnd();
    if (!ManagedObject.instantOf(version.getProtectStopTime()).equals(storedEnd)) {
      setTime(Tag.PROTECT_STOP_DATE, version.getProtectStopTime());
    }
    setTime(Tag.DEACTIVATION_DATE, version.getDeactivationTime());
    setTime(Tag.DESTROY_DATE, key.getScheduledDestructionTime());
    setTime(Tag.DESTROY_DATE, version.getScheduledDestructionTime());
  }

  private void ofRevocation() {
    boolean isCompromised = key.hasCompromiseTime() || version.hasCompromiseTime();
    if (!isCompromised
        && !object.isIn(KeyState.KEY_STATE_DEACTIVATED)
        && !version.hasRevocationTime()) {
      return;
    }
    boolean ofKey =
        key.hasCompromiseTime()
            ? !version.hasCompromiseTime()
            : version.getRevocationReasonValue() == 0;
    // KMIP counts the same reasons from 1.
    int code = 1 + (ofKey ? key.getRevocationReasonValue() : version.getRevocationReasonValue());
    set(Ttlv.structure(Tag.REVOCATION_REASON, Ttlv.enumeration(Tag.REVOCATION_REASON_CODE, code)));
    setTime(
        Tag.COMPROMISE_OCCURRENCE_DATE,
        ofKey ? key.getCompromiseTime() : version.getCompromiseTime());
    setTime(
        version.hasCompromiseTime() ? Tag.COMPROMISE_DATE : Tag.DEACTIVATION_DATE,
        version.getRevocationTime());
  }

  private void link(int type, ObjectId other) {
    all.add(
        KmipAttribute.of(
            Ttlv.structure(
                Tag.LINK,
                Ttlv.enumeration(Tag.LINK_TYPE, type),
                other.encode().as(Tag.LINKED_OBJECT_IDENTIFIER))));
  }

  /** Unless the time is absent. */
  private void setTime(Tag tag, Timestamp time) {
    if (time.getSeconds() != 0) {
      set(Ttlv.time(tag, ManagedObject.instantOf(time)));
    }
  }

  private void set(Ttlv tagged) {
    KmipAttribute attribute = KmipAttribute.of(tagged);
    all.removeIf(attribute::hasNameOf);
    all.add(attribute);
  }

  private void setIfAbsent(Ttlv tagged) {
    if (!object.has(Tag.labelOf(tagged.tag()))) {
      set(tagged);
    }
  }
}
