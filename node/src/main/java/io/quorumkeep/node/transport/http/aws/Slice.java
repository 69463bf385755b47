// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.http.aws;

import io.quorumkeep.http.JsonOutput;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A page of a list that is filtered out of a longer list of the cluster. It comes from one page of
 * that list, so it may be short without being the last.
 *
 * @param after the position of the last item that was returned
 * @param pageToken of the cluster's page
 */
record Slice(String after, String pageToken, int limit) {
  /** How many items to ask the cluster for. */
  static final int SCANNED = 1_000;

  private static final char SEPARATOR = '~';

  /**
   * Reads {@code Limit} and {@code Marker}.
   *
   * @param prefix of all positions in this list
   */
  static Slice of(KmsCall call, String prefix, int usualLimit) {
    String marker = call.get("Marker").text(prefix + SEPARATOR);
    int separator = marker.indexOf(SEPARATOR);
    if (separator < 0 || !marker.startsWith(prefix)) {
      throw AwsError.INVALID_MARKER.because("Marker must be a NextMarker of this list");
    }
    return new Slice(
        marker.substring(0, separator), marker.substring(separator + 1), call.pageSize(usualLimit));
  }

  /**
   * Writes the page.
   *
   * @param found in the order of their positions
   */
  <T> void write(
      JsonOutput out,
      String field,
      List<T> found,
      String nextPageToken,
      Function<T, String> position,
      BiConsumer<JsonOutput, T> fields) {
    List<T> left =
        found.stream().filter(each -> position.apply(each).compareTo(after) > 0).toList();
    out.list(field, left.subList(0, Math.min(limit, left.size())), fields);
    if (left.size() > limit) {
      KmsCall.marker(out, position.apply(left.get(limit - 1)) + SEPARATOR + pageToken);
    } else {
      KmsCall.marker(out, nextPageToken.isEmpty() ? "" : after + SEPARATOR + nextPageToken);
    }
  }
}
