// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.Digest;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.key.KeyAttributes;
import io.quorumkeep.node.domain.key.KeyCommand;
import io.quorumkeep.node.domain.key.KeyDecider;
import io.quorumkeep.node.domain.key.NewVersion;
import io.quorumkeep.node.domain.key.UsagePeriods;
import io.quorumkeep.node.domain.key.WrappedMaterial;
import io.quorumkeep.v1.CreateKeyRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads requests to create a key. */
public final class CreateKeyParser {
  /** Destroying a key visits the skipped numbers too. */
  private static final int MAX_FIRST_VERSION = 1_000_000;

  private CreateKeyParser() {}

  static KeyName name(CreateKeyRequest request) {
    return new KeyName(
        RequestFieldParser.namespace(request.getParent()),
        RequestFieldParser.keyId(request.getKeyId()));
  }

  /** A key that names no usage period gets those that NIST suggests for its purpose. */
  static CreateKeyRequest complete(CreateKeyRequest request) {
    if (request.getWithoutEnd()
        || request.hasOriginatorUsagePeriod()
        || request.hasRecipientUsagePeriod()) {
      return request;
    }
    UsagePeriods periods = KeyUsageMessages.usages(request).purpose().defaultPeriods();
    return withPeriods(request.toBuilder(), periods);
  }

  private static CreateKeyRequest withPeriods(
      CreateKeyRequest.Builder complete, UsagePeriods periods) {
    Duration originator = periods.originatorUsage();
    if (originator != null) {
      complete.setOriginatorUsagePeriod(TimeMessages.of(originator));
    }
    Duration recipient = periods.recipientUsage();
    if (recipient != null) {
      complete.setRecipientUsagePeriod(TimeMessages.of(recipient));
    }
    return complete.build();
  }

  /** The log gets no secret field, so other fields must tell it where the material came from. */
  static CreateKeyRequest markImport(CreateKeyRequest request, int featureLevel) {
    boolean isRegistered = !request.getMaterial().isEmpty();
    boolean isSealed = !request.getSealedMaterial().isEmpty();
    if (isRegistered ? isSealed : request.getRegistered()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "material",
          isSealed ? "set material or sealed_material, not both" : "registered needs material");
    }
    if (!isSealed && !isRegistered && request.getFirstVersion() != 0) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, "first_version", "first_version needs sealed_material");
    }
    if (!isRegistered && (!isSealed || !Feature.IMPORTED_VERSIONS.isEnabledAt(featureLevel))) {
      return request;
    }
    int first = request.getFirstVersion() == 0 ? 1 : request.getFirstVersion();
    return request.toBuilder().setFirstVersion(first).setRegistered(isRegistered).build();
  }

  /** The request with every attribute as the key would have it. */
  static CreateKeyRequest normalize(CreateKeyRequest request) {
    KeyAttributes attributes = attributes(complete(request));
    CreateKeyRequest.Builder normalized =
        request.toBuilder()
            .clearUsages()
            .addAllUsages(KeyUsageMessages.usages(KeyUsageMessages.usages(request)))
            .setDeletable(attributes.deletable())
            .setExportable(attributes.exportable());
    if (request.hasRotationPolicy()) {
      normalized.setRotationPolicy(KeyUsageMessages.rotation(attributes.rotation()));
    }
    return withPeriods(normalized, attributes.usagePeriods());
  }

  /**
   * What the request asks for.
   *
   * @throws RequestRejectedException naming the field that is wrong
   */
  public static KeyCommand of(CreateKeyRequest request, WrappedMaterial material) {
    return of(request, material, List.of());
  }

  static KeyCommand of(CreateKeyRequest request, WrappedMaterial material, List<Digest> digests) {
    var unused = RequestFieldParser.reason(request.getReason());
    return new KeyCommand.Create(
        name(request),
        KeyMessages.algorithm("algorithm", request.getAlgorithmValue()),
        KeyUsageMessages.usages(request),
        request.getPreActive(),
        activation(request),
        attributes(request),
        material,
        version("first_version", request.getFirstVersion(), MAX_FIRST_VERSION),
        new NewVersion(
            AttributeOperations.parse(request.getAttributesList()),
            digests,
            request.getRegistered()));
  }

  /** The number of an imported version; 0 if there is none. */
  public static int importedVersion(String field, int number) {
    return version(field, number, KeyDecider.MAX_VERSIONS);
  }

  private static int version(String field, int number, int max) {
    if (number < 0 || number > max) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT, field, field + " must be from 1 to " + max);
    }
    return number;
  }

  private static @Nullable Instant activation(CreateKeyRequest request) {
    if (!request.hasActivationTime()) {
      return null;
    }
    if (request.getPreActive()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "activation_time",
          "a key is either left pre-active or activated at a given time: set only one");
    }
    return RequestFieldParser.timestamp("activation_time", request.getActivationTime());
  }

  private static KeyAttributes attributes(CreateKeyRequest request) {
    return new KeyAttributes(
        periods(request),
        RequestFieldParser.labels(request.getLabelsMap()),
        RequestFieldParser.text("owner", request.getOwner(), KeyAttributes.MAX_OWNER_LENGTH),
        RequestFieldParser.description(request.getDescription()),
        !request.hasDeletable() || request.getDeletable(),
        !request.hasExportable() || request.getExportable(),
        request.getMirrored(),
        KeyUsageMessages.rotation(request.getRotationPolicy()),
        KeyUsageMessages.budget(request.getUsageBudget()),
        KeyUsageMessages.limits(request.getVersionLimits()),
        request.getCompactCiphertexts(),
        importTarget(request),
        RequestFieldParser.managedBy(request.getManagedBy()));
  }

  private static String importTarget(CreateKeyRequest request) {
    String target = request.getImportTarget();
    if (target.isEmpty()) {
      return target;
    }
    if (!request.getTraits().getImportOnly()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "import_target",
          "import_target needs the trait import_only");
    }
    // Any valid ID stands in for the asterisk, so that the rest is checked.
    var unused =
        RequestFieldParser.value(
            "import_target", () -> KeyName.parse(target.replaceFirst("/keys/\\*$", "/keys/any")));
    return target;
  }

  private static UsagePeriods periods(CreateKeyRequest request) {
    boolean named = request.hasOriginatorUsagePeriod() || request.hasRecipientUsagePeriod();
    if (named && request.getWithoutEnd()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "without_end",
          "a key either has usage periods or never expires: set only one");
    }
    if (request.hasRecipientUsagePeriod() && !request.hasOriginatorUsagePeriod()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.INVALID_ARGUMENT,
          "originator_usage_period",
          "a key with a recipient-usage period needs an originator-usage period too");
    }
    return RequestFieldParser.usagePeriods(
        request.hasOriginatorUsagePeriod() ? request.getOriginatorUsagePeriod() : null,
        request.hasRecipientUsagePeriod() ? request.getRecipientUsagePeriod() : null);
  }
}
