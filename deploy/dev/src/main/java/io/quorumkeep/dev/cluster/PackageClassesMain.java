// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.dev.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives a package what its class archives are made from: class lists and unsigned jars. */
public final class PackageClassesMain {
  private PackageClassesMain() {}

  /** Takes the folder that has the package's jars in {@code lib}. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path folder = Path.of(arguments[0]);
    var unused = UnsignedJars.copy(folder.resolve("lib"), folder.resolve("unsigned"));
    ClassLists built = CdsArchive.classLists();
    ClassLists packaged = ClassLists.in(folder);
    Files.copy(built.node(), packaged.node());
    Files.copy(built.client(), packaged.client());
  }
}
