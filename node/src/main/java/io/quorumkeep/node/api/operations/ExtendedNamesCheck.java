// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.KeyName;
import io.quorumkeep.node.domain.ResourceId;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.ListAuditRecordsRequest;
import io.quorumkeep.v1.ListImagesRequest;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListNamespacePoliciesRequest;
import io.quorumkeep.v1.ListNamespacesRequest;
import io.quorumkeep.v1.UpdateKeyRequest;
import io.quorumkeep.v1.ValidateChangesRequest;
import java.util.List;
import java.util.Map;

/**
 * Holds names, labels and descriptions to their limits before {@link Feature#EXTENDED_NAMES}:
 * members with an older build could not read anything else in the log.
 */
public final class ExtendedNamesCheck {
  private static final String NAME = "a capital or \"~\" in the name of a key or namespace";
  private static final int MAX_LABELS = 32;
  private static final int MAX_LABEL_VALUE_LENGTH = 128;
  private static final int MAX_DESCRIPTION_LENGTH = 1_024;
  private static final List<Class<?>> PAGED_BY_NAME =
      List.of(
          ListKeysRequest.class,
          ListNamespacesRequest.class,
          ListNamespacePoliciesRequest.class,
          ListImagesRequest.class);

  private ExtendedNamesCheck() {}

  /** Checks the key of a use, which may come from the header of a ciphertext. */
  public static void check(KeyName key, int level) {
    if (!Feature.EXTENDED_NAMES.isEnabledAt(level)) {
      checkName(key.toString(), level);
    }
  }

  /** Checks a request. What no level accepts is left to whoever reads the request. */
  public static void check(Message request, int level) {
    // The resource of an audit query is free text.
    if (Feature.EXTENDED_NAMES.isEnabledAt(level) || request instanceof ListAuditRecordsRequest) {
      return;
    }
    request.getAllFields().forEach((field, value) -> checkField(field.getName(), value, level));
    if (PAGED_BY_NAME.contains(request.getClass())) {
      Object token = request.getField(request.getDescriptorForType().findFieldByName("page_token"));
      checkName(PageRequest.placeOf((String) token), level);
    }
    if (request instanceof CreateKeyRequest create) {
      checkLabels(create.getLabelsMap(), level);
      checkDescription(create.getDescription(), level);
    } else if (request instanceof UpdateKeyRequest update) {
      Key key = update.getKey();
      List<String> paths = update.getUpdateMask().getPathsList();
      if (paths.contains("labels")) {
        checkLabels(key.getLabelsMap(), level);
      }
      if (paths.contains("description")) {
        checkDescription(key.getDescription(), level);
      }
    } else if (request instanceof ListKeysRequest list && hasExtendedFilter(list)) {
      throw refused("a filter with such a key name or label name", level);
    }
  }

  /** Checks a request in the log, which does not read the changes that are only to be validated. */
  static void checkLogged(Message request, int level) {
    if (!(request instanceof ValidateChangesRequest)) {
      check(request, level);
    }
  }

  private static void checkField(String field, Object value, int level) {
    if (value instanceof List<?> values) {
      values.forEach(each -> checkField(field, each, level));
    } else if (value instanceof Message part) {
      check(part, level);
    } else if (value instanceof String text) {
      checkName(nameIn(field, text), level);
    }
  }

  /** What a field says of a key or namespace; empty if nothing. */
  private static String nameIn(String field, String text) {
    return switch (field) {
      case "name", "parent", "key", "resource" -> text.startsWith("namespaces/") ? text : "";
      case "key_id" -> text;
      default -> "";
    };
  }

  private static void checkName(String text, int level) {
    if (ResourceId.hasExtendedCharacter(text)) {
      throw refused(NAME, level);
    }
  }

  private static boolean hasExtendedFilter(ListKeysRequest request) {
    String namespace = RequestFieldParser.namespace(request.getParent());
    return RequestFieldParser.filter(request.getFilter(), namespace).hasExtendedName();
  }

  private static void checkLabels(Map<String, String> labels, int level) {
    if (labels.size() > MAX_LABELS) {
      throw refused("a key with more than " + MAX_LABELS + " labels", level);
    }
    if (!labels.keySet().stream().allMatch(name -> name.isEmpty() || ResourceId.isBasic(name))) {
      throw refused(
          "a label name other than 1 to 63 characters of a-z, 0-9, \"-\", \"_\" and \".\"", level);
    }
    if (labels.values().stream().anyMatch(value -> value.length() > MAX_LABEL_VALUE_LENGTH)) {
      throw refused("a label value of more than " + MAX_LABEL_VALUE_LENGTH + " characters", level);
    }
  }

  private static void checkDescription(String text, int level) {
    if (text.length() > MAX_DESCRIPTION_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
      throw refused(
          "a description of several lines or more than " + MAX_DESCRIPTION_LENGTH + " characters",
          level);
    }
  }

  private static RequestRejectedException refused(String what, int level) {
    return FeatureGate.refused(what, Feature.EXTENDED_NAMES, level);
  }
}
