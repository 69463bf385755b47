# Sourced by the launchers, also by that of the Debian package: finds Java, and says how to start it.
# shellcheck shell=sh

# Java reads arguments and the names of files in the charset of the locale. Here that is always UTF-8: so a
# text means the same from a terminal, from cron, where there is no locale, and on another machine.
use_utf8() {
  # The shell complains about a locale that is missing.
  { export LC_ALL=C.UTF-8; } 2>/dev/null
  case $(locale charmap 2>/dev/null) in UTF-8 | "") return 0 ;; esac
  other=$(locale -a 2>/dev/null | grep -i 'utf-*8$' | head -n 1) || true
  if [ -n "$other" ]; then
    export LC_ALL="$other"
  else
    echo "warning: this machine has no UTF-8 locale, so all names must be ASCII" >&2
  fi
}

# Sets JAVA_HOME to a Java of version 17 or later that has the program $1, "java" or "javac". That is the one
# which JAVA_HOME names, or else the first in the PATH, or else the oldest in the usual place.
find_java() {
  if is_java "${JAVA_HOME:-}" "$1"; then return 0; fi
  chosen=$(java_in_path "$1")
  [ -n "$chosen" ] || chosen=$(java_in_usual_place "$1")
  [ -n "$chosen" ] || return 1
  [ -z "${JAVA_HOME:-}" ] ||
    echo "JAVA_HOME is $JAVA_HOME, which has no \"$1\" of version 17 or later. $chosen is used instead." >&2
  export JAVA_HOME="$chosen"
}

# Older versions of macOS have no "readlink -f".
real_folder() { (CDPATH='' cd -P "$1" && pwd); }

java_in_path() {
  IFS=:
  for folder in $PATH; do
    [ -x "$folder/$1" ] || continue
    home=$(dirname "$(dirname "$(readlink -f "$folder/$1" 2>/dev/null || echo "$folder/$1")")")
    # Tools that switch between versions put a script there, and macOS has a stub in /usr/bin.
    { [ -x "$home/bin/$1" ] && [ -f "$home/release" ]; } ||
      home=$("$folder/java" -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p') || true
    if is_java "$home" "$1"; then
      echo "$home"
      return 0
    fi
  done
}

java_in_usual_place() {
  for home in /usr/lib/jvm/*; do
    if is_java "$home" "$1"; then echo "$version $home"; fi
  done | sort -n | head -n 1 | cut -d ' ' -f 2-
}

# Whether a folder is the home of a Java of version 17 or later with a program. Sets its version.
is_java() { # FOLDER PROGRAM
  version=
  [ -n "$1" ] && [ -x "$1/bin/$2" ] || return 1
  if [ -r "$1/release" ]; then
    # To start Java only for its version would take longer than many a command.
    while IFS='"' read -r name value _; do
      if [ "$name" = JAVA_VERSION= ]; then version=$value; fi
    done <"$1/release"
  fi
  [ -n "$version" ] || version=$("$1/bin/java" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p')
  version=${version%%[!0-9]*}
  [ "${version:-0}" -ge 17 ]
}

# Most commands are over before the second compiler would help. Work on whole files is several
# times as fast with it, unless there are ciphers in machine code.
compiler_flags() { # FOLDER-OF-JARS COMMAND …
  first="-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4"
  # node.flags says why ciphers are compiled early.
  both="-XX:TieredStopAtLevel=4 -XX:CompileCommand=quiet"
  both="$both -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01"
  case " $* " in
    *" re-encrypt "* | *" backup "* | *" restore "* | *" recover "*) echo "$both" ;;
    *" file "*) if [ -f "$1/native-ciphers.jar" ]; then echo "$first"; else echo "$both"; fi ;;
    *) echo "$first" ;;
  esac
}

# All others talk to a cluster.
list_node_commands() {
  cat <<'TEXT'
  server --config FILE     run a node until SIGTERM
  init [--host HOST]       make certificates and configurations, for this machine or for real hosts
  ceremony --out DIR       make the unseal key and the recovery key, and shares of both
  unseal-key --out FILE    make an unseal key, and shares of it for several people
  doctor --config FILE     say what is wrong with the node on this machine, and how to repair it
  debug bundle …           collect what others need to find a fault
  restore --config FILE    make the first member of a new cluster from a backup
  recover --config FILE    the same from a node that is left, after most disks were lost
TEXT
}

# Tells commands that a development cluster is on its way, so that they wait for it. The cluster
# itself replaces the file when it knows where its nodes are.
announce_dev() {
  file=${XDG_CONFIG_HOME:-$HOME/.config}/quorumkeep/client.env pid=
  if [ -e "$file" ]; then
    pid=$(sed -n 's/^QUORUMKEEP_DEV_PID=//p' "$file")
    if [ -z "$pid" ] || kill -0 "$pid" 2>/dev/null; then return; fi
  fi
  mkdir -p "$(dirname "$file")"
  (umask 077 && printf 'QUORUMKEEP_DEV_PID=%s\n' "$$" >"$file")
}
