// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.state.query;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;

/**
 * What an operator should know about a node that still serves requests.
 *
 * @param certificates when they expire, by their use
 * @param witnesses how many are configured
 */
public record HealthSnapshot(
    SortedMap<String, Instant> certificates,
    int witnesses,
    List<String> witnessProblems,
    SortedMap<String, String> warnings,
    SortedMap<String, String> unreadyMembers,
    SortedMap<String, Instant> overdueCertificates) {}
