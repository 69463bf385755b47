# Sourced by deploy/bin/siem, after cluster.sh: tests the recipes on the topic that make_trail has filled.
# shellcheck shell=bash

vrl_version=0.40.0

# The commands are taken from the page, so that they stay true.
test_first_look() {
  sed -n '/^## Ad hoc queries/,/^```$/p' "$root/docs/operations/siem.md" | sed "1,/^\`\`\`sh/d; \$d; s/kafka-1:9092/$broker/" >look.sh
  PATH=$root/deploy/bin:$PATH bash -euo pipefail look.sh >look.log
  grep -q 'payments.*salaries.*PERMISSION_DENIED' look.log || die "the first look shows no refusal"
  grep -q ' 2 .*payments.*keys/k20$' look.log || die "the first look does not count the retrievals"
  say "kcat and jq: ok"
}

# The topic begins with an aborted transaction, whose messages would fail the scan.
test_scan() {
  "$root/deploy/bin/siem" scan --kafka "$broker" >scan.log
  read_topic | "$root/deploy/bin/siem" scan --file - | cmp - scan.log || die "scans of the topic and of its copy differ"
  grep -q '^ALERT .* key-compromised' scan.log || die "the scan misses an alert"
  say "scan: ok"
}

test_kafka_connect() {
  need_tools
  cp "$siem/test/kafka-connect.xml" .
  mvn -B -q -f kafka-connect.xml org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies \
    -DoutputDirectory=jars >&2 || die "cannot fetch Kafka Connect"
  mv jars/connect-file-*.jar .
  sed "s/kafka-1:9092/$broker/; s/127.0.0.1:8083/$connect/; s|/opt/kafka/libs|$state|" \
    "$siem/kafka-connect/worker.properties" >worker.properties
  start connect "${java[@]}" -cp 'jars/*' org.apache.kafka.connect.cli.ConnectStandalone worker.properties \
    "$siem/kafka-connect/sink.properties"
  await "Kafka Connect" grep -qxF "$(tail -n 1 records.ndjson)" quorumkeep-audit.ndjson
  cmp -n "$(wc -c <records.ndjson)" records.ndjson quorumkeep-audit.ndjson || die "the copy of Kafka Connect is not the trail"
  say "Kafka Connect: ok"
}

# Debian has no package of Vector. Its makers publish the interpreter of its transforms as a crate.
test_vector_transform() {
  local vrl=$work/vrl-$vrl_version
  if [ ! -x "$vrl/bin/vrl" ]; then
    command -v cargo >/dev/null || die "the test of the transform for Vector needs Rust 1.95 or later: install it"
    say "building the interpreter of Vector's language, which takes some minutes …"
    CARGO_PROFILE_DEV_DEBUG=0 cargo install -q vrl --version "$vrl_version" --locked --debug --root "$vrl" ||
      die "cannot build the interpreter; it needs Rust 1.95 or later"
  fi
  { cat "$siem/vector/fields.vrl" && echo 'encode_json(.)'; } >program.vrl
  jq -cR '{message: .}' records.ndjson | "$vrl/bin/vrl" --timezone Asia/Tokyo --program program.vrl |
    jq -cS 'fromjson | select(.document_id == .metadata.uid) | del(.timestamp, .document_id)' >vector.ndjson
  jq -cS -f "$siem/fields.jq" records.ndjson | cmp - vector.ndjson || die "fields.vrl and fields.jq differ"
  say "the transform for Vector: ok"
}

test_recipes() {
  test_first_look
  test_scan
  test_kafka_connect
  test_vector_transform
  say "not tested: Vector itself, Logstash and Splunk"
}
