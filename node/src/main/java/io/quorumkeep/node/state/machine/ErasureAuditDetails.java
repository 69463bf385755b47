// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.machine;

import io.quorumkeep.node.domain.Permission;
import io.quorumkeep.node.domain.audit.AuditRecord.Detail;
import io.quorumkeep.node.domain.erasure.ErasureCommand;
import io.quorumkeep.node.state.codec.RecordReflection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What the audit record of a step of an erasure says. The names of the steps and of their
 * components are part of it, so they are permanent.
 */
final class ErasureAuditDetails {
  private ErasureAuditDetails() {}

  /** The operation, as in docs/guides/erasure.md. */
  static String operation(ErasureCommand step) {
    return step instanceof ErasureCommand.Start
        ? Permission.FINALIZE_DESTRUCTION.name()
        : withUnderscores(step.getClass().getSimpleName()).toUpperCase(Locale.ROOT);
  }

  /** The details: one for each component. */
  static List<Detail> of(Object step) {
    RecordReflection type = RecordReflection.of(step.getClass());
    Object[] contents = type.apart(step);
    List<Detail> details = new ArrayList<>();
    for (int i = 0; i < contents.length; i++) {
      if (contents[i] instanceof Record part) {
        details.addAll(of(part));
      } else {
        String name = withUnderscores(type.components().get(i).getName());
        details.add(new Detail(name.toLowerCase(Locale.ROOT), text(contents[i])));
      }
    }
    return details;
  }

  /** Names as they are; of materials, only how many there are. */
  private static String text(Object content) {
    if (!(content instanceof List<?> list)) {
      return content.toString();
    }
    return list.get(0) instanceof String
        ? list.stream().map(Object::toString).collect(Collectors.joining(","))
        : Integer.toString(list.size());
  }

  private static String withUnderscores(String name) {
    return name.replaceAll("(?<=.)(?=[A-Z])", "_");
  }
}
