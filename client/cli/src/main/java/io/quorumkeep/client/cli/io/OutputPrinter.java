// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.io;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.quorumkeep.client.cli.args.MessageFieldParser;
import io.quorumkeep.v1.Attribute;
import io.quorumkeep.v1.FoundVersion;
import io.quorumkeep.v1.Grant;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints messages: as protobuf's own JSON, one object a line, or for people, in columns.
 *
 * <p>In columns, a message of a list is a row. A message by itself is a list of its fields, if it
 * is not one of those that are {@link #SHORT}.
 */
public final class OutputPrinter {
  /** The fields that are worth a column, by type. Of all other types, those that are no message. */
  private static final Map<String, String> COLUMNS =
      Map.ofEntries(
          Map.entry(
              "Key",
              "name algorithm state current_version waiting_version create_time"
                  + " scheduled_destruction_time"),
          Map.entry(
              "Grant",
              "name effect principal resource role permissions managed_by conditions.expire_time"
                  + " conditions.hours conditions.networks conditions.associated_data"
                  + " conditions.uses_per_day"),
          Map.entry(
              "FoundVersion",
              "version.name key.algorithm key.state version.state version.create_time"
                  + " kmip_names version.kmip_state"),
          Map.entry("Namespace", "name"),
          Map.entry("Role", "name built_in managed_by description"),
          Map.entry(
              "Credential", "name principal expire_time issue_time issuer previous_expire_time"),
          Map.entry("Token", "token_id principal credential create_time expire_time"),
          Map.entry(
              "Proposal",
              "name state action.operation action.resource approvals required_approvals"
                  + " expire_time"),
          Map.entry("ArchiveImage", "name archive_time size_bytes image_digest"),
          Map.entry(
              "AuditRecord", "sequence time decision operation resource version principal reason"),
          Map.entry("KeyEvent", "sequence time type version principal details"),
          Map.entry(
              "DryRunExample",
              "sequence time operation resource version principal recorded would_be_allowed"
                  + " reason"),
          Map.entry("ErasureMember", "node holds_secret attestation.time"),
          Map.entry(
              "ErasureCertificate",
              "number epoch complete_time turn_time destroyed_versions rewrapped attestations"
                  + " skipped_listeners forgotten_archives reason"));

  /** Few grants have conditions. Such a column is left out if no row has anything in it. */
  private static final String CONDITIONS = "conditions.";

  /** The same for these columns. */
  private static final List<String> OPTIONAL =
      List.of(
          "scheduled_destruction_time",
          "skipped_listeners",
          "forgotten_archives",
          "kmip_names",
          "version.kmip_state",
          "site",
          "lease_expire_time",
          "role",
          "managed_by");

  /** What a change of them answers is short: one row says what became of them. */
  private static final List<String> SHORT = List.of("Key", "Grant", "Credential", "ArchiveImage");

  private final PrintStream out;
  private final boolean json;
  private final boolean headers;

  public OutputPrinter(PrintStream out, boolean json, boolean headers) {
    this.out = out;
    this.json = json;
    this.headers = headers;
  }

  public OutputPrinter withoutHeaders() {
    return new OutputPrinter(out, json, false);
  }

  public boolean isJson() {
    return json;
  }

  /** Prints a response. If all that it holds is one other message, that one is printed. */
  public void print(Message answer) {
    FieldDescriptor offsite = offsiteField(answer);
    List<FieldDescriptor> fields = new ArrayList<>(answer.getDescriptorForType().getFields());
    fields.remove(offsite);
    fields.remove(warningsField(answer));
    Message shown =
        fields.size() == 1
                && isMessage(fields.get(0))
                && !fields.get(0).getMessageType().equals(Timestamp.getDescriptor())
            ? (Message) answer.getField(fields.get(0))
            : answer;
    if (json) {
      String text = jsonOf(shown, true);
      if (offsite != null && answer.hasField(offsite) && !shown.equals(answer)) {
        text = "{\"offsite\":\"" + answer.getField(offsite) + "\"," + text.substring(1);
      }
      out.println(text);
    } else if (SHORT.contains(shown.getDescriptorForType().getName())) {
      printAll(shown.getDescriptorForType(), Stream.of(shown));
    } else {
      printFields(shown);
    }
  }

  /** The field that says whether a change is off-site, or null if the response has none. */
  public static @Nullable FieldDescriptor offsiteField(Message response) {
    FieldDescriptor field = response.getDescriptorForType().findFieldByName("offsite");
    return field != null && field.getJavaType() == JavaType.ENUM ? field : null;
  }

  /** The field with the warnings about a change, or null if the response has none. */
  public static @Nullable FieldDescriptor warningsField(Message response) {
    boolean isOfChange = offsiteField(response) != null;
    return isOfChange ? response.getDescriptorForType().findFieldByName("warnings") : null;
  }

  /** Prints messages of one type, each as a line. */
  public void printAll(Descriptor type, Stream<? extends Message> messages) {
    if (json) {
      for (Iterator<? extends Message> each = messages.iterator(); each.hasNext(); ) {
        out.println(jsonOf(each.next(), true));
      }
    } else {
      rows(type, messages.toList()).print(out, headers);
    }
  }

  /** The same, with a number for each message that its type has no field for. */
  public void printAll(
      Descriptor type, List<? extends Message> messages, String name, List<Integer> numbers) {
    if (!json) {
      print(rows(type, messages, Map.of(name, numbers.stream().map(Object::toString).toList())));
      return;
    }
    for (int i = 0; i < messages.size(); i++) {
      String fields = jsonOf(messages.get(i), true).substring(1);
      out.println("{\"" + name + "\":" + numbers.get(i) + "," + fields);
    }
  }

  /** Prints the JSON of a message without the fields that are not set. */
  public void printSetFields(Message message) {
    out.println(jsonOf(message, false));
  }

  /** Prints values that no message of the API has, by their names in JSON. */
  public void print(Map<String, Object> values) {
    if (json) {
      Struct.Builder object = Struct.newBuilder();
      values.forEach((name, value) -> object.putFields(name, valueOf(value)));
      out.println(jsonOf(object.build(), false));
      return;
    }
    TextTable table = new TextTable("FIELD", "VALUE");
    values.forEach((name, value) ->
        table.row(
            name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT), String.valueOf(value)));
    print(table);
  }

  private static Value valueOf(Object value) {
    return value instanceof Boolean truth
        ? Value.newBuilder().setBoolValue(truth).build()
        : Value.newBuilder().setStringValue(String.valueOf(value)).build();
  }

  public void print(TextTable table) {
    table.print(out, headers);
  }

  /** Prints one field a line, and what is repeated as a table of its own. */
  void printFields(Message message) {
    if (message.getDescriptorForType().getFields().isEmpty()) {
      return;
    }
    TextTable fields = new TextTable("FIELD", "VALUE");
    List<TextTable> lists = new ArrayList<>();
    addFields(message, "", fields, lists);
    EffectiveState.ofVersionIn(message).ifPresent(state -> fields.row("effective state", state));
    fields.print(out, headers);
    for (TextTable list : lists) {
      out.println();
      list.print(out, headers);
    }
  }

  private static void addFields(
      Message message, String before, TextTable fields, List<TextTable> lists) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      Object value = message.getField(field);
      String name = before + field.getName().replace('_', ' ');
      if (field.isRepeated()
          && field.getJavaType() == JavaType.MESSAGE
          && !ValueFormatter.isText(field)) {
        List<?> items = (List<?>) value;
        if (!items.isEmpty()) {
          lists.add(rows(field.getMessageType(), items.stream().map(Message.class::cast).toList()));
        }
      } else if (isMessage(field) && !ValueFormatter.isText(field)) {
        if (message.hasField(field)) {
          addFields((Message) value, name + " ", fields, lists);
        }
      } else if (!ValueFormatter.isUnset(message, field)) {
        fields.row(name, ValueFormatter.text(field, value));
      }
    }
  }

  public static TextTable rows(Descriptor type, List<? extends Message> messages) {
    return rows(type, messages, Map.of());
  }

  /**
   * A table with further columns.
   *
   * @param more the cells of each by its header; one whose cells are all empty is left out
   */
  public static TextTable rows(
      Descriptor type, List<? extends Message> messages, Map<String, List<String>> more) {
    Map<String, List<String>> further = new LinkedHashMap<>(more);
    further.values().removeIf(cells -> cells.stream().allMatch(String::isEmpty));
    List<String> paths =
        COLUMNS.containsKey(type.getName())
            ? Stream.of(COLUMNS.getOrDefault(type.getName(), "").split(" ", -1))
                .filter(path -> isWorthColumn(path, messages))
                .toList()
            : type.getFields().stream()
                .filter(field -> !isMessage(field) || ValueFormatter.isText(field))
                .map(FieldDescriptor::getName)
                .filter(path -> isWorthColumn(path, messages))
                .toList();
    TextTable table =
        new TextTable(
            Stream.concat(paths.stream(), further.keySet().stream())
                .map(path -> path.replace(CONDITIONS, ""))
                .map(path -> path.replaceAll("[_.]", " ").toUpperCase(Locale.ROOT))
                .toArray(String[]::new));
    for (int i = 0; i < messages.size(); i++) {
      int row = i;
      Stream<String> own = paths.stream().map(path -> cell(messages.get(row), path));
      Stream<String> added =
          further.values().stream().map(cells -> cells.get(row).isEmpty() ? "-" : cells.get(row));
      table.row(Stream.concat(own, added).toArray(String[]::new));
    }
    return table;
  }

  private static boolean isWorthColumn(String path, List<? extends Message> messages) {
    if (path.equals("waiting_version")) {
      return messages.stream().anyMatch(message -> !cell(message, path).matches("[-0]"));
    }
    return !(path.startsWith(CONDITIONS) || OPTIONAL.contains(path))
        || messages.stream().anyMatch(message -> !cell(message, path).equals("-"));
  }

  private static String cell(Message message, String path) {
    if (message instanceof Grant grant && grant.hasRole() && path.equals("permissions")) {
      return "(of the role)";
    }
    if (message instanceof FoundVersion found && path.equals("kmip_names")) {
      String names =
          found.getVersion().getAttributesList().stream()
              .filter(attribute -> attribute.getName().equals("Name"))
              .map(Attribute::getValue)
              .collect(Collectors.joining(", "));
      return names.isEmpty() ? "-" : names;
    }
    int dot = path.indexOf('.');
    FieldDescriptor field =
        MessageFieldParser.find(
            message.getDescriptorForType(), dot < 0 ? path : path.substring(0, dot));
    if (dot >= 0) {
      return cell((Message) message.getField(field), path.substring(dot + 1));
    }
    return ValueFormatter.isUnset(message, field) && ValueFormatter.isText(field)
        ? "-"
        : ValueFormatter.text(field, message.getField(field));
  }

  private static boolean isMessage(FieldDescriptor field) {
    return field.getJavaType() == JavaType.MESSAGE && !field.isRepeated();
  }

  private static String jsonOf(Message message, boolean withDefaults) {
    JsonFormat.Printer printer =
        JsonFormat.printer().omittingInsignificantWhitespace().sortingMapKeys();
    try {
      return (withDefaults ? printer.alwaysPrintFieldsWithNoPresence() : printer).print(message);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("there is no Any in the messages of the API", e);
    }
  }
}
