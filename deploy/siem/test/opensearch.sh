# Sourced by deploy/bin/siem, after cluster.sh: tests the index template and the dashboard on a real OpenSearch.
# shellcheck shell=bash

# It needs Java 21 or later.
opensearch_version=3.6.0
opensearch=127.0.0.1:17449

# Its makers publish the server without plugins as an archive for Maven.
need_opensearch() {
  local archive=org.opensearch.distribution.integ-test-zip:opensearch:$opensearch_version:zip
  need_tools
  command -v unzip >/dev/null || install_packages unzip
  mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy "-Dartifact=$archive" -DoutputDirectory=. >&2 ||
    die "cannot fetch OpenSearch"
  unzip -q opensearch-*.zip
  mv "$(dirname "$(find . -maxdepth 2 -name modules)")" home
}

test_opensearch() {
  local user=()
  # OpenSearch refuses to run as root, and another user may not be able to enter the project.
  state=$(mktemp -d)
  trap finish EXIT
  trap 'exit 130' INT TERM HUP
  cd "$state" || die "cannot enter $state"
  need_opensearch
  if [ "$(id -u)" = 0 ]; then
    chown -R nobody .
    user=(setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups)
  fi
  say "starting OpenSearch …"
  start opensearch "${user[@]}" env "OPENSEARCH_JAVA_HOME=$JAVA_HOME" "OPENSEARCH_TMPDIR=$state" \
    "OPENSEARCH_JAVA_OPTS=-Xms512m -Xmx512m -XX:TieredStopAtLevel=1" home/bin/opensearch \
    -Ediscovery.type=single-node -Enetwork.host=127.0.0.1 "-Ehttp.port=${opensearch#*:}" -Etransport.port=17450 \
    -Ecluster.routing.allocation.disk.threshold_enabled=false
  await "OpenSearch" grep -q '\] started$' opensearch.log
  "$work/venv/bin/python" -I "$siem/test/dashboard.py" "$opensearch"
}
