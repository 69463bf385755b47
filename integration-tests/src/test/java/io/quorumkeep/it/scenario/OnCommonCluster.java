// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.scenario;

import io.quorumkeep.dev.cluster.LocalCluster;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a scenario that needs three usual nodes and leaves them whole: all run, and none is sealed.
 * Its methods take the {@link LocalCluster} as a parameter, and neither start nor close it.
 *
 * <p>These scenarios run one after the other on the same cluster, in any order. So each keeps its
 * keys in a namespace of its own, and expects audit records of the others in the trail. They come
 * last where classes run by their {@link Order}, so that the cluster runs beside no other scenario.
 */
@Tag("common-cluster")
@Order(Integer.MAX_VALUE)
@ExtendWith(CommonCluster.class)
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface OnCommonCluster {}
