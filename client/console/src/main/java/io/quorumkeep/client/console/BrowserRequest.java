// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.console;

import java.util.List;
import java.util.Map;

/**
 * What a browser asks for.
 *
 * @param path as it was sent, without the query
 * @param query the decoded parameters
 */
@SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
record BrowserRequest(String verb, String path, Map<String, List<String>> query, byte[] body) {}
