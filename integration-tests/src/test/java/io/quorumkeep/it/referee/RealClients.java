// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks tests with real clients. Their methods may take the {@link SharedCluster} and a {@link
 * ThirdPartyClients} as parameters. Each test has a workstation of its own, which its {@code
 * BeforeEach} methods get too.
 */
@Tag("clients")
@ExtendWith(ClientParameters.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface RealClients {}
