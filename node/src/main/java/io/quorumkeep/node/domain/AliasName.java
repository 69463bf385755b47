// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain;

import java.util.regex.Pattern;

/**
 * A second name for one key of a namespace. Unlike the name of a key, it can be given to another.
 *
 * @param namespace a {@link ResourceId}
 * @param id in the form that the aliases of AWS KMS have
 */
public record AliasName(String namespace, String id) {
  private static final Pattern ID = Pattern.compile("[a-zA-Z0-9/_-]{1,250}");

  public AliasName {
    ResourceId.checkNamespace(namespace);
    if (!isId(id)) {
      throw new IllegalArgumentException(
          "an alias must have 1 to 250 characters of a-z, A-Z, 0-9, \"/\", \"_\" and \"-\"");
    }
  }

  public static boolean isId(String text) {
    return ID.matcher(text).matches();
  }
}
