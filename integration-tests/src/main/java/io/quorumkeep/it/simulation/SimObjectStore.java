// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.simulation;

import io.quorumkeep.backup.Folder;
import io.quorumkeep.backup.ObjectStore;
import io.quorumkeep.node.cluster.formation.PreviousClusterSources.Content;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A folder of a bucket in memory.
 *
 * @param objects of the whole bucket, by path
 * @param prefix empty, or ends with a slash
 */
record SimObjectStore(NavigableMap<String, byte[]> objects, String prefix, Mutator mutator)
    implements ObjectStore {
  /** Makes every change to the bucket, and may fail before or after it. */
  @FunctionalInterface
  interface Mutator {
    /** Null deletes the object. */
    void set(String path, byte @Nullable [] content) throws IOException;
  }

  @Override
  public ObjectStore child(String name) {
    return new SimObjectStore(objects, prefix + name + "/", mutator);
  }

  @Override
  public ObjectStore createChild(String name) {
    return child(name);
  }

  @Override
  public void create() throws IOException {
    if (paths().findAny().isPresent()) {
      throw new FileAlreadyExistsException(prefix);
    }
  }

  @Override
  public List<String> children() {
    return paths()
        .filter(path -> path.contains("/"))
        .map(path -> path.substring(0, path.indexOf('/')))
        .distinct()
        .sorted()
        .toList();
  }

  @Override
  public List<Folder> folders() {
    return children().stream().<Folder>map(this::child).toList();
  }

  @Override
  public Set<String> files() {
    return new TreeSet<>(paths().filter(path -> !path.contains("/")).toList());
  }

  @Override
  public boolean putIfAbsent(String file, byte[] content) throws IOException {
    if (objects.containsKey(prefix + file)) {
      return false;
    }
    mutator.set(prefix + file, content);
    return true;
  }

  @Override
  public void write(String file, Content content) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    content.writeTo(out);
    mutator.set(prefix + file, out.toByteArray());
  }

  @Override
  public InputStream read(String file) throws IOException {
    return new ByteArrayInputStream(content(file));
  }

  @Override
  public long size(String file) throws IOException {
    return content(file).length;
  }

  @Override
  public void destroy(String file) throws IOException {
    mutator.set(prefix + file, null);
  }

  @Override
  public void remove() throws IOException {
    for (String file : files()) {
      destroy(file);
    }
  }

  @Override
  public String toString() {
    return "bucket/" + prefix;
  }

  private byte[] content(String file) throws IOException {
    byte[] content = objects.get(prefix + file);
    if (content == null) {
      throw new NoSuchFileException(prefix + file);
    }
    return content;
  }

  private Stream<String> paths() {
    return objects.tailMap(prefix).keySet().stream()
        .takeWhile(path -> path.startsWith(prefix))
        .map(path -> path.substring(prefix.length()));
  }
}
