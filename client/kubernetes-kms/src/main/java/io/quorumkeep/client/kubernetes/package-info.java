// SPDX-License-Identifier: Apache-2.0
/**
 * The KMS v2 provider, through which a Kubernetes API server has its seeds encrypted. It is a
 * client of the cluster like any other, and keeps no key.
 *
 * <p>{@link io.quorumkeep.client.kubernetes.KmsProvider} puts the parts together. No code of the
 * node and nothing of the command line may enter here.
 */
@NullMarked
package io.quorumkeep.client.kubernetes;

import org.jspecify.annotations.NullMarked;
