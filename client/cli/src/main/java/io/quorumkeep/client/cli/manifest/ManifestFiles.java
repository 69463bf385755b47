// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.client.cli.manifest;

import io.quorumkeep.client.cli.args.UsageException;
import io.quorumkeep.client.cli.io.InputFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that {@code -f} names. */
public final class ManifestFiles {
  private static final Pattern EXTENSION = Pattern.compile("(?i).*\\.(ya?ml|json)");
  private static final int MAX_ENTRIES = 10_000;

  private final boolean recursive;
  private final List<String> files = new ArrayList<>();
  private final List<Path> skippedFolders = new ArrayList<>();
  private final Set<Path> seen = new HashSet<>();

  public ManifestFiles(List<String> arguments, boolean recursive) throws IOException {
    this.recursive = recursive;
    for (String argument : arguments) {
      if (InputFiles.isStandard(argument) || !Files.isDirectory(Path.of(argument))) {
        files.add(argument);
        continue;
      }
      int before = files.size();
      addFolder(Path.of(argument));
      if (files.size() == before) {
        throw new UsageException(
            argument
                + " has no .yaml, .yml or .json file"
                + (skippedFolders.isEmpty() ? "" : "; pass -R to read its subfolders"));
      }
    }
  }

  public List<String> files() {
    return files;
  }

  /** The subfolders that only a recursive search would read. */
  public List<Path> skippedFolders() {
    return skippedFolders;
  }

  /** Skips hidden entries: a mounted ConfigMap has each file again under {@code ..data}. */
  private void addFolder(Path folder) throws IOException {
    if (!seen.add(folder.toRealPath())) {
      return;
    }
    List<Path> entries;
    try (Stream<Path> all = Files.list(folder)) {
      entries =
          all.filter(entry -> !entry.getFileName().toString().startsWith("."))
              .limit(MAX_ENTRIES)
              .sorted()
              .toList();
    }
    if (seen.size() + files.size() + entries.size() > MAX_ENTRIES) {
      throw new UsageException("more than " + MAX_ENTRIES + " files and folders, at " + folder);
    }
    for (Path entry : entries) {
      if (!Files.isDirectory(entry)) {
        if (EXTENSION.matcher(entry.toString()).matches()) {
          files.add(entry.toString());
        } else if (looksLikeManifest(entry)) {
          throw new UsageException(
              entry
                  + " looks like a manifest, but would be skipped; end its name with .yaml, name it"
                  + " with -f, or move it away");
        }
      } else if (recursive) {
        addFolder(entry);
      } else {
        skippedFolders.add(entry);
      }
    }
  }

  /** A README may quote a manifest. */
  private static boolean looksLikeManifest(Path file) throws IOException {
    if (!Files.isRegularFile(file) || file.toString().matches("(?is).*\\.(md|adoc|rst)")) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      // Without the zero bytes, this also finds UTF-16.
      return new String(in.readNBytes(ManifestReader.MAX_BYTES), StandardCharsets.ISO_8859_1)
          .replace("\0", "")
          .contains(Manifest.API_VERSION);
    }
  }
}
