// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Gives tests their parameters. JUnit closes a workstation after its test, the cluster at last. */
final class ClientParameters implements ParameterResolver {
  private static final Namespace OURS = Namespace.create(ClientParameters.class);

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == SharedCluster.class || type == ThirdPartyClients.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    SharedCluster cluster =
        context
            .getRoot()
            .getStore(OURS)
            .computeIfAbsent("cluster", key -> SharedCluster.start(), SharedCluster.class);
    if (parameter.getParameter().getType() == SharedCluster.class) {
      return cluster;
    }
    return context
        .getStore(OURS)
        .computeIfAbsent(context.getUniqueId(), key -> cluster.workstation());
  }
}
