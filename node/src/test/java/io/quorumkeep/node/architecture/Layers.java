// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Which package may use which. The composition root is no layer: it uses all.
 *
 * @param root a package, as {@code io.quorumkeep.node}
 */
record Layers(String root) {
  private static final Map<String, List<String>> MAY_USE = new LinkedHashMap<>();

  /** The background controllers form one layer, which is named after the first of them. */
  private static final List<String> CONTROLLER_PACKAGES =
      List.of(
          "cluster.membership",
          "cluster.formation",
          "cluster.health",
          "cluster.healing",
          "keys.lifecycle",
          "keys.erasure",
          "keys.unseal",
          "audit.checkpoint");

  private static final String CONTROLLERS = CONTROLLER_PACKAGES.get(0);

  static {
    MAY_USE.put("transport.grpc", List.of("api", "api.auth", "transport.netty", "domain"));
    MAY_USE.put(
        "transport.http",
        List.of("api", "api.auth", "transport.netty", "state.commit", "runtime.time", "domain"));
    MAY_USE.put("transport.kmip", MAY_USE.get("transport.http"));
    MAY_USE.put("transport.netty", List.of());
    MAY_USE.put(
        "api",
        List.of(
            "state.commit",
            "keys.material",
            "keys.lease",
            "state.query",
            CONTROLLERS,
            "cluster.backup",
            "domain",
            "crypto"));
    MAY_USE.put("api.auth", List.of("keys.material", "domain", "crypto"));
    MAY_USE.put(
        CONTROLLERS,
        List.of(
            "state.commit",
            "keys.material",
            "runtime.time",
            "domain",
            "state.codec",
            "state.store",
            "keys.seal",
            "crypto"));
    MAY_USE.put(
        "cluster.trust",
        List.of("state.machine", "state.commit", "runtime.time", "domain", "keys.seal", "crypto"));
    MAY_USE.put(
        "cluster.backup",
        List.of(
            "cluster.trust",
            "state.machine",
            "state.digest",
            "state.commit",
            "runtime.time",
            "domain",
            "state.codec",
            "state.store",
            "keys.seal",
            "crypto"));
    MAY_USE.put(
        "state.query",
        List.of("state.commit", "runtime.time", "domain", "state.codec", "state.store", "crypto"));
    MAY_USE.put("keys.lease", List.of("state.commit", "runtime.time", "domain"));
    MAY_USE.put("keys.material", List.of("state.commit", "domain", "state.store", "crypto"));
    MAY_USE.put("state.commit", List.of("runtime.time", "domain", "state.codec", "crypto"));
    MAY_USE.put("runtime.time", List.of());
    MAY_USE.put("state.machine", List.of("domain", "state.codec", "state.store", "state.digest"));
    MAY_USE.put("state.digest", List.of("runtime.time", "domain", "state.store"));
    MAY_USE.put("audit.export", List.of("domain", "state.codec", "state.store"));
    MAY_USE.put("state.store", List.of("domain", "state.codec"));
    MAY_USE.put("state.codec", List.of("domain"));
    MAY_USE.put("keys.seal", List.of("crypto"));
    MAY_USE.put("crypto", List.of());
    MAY_USE.put("runtime.config", List.of());
    MAY_USE.put("domain", List.of());
    // It watches; nobody but the composition root knows that it does.
    MAY_USE.put(
        "server.observability",
        List.of(
            "state.commit",
            CONTROLLERS,
            "state.codec",
            "domain",
            "audit.export",
            "transport.netty",
            "state.machine",
            "state.store"));
  }

  /** One rule for each layer, found broken by the class Part of that layer among the violators. */
  List<ArchitectureRule> rules() {
    List<ArchitectureRule> rules = new ArrayList<>();
    MAY_USE.forEach((layer, used) ->
        rules.add(
            ArchitectureRule.of(layer + " uses only " + used, rule(layer, used), layer + ".Part")));
    return rules;
  }

  private ArchRule rule(String layer, List<String> used) {
    String[] forbidden =
        MAY_USE.keySet().stream()
            .filter(other -> !other.equals(layer) && !used.contains(other))
            .flatMap(this::packagesOf)
            .toArray(String[]::new);
    return noClasses()
        .that()
        .resideInAnyPackage(packagesOf(layer).toArray(String[]::new))
        .should()
        .dependOnClassesThat(resideInAnyPackage(forbidden))
        .allowEmptyShould(true);
  }

  private Stream<String> packagesOf(String layer) {
    if (layer.equals("api")) {
      return Stream.of(root + ".api", root + ".api.operations..");
    }
    return (layer.equals(CONTROLLERS) ? CONTROLLER_PACKAGES.stream() : Stream.of(layer))
        .map(name -> root + "." + name + "..");
  }
}
