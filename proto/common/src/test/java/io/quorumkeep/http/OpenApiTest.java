// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OpenApiTest {
  private static final Routes ROUTES = new Routes();
  private static final byte[] DESCRIPTION = OpenApi.describe(ROUTES);

  @Test
  void givenTheSchema_whenDescribed_thenTheFileInTheDocsSaysTheSame() throws IOException {
    Path file = Path.of("..", "..", "docs", "openapi.json");
    if (Boolean.getBoolean("quorumkeep.regenerate")) {
      Files.write(file, DESCRIPTION);
    }

    assertThat(Files.readAllBytes(file))
        .withFailMessage(
            "The schema has changed. Run OpenApiTest with -Dquorumkeep.regenerate=true.")
        .isEqualTo(DESCRIPTION);
  }

  @Test
  void givenEveryDescribedPath_whenAsked_thenItLeadsToItsMethodAndNoneIsMissing() {
    Set<String> reached = new HashSet<>();
    for (var path : JsonValue.parse(DESCRIPTION).get("paths").fields().entrySet()) {
      for (var verb : path.getValue().fields().entrySet()) {
        String method =
            ROUTES
                .find(verb.getKey().toUpperCase(Locale.ROOT), path.getKey().replaceAll("[{}]", ""))
                .route()
                .schema()
                .getName();
        assertThat(verb.getValue().get("operationId").text())
            .matches(method + "(WithVersion|OfKey)?");
        reached.add(method);
      }
    }

    assertThat(reached).hasSameSizeAs(ROUTES.all());
  }

  @Test
  void givenACommentInTheSchema_whenDescribed_thenItIsAtItsField() {
    JsonValue types = JsonValue.parse(DESCRIPTION).get("components").get("schemas");
    JsonValue fields = types.get("EncryptRequest").get("properties");

    assertThat(fields.get("associatedData").get("description").text()).contains("not encrypted");
    assertThat(fields.get("plaintext").get("description").isPresent()).isFalse();
  }
}
