// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Points the starter at the node of a {@link QuorumkeepTest}, whatever else is configured. */
final class SpringContextCustomizerFactory implements ContextCustomizerFactory {
  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return scopeOf(testClass).map(Connection::new).orElse(null);
  }

  private static Optional<NodeScope> scopeOf(Class<?> testClass) {
    return NodeScope.declaredBy(testClass)
        .or(() ->
            TestContextAnnotationUtils.searchEnclosingClass(testClass)
                ? scopeOf(testClass.getEnclosingClass())
                : Optional.empty());
  }

  /** Spring reuses a context for equal customizers, so exactly for tests with the same node. */
  private record Connection(NodeScope scope) implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      TestNode node = scope.node();
      TestIdentity identity = node.identity(TestNode.APPLICATION);
      Map<String, Object> properties =
          Map.of(
              "quorumkeep.nodes", node.address(),
              "quorumkeep.ca", node.ca().toString(),
              "quorumkeep.cert", identity.certificate().toString(),
              "quorumkeep.key", identity.privateKey().toString(),
              "quorumkeep.ssl-bundle", "",
              "quorumkeep.token-file", "");
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("quorumkeep-test", properties));
    }
  }
}
