// SPDX-License-Identifier: Apache-2.0
/**
 * The node's configuration: one YAML file, overridden by environment variables.
 *
 * <p>{@link io.quorumkeep.node.runtime.config.ConfigReader} makes a {@link
 * io.quorumkeep.node.runtime.config.NodeConfig} or says everything that is wrong at once; {@link
 * io.quorumkeep.node.runtime.config.ConfigWriter} makes a file to start from. A new key is one line
 * in the reader, one component of a record and one row in {@code docs/reference/configuration.md},
 * which a test compares with the reader.
 *
 * <p>Depends on no other package of the node.
 */
@NullMarked
package io.quorumkeep.node.runtime.config;

import org.jspecify.annotations.NullMarked;
