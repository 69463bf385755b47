// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.server.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumkeep.node.runtime.config.NodeConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Collects what somebody else needs to find a fault, without any secret, in one file. */
public final class DebugBundle {
  private DebugBundle() {}

  /**
   * Writes the bundle of a node, which may run or not.
   *
   * @param out a new file, which only its owner can read
   * @throws IOException if it exists or cannot be written
   */
  public static void write(
      NodeConfig config, List<AuditTarget> auditTargets, String version, Path out)
      throws IOException {
    Files.createFile(
        out, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    try (OutputStream file = Files.newOutputStream(out);
        ZipOutputStream zip = new ZipOutputStream(file)) {
      for (Map.Entry<String, String> part : parts(config, auditTargets, version).entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
        zip.closeEntry();
      }
    }
  }

  private static Map<String, String> parts(
      NodeConfig config, List<AuditTarget> auditTargets, String version) {
    OperationsEndpointClient page = new OperationsEndpointClient(config.operations().listen());
    StringBuilder findings = new StringBuilder();
    boolean well =
        Doctor.examine(
            config, auditTargets, version, finding -> findings.append(finding.line()).append('\n'));
    findings.append(well ? "nothing needs repair\n" : "something needs repair\n");
    Map<String, String> parts = new LinkedHashMap<>();
    parts.put("doctor.txt", findings.toString());
    parts.put("versions.txt", versions(version));
    parts.put("configuration.txt", EffectiveConfigPrinter.of(config));
    // A node that fails to serve its metrics may still serve the rest, which is then needed most.
    UnaryOperator<String> read = RunningNodeCheck.of(config).isAnother() ? path -> "" : page::read;
    parts.put("readiness.txt", read.apply("/readyz?verbose"));
    parts.put("state-digest.txt", read.apply("/digest"));
    parts.put("metrics.txt", read.apply("/metrics"));
    parts.put("threads.txt", read.apply("/threads"));
    return parts;
  }

  private static String versions(String version) {
    return "quorumkeep "
        + version
        + "\njava "
        + Runtime.version()
        + "\nsystem "
        + System.getProperty("os.name")
        + " "
        + System.getProperty("os.version")
        + " "
        + System.getProperty("os.arch")
        + "\nprocessors "
        + Runtime.getRuntime().availableProcessors()
        + "\n";
  }
}
