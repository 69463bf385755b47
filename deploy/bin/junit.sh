# Sourced by verify: compiles and runs tests without the time that Maven needs to get there.
# shellcheck shell=bash disable=SC2154

# The modules of a plain "mvn verify".
list_modules() { sed -n 's|^    <module>\(.*\)</module>|\1|p' "$root/pom.xml"; }

junit_flags=("@$root/.mvn/test-compiler.flags" "-XX:CompilerDirectivesFile=$root/.mvn/test-compiler.json")

test_class_path() { # MODULE
  local target=$root/$1/target
  printf '%s' "$target/test-classes:$target/classes:$(<"$target/test.classpath")"
}

# Runs tests as Surefire would. It fails if none is found.
run_junit() { # MODULE JUNIT-ARGUMENT …
  local module=$root/$1 argument properties=() status=0
  for argument in "${maven_arguments[@]}"; do
    [[ $argument != -D* ]] || properties+=("$argument")
  done
  # The summary's digits are those of the tests' locale, and unreadable. The tree above it has each result.
  (cd "$module" && SOFTHSM2_CONF=$module/target/softhsm2/softhsm2.conf exec "$JAVA_HOME/bin/java" \
    -ea "@$root/.mvn/test.flags" "${junit_flags[@]}" "-Dbasedir=$module" "${properties[@]}" -cp "$(test_class_path "$1")" \
    org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors --details-theme ascii \
    --fail-if-no-tests --reports-dir "$job_folder/$1" "${@:2}") |
    LC_ALL=C sed -E '/^\[ *\?+ (containers|tests) |^Test run finished/d' || status=$?
  [ $status != 2 ] || die "no test matches"
  [ $status = 0 ] || return 1
  [ -f "$job_folder/$1/TEST-junit-jupiter.xml" ] || die "the JVM exited before its tests had ended"
}

# Runs as many classes at a time as the module's POM says.
run_unit_tests() { # MODULE JUNIT-ARGUMENT …
  local threads
  threads=$(sed -n 's|.*<test.threads>\(.*\)</.*|\1|p' "$root/pom.xml" "$root/$1/pom.xml" | tail -n 1)
  run_junit "$@" --scan-classpath target/test-classes \
    --config=junit.jupiter.execution.parallel.{enabled=true,mode.classes.default=concurrent,config.strategy=fixed} \
    --config=junit.jupiter.execution.parallel.config.fixed.{parallelism,max-pool-size}="$threads"
}

run_scenarios() { # CLASS-PATTERN JUNIT-ARGUMENT …
  run_junit integration-tests --scan-classpath target/test-classes --include-classname "$@" \
    --config "junit.jupiter.testclass.order.default=org.junit.jupiter.api.ClassOrderer\$OrderAnnotation"
}

# Prints the source file of a test class, whose name may begin with any part of its package.
find_test() { # CLASS
  local files
  files=$(find . -name target -prune -o -path '*/src/test/java/*' -path "*/${1//.//}.java" -print | cut -c 3-)
  [ -n "$files" ] || die "there is no test class $1"
  [[ $files != *$'\n'* ]] || die "several classes are called $1; put the package in front:"$'\n'"$files"
  printf '%s' "$files"
}

# Prints the classes whose source is gone. Only a folder that changed after the last compilation can have lost one.
list_stale_classes() { # STAMP FOLDER …
  local package classes class
  while IFS= read -r package; do
    classes=$(sed 's|/src/main/java/|/target/classes/|; s|/src/test/java/|/target/test-classes/|' <<<"$package")
    while IFS= read -r class; do
      [ -f "$package/${class%.class}.java" ] ||
        compgen -G "${package%%/src/*}/target/generated-*/*/${package#*/java/}/${class%.class}.java" >/dev/null ||
        echo "$classes/${class%.class}"
    done < <([ ! -d "$classes" ] || (cd "$classes" && find . -name '*.class' ! -name '*$*' -print))
  done < <(find "${@:2}" -type d -path '*/src/*/java/*' -newer "$1")
}

# Whether anything but the module's own Java files has changed since its tests were compiled. Removes stale classes.
needs_maven() { # MODULE
  local compiled=$1/target/test.classpath other inputs=(pom.xml deploy/node.flags "$1/pom.xml" "$1/src")
  [ -f "$compiled" ] && [ -d "$1/target/test-classes" ] || return 0
  for other in $(list_modules); do
    if grep -qF "/$other/target/" "$compiled"; then inputs+=("$other/pom.xml" "$other/src"); fi
  done
  # Maven deletes only the classes that it remembers compiling.
  for other in $(list_stale_classes "$compiled" "${inputs[@]}"); do
    rm -f "$other"{,\$*}.class
    # Until a build has succeeded, all inputs count as changed.
    touch -t 200001010000 "$compiled"
  done
  [ -n "$(find "${inputs[@]}" -type f -newer "$compiled" ! -path "$1/src/*/java/io/*" -print -quit)" ]
}

class_names() { sed 's|.*/||; s|\.java$||'; }

# Compiles the changed files of a module, and those that name them, because javac copies constants into callers.
compile_changes() { # MODULE
  local target=$1/target sources classes=classes known=
  touch "$work/began"
  find "$1"/src/*/java -name '*.java' -newer "$target/test.classpath" | class_names >"$work/changed"
  [ -s "$work/changed" ] || return 0
  # Without this folder, Maven's next build compiles the whole module.
  rm -rf "$target/maven-status"
  # A constant may be defined by one of a changed class.
  until [ "$(wc -l <"$work/changed")" = "$known" ]; do
    known=$(wc -l <"$work/changed")
    { grep -rlE "static final .*=.*\b($(paste -sd '|' "$work/changed"))\.[A-Z]" "$1"/src/*/java || [ $? = 1 ]; } |
      class_names | sort -u -o "$work/changed" - "$work/changed"
  done
  for sources in "$1"/src/{main,test}/java; do
    if [ -d "$sources" ] && grep -rlwF --include='*.java' -f "$work/changed" "$sources" >"$work/sources"; then
      "$JAVA_HOME/bin/javac" -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC --release 17 -g -parameters -proc:none \
        -encoding UTF-8 -d "$target/$classes" -cp "$(test_class_path "$1")" "@$work/sources"
    fi
    classes=test-classes
  done
  touch -r "$work/began" "$target/test.classpath"
}

need_compiled_tests() { # MODULE
  exec 9<"$root"
  lock_file 9
  if needs_maven "$1"; then quick_build -Dquick=tests -DskipTests --projects "$1" --also-make; else compile_changes "$1"; fi
  exec 9<&-
}

check_one() { # CLASS[#METHOD]
  local file module class method=()
  file=$(find_test "${1%%#*}")
  module=${file%/src/test/java/*} class=${file#*/src/test/java/}
  class=${class%.java}
  if ! grep -qxF "$module" <<<"$(list_modules)"; then
    # The libraries' POMs change the class paths of their tests.
    grep -qF "<module>$module<" pom.xml || die "$module is built outside the reactor: run deploy/bin/libraries"
    [[ $1 != *#* ]] || die "in $module, only whole classes can be chosen"
    mvn -B -ntp -Plibraries --projects "$module" --also-make package "-Dtest=$class" \
      -Dsurefire.failIfNoSpecifiedTests=false "${maven_arguments[@]}"
    return
  fi
  need_compiled_tests "$module"
  [[ $1 != *#* ]] || method=(--include-methodname ".*#${1#*#}.*")
  run_junit "$module" --select-class "${class//\//.}" --include-classname '.*' "${method[@]}"
}
