// SPDX-License-Identifier: Apache-2.0
/**
 * The public API as JSON over HTTP: which path means which method, how messages are written, and
 * which code an error has. All of it follows from the schema.
 *
 * <p>Start at {@link io.quorumkeep.http.Routes}. No server, no connection and no rule about who may
 * do what enters here, so that every protocol adapter can use it. A module that reads or writes
 * JSON brings Jackson's core itself: services that only use keys do not need it.
 */
@NullMarked
package io.quorumkeep.http;

import org.jspecify.annotations.NullMarked;
