// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.v1.Permission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays the OASIS cases in the folder that QUORUMKEEP_KMIP_CASES names, if it names one. */
@Tag("slow")
class OasisCasesTest extends KmipTestBase {
  /** As docs/guides/kmip.md lists them, each with what the server says. */
  private static final Map<String, String> FAILING =
      Map.of("SKFF-M-(4|8|12)-.*", "must be AES", "BL-M-2-21", "not be undone");

  private static final String OWN_CASE =
      String.format(
          Locale.ROOT,
          """
          <KMIP>
            <RequestMessage>
              <RequestHeader>%1$s<BatchCount type="Integer" value="1"/></RequestHeader>
              <BatchItem>
                <Operation type="Enumeration" value="RNGRetrieve"/>
                <RequestPayload><DataLength type="Integer" value="4"/></RequestPayload>
              </BatchItem>
            </RequestMessage>
            <ResponseMessage>
              <ResponseHeader>
                %1$s<TimeStamp type="DateTime" value="$NOW"/><BatchCount type="Integer" value="1"/>
              </ResponseHeader>
              <BatchItem>
                <Operation type="Enumeration" value="RNGRetrieve"/>
                <ResultStatus type="Enumeration" value="Success"/>
                <ResponsePayload><Data type="ByteString" value="00112233"/></ResponsePayload>
              </BatchItem>
            </ResponseMessage>
          </KMIP>
          """,
          """
          <ProtocolVersion>
            <ProtocolVersionMajor type="Integer" value="1"/>
            <ProtocolVersionMinor type="Integer" value="4"/>
          </ProtocolVersion>
          """);

  @ParameterizedTest
  @CsvSource({
    "00112233, 001122",
    "<Data type=\"ByteString\", <Data type=\"TextString\"",
    "<Data type=\"ByteString\" value=\"00112233\"/>, ''",
    "</ResponsePayload>, <DataLength type=\"Integer\" value=\"4\"/></ResponsePayload>",
    "Success, OperationFailed",
    "$NOW, 2001-01-01T00:00:00Z"
  })
  void givenResponseThatDiffersInOneDetail_whenPlayed_thenTheCaseFails(String right, String wrong) {
    assertThat(new OasisCase(OWN_CASE).play(client, new HashSet<>())).isNull();
    assertThat(new OasisCase(OWN_CASE.replace(right, wrong)).play(client, new HashSet<>()))
        .isNotNull();
  }

  /** The cases of SASED and TL continue each other. Any other has a namespace of its own. */
  @TestFactory
  Stream<DynamicTest> givenPublishedCases_whenPlayed_thenAllButTheDocumentedOnesPass()
      throws IOException {
    String folder = System.getenv("QUORUMKEEP_KMIP_CASES");
    List<Path> files = List.of();
    if (folder != null) {
      try (Stream<Path> all = Files.walk(Path.of(folder))) {
        files = all.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
      }
      assertThat(files).as("cases in " + folder).isNotEmpty();
    }
    Map<String, KmipTestClient> clients = new HashMap<>();
    Map<String, Set<String>> sent = new HashMap<>();
    return files.stream()
        .map(file -> {
          String name = file.getFileName().toString().replace(".xml", "");
          String namespace = name.replaceAll("^(SASED|TL)-M-[0-9]+", "$1").toLowerCase(Locale.ROOT);
          return DynamicTest.dynamicTest(
              name,
              () ->
                  check(
                      name,
                      new OasisCase(Files.readString(file))
                          .play(
                              clients.computeIfAbsent(namespace, this::enroll),
                              sent.computeIfAbsent(namespace, unused -> new HashSet<>()))));
        });
  }

  private KmipTestClient enroll(String namespace) {
    fixture.allowRsa2048(namespace);
    return fixture.enroll(namespace, Permission.PERMISSION_RETRIEVE_COMPROMISED_KEY);
  }

  private static void check(String name, @Nullable String difference) {
    FAILING.keySet().stream()
        .filter(name::matches)
        .findFirst()
        .ifPresentOrElse(
            known -> assertThat(difference).as(name).contains(FAILING.get(known)),
            () -> assertThat(difference).as(name).isNull());
  }
}
