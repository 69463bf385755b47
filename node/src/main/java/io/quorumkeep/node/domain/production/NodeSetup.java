// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.domain.production;

import io.quorumkeep.node.domain.policy.KnownCallers;
import java.util.List;

/**
 * What the production check needs from one node's configuration.
 *
 * @param rootKeyProviders any one of them opens the root key
 * @param hasDevelopmentCa whether the node trusts a CA of a development cluster
 */
public record NodeSetup(
    String clusterName,
    KnownCallers callers,
    List<String> rootKeyProviders,
    boolean hasPassphrase,
    boolean hasDevelopmentCa,
    int recoveryKeys,
    boolean hasDevelopmentRecoveryKey,
    boolean publishesToKafka) {
  public NodeSetup {
    rootKeyProviders = List.copyOf(rootKeyProviders);
  }
}
