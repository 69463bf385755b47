// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * A request to a transit mount.
 *
 * @param operation such as "create" or "encrypt"
 * @param path below the mount
 */
record TransitRequest(String operation, String verb, String path, ObjectNode body) {
  @Override
  public String toString() {
    String text = body.toString();
    return verb + " " + path + " " + (text.length() > 500 ? text.substring(0, 500) + "…" : text);
  }
}
