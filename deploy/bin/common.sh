# Sourced by the launchers: finds Java, and builds what is not built.
# shellcheck shell=bash

set -euo pipefail
# macOS has Bash 3.2, and before 4.4 an empty array counts as an unset variable.
((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1] >= 404)) || set +u
root=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
stamp=$root/deploy/dev/target/built
tools_stamp=$root/integration-tests/target/built
source "$root/deploy/bin/launch.sh"
use_utf8

say() { printf '%s\n' "$*" >&2; }

die() {
  say "error: $*"
  exit 1
}

# Locks an open file as flock(1) does: -n fails instead of waiting, and -u unlocks. macOS has only Perl for that.
lock_file() { # DESCRIPTOR [-n | -u]
  if command -v flock >/dev/null; then
    flock "${@:2}" "$1"
  elif command -v perl >/dev/null; then
    perl -MFcntl=:flock -e 'open(my $file, "<&=", shift) or die "cannot lock: $!\n";
      exit !flock($file, {"-n" => LOCK_EX | LOCK_NB, "-u" => LOCK_UN}->{+shift} || LOCK_EX)' -- "$@"
  elif [ $# = 1 ]; then
    say "warning: this machine has neither flock nor Perl, so start no other command while this one builds"
  fi
}

# Installs Debian packages; "jdk" stands for the oldest that fits. Only launchers that set "may_install"
# install: a command that reads a key must not change the machine. The others say what is missing.
install_packages() {
  local what packages advice upgraded said sudo=()
  what="missing on this machine: $(printf '%s, ' "$@")"
  what=${what%, }
  what=${what/ jdk/ JDK 17 or later}
  command -v apt-get >/dev/null || die "$what. Install it with your package manager"
  read -ra packages <<<"$(package_names "$@")"
  advice="Install that with \"sudo apt-get install ${packages[*]}\""
  [ -n "${may_install:-}" ] || die "$what. $advice"
  if [ "$(id -u)" != 0 ]; then
    can_become_root || die "$what. $advice"
    sudo=(sudo)
  fi
  say "$what. Installing it with apt-get …"
  # A source that fails need not be one that matters here.
  said=$(run_apt update) || true
  read -ra packages <<<"$(package_names "$@")"
  # Recommended packages are left out, because they often need upgrades of others.
  local only=(--no-upgrade --no-install-recommends "${packages[@]}")
  upgraded=$(apt-get install -s "${only[@]}" 2>&1 | sed -n 's/^Inst \([^ ]*\) \[.*/\1/p') || true
  # Programs that run may use them.
  [ -z "$upgraded" ] || die "apt-get would upgrade ${upgraded//$'\n'/, } for that. If you agree: $advice"
  said+=$(run_apt install -y "${only[@]}") || {
    tail -n 20 <<<"$said" >&2
    die "apt-get could not install ${packages[*]}; see above"
  }
}

# Prints what apt-get says. What sudo says is for the user to see at once.
run_apt() {
  "${sudo[@]}" sh -c 'DEBIAN_FRONTEND=noninteractive exec apt-get -q -o DPkg::Lock::Timeout=300 "$@" 2>&1' apt "$@"
}

# Whether sudo is there, and needs no password or can ask for it. It would stop a job in the background.
can_become_root() {
  command -v sudo >/dev/null || return 1
  sudo -n true 2>/dev/null || [ "$(ps -o pgid= -p $$)" = "$(ps -o tpgid= -p $$)" ]
}

# Debian 12 has JDK 17 and no other, and Debian 13 begins with 21.
package_names() {
  local name
  for name in "$@"; do
    if [ "$name" = jdk ]; then
      name=$(apt-cache search --names-only '^openjdk-[0-9]+-jdk-headless$' | cut -d ' ' -f 1 | sort -V |
        awk -F - '$2 >= 17 && !found++')
    fi
    printf '%s ' "${name:-default-jdk-headless}"
  done
}

# What a build needs. Maven runs with the Java that was chosen here, unless its own settings say otherwise.
need_tools() {
  local missing=() used
  find_java javac || missing=(jdk)
  command -v mvn >/dev/null || missing+=(maven)
  [ ${#missing[@]} = 0 ] || install_packages "${missing[@]}"
  find_java javac || die "there is still no JDK of version 17 or later: set JAVA_HOME"
  used=$(cd / && mvn -v 2>&1 | sed -n 's/^Java version: \([0-9]*\).*/\1/p') || true
  [ "${used:-0}" -ge 17 ] ||
    die "mvn does not run with the Java of $JAVA_HOME: check ~/.mavenrc and /etc/mavenrc"
}

# Builds the product if one of its sources has changed. The static checks are left to "verify".
build() {
  exec 9<"$root"
  lock_file 9
  if is_stale "$stamp" -o -path '*/src/test' -o -name integration-tests; then
    quick_build -Dquick --projects deploy/dev --also-make
    mark_built
  fi
  exec 9<&-
  need_java
}

# Also compiles the tests and the tools of integration-tests, which use test fixtures.
build_tools() {
  exec 9<"$root"
  lock_file 9
  if is_stale "$tools_stamp"; then
    quick_build -Dquick=tests -DskipTests --projects integration-tests --also-make
    mark_built "$tools_stamp"
  fi
  exec 9<&-
  need_java
}

# A folder of sources is newer if a file was deleted from it.
is_stale() { # STAMP [-o FIND-TEST-FOR-IGNORED-FOLDERS …]
  [ ! -f "$1" ] || [ -n "$(find "$root" -mindepth 1 \( -name target -o -name __pycache__ "${@:2}" \) -prune -o -newer "$1" \
    \( -name '*.java' -o -name '*.proto' -o -name pom.xml -o -name node.flags -o -path '*/src/main/resources/*' \
    -o -type f -path '*/src/test/resources/*' -o -type d -path '*/src/*/java/*' \) -print -quit)" ]
}

quick_build() { # MAVEN-ARGUMENT …
  local log=$root/target/build.log begin=$SECONDS
  need_tools
  begin_build
  say "building Quorumkeep …"
  (cd "$root" && MAVEN_OPTS="-Xms768m ${MAVEN_OPTS:-}" mvn -B --threads 2 "$@" package) 2>&1 |
    tee "$log" | show_progress || {
    grep '\[ERROR\]' "$log" >&2 || tail -n 20 "$log" >&2
    die "the build failed. Maven's output is in $log"
  }
  say "built in $((SECONDS - begin)) s"
}

# Reduces Maven's output to one line per module, and one per 100 downloads.
show_progress() {
  local line downloads=0 module='Building (quorumkeep-[a-z-]+) .*(\[[0-9]+/[0-9]+\])'
  while IFS= read -r line; do
    if [[ $line =~ $module ]]; then
      say "  ${BASH_REMATCH[2]} ${BASH_REMATCH[1]}"
    elif [[ $line = *"Downloaded from "* ]] && ((++downloads % 100 == 0)); then
      say "  downloaded $downloads files"
    fi
  done
}

# The stamps get this time, so that an edit during the build does not count as built.
begin_build() { mkdir -p "$root/target" && touch "$root/target/build-began"; }

mark_built() {
  # Earlier releases documented this class path.
  local link=$root/integration-tests/target/lib
  if [ ! -L "$link" ]; then
    rm -rf "$link"
    mkdir -p "${link%/*}"
    ln -s ../../deploy/dev/target/lib "$link"
  fi
  touch -r "$root/target/build-began" "$stamp" "$@"
}

# For commands that use what was built as it is, so that they disturb no node that runs. They build only if
# nothing was built yet, and install nothing for that.
need_built() {
  if [ ! -f "$stamp" ]; then
    exec 9<"$root"
    # "quorumkeep dev &" may have begun just now. It builds, and may install what that needs.
    for _ in {1..20}; do
      if ! lock_file 9 -n || is_packaged; then break; fi
      lock_file 9 -u
      sleep 0.1
    done
    lock_file 9
    exec 9<&-
    is_packaged || build
  fi
  need_java
}

# Maven has done that, whoever started it.
is_packaged() { compgen -G "$root/deploy/dev/target/quorumkeep-*.jar" >/dev/null; }

need_java() { find_java java || install_packages jdk; }

need_postgres() { compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || install_packages postgresql; }
need_zip() { { command -v zip && command -v unzip; } >/dev/null || install_packages zip unzip; }

# Debian's packages of these two are too old.
need_npm() {
  [[ $(node --version 2>/dev/null) =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= 26)) && command -v npm >/dev/null ||
    die "this needs Node.js 26 or later, with npm. Install it, and put it into your PATH"
}

need_go() {
  [[ $(GOTOOLCHAIN=local go env GOVERSION 2>/dev/null) =~ ^go1\.([0-9]+) ]] && ((BASH_REMATCH[1] >= 27)) ||
    die "this needs Go 1.27 or later. Install it, and put it into your PATH"
}

# Sets promtool, which checks alerts. It is only unpacked, because its package also starts a server.
need_promtool() {
  promtool=$(command -v promtool) && return
  local tools=$root/deploy/target/prometheus
  promtool=$tools/usr/bin/promtool
  [ -x "$promtool" ] && return
  command -v apt-get >/dev/null || die "install promtool yourself: this is not a Debian machine"
  say "fetching promtool"
  mkdir -p "$tools"
  (cd "$tools" && { apt-get download -q prometheus >/dev/null 2>&1 ||
    { apt-get update -q >/dev/null && apt-get download -q prometheus >/dev/null; }; } &&
    dpkg -x prometheus_*.deb .) || die "cannot fetch promtool"
}

# Commands for operators, such as "siem scan", must run with the Python of Debian 12. Other launchers raise this.
oldest_python=3.11

has_python_modules() { # PYTHON MODULES
  "$1" -I -c "import sys, $2; sys.exit(sys.version_info < (${oldest_python/./, }))" 2>/dev/null
}

# Sets python. Debian has ensurepip in a package of its own. Outside the clone, .python-version does not apply.
find_python() {
  for python in python3 "python$oldest_python" "$(cd / && python3 -c 'import sys; print(sys.executable)' 2>/dev/null)" \
    /usr/bin/python3; do
    if has_python_modules "$python" "ensurepip, sqlite3"; then return 0; fi
  done
  return 1
}

# Makes FOLDER/venv. Needs the network only the first time, and when a version changes. One launcher installs at a time.
need_python_packages() { # FOLDER REQUIREMENTS MODULE
  local venv=$1/venv wanted=$2 module=$3 python
  mkdir -p "$1"
  exec 9<"$1"
  lock_file 9
  if ! cmp -s "$wanted" "$venv/installed" || ! has_python_modules "$venv/bin/python" "$module"; then
    find_python || install_packages python3-venv
    find_python || die "this needs Python $oldest_python or later. Install it, and put it into your PATH"
    say "installing $module and $(($(grep -c == "$wanted") - 1)) more packages for Python …"
    "$python" -I -m venv --clear "$venv"
    "$venv/bin/python" -I -m pip install -q --disable-pip-version-check --no-deps --only-binary :all: \
      --retries 10 -r "$wanted" >&2 || die "pip could not install $module; see above"
    cp "$wanted" "$venv/installed"
  fi
  exec 9<&-
}

install_programs() { # FOLDER LIST
  local programs=$1 list=$2 names
  ! cmp -s "$list" "$programs/installed" || return 0
  command -v micromamba >/dev/null || die "the programs in ${list#"$root"/} come from conda-forge, and that needs" \
    "micromamba. It is a single file. Get it as \"Micromamba Installation\" in the manual of Mamba says, and put it" \
    "into your PATH"
  read -ra names <<<"$(grep -v '^#' "$list" | tr '\n' ' ')"
  say "installing ${names[*]} from conda-forge, which takes about a minute …"
  rm -rf "$programs"
  micromamba create --yes --quiet --prefix "$programs" --override-channels --channel conda-forge "${names[@]}" >&2 ||
    die "micromamba could not install them; see above"
  cp "$list" "$programs/installed"
}

# The commands that the README begins with, without those of deploy/bin that are named. The cluster that
# they start ends with them.
readme_commands() { # NAME …
  local name=("$@")
  echo "trap '{ kill \$(jobs -p) && wait; } 2>/dev/null || true' EXIT"
  sed -n '/^```sh/,/^```/p' "$root/README.md" |
    grep -Ev "^(\`\`\`|deploy/bin/($(IFS='|' && echo "${name[*]:-none}"))( |\$))"
}

# With less inlining, Java needs much less time to compile. That pays for a tool that runs for minutes.
tool_flags=(-Xms1g -XX:MaxInlineLevel=6 -XX:InlineSmallCode=500 -XX:FreqInlineSize=100)

# Runs a main class with a small heap.
run_tool() {
  local main=$1
  shift
  exec "$JAVA_HOME/bin/java" -Xmx1g -XX:+UseParallelGC -XX:-HeapDumpOnOutOfMemoryError --enable-native-access=ALL-UNNAMED "${tool_flags[@]}" \
    -Djava.util.concurrent.ForkJoinPool.common.parallelism=2 \
    -Dio.grpc.netty.shaded.io.netty.leakDetection.level=disabled \
    -cp "$(expanded_class_path)" "$main" "$@"
}

# Runs a main class of deploy/dev. These mostly wait for other processes.
run_dev() {
  # Bash 3.2 would expand braces here into two assignments.
  local jars=("$root"/deploy/dev/target/quorumkeep-dev-*.jar "$root"/deploy/dev/target/lib/*.jar)
  exec "$JAVA_HOME/bin/java" -Xmx1g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED \
    -cp "$(IFS=: && printf '%s' "${jars[*]}")" "$@"
}

# Tools start processes with their own class path, so it is spelled out.
expanded_class_path() {
  local path=$root/integration-tests/target/classes jar
  for jar in "$root"/integration-tests/target/dependencies/*.jar; do path=$path:$jar; done
  printf '%s' "$path"
}
