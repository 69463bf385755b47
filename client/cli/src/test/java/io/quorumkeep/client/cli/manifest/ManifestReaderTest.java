// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestReaderTest {
  private static final String HEAD = "apiVersion: quorumkeep.io/v1\n";

  private final Problems problems = new Problems();
  private final ManifestReader reader = new ManifestReader(problems);

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void givenFileSavedOnWindows_whenRead_thenValuesAreAsTyped(String charset) {
    String text =
        "\uFEFF" + HEAD + "namespaces:\t\n  pay:\n    keys:\n      007: {owner: Zoë}\n---\n";

    reader.read("a", text.replace("\n", "\r\n").getBytes(Charset.forName(charset)));

    assertThat(key("007")).containsEntry("owner", "Zoë");
  }

  @Test
  void givenJsonIndentedWithTabs_whenRead_thenItIsAccepted() {
    read(
        "a",
        """
        {
        \t"apiVersion": "quorumkeep.io\\/v1",
        \t"namespaces": {"pay": {"keys": {"a": {}}}}
        }
        """);

    assertThat(key("a")).containsEntry("algorithm", "AES_256");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'a\\/b'", "a\\/b", "\"a\\\\/b\""})
  void givenFlowStyleYaml_whenRead_thenABackslashBeforeASlashStays(String owner) {
    read(
        "a",
        "{\"apiVersion\": \"quorumkeep.io/v1\", namespaces: {pay: {keys: {a: {owner: "
            + owner
            + "}}}}}");

    assertThat(key("a")).containsEntry("owner", "a\\/b");
  }

  @Test
  void givenMergeKeys_whenRead_thenOwnFieldsAndEarlierSourcesWin() {
    read(
        "a",
        HEAD
            + """
            namespaces:
              pay:
                keys:
                  a: &a {owner: a, description: a, <<: *a}
                  b: &b {owner: b, mirrored: true}
                  c: {<<: [*a, *b], description: c}
            """);

    assertThat(key("c"))
        .containsEntry("owner", "a")
        .containsEntry("description", "c")
        .containsEntry("mirrored", true);
  }

  @Test
  void givenSeveralFaultyFiles_whenRead_thenEachErrorHasItsPlace() {
    read("a", HEAD + "roles:\n  r: {permissions: [encrpyt]}\n  r: {}");
    read("b", HEAD + "managedBy: b\nroles: {r: {permissions: [sign], description: !env X}}");
    read("c", HEAD + "grants:\n\tg: {}");
    read("d", "");
    read("e", HEAD + "grants:\n  g:\n    resource: *\n");

    assertThat(String.join("\n", problems.lines()))
        .containsSubsequence(
            "a:3: permissions",
            "did you mean encrypt?",
            "a:4: r: already declared at a:3",
            "b:2: managedBy is b here",
            "b:3: description: the YAML tag",
            "b:3: r: already declared at a:3",
            "c: a tab in line 3",
            "d: the file is empty",
            "e: line 4: text that begins with * needs quotes");
  }

  @Test
  void givenMountedConfigMap_whenSearched_thenEachFileIsFoundOnce(@TempDir Path mount)
      throws IOException {
    Path data = Files.createDirectory(mount.resolve("..2030_01_01"));
    Files.writeString(data.resolve("kms.yaml"), HEAD);
    Files.createSymbolicLink(mount.resolve("..data"), data.getFileName());
    Path link = Files.createSymbolicLink(mount.resolve("kms.yaml"), Path.of("..data/kms.yaml"));

    for (boolean recursive : List.of(false, true)) {
      ManifestFiles found = new ManifestFiles(List.of(mount.toString()), recursive);
      assertThat(found.files()).containsExactly(link.toString());
      assertThat(found.skippedFolders()).isEmpty();
    }
  }

  private void read(String file, String text) {
    reader.read(file, text.getBytes(StandardCharsets.UTF_8));
  }

  private Map<String, Object> key(String id) {
    assertThat(problems.lines()).isEmpty();
    ResourceRef ref = new ResourceRef(ResourceKind.KEY, "pay", id);
    return ResourceKind.KEY.values(
        Objects.requireNonNull(reader.manifest().declarations().get(ref)).spec());
  }
}
