// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Set;

/**
 * Where a backup archive is, as the cluster's status shows it.
 *
 * @param isLocalDisk true for a directory, unless it is known to be on a network file system
 */
public record ArchiveLocation(String name, boolean isLocalDisk) {
  public static final int MAX_LENGTH = 512;

  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
  private static final Set<String> NETWORK_FILE_SYSTEMS =
      Set.of("nfs", "nfs4", "cifs", "smb3", "smbfs", "ceph", "fuse.glusterfs", "fuse.sshfs");

  public ArchiveLocation {
    String line = name.replaceAll("[\\p{C}\\x{10000}-\\x{10FFFF}]", "?");
    name = line.substring(0, Math.min(line.length(), MAX_LENGTH));
  }

  public static ArchiveLocation of(ObjectStore store) {
    if (!(store instanceof DirectoryFolder directory)) {
      return new ArchiveLocation(
          store + (store.endpoint().isEmpty() ? "" : " at " + store.endpoint()), false);
    }
    Path path = directory.path().toAbsolutePath().normalize();
    String host = "";
    try {
      host = Files.isReadable(HOST_NAME) ? Files.readAllLines(HOST_NAME).get(0) + ":" : "";
      return new ArchiveLocation(
          host + path, !NETWORK_FILE_SYSTEMS.contains(Files.getFileStore(path).type()));
    } catch (IOException unknownFileSystem) {
      return new ArchiveLocation(host + path, true);
    }
  }

  /** Whether an archiver's report names this place. Release 0.4 left the endpoint out. */
  public boolean isReportedAs(String reported) {
    return name.equals(reported) || (name.contains("://") && withoutServer(name).equals(reported));
  }

  /** Whether an archiver's report names this directory of this host by another path. */
  public boolean isLinkedTo(String reported) {
    String path = withoutServer(name);
    String host = name.substring(0, Math.max(0, name.indexOf(path)));
    try {
      return !name.contains("://")
          && reported.startsWith(host + "/")
          && Files.isSameFile(Path.of(path), Path.of(withoutServer(reported)));
    } catch (IOException | InvalidPathException notThere) {
      return false;
    }
  }

  /** Whether this is in the bucket of another location, or below its directory. */
  public boolean isWithin(String other) {
    String area = withoutServer(other).replaceFirst("^(https://[^/]+/[^/]+|\\w+://[^/]+).*", "$1");
    return (withoutServer(name) + "/").startsWith(area + "/");
  }

  private static String withoutServer(String location) {
    return location.replaceFirst(location.contains("://") ? " at \\S+$" : "^[^/]*:(?=/)", "");
  }
}
