# Sourced by the launchers that make packages: what all packages have in common.
# shellcheck shell=bash disable=SC2154

version() { sed -n 's|^ *<quorumkeep.version>\(.*\)</.*|\1|p' "$root/pom.xml"; }

# For goals that hash all libraries. Only Java's second compiler uses the processor's instructions for that.
run_hashing_maven() {
  (cd "$root" && MAVEN_OPTS="-XX:TieredStopAtLevel=4 ${MAVEN_OPTS:-}" mvn -B -q -ntp "$@") >&2
}

host_architecture() {
  case $(uname -m) in
    x86_64) echo amd64 ;;
    aarch64) echo arm64 ;;
    *) die "there are no native libraries for $(uname -m)" ;;
  esac
}

# Sets train, chosen_architecture and architecture, or calls "usage" and exits.
read_package_options() {
  train='' chosen_architecture=''
  case "$*" in
    "") train=if-possible ;;
    --train) train=1 ;;
    --no-train) ;;
    "--arch amd64" | "--arch arm64") chosen_architecture=$2 ;;
    -h | --help) usage && exit 0 ;;
    *) usage && exit 1 ;;
  esac
  architecture=${chosen_architecture:-$(host_architecture)}
}

# Puts the node's jars into DIR/lib, the other ones of the command line into DIR/cli,
# and the native libraries of $architecture into DIR/native. So
# nothing has to be unpacked when a node starts, and nobody can put another library in between.
stage_jars() {
  local directory=$1 jar
  need_zip
  rm -rf "$directory"
  mkdir -p "$directory"/{lib,cli,native}
  for jar in "$root"/{node,client/cli}/target/{quorumkeep-*,lib/*}.jar; do
    case $jar in *-tests.jar | *-sources.jar | *-javadoc.jar) continue ;; esac
    case $jar in
      "$root"/node/*) cp -p "$jar" "$directory/lib/" ;;
      *) [ -f "$directory/lib/${jar##*/}" ] || cp -p "$jar" "$directory/cli/" ;;
    esac
  done
  case $architecture in
    amd64) unpack_natives "$directory" linux64 x86_64 amd64 ;;
    arm64) unpack_natives "$directory" linux-aarch64 aarch_64 aarch64 ;;
  esac
  # Maven chose it for this machine. Without it, "file" commands use Java's ciphers.
  [ "$architecture" = "$(host_architecture)" ] || rm -f "$directory/cli/native-ciphers.jar"
}

unpack_natives() {
  local directory=$1 rocksdb=$2 netty=$3 zstd=$4 jar
  for jar in "$directory"/lib/{rocksdbjni,grpc-netty-shaded,ratis-thirdparty-misc,zstd-jni}-*.jar; do
    unzip -q -o -j "$jar" "librocksdbjni-$rocksdb.so" "META-INF/native/*_$netty.so" \
      "linux/$zstd/*.so" -d "$directory/native" 2>/dev/null || [ $? = 11 ] || die "cannot read $jar"
    zip -q -d "$jar" '*.so' '*.dll' '*.jnilib' '*.dylib' >/dev/null || die "cannot change $jar"
  done
  [ "$(find "$directory/native" -name '*.so' | wc -l)" -ge 6 ] || die "native libraries are missing"
}

# Adds what class archives are made from: DIR/node.classes, DIR/client.classes and DIR/unsigned.
stage_classes() { # DIR
  (run_dev io.quorumkeep.dev.cluster.PackageClassesMain "$1") >&2 || die "the classes of a node cannot be listed"
}

# Clears train if Java is too old to be trained, or stops before the long work if --train was given.
decide_training() {
  local version
  if is_java "$JAVA_HOME" java && [ "$version" -ge 25 ]; then return; fi
  [ "$train" != 1 ] || die "--train needs Java 25 or later, and $JAVA_HOME is older. Set JAVA_HOME"
  train=''
}

# Trains a Java with the jars that lie in a folder, and puts the cache there. Prints the flags of a node
# that uses it when the folder is installed, with the class path.
train_java() { # JAVA-HOME FOLDER INSTALLED-FOLDER JAR …
  local java=$1 folder=$2 installed=$3 path
  shift 3
  # Without this flag, Netty allocates memory more slowly. Java 17 refuses it, so it is not in node.flags.
  local flags=(--sun-misc-unsafe-memory-access=allow)
  # The cache fits only the same jars in the same order, with the same time. Jib gives all files this one.
  touch -d @1 "$@"
  path=$(IFS=: && printf '%s' "$*")
  JAVA_HOME=$java "$root/deploy/bin/train" --out "$folder/node.aot" --class-path "$path" \
    "${flags[@]/#/--jvm=}" "--jvm=-Djava.library.path=$folder/native" \
    --jvm=-Dslf4j.provider=ch.qos.logback.classic.spi.LogbackServiceProvider >&2 || die "the training failed"
  chmod 644 "$folder/node.aot"
  printf '%s\n' "${flags[@]}" "-XX:AOTCache=$installed/node.aot" '-Xlog:aot*=off' '-Xlog:cds*=off' \
    -cp "${path//"$folder"/$installed}:$installed/lib/*"
}

# Puts helm into the PATH, unless there is one. Debian has no package of it.
need_helm() {
  local folder=$root/deploy/target/helm
  PATH=$PATH:$folder/bin
  ! command -v helm >/dev/null || return 0
  command -v micromamba >/dev/null || die "install helm, or micromamba, which then fetches it from conda-forge"
  say "installing helm from conda-forge …"
  micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge \
    "$(grep ^kubernetes-helm= "$root/deploy/clients/programs.txt")" >&2 || die "micromamba could not install helm; see above"
}

# Makes target/bom.json, unless it is newer than every POM. It lists the libraries with their licences.
need_bom() {
  [ -f "$root/target/bom.json" ] && [ -z "$(find "$root" -name target -prune -o -name pom.xml -newer "$root/target/bom.json" -print -quit)" ] ||
    run_hashing_maven cyclonedx:makeAggregateBom || die "the libraries cannot be listed"
}

# Writes our licence, and those of the jars in a folder.
stage_licenses() { # DIR FOLDER-OF-JARS …
  need_bom
  [ -x /usr/bin/python3 ] || install_packages python3
  install -m 644 "$root/LICENSE" "$1/"
  /usr/bin/python3 "$root/deploy/bin/licenses.py" "$root/target/bom.json" "${@:2}" >"$1/THIRD-PARTY.txt" ||
    die "a library has no known licence"
}

# Copies the manual with the files of the repository that it links to, so that no link is dead.
stage_docs() { # DIR
  local page link
  mkdir -p "$1"
  (cd "$root" && cp -r --parents docs ./*.md {raft,integration-tests}/README.md "$1")
  while IFS=: read -r page link; do
    link=$(realpath -m --relative-to="$root" "$root/$(dirname "$page")/${link#](}")
    [ -e "$1/$link" ] ||
      tar -c -C "$root" --exclude target --exclude node_modules "$link" | tar -x -C "$1" || die "$page links to $link, which is missing"
  done < <(list_links)
}

# Prints PAGE:](TARGET for each relative link. Code blocks are left out, because a generic call in Go looks like one.
list_links() (
  cd "$root" || exit
  find docs ./*.md {raft,integration-tests}/*.md -name '*.md' | while IFS= read -r page; do
    # shellcheck disable=SC2016
    sed '/^ *```/,/^ *```/d' "$page" | grep -HoE --label "$page" '\]\([^)#: ]+[)#]' || [ $? = 1 ]
  done | sed 's/[)#]$//'
)
