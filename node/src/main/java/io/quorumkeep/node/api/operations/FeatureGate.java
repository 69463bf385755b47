// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.api.operations;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.common.Feature;
import io.quorumkeep.node.domain.find.IndexTerm;
import io.quorumkeep.node.domain.find.KeyFilter;
import io.quorumkeep.node.domain.key.KeyAlgorithm;
import io.quorumkeep.v1.CreateProposalRequest;
import io.quorumkeep.v1.FeatureLevelProto;
import io.quorumkeep.v1.GuardedOperation;
import io.quorumkeep.v1.ListKeysRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses requests that use what the feature level of the cluster does not know: a method, a field
 * or a value of an enum that came later, or a field that even this build does not know. So nothing
 * that a caller asks for is left out in silence, and no member meets a request that it cannot read.
 */
public final class FeatureGate {
  private static final EnumDescriptor KEY_TYPES = io.quorumkeep.v1.KeyAlgorithm.getDescriptor();

  private final int since;
  private final Type request;

  /**
   * What is known of a type of messages, so that a request is only walked through if it can hold
   * something later: each node checks each request.
   *
   * @param latest the highest level that the type speaks of, not counting messages within
   * @param inside the fields that hold messages
   */
  private record Type(int latest, Map<FieldDescriptor, Type> inside) {
    static Type of(Descriptor type) {
      int latest = Feature.FIRST_LEVEL;
      Map<FieldDescriptor, Type> inside = new LinkedHashMap<>();
      for (FieldDescriptor field : type.getFields()) {
        latest = Math.max(latest, field.getOptions().getExtension(FeatureLevelProto.fieldSince));
        if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
          for (EnumValueDescriptor value : field.getEnumType().getValues()) {
            latest = Math.max(latest, since(value));
          }
        } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
          inside.put(field, of(field.getMessageType()));
        }
      }
      return new Type(latest, inside);
    }
  }

  /**
   * For one method.
   *
   * @param since the level with which it came
   */
  FeatureGate(int since, Descriptor request) {
    this.since = since;
    this.request = Type.of(request);
  }

  /**
   * Checks a request against a level.
   *
   * @throws RequestRejectedException if it uses something later
   */
  public void check(Message message, int level) {
    if (since > level) {
      throw refused("this operation", since, level);
    }
    check(request, message, level);
    if (message instanceof ListKeysRequest list) {
      checkFilter(list, level);
    }
    if (message instanceof CreateProposalRequest proposal
        && !Feature.RECOVERY_FROM_BACKUP.isEnabledAt(level)
        && proposal.getAction().getOperation() == GuardedOperation.GUARDED_OPERATION_RECOVER_KEY
        && proposal.getAction().getResource().matches("namespaces/[^/]+")) {
      throw refused("the recovery of a namespace", Feature.RECOVERY_FROM_BACKUP, level);
    }
  }

  /** A filter names key types and attributes in its text, where the schema does not show them. */
  private static void checkFilter(ListKeysRequest list, int level) {
    if (!Feature.VERSION_ATTRIBUTES.isEnabledAt(level)
        && list.getFilter().contains("attributes.")
        && filterOf(list).indexed().stream().anyMatch(IndexTerm::isOfVersions)) {
      throw refused("a filter for attributes", Feature.VERSION_ATTRIBUTES, level);
    }
    for (KeyAlgorithm algorithm : KeyAlgorithm.values()) {
      int since = since(KEY_TYPES.findValueByNumber(algorithm.number()));
      if (since > level
          && Feature.GATED_KEY_TYPE_FILTERS.isEnabledAt(since)
          && list.getFilter().contains(algorithm.name())
          && filterOf(list).algorithms().contains(algorithm)) {
        throw refused("a filter for " + algorithm, since, level);
      }
    }
  }

  private static KeyFilter filterOf(ListKeysRequest list) {
    return RequestFieldParser.filter(
        list.getFilter(), RequestFieldParser.namespace(list.getParent()));
  }

  private static int since(EnumValueDescriptor value) {
    return value.getOptions().getExtension(FeatureLevelProto.valueSince);
  }

  /** Refuses fields that this build does not know, but not those of messages within. */
  public static void requireKnownFields(Message message) {
    if (!message.getUnknownFields().asMap().isEmpty()) {
      throw RequestRejectedException.ofField(
          ErrorCatalog.FEATURE_NOT_ENABLED,
          message.getDescriptorForType().getName(),
          "this node does not know field "
              + message.getUnknownFields().asMap().keySet().stream().sorted().findFirst().orElse(0)
              + " of the message: it is older than the client");
    }
  }

  private static void check(Type type, Message message, int level) {
    requireKnownFields(message);
    if (type.latest > level) {
      message.getAllFields().forEach((field, value) -> check(field, value, level));
    }
    type.inside.forEach((field, inner) -> {
      if (field.isRepeated()) {
        for (int i = 0; i < message.getRepeatedFieldCount(field); i++) {
          check(inner, (Message) message.getRepeatedField(field, i), level);
        }
      } else if (message.hasField(field)) {
        check(inner, (Message) message.getField(field), level);
      }
    });
  }

  private static void check(FieldDescriptor field, Object value, int level) {
    int fieldSince = field.getOptions().getExtension(FeatureLevelProto.fieldSince);
    if (fieldSince > level) {
      throw refused(field.getName(), fieldSince, level);
    }
    for (Object one : value instanceof List<?> all ? all : List.of(value)) {
      if (one instanceof EnumValueDescriptor named) {
        int valueSince = since(named);
        if (valueSince > level) {
          throw refused(field.getName() + " = " + named.getName(), valueSince, level);
        }
      }
    }
  }

  /** The error for something that needs a higher level. */
  public static RequestRejectedException refused(String what, Feature feature, int level) {
    return refused(what, feature.level(), level);
  }

  private static RequestRejectedException refused(String what, int since, int level) {
    return RequestRejectedException.of(
        ErrorCatalog.FEATURE_NOT_ENABLED,
        what
            + " needs feature level "
            + since
            + ", but the cluster is at "
            + level
            + ": upgrade all nodes, then raise the level");
  }
}
