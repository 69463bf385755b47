# Sourced by the launcher: starts the command line, and starts it fast.
# shellcheck shell=bash disable=SC2154

client_flags=(
  -XX:+UseSerialGC -XX:-UsePerfData -Xshare:auto -Xlog:disable -Xlog:all=error:stderr
  -Dslf4j.provider=org.slf4j.jul.JULServiceProvider -Dslf4j.internal.verbosity=WARN
  # Java keeps the caller's key in memory, under an empty password that needs no stretching.
  -Dkeystore.pkcs12.keyPbeIterationCount=1
  -Dio.grpc.netty.shaded.io.netty.jfr.enabled=false
  --enable-native-access=ALL-UNNAMED
)

# Runs a command. It uses what was built as it is, so that listing keys needs no Maven.
run_client() {
  local target=$root/client/cli/target java
  need_built
  java=$(real_folder "$JAVA_HOME")/bin/java
  local jars=("$target"/quorumkeep-cli-*.jar "$target"/lib/*.jar)
  local flag
  for flag in $(compiler_flags "$target/lib" "$@"); do client_flags+=("$flag"); done
  local main=(-cp "$(IFS=: && printf '%s' "${jars[*]}")" io.quorumkeep.client.cli.QuorumkeepCli)
  # Java starts twice as fast with its classes in an archive. An archive fits only one Java and one set of flags.
  local archive=$target/classes${java//\//-}.jsa
  if is_newest "$archive" "${jars[@]}" "${BASH_SOURCE[0]}"; then
    exec "$java" "${client_flags[@]}" "-XX:SharedArchiveFile=$archive" "${main[@]}" "$@"
  fi
  # One command at a time makes the archive. It is no error if none can.
  if [ -w "$target" ] && { exec 8>"$archive.lock"; } 2>/dev/null && lock_file 8 -n; then
    local status=0
    "$java" "${client_flags[@]}" "-XX:DumpLoadedClassList=$archive.list" "${main[@]}" "$@" ||
      status=$?
    make_archive "$java" "$archive" "${main[@]}" </dev/null >/dev/null 2>&1 &
    exit "$status"
  fi
  exec "$java" "${client_flags[@]}" "${main[@]}" "$@"
}

# Makes the archive of the classes that the last command used, if that command reached a cluster.
make_archive() {
  local java=$1 archive=$2
  shift 2
  grep -q io/grpc/internal/ClientCallImpl "$archive.list" || return 0
  nice "$java" "${client_flags[@]}" -Xshare:dump "-XX:SharedClassListFile=$archive.list" \
    "-XX:SharedArchiveFile=$archive.new" "$@" && sync "$archive.new" && mv -f "$archive.new" "$archive"
}

# Whether the first file exists and is newer than all others.
is_newest() {
  local file=$1 other
  shift
  for other in "$@"; do
    [ "$file" -nt "$other" ] || return 1
  done
}
