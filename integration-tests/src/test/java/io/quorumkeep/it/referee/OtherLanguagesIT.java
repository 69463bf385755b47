// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs docs/guides/other-languages.md. Each program runs twice, and so meets its own key. */
@RealClients
class OtherLanguagesIT {
  /** A port on which no node listens comes first, as if that node had died. */
  private static final String ONE_NODE_IS_DEAD =
      "QUORUMKEEP_NODES=${VAULT_ADDR#http://},$QUORUMKEEP_NODES ";

  private final DocCodeBlocks page = new DocCodeBlocks("guides/other-languages.md");

  @BeforeEach
  void linkTheBuild(ThirdPartyClients user) throws IOException {
    Files.createSymbolicLink(
        user.home().resolve("proto"), ThirdPartyClients.PROJECT.resolve("proto"));
  }

  @Test
  void givenThePythonProgram_whenItRuns_thenItGetsItsDataBack(ThirdPartyClients user) {
    user.write("shop.py", page.code("python", "Python"));

    String output =
        user.sh(
            page.sh("")
                + "mv ~/shop.py .\n"
                + page.sh("Python")
                + ONE_NODE_IS_DEAD
                + "python shop.py");

    assertThat(output.lines()).hasSize(2).containsOnly(greeting("python"));
  }

  @Test
  @Tag("go")
  void givenTheGoProgram_whenItRuns_thenItGetsItsDataBack(ThirdPartyClients user) {
    user.write("shop.go", page.code("go", "Go"));
    lendGo(user);

    String output =
        user.start(
                """
                PATH=$PATH:$OWN_PATH
                protoc() { python -m grpc_tools.protoc "$@"; }
                """
                    + (page.sh("") + "mv ~/shop.go .\n" + page.sh("Go"))
                    + (ONE_NODE_IS_DEAD + "go run ."))
            .awaitSuccess(Duration.ofMinutes(15));

    assertThat(output.lines()).hasSize(2).containsOnly(greeting("go"));
  }

  /** Go fetches its modules as it does for the user of this machine, and into its caches. */
  private static void lendGo(ThirdPartyClients user) {
    Path home = Path.of(System.getProperty("user.home"));
    user.set("OWN_PATH", System.getenv("PATH"))
        .set("GOPATH", home.resolve("go"))
        .set("GOCACHE", home.resolve(".cache/go-build"))
        .set("GOENV", home.resolve(".config/go/env"));
    for (String name : List.of("https_proxy", "GOPROXY")) {
      user.set(name, System.getenv().getOrDefault(name, ""));
    }
  }

  private static String greeting(String key) {
    return "hello from namespaces/shop/keys/" + key + "/versions/1";
  }
}
