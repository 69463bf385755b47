# Sourced by the launchers that make images: Debian's Java and C libraries for any architecture.
# Packages are only unpacked, so this needs no root and does not change the machine.
# shellcheck shell=bash

# Unpacks the current versions, from this machine's APT sources. FOLDER/packages.tsv lists them.
unpack_packages() { # FOLDER ARCHITECTURE PACKAGE …
  local folder=$1 state=$1.apt file link
  local apt=(apt-get -qq -o "APT::Architecture=$2" -o "APT::Architectures=$2" -o "Dir::State=$state"
    -o Dir::State::status=/dev/null -o "Dir::Cache=$state" -o "APT::Sandbox::User=$(id -un)")
  [ ! -f "$folder/packages.tsv" ] || return 0
  command -v apt-get >/dev/null || die "this needs Debian, because it takes Java and QEMU from Debian's packages"
  say "fetching for $2: ${*:3} …"
  rm -rf "$folder" "$state"
  mkdir -p "$state/lists/partial" "$folder"/usr/lib{,64}
  ln -s usr/lib usr/lib64 "$folder"
  "${apt[@]}" update >&2 || say "warning: not all APT sources could be read"
  (cd "$state" && "${apt[@]}" download "${@:3}") >&2 || die "cannot download these packages; see above"
  for file in "$state"/*.deb; do
    dpkg-deb --fsys-tarfile "$file" | tar -x --keep-directory-symlink -C "$folder"
    dpkg-deb --show --showformat "\${Package}\t\${Version}\t\${Architecture}\n" "$file" >>"$state/packages.tsv"
  done
  # An absolute link would lead to a file of this machine.
  while IFS= read -rd '' link; do
    ln -sfn "$folder$(readlink "$link")" "$link"
  done < <(find "$folder" -lname '/*' ! -lname "$folder/*" -print0)
  mv "$state/packages.tsv" "$folder"
  rm -rf "$state"
}

# Sets sysroot, and sysroot_java to the JDK in it.
need_sysroot() { # ARCHITECTURE
  local jdk
  read -r jdk <<<"$(package_names jdk)"
  [[ $jdk = openjdk-* ]] || die 'APT knows no JDK of version 17 or later: run "sudo apt-get update"'
  sysroot=${root:?}/deploy/target/sysroot/$1
  unpack_packages "$sysroot" "$1" "$jdk" "${jdk/-jdk-/-jre-}" ca-certificates libc6 libc-bin libcrypt1 libgcc-s1 libstdc++6 zlib1g
  sysroot_java=$sysroot/usr/lib/jvm/java-${jdk//[!0-9]/}-openjdk-$1
  [ -d "$sysroot_java/jmods" ] || die "$jdk has no modules in $sysroot_java"
}

# Sets qemu to a static emulator. Installing its package would register it with the kernel.
need_qemu() { # ARCHITECTURE
  local folder=$root/deploy/target/qemu
  unpack_packages "$folder" "$(host_architecture)" qemu-user-static qemu-user
  case $1 in
    amd64) qemu=$folder/usr/bin/qemu-x86_64-static ;;
    arm64) qemu=$folder/usr/bin/qemu-aarch64-static ;;
  esac
}

# As ldd, for files that run in the sysroot.
sysroot_ldd() { # FILE …
  local file
  for file in "$@"; do
    # QEMU would fall back to the loader's cache of this machine, which may name other libraries.
    "$qemu" -L "$sysroot" -E LD_TRACE_LOADED_OBJECTS=1 "$sysroot"/usr/lib/*-linux-gnu/ld-linux-*.so.? --inhibit-cache "$file" || return
  done
}

# Only Debian's public CAs: the trust store of the machine that builds may have private ones.
write_trust_store() { # FILE
  cat >"$sysroot/TrustStore.java" <<'JAVA'
import java.io.*;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

class TrustStore {
  public static void main(String[] files) throws Exception {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    for (String file : files) {
      try (InputStream in = new FileInputStream(file)) {
        store.setCertificateEntry(new File(file).getName(), CertificateFactory.getInstance("X.509").generateCertificate(in));
      }
    }
    store.store(System.out, "changeit".toCharArray());
  }
}
JAVA
  rm -f "$1"
  "$JAVA_HOME/bin/java" "$sysroot/TrustStore.java" "$sysroot"/usr/share/ca-certificates/mozilla/*.crt >"$1"
}
