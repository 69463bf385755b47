// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.dev.cluster.LocalCluster;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a scenario that needs three usual nodes and leaves them whole: all run, and none is sealed.
 * Its methods take the {@link LocalCluster} as a parameter, and neither start nor close it.
 *
 * <p>These scenarios run one after the other on the same cluster, in any order. So each keeps its
 * keys in a namespace of its own, and expects audit records of the others in the trail.
 */
@Alone
@ExtendWith(CommonCluster.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface OnCommonCluster {}
