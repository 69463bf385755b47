// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.audit.export;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumkeep.text.SavedText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads audit files back: as nodes write them, or as other tools save and compress them. */
public final class AuditFileReader {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private AuditFileReader() {}

  /**
   * Reads one record of a topic.
   *
   * @throws IllegalArgumentException if it is none
   */
  public static PublishedRecord parse(byte[] json) {
    try {
      return PublishedRecord.of(MAPPER.readTree(json));
    } catch (IOException e) {
      throw new IllegalArgumentException("it contains data that is not JSON", e);
    }
  }

  /**
   * The files of trails in the order of their first records. A file comes with its rotated ones,
   * and a directory stands for the files in it that have {@code .ndjson} in their names.
   */
  public static List<Path> files(List<Path> given) throws IOException {
    Map<Path, Long> firsts = new TreeMap<>();
    for (Path path : given) {
      for (Path file : filesOf(path.toAbsolutePath().normalize())) {
        var unused =
            read(
                file,
                first -> {
                  firsts.put(file, first.record().sequence());
                  return false;
                });
      }
    }
    return firsts.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  private static List<Path> filesOf(Path path) throws IOException {
    boolean isDirectory = Files.isDirectory(path);
    if (!isDirectory && !Files.isRegularFile(path)) {
      throw new IllegalArgumentException(
          path + " is not a file or directory; use kafka:TOPIC for a topic");
    }
    String rotated = path.getFileName() + ".until-";
    try (Stream<Path> all =
        Files.list(isDirectory ? path : Objects.requireNonNull(path.getParent()))) {
      return all.filter(Files::isRegularFile)
          .filter(file -> {
            String name = file.getFileName().toString();
            return isDirectory
                ? name.contains(".ndjson") && !name.contains("checkpoint")
                : file.equals(path) || name.startsWith(rotated);
          })
          .toList();
    }
  }

  /**
   * Gives the records of a file to a reader, until it says no.
   *
   * @return false if the file is cut off or damaged after the last record that was given
   */
  public static boolean read(Path file, Predicate<PublishedRecord> reader) throws IOException {
    boolean hasRecords = false;
    try (InputStream raw = Files.newInputStream(file);
        JsonParser parser = MAPPER.createParser(SavedText.open(raw))) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token != JsonToken.START_ARRAY && token != JsonToken.END_ARRAY) {
          JsonNode root = MAPPER.readTree(parser);
          if (!reader.test(PublishedRecord.of(root))) {
            return true;
          }
          hasRecords = true;
        }
      }
      return true;
    } catch (JsonProcessingException | EOFException e) {
      if (!hasRecords) {
        throw new IllegalArgumentException(file + " does not begin with an audit record", e);
      }
      return false;
    }
  }
}
