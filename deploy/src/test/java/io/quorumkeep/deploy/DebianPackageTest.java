// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scripts of the Debian package, run by the real dpkg in a folder. Its systemd only notes what
 * it is asked for.
 */
@Tag("tools")
class DebianPackageTest {
  private static final String SETUP =
      """
      set -eu
      scripts=$PWD/debian
      cd "$1"
      mkdir -p bin run/systemd/system var/lib/dpkg/info var/lib/dpkg/updates
      touch var/lib/dpkg/status
      for program in adduser install systemctl; do
        {
          echo '#!/bin/sh'
          echo "echo \\"$program \\$*\\" >>'$1/calls'"
          echo 'case "$*" in *is-enabled*) echo enabled ;; esac'
        } >bin/$program
      done
      chmod +x bin/*
      PATH=$1/bin:$PATH:/usr/sbin:/sbin

      package() { # NAME VERSION FILE
        mkdir -p "$1-$2/DEBIAN" "$1-$2/usr/share"
        touch "$1-$2/usr/share/$3"
        {
          printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\n' "$1" "$2"
          printf 'Maintainer: nobody\\nDescription: test\\n'
        } >"$1-$2/DEBIAN/control"
        [ "$1" = other ] || cp "$scripts"/p*inst "$scripts"/p*rm "$1-$2/DEBIAN/"
        dpkg-deb --build "$1-$2" "$1-$2.deb" >&2
      }
      run() { dpkg --root="$PWD" --force-script-chrootless --force-not-root --log=/dev/null "$@" >&2; }

      package other 1 theirs
      package quorumkeep 1 ours
      run --install other-1.deb quorumkeep-1.deb
      """;

  @TempDir private Path root;

  @Test
  void givenUpgradeThatFails_whenItIsGivenUp_thenTheNodeStartsAgain() throws Exception {
    List<String> calls = run("package quorumkeep 2 theirs; run --install quorumkeep-2.deb || true");

    assertThat(calls).startsWith("stop quorumkeep.service").last().asString().startsWith("start");
  }

  @Test
  void givenUpgrade_whenItSucceeds_thenTheNodeStartsAgain() throws Exception {
    List<String> calls = run("package quorumkeep 2 ours; run --install quorumkeep-2.deb");

    assertThat(calls).startsWith("stop quorumkeep.service").last().asString().startsWith("start");
  }

  @Test
  void givenRemoval_whenDone_thenTheNodeStaysStopped() throws Exception {
    assertThat(run("run --remove quorumkeep"))
        .containsExactly(
            "stop quorumkeep.service",
            "stop quorumkeep-backup-follow.service",
            "stop quorumkeep-witness.service");
  }

  /** How the service was started and stopped after the first installation. */
  private List<String> run(String script) throws Exception {
    String whole = SETUP + "rm calls\n" + script;
    Process shell =
        new ProcessBuilder("sh", "-c", whole, "sh", root.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return Files.readAllLines(root.resolve("calls")).stream()
        .filter(call -> call.matches("systemctl .*\\b(start|stop) .*"))
        .map(call -> call.replaceFirst("systemctl (--\\w+ )*", ""))
        .toList();
  }
}
