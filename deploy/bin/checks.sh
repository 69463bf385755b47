# Sourced by verify: what each job does, and which programs it needs.
# shellcheck shell=bash disable=SC2154

# This runs before the jobs, because sudo cannot ask for a password in the background.
need_programs_of() { # JOB
  case $1 in
    first | static | siem | site | "one "* | members* | explore* | "seeds "* | mutants* | readme | "demo tour") ;;
    lint) need_npm ;;
    oldest_jdk | all_on_oldest_jdk) compgen -G '/usr/lib/jvm/java-*-openjdk-*/bin/javac' >/dev/null || install_packages jdk ;;
    "library python"*) deploy/bin/python-client driver ;;
    "library go") deploy/bin/go-client driver ;;
    "scenarios rules" | "scenarios conformance" | "scenario InstallIT") need_drivers ;;
    "scenarios releases") need_drivers; need_scenario_programs ;;
    packages) need_zip ;;
    libraries*) need_zip && need_postgres ;;
    slow_tests*) need_crypto_programs ;;
    clients*)
      deploy/bin/clients
      [[ $1 != *" extra"* ]] || deploy/bin/clients extra
      ;;
    "scenarios console") need_browser ;;
    "scenario "*) need_browser && need_scenario_programs ;;
    *) need_scenario_programs ;;
  esac
}

need_drivers() {
  deploy/bin/python-client driver
  deploy/bin/go-client driver
}

need_browser() {
  { command -v chromium && command -v chromedriver; } >/dev/null ||
    install_packages chromium chromium-driver chromium-sandbox
}

need_crypto_programs() {
  # Programs that nobody here wrote check what the cluster encrypts and signs.
  { command -v openssl && /usr/bin/python3 -c "import cryptography"; } >/dev/null 2>&1 ||
    install_packages openssl python3-cryptography
  # Others keep the root key in a PKCS#11 token.
  command -v softhsm2-util >/dev/null || install_packages softhsm2
}

need_scenario_programs() {
  [ -z "${has_scenario_programs:-}" ] || return 0
  need_crypto_programs
  need_zip
  # A test sets the clocks of nodes.
  compgen -G "/usr/lib/*/faketime/libfaketimeMT.so.1" >/dev/null || install_packages libfaketime
  # Disk faults are injected by a small C library.
  { command -v gcc >/dev/null && [ -f /usr/include/dlfcn.h ]; } || install_packages gcc libc6-dev
  # For EvidenceIT. The cryptography of Debian has no ML-DSA.
  need_python_packages "$root/deploy/target/evidence" integration-tests/src/test/resources/evidence/requirements.txt cryptography
  has_scenario_programs=1
}

# Two modules are built at a time, because the tests of Raft and of the client mostly wait. The caller holds the lock.
build_all() { # MAVEN-ARGUMENT …
  local argument
  rm -f "$tools_stamp"
  begin_build
  mvn -B -ntp --threads 2 "$@" "${maven_arguments[@]}" 9<&-
  for argument in "${maven_arguments[@]}"; do
    case $argument in -Dquorumkeep.seed=* | -Dquorumkeep.sweep=*) continue ;; esac
    not_run "whatever Maven leaves out with these arguments: ${maven_arguments[*]}"
    return
  done
  mark_built "$tools_stamp"
}

check_first() {
  exec 9<"$root"
  lock_file 9
  MAVEN_OPTS="-Xms768m ${MAVEN_OPTS:-}" build_all verify
}

# Prints a pattern of the names of the Java files that differ from the last release. Fails if Git cannot tell.
changed_since_release() {
  local release
  release=$(sed -n 's/^| [0-9.]* | [0-9]* | \([0-9a-f]\{7,\}\) |$/\1/p' docs/operations/upgrades.md | tail -n 1)
  { git diff --name-only "$release" -- '*.java' && git ls-files --others --exclude-standard '*.java'; } |
    class_names | sort -u | paste -sd '|' -
}

# Error Prone runs inside the compiler, so all handwritten code is compiled again. Later jobs use these classes.
check_static() {
  local module changed unchanged scope=()
  if [ -z "$resumable_commit" ] && changed=$(changed_since_release); then
    # Error Prone's patterns have no negation.
    unchanged=$(git ls-files '*/src/test/java/*.java' | class_names | grep -vxFf <(tr '|' '\n' <<<"$changed") | paste -sd '|' -) || true
    scope=("-DspotlessFiles=.*/(pom[.]xml|($changed)[.]java)" "-Dep.excluded=.*/src/test/java/.*/($unchanged)[.]java")
    not_run "Spotless on files that are unchanged since the last release, and Error Prone on the tests among them"
  fi
  exec 9<"$root"
  lock_file 9
  rm -f "$stamp" "$tools_stamp"
  for module in $(list_modules); do
    ! compgen -G "$module/src/*/java" >/dev/null || rm -rf "$module"/target/{classes,test-classes,test.classpath}
  done
  # This runs for long enough to need the optimizing compiler, which .mvn/jvm.config turns off.
  MAVEN_OPTS="-XX:TieredStopAtLevel=4 -XX:ReservedCodeCacheSize=384m ${tool_flags[*]} ${MAVEN_OPTS:-}" \
    build_all -Dchecks -DskipTests "${scope[@]}" package
}

