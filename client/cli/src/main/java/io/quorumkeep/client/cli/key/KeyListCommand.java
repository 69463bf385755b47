// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.key;

import io.quorumkeep.client.QuorumkeepException;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.OutputPrinter;
import io.quorumkeep.v1.Key;
import io.quorumkeep.v1.KeyDates;
import io.quorumkeep.v1.ListKeysRequest;
import io.quorumkeep.v1.ListKeysResponse;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code key list}. For people, it adds what KMIP clients know a key by. */
final class KeyListCommand {
  private KeyListCommand() {}

  static ExitCode run(CommandContext invocation) {
    ListKeysRequest.Builder request = invocation.fill(ListKeysRequest.newBuilder());
    if (invocation.output().isJson()) {
      invocation
          .output()
          .printAll(
              Key.getDescriptor(),
              pages(invocation, request).flatMap(page -> page.getKeysList().stream()));
      return ExitCode.OK;
    }
    List<ListKeysResponse> pages;
    try {
      pages = pages(invocation, request.clone().setWithDates(true)).toList();
    } catch (QuorumkeepException e) {
      if (!e.reason().equals("FEATURE_NOT_ENABLED")) {
        throw e;
      }
      pages = pages(invocation, request).toList();
    }

    List<Key> keys = pages.stream().flatMap(page -> page.getKeysList().stream()).toList();
    List<KeyDates> dates = pages.stream().flatMap(page -> page.getDatesList().stream()).toList();
    Map<String, List<String>> more = new LinkedHashMap<>();
    more.put(
        "KMIP NAMES", dates.stream().map(each -> String.join(", ", each.getNamesList())).toList());
    more.put(
        "KMIP STATE",
        dates.stream()
            .map(each ->
                each.hasKmipState() ? each.getKmipState().name().replace("KEY_STATE_", "") : "")
            .toList());
    more.put(
        "OLDER VERSIONS IN SERVICE",
        dates.stream()
            .map(each ->
                each.getOlderVersionsInServiceList().stream()
                    .map(String::valueOf)
                    .collect(Collectors.joining(", ")))
            .toList());
    invocation.output().print(OutputPrinter.rows(Key.getDescriptor(), keys, more));
    return ExitCode.OK;
  }

  private static Stream<ListKeysResponse> pages(
      CommandContext invocation, ListKeysRequest.Builder request) {
    // The list shows no last use, so lost uses matter only to the filter.
    Set<String> warned = new HashSet<>();
    return Pages.of(
            token -> invocation.admin().listKeys(request.setPageToken(token).build()),
            ListKeysResponse::getNextPageToken)
        .peek(page ->
            page.getWarningsList().stream()
                .filter(each -> request.hasUnusedSince() && warned.add(each))
                .forEach(each -> invocation.message("warning: " + each)));
  }
}
