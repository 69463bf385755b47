// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumkeep.it.compatibility.HttpApiClient.Api;
import io.quorumkeep.it.compatibility.HttpApiClient.Call;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** As {@link RecordedCalls}, for the HTTP plane. In a file, each line is a JSON object. */
final class RecordedHttpCalls {
  static final String FILE = "http.ndjson";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int OK = 200;

  private final HttpApiClient caller;
  private final List<String> lines = new ArrayList<>();

  /**
   * A call, and what must stay the same in its response.
   *
   * @param fields by their JSON pointers
   */
  record Exchange(Call call, int status, Map<String, JsonNode> fields) {}

  RecordedHttpCalls(HttpApiClient caller) {
    this.caller = caller;
  }

  /** Makes a call from a format for its body, in which ' stands for a double quote. */
  @SuppressWarnings("AnnotateFormatMethod") // That would take the first string for the format.
  static Call call(Api api, String target, String login, String body, Object... values)
      throws IOException {
    String json = String.format(Locale.ROOT, body, values).replace('\'', '"');
    return new Call(api, target, login, JSON.readTree(json));
  }

  /** Makes a call that must succeed, and does not record it. */
  JsonNode send(Call call) throws IOException {
    HttpResponse<String> answer = caller.send(call);
    if (answer.statusCode() / 100 != 2) {
      throw new IllegalStateException(call + " is refused: " + answer.body());
    }
    return JSON.readTree(answer.body());
  }

  /** Records a call, which must be answered with this value in this field. */
  void expect(Call call, String pointer, String value) throws IOException {
    JsonNode field = send(call).at(pointer);
    if (!field.asText().equals(value)) {
      throw new IllegalStateException(call + " has an unexpected " + pointer);
    }
    lines.add(JSON.writeValueAsString(new Exchange(call, OK, Map.of(pointer, field))));
  }

  /** Records a call that must succeed, with these fields of its response. */
  void keep(Call call, String... pointers) throws IOException {
    JsonNode answer = send(call);
    Map<String, JsonNode> fields = new TreeMap<>();
    for (String pointer : pointers) {
      fields.put(pointer, answer.requiredAt(pointer));
    }
    lines.add(JSON.writeValueAsString(new Exchange(call, OK, fields)));
  }

  /** Records a call that must be refused. */
  void expectRefusal(Call call) throws IOException {
    int status = caller.send(call).statusCode();
    if (status / 100 != 4) {
      throw new IllegalStateException(call + " is answered with " + status);
    }
    lines.add(JSON.writeValueAsString(new Exchange(call, status, Map.of())));
  }

  void write(Path file) throws IOException {
    Files.write(file, lines);
  }

  /** Makes all calls of a file again; returns those that have another answer now. */
  static List<String> differences(Path file, HttpApiClient caller) throws IOException {
    List<String> differences = new ArrayList<>();
    List<String> lines = Files.readAllLines(file);
    for (int i = 0; i < lines.size(); i++) {
      Exchange before = JSON.readValue(lines.get(i), Exchange.class);
      HttpResponse<String> now = caller.send(before.call());
      JsonNode answer = JSON.readTree(now.body());
      String call = "line " + (i + 1) + ", " + before.call();
      if (now.statusCode() != before.status()) {
        String why = now.statusCode() == OK ? "" : " " + now.body();
        differences.add(call + ": was " + before.status() + ", and is " + now.statusCode() + why);
      } else {
        before.fields().entrySet().stream()
            .filter(field -> !field.getValue().equals(answer.at(field.getKey())))
            .forEach(field -> differences.add(call + ": " + field.getKey() + " differs"));
      }
    }
    return differences;
  }
}