check_lint() { deploy/bin/lint; }

check_siem() { deploy/bin/siem; }

check_site() { deploy/bin/site; }

check_library() { "deploy/bin/$1-client" "${2:-check}"; } # LANGUAGE [COMMAND]

# The files of an earlier commit may still be there, and a pass with those must not count for this one.
need_current_release() {
  [ -z "$resumable_commit" ] || passed_earlier "tool release" || die 'the job "tool release" must pass on this commit first'
}

check_released_libraries() {
  need_current_release
  maven_arguments+=("-Dconformance.artifacts=$root/deploy/target/release")
  check_scenario InstallIT
}

# The unit tests that the first tier leaves out, and its sweeps with more seeds.
second_tier_tags='slow|tools|sweep'

has_slow_tests() { grep -rqsE "Tag\(\"($second_tier_tags)\"\)" "$1/src/test/java"; } # MODULE

check_slow_tests() { # MODULE
  maven_arguments=(-Dquorumkeep.sweep=25 "${maven_arguments[@]}")
  # These tests compute for minutes, so the second compiler pays off.
  # shellcheck disable=SC2034
  case $1 in node | integration-tests) junit_flags=("${tool_flags[@]}") ;; esac
  run_unit_tests "$1" --include-tag "$second_tier_tags"
}

check_scenario() { run_scenarios ".*\.$1"; }

# The scenarios of a group run in one JVM, and share its broker, browser and cluster. A tag chooses the group,
# or else the name does. "other" has all that remain, so a new scenario cannot be left out.
check_scenarios() { # GROUP
  local by_name='!(clients | conformance | long | alone | kafka)'
  local console='.*\.console\..*IT' releases='.*\.(ReleasedSamples|TwoBuilds)IT'
  local recovery='.*\.(ArchiveRestore|Backup|DamagedDisk|Erasure|Rollback|Unseal)IT' elsewhere='.*\.(LeaderKilled|Install)IT'
  case ${1:-} in
    long) run_scenarios '.*IT' --include-tag 'long & !clients' ;;
    alone) run_scenarios '.*IT' --include-tag 'alone & !(clients | conformance | long)' ;;
    rules) run_scenarios '.*IT' --include-tag 'conformance & !alone' ;;
    conformance) run_scenarios '.*IT' --include-tag 'conformance & alone' ;;
    kafka) run_scenarios '.*IT' --include-tag 'kafka & !(clients | long | alone)' ;;
    console | releases | recovery) run_scenarios "${!1}" --include-tag "$by_name" ;;
    other) run_scenarios '.*IT' --include-tag "$by_name" --exclude-classname "$console|$releases|$recovery|$elsewhere" ;;
    *) die "there is no group of scenarios called \"${1:-}\"" ;;
  esac
}

# The tests of it.referee share one cluster. Those with these tags take long to install or to run.
check_clients() { # [long] [go] [extra]
  local tag without='ceph|stores'
  for tag in long go extra; do [[ " $* " = *" $tag "* ]] || without+="|$tag"; done
  run_scenarios '.*IT' --include-tag "clients & !($without)"
}

check_packages() {
  "$root/deploy/bin/image" --no-train
  "$root/deploy/bin/deb" --no-train
}

# Runs the pods of the chart with the image.
check_pods() {
  local chart=$root/deploy/target/rendered/pods.yaml
  has_passed packages || deploy/bin/image --no-train
  # The tests of the chart leave it there.
  if [ ! -f "$chart" ] || [ -n "$(find "$root/deploy/helm" -newer "$chart" -print -quit)" ]; then
    check_one HelmChartTest
  fi
  if [ "$(id -u)" = 0 ]; then
    /usr/bin/python3 -c "import cryptography, yaml" 2>/dev/null || install_packages python3-cryptography python3-yaml
    "$root/deploy/bin/pods.py" "$chart" "$root/deploy/target/quorumkeep-image.tar"
  else
    not_run "the pods of the chart, because they need root"
  fi
}

