// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import java.time.Instant;
import java.util.List;

/** A report for programs. The components of its records are the names of the fields. */
final class JsonReport {
  private JsonReport() {}

  static String write(Report report) {
    Gson gson =
        new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .registerTypeAdapter(
                Instant.class,
                (JsonSerializer<Instant>) (time, type, all) -> new JsonPrimitive(time.toString()))
            .create();
    JsonObject json = new JsonObject();
    json.addProperty("format", "quorumkeep-report-1");
    json.addProperty("statement", Report.STATEMENT);
    gson.toJsonTree(report).getAsJsonObject().asMap().forEach(json::add);
    // The anchor must end with a comma, as the lines do that come before it.
    json.add("proof", gson.toJsonTree(List.of(SignedReport.ANCHOR, "end")));
    return gson.toJson(json) + "\n";
  }
}
