// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import java.util.SortedMap;

/**
 * The combined content of all files given to one command.
 *
 * @param manager marks the resources that this manifest creates, and may prune
 * @param namesManager false if a document leaves the manager to the default
 */
public record Manifest(
    String manager, boolean namesManager, SortedMap<ResourceRef, Declaration> declarations) {
  static final String API_VERSION = "quorumkeep.io/v1";
  static final String DEFAULT_MANAGER = "apply";
  static final String MANAGER_PATTERN = "^[a-z0-9][a-z0-9._-]{0,62}$";
  public static final int MAX_RESOURCES = 50_000;
}
