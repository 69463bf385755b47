// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.bench;

import com.google.protobuf.Timestamp;
import io.quorumkeep.client.admin.Pages;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.admin.ScanProgress;
import io.quorumkeep.client.admin.Scans;
import io.quorumkeep.client.admin.Times;
import io.quorumkeep.v1.ListAuditSumsRequest;
import io.quorumkeep.v1.ListKeyUsesRequest;
import io.quorumkeep.v1.ListKeyUsesResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the retrievals in audit files from their text, and compares a node's answers with that.
 */
final class ExportedCounts {
  private static final long DAY_MS = 86_400_000;

  private record User(String key, int version, String principal) {}

  private final YearOfUses year;
  private final Map<User, int[]> byDay = new HashMap<>();
  private long uses;

  ExportedCounts(YearOfUses year) {
    this.year = year;
  }

  long uses() {
    return uses;
  }

  /** The files whose names begin so, the oldest first. */
  List<Path> files(String prefix) {
    try (Stream<Path> all = Files.list(year.data())) {
      return all.filter(file -> file.toString().startsWith(year.data().resolve(prefix).toString()))
          .sorted(Comparator.comparingLong(ExportedCounts::lastRecord))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static long lastRecord(Path file) {
    String name = file.toString();
    return name.endsWith(".ndjson")
        ? Long.MAX_VALUE
        : Long.parseLong(name.substring(name.lastIndexOf('-') + 1));
  }

  void read(Path file, boolean thenDelete) {
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      lines.forEach(this::count);
      if (thenDelete) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void count(String line) {
    if (line.contains("quorumkeep.retrieve_key\"") && line.contains(": allowed\"")) {
      int version =
          Integer.parseInt(
              between(line.substring(line.indexOf("\"resources\"")), "\"version\":\"", '"'));
      User user =
          new User(
              "namespaces/" + between(line, "\"uid\":\"namespaces/", '"'),
              version,
              "spiffe:" + between(line, "\"uid\":\"spiffe:", '"'));
      int day = (int) (epochDay(line) - year.day(0).toEpochMilli() / DAY_MS);
      byDay.computeIfAbsent(user, unused -> new int[YearOfUses.DAYS])[day]++;
      uses++;
    }
  }

  static long epochDay(String line) {
    return Long.parseLong(between(line, "\"time\":", ',')) / DAY_MS;
  }

  private static String between(String line, String before, char after) {
    int start = line.indexOf(before) + before.length();
    return line.substring(start, line.indexOf(after, start));
  }

  /** Throws unless recipients, and the uses and sums of these days, are the same for every key. */
  void compare(int from, int to) {
    QuorumkeepAdmin admin = year.admin();
    Map<User, Long> received = new HashMap<>();
    byDay.keySet().stream()
        .map(user -> new User(user.key(), user.version(), ""))
        .distinct()
        .forEach(version ->
            Scans.recipients(
                    admin, version.key() + "/versions/" + version.version(), ScanProgress.NONE)
                .forEach(each ->
                    received.put(
                        new User(version.key(), version.version(), each.getPrincipal()),
                        each.getCount())));
    require("recipients", received, 0, YearOfUses.DAYS);

    Timestamp start = Times.timestamp(year.day(from));
    Timestamp end = Times.timestamp(year.day(to));
    Map<User, Long> used = new HashMap<>();
    for (String key : byDay.keySet().stream().map(User::key).distinct().toList()) {
      var request =
          ListKeyUsesRequest.newBuilder().setName(key).setStartTime(start).setEndTime(end);
      Pages.of(
              token -> admin.listKeyUses(request.setPageToken(token).build()),
              ListKeyUsesResponse::getNextPageToken)
          .flatMap(page -> page.getUsesList().stream())
          .forEach(use ->
              used.merge(
                  new User(key, use.getVersion(), use.getPrincipal()), use.getCount(), Long::sum));
    }
    require("uses", used, from, to);

    Map<User, Long> summed = new HashMap<>();
    var unused =
        Scans.sums(
            admin,
            ListAuditSumsRequest.newBuilder().setStartTime(start).setEndTime(end).build(),
            ScanProgress.NONE,
            sum -> {
              var first = sum.getFirst();
              if (first.getOperation().equals("RETRIEVE_KEY") && first.getReason().isEmpty()) {
                summed.merge(
                    new User(first.getResource(), first.getVersion(), first.getPrincipal()),
                    sum.getCount(),
                    Long::sum);
              }
            });
    require("sums", summed, from, to);
  }

  private void require(String what, Map<User, Long> answered, int from, int to) {
    Map<User, Long> counted = new HashMap<>();
    byDay.forEach(
        (user, days) -> counted.put(user, Arrays.stream(days, from, to).asLongStream().sum()));
    counted.values().removeIf(count -> count == 0);
    if (counted.isEmpty() || !counted.equals(answered)) {
      throw new IllegalStateException("the " + what + " differ from the exported trail");
    }
  }
}
