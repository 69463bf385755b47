// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

/**
 * A Kafka cluster or a witness that {@code doctor} tries to reach.
 *
 * @param contact sends one request, and throws if it fails
 */
public record AuditTarget(String subject, String address, String repair, Runnable contact) {}
