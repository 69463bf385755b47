// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.codec;

import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.Label;
import io.quorumkeep.node.domain.key.Archive;
import io.quorumkeep.node.domain.key.Cryptoperiod;
import io.quorumkeep.node.domain.key.Key;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyEvent;
import io.quorumkeep.node.domain.key.KeyVersion;
import io.quorumkeep.node.domain.key.Revocation;
import io.quorumkeep.node.domain.key.Usage;
import io.quorumkeep.node.domain.key.VersionMetadata;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import org.jspecify.annotations.Nullable;

/**
 * Writes what creating and using a key stores, several times as fast as {@link MessageCodec} would
 * by reflection. The numbers are those of the fields in {@code log.proto}.
 */
final class KeyRowWriter {
  private KeyRowWriter() {}

  /** Returns the writer of a record's fields, or null if it has none here. */
  static FieldCodec.@Nullable Writer of(Class<?> type) {
    if (type == Key.class) {
      return (value, out) -> key((Key) value, out);
    }
    if (type == KeyVersion.class) {
      return (value, out) -> version((KeyVersion) value, out);
    }
    if (type == KeyEvent.Created.class) {
      return (value, out) -> created((KeyEvent.Created) value, out);
    }
    return type == Usage.class ? (value, out) -> usage((Usage) value, out) : null;
  }

  private static void key(Key key, ProtobufWriter out) {
    name(1, key.name(), out);
    out.int64(2, key.algorithm().number());
    out.int64(3, key.usages().mask());
    out.int64(4, key.state().number());
    out.int64(5, key.currentVersion());
    out.time(6, key.createdAt());
    out.string(7, key.creator());
    attributes(8, key.attributes(), out);
    int schedule = out.begin(9);
    out.optionalTime(1, key.schedule().activation());
    out.optionalTime(2, key.schedule().rotation());
    out.optionalTime(3, key.schedule().destruction());
    out.endUnlessEmpty(schedule);
    revocation(10, key.revocation(), out);
    out.int64(11, key.revision());
    out.int64(12, key.coveredVersions());
    out.int64(13, key.initialGap());
  }

  private static void created(KeyEvent.Created event, ProtobufWriter out) {
    name(1, event.name(), out);
    out.time(2, event.occurredAt());
    out.int64(3, event.algorithm().number());
    out.int64(4, event.usages().mask());
    out.string(5, event.creator());
    out.optionalTime(6, event.activation());
    attributes(7, event.attributes(), out);
    material(8, event.material(), out);
    out.int64(9, event.importedVersion());
  }

  private static void version(KeyVersion version, ProtobufWriter out) {
    out.int64(1, version.number());
    out.int64(2, version.state().number());
    out.time(3, version.createdAt());
    Cryptoperiod period = version.cryptoperiod();
    if (period != null) {
      int start = out.begin(4);
      out.time(1, period.activation());
      out.time(2, period.protectStop());
      out.time(3, period.deactivation());
      out.end(start);
    }
    revocation(5, version.revocation(), out);
    material(6, version.material(), out);
    out.optionalTime(7, version.destruction());
    out.int64(8, version.warnings());
    Archive archive = version.archive();
    if (archive != null) {
      out.message(9, StorageCodec.ARCHIVE.write(archive).toByteString());
    }
    out.bool(10, version.imported());
    VersionMetadata metadata = version.metadata();
    if (metadata != null) {
      out.message(11, StorageCodec.METADATA.write(metadata).toByteString());
    }
  }

  private static void usage(Usage usage, ProtobufWriter out) {
    out.int64(1, usage.count());
    out.int64(2, usage.operations());
    out.int64(3, usage.bytes());
    out.time(4, usage.lastUsedAt());
    out.int64(5, usage.lastSequence());
  }

  private static void name(int field, KeyName name, ProtobufWriter out) {
    int start = out.begin(field);
    out.string(1, name.namespace());
    out.string(2, name.key());
    out.end(start);
  }

  private static void attributes(int field, KeyAttributes attributes, ProtobufWriter out) {
    int start = out.begin(field);
    int periods = out.begin(1);
    out.optionalPeriod(1, attributes.usagePeriods().originatorUsage());
    out.optionalPeriod(2, attributes.usagePeriods().recipientUsage());
    out.endUnlessEmpty(periods);
    for (Label label : attributes.labels()) {
      int each = out.begin(2);
      out.string(1, label.name());
      out.string(2, label.value());
      out.end(each);
    }
    out.string(3, attributes.owner());
    out.string(4, attributes.description());
    out.bool(5, attributes.deletable());
    out.bool(6, attributes.exportable());
    out.bool(7, attributes.mirrored());
    int rotation = out.begin(8);
    out.optionalPeriod(1, attributes.rotation().period());
    out.int64(2, attributes.rotation().operations());
    out.int64(3, attributes.rotation().bytes());
    out.endUnlessEmpty(rotation);
    int budget = out.begin(9);
    out.int64(1, attributes.budget().operations());
    out.int64(2, attributes.budget().bytes());
    out.endUnlessEmpty(budget);
    int limits = out.begin(10);
    out.bool(1, attributes.versionLimits().olderVersionsProtect());
    out.int64(2, attributes.versionLimits().minProtect());
    out.int64(3, attributes.versionLimits().minProcess());
    out.endUnlessEmpty(limits);
    out.bool(11, attributes.compactCiphertexts());
    out.string(12, attributes.importTarget());
    out.string(13, attributes.managedBy());
    out.endUnlessEmpty(start);
  }

  private static void revocation(int field, @Nullable Revocation revocation, ProtobufWriter out) {
    if (revocation != null) {
      int start = out.begin(field);
      out.int64(1, revocation.reason().number());
      out.optionalTime(2, revocation.compromisedAt());
      out.end(start);
    }
  }

  private static void material(int field, @Nullable WrappedMaterial material, ProtobufWriter out) {
    if (material != null) {
      int start = out.begin(field);
      out.int64(1, material.epoch());
      out.bytes(2, material.blob());
      out.end(start);
    }
  }
}
