// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorumkeep.v1.CreateGrantRequest;
import io.quorumkeep.v1.CreateKeyRequest;
import io.quorumkeep.v1.NamespacePolicy;
import io.quorumkeep.v1.SetNamespacePolicyRequest;
import java.util.List;

/** Converts between specs and the API's other messages, which use the same field names. */
public final class Specs {
  private static final String MANAGED_BY = "managed_by";

  private Specs() {}

  /** The spec of a resource as the API returned it. */
  public static Message of(ResourceRef ref, Message resource) {
    Message.Builder spec = copy(resource, ref.newSpec());
    if (spec instanceof CreateKeyRequest.Builder key) {
      key.setWithoutEnd(!key.hasOriginatorUsagePeriod());
    } else if (spec instanceof CreateGrantRequest.Builder grant && !grant.getRole().isEmpty()) {
      grant.clearPermissions();
    }
    return spec.build();
  }

  /** Copies the fields that both types have. */
  public static <B extends Message.Builder> B copy(Message from, B to) {
    for (FieldDescriptor source : from.getDescriptorForType().getFields()) {
      FieldDescriptor target = to.getDescriptorForType().findFieldByName(source.getName());
      if (target != null && target.isMapField()) {
        // Each map has its own type of entries.
        for (Object entry : (List<?>) from.getField(source)) {
          to.addRepeatedField(target, copy((Message) entry, to.newBuilderForField(target)).build());
        }
      } else if (target != null && (!source.hasPresence() || from.hasField(source))) {
        to.setField(target, from.getField(source));
      }
    }
    return to;
  }

  /** Empty for what was created by hand. */
  public static String manager(Message spec) {
    if (spec instanceof SetNamespacePolicyRequest set) {
      return manager(set.getPolicy());
    }
    FieldDescriptor field = spec.getDescriptorForType().findFieldByName(MANAGED_BY);
    return field == null ? "" : (String) spec.getField(field);
  }

  public static Message withManager(Message spec, String manager) {
    if (spec instanceof SetNamespacePolicyRequest set) {
      return set.toBuilder()
          .setPolicy((NamespacePolicy) withManager(set.getPolicy(), manager))
          .build();
    }
    // An empty value that is present would need the feature level of the field.
    return manager.equals(manager(spec)) ? spec : with(spec, MANAGED_BY, manager);
  }

  /** Sets a field, if the message's type has it. */
  public static Message with(Message message, String name, Object value) {
    FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
    return field == null ? message : message.toBuilder().setField(field, value).build();
  }
}