# Prints the home of the oldest JDK that fits, of those in the usual place. Fails unless it is older than the one in use.
oldest_jdk() {
  local home version oldest
  home=$(java_in_usual_place javac)
  is_java "$home" javac && oldest=$version && is_java "$JAVA_HOME" javac && ((oldest < version)) && echo "$home"
}

check_demo() { deploy/bin/demo "$@"; }

# The product must also run on the Java of Debian, which lacks some of what the compiler and the tests had.
check_oldest_jdk() {
  local oldest
  if oldest=$(oldest_jdk); then
    say "with the oldest JDK, $oldest:"
    JAVA_HOME=$oldest deploy/bin/demo
  else
    not_run "the demo on an older JDK, because /usr/lib/jvm has none"
  fi
}

# Continues the README's commands: the guide's program on the class path of earlier releases, and the topic.
continue_getting_started() { # FOLDER
  sed -n "/^\`\`\`java/,/^\`\`\`/{/^\`/d; p}" docs/guides/getting-started.md >"$1/Payments.java"
  deploy/bin/quorumkeep key create pay/card
  "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED -cp 'integration-tests/target/lib/*' "$1/Payments.java"
  deploy/bin/quorumkeep audit verify --bootstrap-servers "$(sed -n 's/^ *kcat -b \([^ ]*\) .*/\1/p' "$1/dev.log")"
}

# The README's commands, as they stand, with settings and a cluster of their own.
check_readme() {
  readme_commands demo verify | sed "s# dev \(--kafka \)\?&# dev --kafka --directory $work/dev 2> >(tee $work/dev.log) \&#; s#card.key#$work/card.key#" >"$work/readme.sh"
  declare -f continue_getting_started >>"$work/readme.sh"
  echo "continue_getting_started '$work'" >>"$work/readme.sh"
  XDG_CONFIG_HOME=$work/config bash -euxo pipefail "$work/readme.sh" 2>&1 | tee "$work/readme.log"
  ! grep -E '^(WARNING: |\[[0-9.]+s\]\[)' "$work/readme.log" || die "the README's commands printed the JVM warnings above"
  [ "$(wc -c <"$work/card.key")" = 32 ] || die "the README's retrieve wrote no key"
}

check_bench() { deploy/bin/bench --workload retrieve --keys 100 --concurrency 16 --seconds 2 --warmup 2 --json; }

check_libraries() { deploy/bin/libraries "$@"; }

check_storm() { deploy/bin/chaos storm --minutes "${1:-3}" --seed "$seed"; } # [MINUTES]

# Runs so many seeds of the simulation, beginning with the seed of this run.
check_seeds() { deploy/bin/sim --seeds "$seed..$((seed + $1 - 1))" "${@:2}"; } # COUNT [--disaster]

# Machines that run tests have other work too. Gigabytes, exact bounds and busier callers are for a run by hand.
check_size() { deploy/bin/chaos size --gib 0.25 --wait-factor 3 --rest-ms 200 --snapshot-every 500; }

check_members() { # [PATTERN]
  maven_arguments+=("-Dquorumkeep.cases=${1:-.}")
  run_unit_tests raft --include-classname '.*\.(MemberChangeEnumeration|Election)Test'
}

check_explore() { # [MINUTES]
  maven_arguments=(-Dquorumkeep.sweep=25 "-Dquorumkeep.minutes=${1:-0}" "${maven_arguments[@]}")
  run_unit_tests raft --include-classname '.*\.ExplorerTest'
}

check_ceph() {
  deploy/bin/clients ceph
  run_scenarios '.*\.CephIT'
}

check_stores() {
  deploy/bin/clients python
  deploy/bin/clients stores
  run_scenarios '.*IT' --include-tag stores
}

# The production page for machines, with the package that deploy/bin/release has made.
check_released_package() {
  need_current_release
  maven_arguments+=("-Dquorumkeep.package=$(echo "$root"/deploy/target/release/*_"$(dpkg --print-architecture)".deb)")
  check_scenario ProductionPageIT
}

check_tool() {
  case $1 in release-check | control-plane) need_current_release ;; esac
  "deploy/bin/$1" "${@:2}"
}

check_mutants() { # [MODULE]
  mvn -B -ntp -Dquick=tests --projects "${1:-node,client/cli}" --also-make test-compile pitest:mutationCoverage \
    -DfailWhenNoMutations=false
}

# The static checks need a newer one.
check_all_on_oldest_jdk() {
  local oldest
  oldest=$(oldest_jdk) || die "/usr/lib/jvm has no JDK that is older than $JAVA_HOME"
  git clone -q . "$work/oldest"
  JAVA_HOME=$oldest "$work/oldest/deploy/bin/verify" "${ci_parts[@]:1}"
}
