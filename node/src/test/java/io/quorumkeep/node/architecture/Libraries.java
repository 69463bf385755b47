// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.stream.Stream;

/**
 * In which package each library lives. Nobody else meets its types, so it can be replaced there.
 *
 * @param root a package, as {@code io.quorumkeep.node}
 */
record Libraries(String root) {
  private static final String VIOLATOR = "domain.UsesEveryLibrary";

  List<ArchitectureRule> rules() {
    return List.of(
        only(
            "io.grpc..",
            "transport.grpc..",
            "transport.http..",
            "transport.kmip..",
            "transport.netty..",
            "transport.trace..",
            "server.observability.."),
        only(
            "io.quorumkeep.v1..",
            "api",
            "api.operations..",
            "transport.grpc..",
            "transport.http..",
            "transport.kmip..",
            "transport.trace.."),
        only("org.rocksdb..", "state.store.rocksdb.."),
        only("org.bouncycastle..", "crypto.bc.."),
        only("org.apache.kafka..", "audit.export.kafka.."),
        only("io.quorumkeep.log.v1..", "state.codec.."),
        only("io.micrometer..", "server.observability.."),
        only(
            "com.fasterxml.jackson..",
            "runtime.config..",
            "audit.export..",
            "cluster.kubernetes.."),
        only("picocli.."),
        only("org.apache.ratis.."),
        only(
            "io.quorumkeep.raft..",
            "cluster..",
            "state.commit..",
            "state.query..",
            "state.digest..",
            "state.store.rocksdb..",
            "keys.lifecycle..",
            "keys.erasure..",
            "keys.unseal..",
            "audit.checkpoint..",
            "server.doctor..",
            "server.observability..",
            "state.machine.."),
        ArchitectureRule.of(
            "only the composition root and the doctor use the engine behind the ports of the log",
            noClasses()
                .that(
                    not(
                        ArchitectureRules.areCompositionRoot(root)
                            .or(resideInAPackage(root + ".server.doctor.."))))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quorumkeep.raft.*.."),
            VIOLATOR));
  }

  /** The composition root may use what it puts together. */
  private ArchitectureRule only(String library, String... packages) {
    String[] allowed = Stream.of(packages).map(name -> root + "." + name).toArray(String[]::new);
    ArchRule rule =
        noClasses()
            .that(not(ArchitectureRules.areCompositionRoot(root).or(resideInAnyPackage(allowed))))
            .should()
            .dependOnClassesThat(resideInAPackage(library));
    return ArchitectureRule.of(library + " is used only by " + List.of(packages), rule, VIOLATOR);
  }
}
