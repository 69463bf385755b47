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
 * it is asked for. Its Java prints its arguments, and writes them in place of an archive.
 */
@Tag("tools")
class DebianPackageTest {
  private static final String MARK = "END-OF-SETUP";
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
      PATH=$1/bin:$1/usr/bin:$1/usr/lib/jvm/test/bin:$PATH:/usr/sbin:/sbin
      unset JAVA_HOME

      package() { # NAME VERSION FILE
        mkdir -p "$1-$2/DEBIAN" "$1-$2/usr/share"
        touch "$1-$2/usr/share/$3"
        {
          printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\n' "$1" "$2"
          printf 'Maintainer: nobody\\nDescription: test\\n'
        } >"$1-$2/DEBIAN/control"
        [ "$1" != quorumkeep ] || add_scripts "$1-$2"
        dpkg-deb --build "$1-$2" "$1-$2.deb" >&2
      }
      add_scripts() { # FOLDER
        to=$1/usr/lib/quorumkeep
        mkdir -p "$to" "$1/usr/bin"
        cp "$scripts"/p*inst "$scripts"/p*rm "$scripts/triggers" "$1/DEBIAN/"
        cp "$scripts"/archive* "$scripts"/*.flags "$scripts"/../*.flags "$scripts/../bin/launch.sh" "$to"
        cp "$scripts/quorumkeep" "$1/usr/bin/"
        chmod +x "$1/usr/bin/quorumkeep"
        sed -i "s|/usr/lib/quorumkeep|$PWD&|g" "$1/usr/bin/quorumkeep" "$to"/*.flags
        touch "$to/node.classes" "$to/client.classes"
      }
      jdk() { # VERSION NAME EXIT-CODE-OF-A-DUMP
        to=jdk-$1/usr/lib/jvm/test
        mkdir -p "$to/bin"
        printf 'JAVA_VERSION="%s"\\n' "$1" >"$to/release"
        {
          echo '#!/bin/sh'
          echo "echo '$2 Runtime Environment'; code=$3"
          echo 'all=$*; echo "$all"'
          echo 'case $all in *-Xshare:dump*) echo "$all" >"${all##*=}"; exit $code ;; esac'
        } >"$to/bin/java"
        chmod +x "$to/bin/java"
        package jdk "$1" java
        run --install "jdk-$1.deb"
      }
      run() { dpkg --root="$PWD" --force-script-chrootless --force-not-root --log=/dev/null "$@" >&2; }

      jdk 17.0.1 OpenJDK 0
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

  @Test
  void givenInstallation_whenLaunched_thenNodeAndCommandHaveTheirArchives() throws Exception {
    assertThat(output("quorumkeep server; quorumkeep key list"))
        .containsPattern("unsigned.flags .*/node-unsigned.jsa .*Main server")
        .containsPattern("unsigned.flags .*/client-unsigned.jsa .*Cli key list");
  }

  @Test
  void givenUpgradeToOraclesJava_whenDone_thenArchivesOfSignedJarsReplaceTheOldAndNoServiceStarts()
      throws Exception {
    String printed =
        output("jdk 17.0.2 'Java(TM) SE' 0; quorumkeep server; cat var/cache/quorumkeep/*/*");

    assertThat(printed).contains("/node.jsa").doesNotContain("unsigned");
    assertThat(root.resolve("calls")).doesNotExist();
  }

  @Test
  void givenJavaThatFailsToArchive_whenInstalled_thenItWarnsAndNodesStartWithout()
      throws Exception {
    assertThat(output("jdk 17.0.2 OpenJDK 1; quorumkeep server"))
        .contains("starts more slowly", "Main server")
        .doesNotContain(".jsa");
    assertThat(root.resolve("var/cache/quorumkeep/draft")).doesNotExist();
  }

  @Test
  void givenArchives_whenThePackageIsUpgraded_thenNewOnesAreMade() throws Exception {
    assertThat(output("package quorumkeep 2 ours; run --install quorumkeep-2.deb"))
        .contains("archiving the node's", "archiving the client's");
  }

  @Test
  void givenOtherJavaForTheService_whenArchivesAreMade_thenItRunsUnlessAnotherUserOwnsIt()
      throws Exception {
    String script =
        """
        mkdir -p etc/default
        try() {
          echo "JAVA_HOME=$PWD/$1" >etc/default/quorumkeep
          usr/lib/quorumkeep/archive-classes || true
        }
        cp -r usr/lib/jvm/test ours
        try ours
        cp -r usr/lib/jvm/test theirs
        # Only root can give a file away. Any other user takes another ID instead.
        chown 4711 theirs/bin/java || { echo 'echo 4711' >bin/id; chmod +x bin/id; }
        try theirs
        """;

    assertThat(output(script))
        .containsPattern("archiving .*/ours")
        .contains("theirs, which belongs to another user")
        .doesNotContainPattern("archiving .*/theirs");
  }

  @Test
  void givenArchives_whenPurged_thenTheyAreGone() throws Exception {
    assertThat(output("find var/cache; run --purge quorumkeep")).contains(".jsa");
    assertThat(root.resolve("var/cache/quorumkeep")).doesNotExist();
  }

  @Test
  void givenDamagedArchive_whenARealJavaStarts_thenItDoesWithoutUntilThatIsMadeAgain()
      throws Exception {
    String script =
        """
        JAVA_HOME=$2 PATH=$2/bin:$PATH home=$PWD/usr/lib/quorumkeep
        . "$home/archives.sh"
        look() {
          java $(archive_flags client) -version 2>version
          if grep -q sharing version; then echo with; else echo without; fi
        }
        (umask 0 && "$home/archive-classes" 2>/dev/null)
        find "$cache" -perm /022
        look
        archive=$(echo "$cache"/*/client*.jsa)
        chmod u+w "$archive"
        echo damage | dd of="$archive" bs=1M seek=1 conv=notrunc status=none
        look
        "$home/archive-classes" 2>&1 | cut -d ' ' -f 3
        chmod u+w "$archive"
        truncate -s 1M "$archive"
        echo "flags:$(archive_flags client)"
        "$home/archive-classes" 2>&1 | cut -d ' ' -f 3
        look
        """;

    assertThat(output(script).lines())
        .containsExactly("with", "without", "client's", "flags:", "client's", "with");
  }

  /** What a script prints after the first installation. */
  private String output(String script) throws Exception {
    String whole = SETUP + "rm calls; printf " + MARK + "\n" + script;
    Process shell =
        new ProcessBuilder(
                "sh", "-c", whole, "sh", root.toString(), System.getProperty("java.home"))
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output.substring(output.indexOf(MARK) + MARK.length());
  }

  /** How the service was started and stopped after the first installation. */
  private List<String> run(String script) throws Exception {
    var unused = output(script);
    return Files.readAllLines(root.resolve("calls")).stream()
        .filter(call -> call.matches("systemctl .*\\b(start|stop) .*"))
        .map(call -> call.replaceFirst("systemctl (--\\w+ )*", ""))
        .toList();
  }
}
