// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorumkeep.client.cli.command.CommandContext;
import io.quorumkeep.client.cli.io.ExitCode;
import io.quorumkeep.client.cli.io.TextTable;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the user is told about one key. */
final class KeyReport {
  enum Status {
    /** Planned, and not carried out. */
    READY,
    /** The cluster has all that Vault has. */
    COMPLETE,
    /** The key works, but lacks something that Vault has. */
    PARTIAL,
    BLOCKED,
    FAILED
  }

  /** What can be compared with the original. */
  enum Check {
    CIPHERTEXTS("ciphertexts"),
    EQUAL_CIPHERTEXTS("equal ciphertexts"),
    SIGNATURES("signatures"),
    PUBLIC_KEYS("public keys"),
    HMACS("HMACs");

    private final String label;

    Check(String label) {
      this.label = label;
    }
  }

  private final String name;
  private final String target;
  private final Map<Check, SortedSet<Integer>> checked = new EnumMap<>(Check.class);
  private final List<String> notes = new ArrayList<>();
  private String type = "";
  private String versions = "";
  private String change = "";
  private int growth;
  private boolean lacksSomething;
  private Status status = Status.READY;
  private ExitCode exitCode = ExitCode.OK;

  KeyReport(String name, String target) {
    this.name = name;
    this.target = target;
  }

  /** Such as "1-3,5". */
  static String ranges(SortedSet<Integer> numbers) {
    StringJoiner text = new StringJoiner(",");
    for (int first : numbers) {
      if (!numbers.contains(first - 1)) {
        int last = first;
        while (numbers.contains(last + 1)) {
          last++;
        }
        text.add(range(first, last));
      }
    }
    return text.toString();
  }

  static String range(int first, int last) {
    return first == last ? Integer.toString(first) : first + "-" + last;
  }

  /** Such as "version 1" or "versions 1-3". */
  static String versions(int first, int last) {
    return (first == last ? "version " : "versions ") + range(first, last);
  }

  void found(TransitKey key) {
    type = key.type() + (key.convergent() ? " convergent" : key.derived() ? " derived" : "");
    versions = range(key.first(), key.latest());
  }

  /**
   * @param characters how much longer than Vault's a new ciphertext is, at most
   */
  void planned(String what, int characters) {
    change = what;
    growth = characters;
  }

  void checked(Check check, int version) {
    checked.computeIfAbsent(check, unused -> new TreeSet<>()).add(version);
  }

  boolean hasChecked(Check check, int version) {
    return checked.containsKey(check) && checked.get(check).contains(version);
  }

  void note(String text) {
    notes.add(text);
  }

  /** Notes something that Vault has and the copy has not. */
  void lacks(String text) {
    lacksSomething = true;
    note(text);
  }

  void finished() {
    status = lacksSomething ? Status.PARTIAL : Status.COMPLETE;
  }

  /** Before anything was done for the key. What was noted of its plan no longer applies. */
  void blocked(ExitCode code, String why) {
    notes.clear();
    planned("", 0);
    failed(code, why);
    status = Status.BLOCKED;
  }

  void failed(ExitCode code, String why) {
    status = Status.FAILED;
    exitCode = code;
    note(why);
  }

  String name() {
    return name;
  }

  String lastNote() {
    return notes.get(notes.size() - 1);
  }

  Status status() {
    return status;
  }

  ExitCode exitCode() {
    return exitCode;
  }

  int growth() {
    return growth;
  }

  /** Prints a table and the notes, or a JSON object for each key. */
  static void print(List<KeyReport> reports, CommandContext invocation) {
    PrintStream out = invocation.terminal().out();
    if (invocation.output().isJson()) {
      reports.forEach(report -> out.println(report.json()));
      return;
    }
    TextTable table =
        new TextTable("KEY", "TYPE", "VERSIONS", "CHANGE", "LONGER BY", "STATUS", "CHECKED");
    reports.forEach(report -> table.row(report.cells()));
    invocation.output().print(table);
    if (reports.stream().anyMatch(report -> !report.notes.isEmpty())) {
      out.println();
    }
    for (KeyReport report : reports) {
      report.notes.forEach(note -> out.println(TextTable.printable(report.name + ": " + note)));
    }
  }

  private String[] cells() {
    String checks =
        checked.entrySet().stream()
            .map(each -> each.getKey().label + " " + ranges(each.getValue()))
            .collect(Collectors.joining(", "));
    return Stream.of(
            name,
            type,
            versions,
            change,
            growth == 0 ? "" : Integer.toString(growth),
            word(status),
            checks)
        .map(cell -> cell.isEmpty() ? "-" : cell)
        .toArray(String[]::new);
  }

  private JsonObject json() {
    JsonObject json = new JsonObject();
    json.addProperty("key", name);
    json.addProperty("name", target);
    json.addProperty("type", type);
    json.addProperty("versions", versions);
    json.addProperty("change", change);
    json.addProperty("longerBy", growth);
    json.addProperty("status", word(status));
    JsonObject checks = new JsonObject();
    checked.forEach((check, numbers) -> checks.addProperty(word(check), ranges(numbers)));
    json.add("checked", checks);
    JsonArray texts = new JsonArray();
    notes.forEach(texts::add);
    json.add("notes", texts);
    return json;
  }

  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
