// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip.operations;

import com.google.protobuf.Timestamp;
import io.quorumkeep.node.domain.key.KmipLifecycle;
import io.quorumkeep.node.domain.key.VersionAttribute;
import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.GetKeyResponse;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyAlgorithm;
import io.quorumkeep.v1.KeyState;
import io.quorumkeep.v1.KeyVersion;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A key version, or the public half of one, as KMIP sees it.
 *
 * <p>KMIP hands out keys that are Pre-Active, and the cluster does not. So a key that KMIP created
 * is ACTIVE in the cluster, and {@link KmipLifecycle} keeps it from computing until its stored
 * Activation Date has passed.
 */
final class ManagedObject {
  /** Marks a public half as destroyed. It can be computed as long as its private key exists. */
  static final String DESTROYED_HALF = KmipLifecycle.Field.DESTROYED.label();

  private final ObjectId id;
  private final GetKeyResponse found;
  private final Instant now;
  private final List<KmipAttribute> stored = new ArrayList<>();

  /** What a version is at the log time of its read. */
  ManagedObject(ObjectId id, GetKeyResponse found) {
    this.id = id;
    this.found = found;
    this.now = instantOf(found.getReadTime());
    for (Attribute attribute : version().getAttributesList()) {
      KmipAttribute read = isOwn(attribute) ? KmipAttribute.ofStored(attribute) : null;
      if (read != null) {
        stored.add(read);
      }
    }
  }

  static Instant instantOf(Timestamp time) {
    return Instant.ofEpochSecond(time.getSeconds());
  }

  /** Whether KMIP has a name for the type of a key, and the key has this half. */
  static boolean exists(ObjectId id, Key key) {
    KeyType type = KeyType.of(key.getAlgorithm());
    return id.isPublic()
        ? type != null && type.isPair()
        : type != null || key.getAlgorithm() == KeyAlgorithm.KEY_ALGORITHM_SECRET;
  }

  ObjectId id() {
    return id;
  }

  GetKeyResponse found() {
    return found;
  }

  Key key() {
    return found.getKey();
  }

  KeyVersion version() {
    return found.getVersion();
  }

  Instant now() {
    return now;
  }

  /** Null for a secret. */
  @Nullable KeyType keyType() {
    return KeyType.of(key().getAlgorithm());
  }

  /** Of the key's newest version, even if that is not off-site yet. */
  static int newestVersion(Key key) {
    return Math.max(key.getCurrentVersion(), key.getWaitingVersion());
  }

  /** The attributes of this half that the cluster stores. */
  List<KmipAttribute> stored() {
    return Collections.unmodifiableList(stored);
  }

  <T> T read(StandardAttribute attribute, Function<Ttlv, T> reader, T otherwise) {
    return KmipAttribute.read(stored, attribute, reader, otherwise);
  }

  boolean has(String name) {
    return stored.stream().anyMatch(attribute -> attribute.name().equals(name));
  }

  /** All attributes of the version, as the cluster's rules take them. */
  List<VersionAttribute> versionAttributes() {
    return io.quorumkeep.node.api.operations.AttributeOperations.parse(
        version().getAttributesList());
  }

  /** Whether a stored date is there, and not in the future. */
  boolean hasPassed(StandardAttribute date) {
    return read(date, time -> !time.asTime().isAfter(now), false);
  }

  /** Whether KMIP made this version, and not another API or a rotation policy. */
  boolean isOfKmip() {
    return has(StandardAttribute.OBJECT_TYPE.label());
  }

  ObjectType type() {
    KeyType type = keyType();
    return type == null
        ? RegisteredObject.typeOf(version().getAttributesList())
        : type.objectType(id.isPublic());
  }

  int usageMask() {
    KeyType type = keyType();
    return read(
        StandardAttribute.CRYPTOGRAPHIC_USAGE_MASK,
        Ttlv::asInteger,
        type == null ? 0 : type.defaultMask(key().getUsagesList(), id.isPublic()));
  }

  /** A public half is revoked by itself, but suspended and destroyed with its private key. */
  ObjectState state() {
    boolean isCompromised =
        id.isPublic()
            ? has(StandardAttribute.COMPROMISE_DATE.label())
            : key().hasCompromiseTime() || version().hasCompromiseTime();
    if (isIn(KeyState.KEY_STATE_DESTROYED)
        || key().hasScheduledDestructionTime()
        || version().hasScheduledDestructionTime()
        || has(DESTROYED_HALF)) {
      return isCompromised ? ObjectState.DESTROYED_COMPROMISED : ObjectState.DESTROYED;
    }
    if (isCompromised) {
      return ObjectState.COMPROMISED;
    }
    int byDates = new KmipLifecycle(versionAttributes(), id.isPublic()).stateAt(now).number();
    if (isIn(KeyState.KEY_STATE_SUSPENDED)
        || (isIn(KeyState.KEY_STATE_DEACTIVATED) && !id.isPublic())
        || byDates == KeyState.KEY_STATE_DEACTIVATED_VALUE) {
      return ObjectState.DEACTIVATED;
    }
    return isIn(KeyState.KEY_STATE_PRE_ACTIVE) || byDates == KeyState.KEY_STATE_PRE_ACTIVE_VALUE
        ? ObjectState.PRE_ACTIVE
        : ObjectState.ACTIVE;
  }

  boolean isIn(KeyState state) {
    return key().getState() == state || version().getState() == state;
  }

  /** All attributes: the stored ones, and those that follow from the key. */
  List<KmipAttribute> attributes() {
    return new DerivedAttributes(this).all();
  }

  /**
   * The version's attributes after a change to this half.
   *
   * @param removed the first added one takes the place of the first of these
   */
  List<Attribute> changed(List<KmipAttribute> removed, List<KmipAttribute> added) {
    List<KmipAttribute> toRemove = new ArrayList<>(removed);
    Deque<KmipAttribute> toAdd = new ArrayDeque<>(added);
    List<Attribute> all = new ArrayList<>();
    for (Attribute attribute : version().getAttributesList()) {
      if (!isOwn(attribute) || !toRemove.remove(KmipAttribute.ofStored(attribute))) {
        all.add(attribute);
      } else if (!toAdd.isEmpty()) {
        all.add(toAdd.remove().stored(id.isPublic()));
      }
    }
    toAdd.forEach(attribute -> all.add(attribute.stored(id.isPublic())));
    return all;
  }

  private boolean isOwn(Attribute attribute) {
    return attribute.getPublicKey() == id.isPublic();
  }
}
