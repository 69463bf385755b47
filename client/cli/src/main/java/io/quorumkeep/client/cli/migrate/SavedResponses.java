// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.quorumkeep.client.admin.QuorumkeepAdmin;
import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.InputFiles;
import io.quorumkeep.http.HttpRefusal;
import io.quorumkeep.http.JsonValue;
import io.quorumkeep.text.SavedText;
import io.quorumkeep.v1.ImportMaterialResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What {@code vault read -format=json} printed for {@code keys/NAME} and {@code byok-export}. Each
 * file is recognized by its content.
 */
final class SavedResponses implements KeySource {
  private static final int MAX_FILES = 20_000;
  private static final int MAX_FILE_BYTES = 16 << 20;
  private static final long MAX_BYTES = 64 << 20;

  /** AES-KWP makes at least this of the shortest key. */
  private static final int MIN_WRAPPED_BYTES = ImportKey.BLOCK_BYTES + 24;

  private record Export(String type, NavigableMap<Integer, ByteString> versions) {}

  private final QuorumkeepAdmin admin;
  private final ImportKey importKey;
  private final Map<String, TransitKey> keys = new TreeMap<>();
  private final Map<String, Export> exports = new TreeMap<>();

  /**
   * @param names files, or directories of them
   */
  SavedResponses(List<String> names, InputFiles inputs, QuorumkeepAdmin admin, ImportKey importKey)
      throws IOException {
    this.admin = admin;
    this.importKey = importKey;
    long bytes = 0;
    for (String name : names) {
      for (String file : filesIn(name)) {
        byte[] content = inputs.read(file, MAX_FILE_BYTES, "a response of Vault");
        bytes += content.length;
        if (bytes > MAX_BYTES) {
          throw new UsageException("the files have more than 64 MiB; migrate them in parts");
        }
        add(file, content);
      }
    }
  }

  private static List<String> filesIn(String name) throws IOException {
    if (!Files.isDirectory(Path.of(name))) {
      return List.of(name);
    }
    try (Stream<Path> entries = Files.list(Path.of(name))) {
      List<String> files =
          entries
              .filter(path -> path.getFileName().toString().matches("(?i)[^.].*\\.json"))
              .limit(MAX_FILES + 1)
              .map(Path::toString)
              .sorted()
              .toList();
      if (files.isEmpty() || files.size() > MAX_FILES) {
        throw new UsageException(name + " must hold 1 to " + MAX_FILES + " files named *.json");
      }
      return files;
    }
  }

  private void add(String file, byte[] content) {
    String text = SavedText.of(content).strip();
    if (text.isEmpty()) {
      throw new UsageException(file + " is empty; the command that wrote it probably failed");
    }
    try {
      JsonValue response = JsonValue.parse(text.getBytes(UTF_8));
      JsonValue data = response.get("data").isPresent() ? response.get("data") : response;
      String name = data.get("name").text();
      boolean isRepeated =
          data.get("latest_version").isPresent()
              ? keys.put(name, TransitKey.of(data)) != null
              : exports.put(name, export(file, data)) != null;
      if (isRepeated) {
        throw new UsageException(
            file + " is a second response of its kind for the key " + name + "; keep one");
      }
    } catch (HttpRefusal e) {
      throw new UsageException(
          (file + " is not what 'vault read -format=json' prints for keys/NAME or byok-export: ")
              + e.status().getMessage(),
          e);
    }
  }

  private static Export export(String file, JsonValue data) {
    Export export = new Export(data.get("type").text(), new TreeMap<>());
    for (Map.Entry<String, JsonValue> version : data.get("keys").fields().entrySet()) {
      JsonValue value = version.getValue();
      if (value.text().startsWith("-----BEGIN") || value.base64().size() < MIN_WRAPPED_BYTES) {
        throw new UsageException(
            file
                + " holds no wrapped material. If it came from export, it holds keys in the clear:"
                + " shred it, and use byok-export");
      }
      export.versions().put(TransitKey.versionOf(version), value.base64());
    }
    if (export.versions().isEmpty()) {
      throw data.get("keys").refusal("is required");
    }
    return export;
  }

  @Override
  public List<String> names() {
    return Stream.concat(keys.keySet().stream(), exports.keySet().stream())
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public TransitKey describe(String name) {
    TransitKey key = keys.get(name);
    if (key == null) {
      throw MigrationException.blocked(
          "an export does not say whether a key is derived; also save the response of keys/"
              + name);
    }
    return key;
  }

  private NavigableMap<Integer, ByteString> versions(TransitKey key) {
    Export export = exports.get(key.name());
    if (export == null) {
      throw MigrationException.blocked(
          "its material is missing; also save the response of byok-export");
    }
    NavigableMap<Integer, ByteString> versions = export.versions();
    if (!export.type().equals(key.type())
        || versions.lastKey() != key.latest()
        || versions.firstKey() > key.minDecryption()
        || versions.size() != key.latest() - versions.firstKey() + 1) {
      throw MigrationException.blocked(
          "its two responses differ in type or versions; save both again, with all versions");
    }
    return versions;
  }

  @Override
  public int oldestReadable(TransitKey key) {
    return Math.max(key.first(), versions(key).firstKey());
  }

  @Override
  public String adviceOnOlderVersions() {
    return "lower it in Vault while you repeat byok-export";
  }

  @Override
  public boolean hasMacSecrets() {
    return false;
  }

  @Override
  public List<String> review(KeyPlan plan) {
    if (plan.changesCluster() && !importKey.exists()) {
      throw MigrationException.blocked(
          "the cluster has no import key for this namespace; get one with 'quorumkeep migrate"
              + " import-key', and repeat byok-export");
    }
    // Unwrapping changes nothing, and shows a dry run whether the files are for this import key.
    if (plan.importsVersions() && importKey.isUsable()) {
      plan.seal(admin, importKey, plan.from(), export(plan.original(), plan.from()));
    }
    return List.of();
  }

  @Override
  public Optional<Boolean> hasSameMaterial(KeyPlan plan, ClusterKey existing, boolean opened) {
    String label = existing.key().getLabelsOrDefault(ClusterKey.MATERIAL, "");
    int version =
        label.matches("[0-9]{1,7}-.*")
            ? Integer.parseInt(label.substring(0, label.indexOf('-')))
            : 0;
    if (!importKey.isUsable() || !versions(plan.original()).containsKey(version)) {
      return Optional.empty();
    }
    ImportMaterialResponse sealed =
        plan.seal(admin, importKey, version, export(plan.original(), version));
    return Optional.of(plan.materialLabel(version, sealed).equals(label));
  }

  @Override
  public void withOpen(KeyPlan plan, Runnable work) {
    work.run();
  }

  @Override
  public Wrapped export(TransitKey key, int version) {
    return new Wrapped(Objects.requireNonNull(versions(key).get(version)), ByteString.EMPTY);
  }

  @Override
  public void check(KeyPlan plan, ClusterKey copy, KeyReport report) {
    // Files encrypt and sign nothing.
  }

  @Override
  public void cleanUp() {
    // Files are only read.
  }
}
