# shellcheck shell=bash
# What surrounds the cluster: Kafka, a bucket, a caller, and an administrator who runs the commands of the manual.
: "${root:?}" "${work:?}" "${share:?}"
java="java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx768m"

admin() { on admin "set -a; . ./environment; $*"; }

says() { # PATTERN COMMAND …
  local output
  output=$("${@:2}" 2>&1) || true
  grep -qE -- "$1" <<<"$output" || { say "expected \"$1\" from ${*:2}: $output" && return 1; }
}

refuses() { # PATTERN COMMAND …
  local output
  ! output=$("${@:2}" 2>&1) || { say "not refused: ${*:2}: $output" && return 1; }
  says "$1" echo "$output"
}

add_service() { # NAME COMMAND
  printf '[Service]\nWorkingDirectory=/share\nExecStart=%s\n[Install]\nWantedBy=multi-user.target\n' "$2" >"$share/$1.service"
  on admin "cp $1.service /etc/systemd/system; systemctl enable --quiet --now $1"
}

issue_kafka_certificate() {
  on admin "openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=kafka -addext subjectAltName=DNS:admin.example.org \
    -keyout kafka.key -out kafka-ca.pem 2>/dev/null; cat kafka-ca.pem >>kafka.key"
}

start_kafka() {
  cp -RL "$root/deploy/kafka-broker/target/lib" "$share/kafka"
  issue_kafka_certificate
  cat >"$share/kafka.properties" <<'TEXT'
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9094
controller.listener.names=CONTROLLER
listeners=SSL://:9093,PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9094
advertised.listeners=SSL://admin.example.org:9093,PLAINTEXT://127.0.0.1:9092
listener.security.protocol.map=SSL:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
ssl.keystore.type=PEM
ssl.keystore.location=/share/kafka.key
log.dirs=/var/lib/kafka
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
TEXT
  on admin "$java -cp 'kafka/*' kafka.tools.StorageTool format -t AAAAAAAAQACAAAAAAAAAAQ -c kafka.properties" >"$work/last.log" 2>&1
  add_service kafka "$java -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp kafka/* kafka.Kafka kafka.properties"
}

start_bucket() {
  local store=--com.adobe.testing.s3mock.store
  cp "$root/client/cli/target/s3mock-exec.jar" "$share"
  add_service bucket "$java -jar s3mock-exec.jar $store.initialBuckets=backups $store.root=/var/lib/bucket $store.retainFilesOnExit=true"
  printf 'AWS_%s\n' ENDPOINT_URL=http://127.0.0.1:9090 REGION=eu-west-1 ACCESS_KEY_ID=backup SECRET_ACCESS_KEY=test >"$share/environment"
  on admin "cat environment >>/etc/default/quorumkeep-backup-follow"
}

start_caller() {
  [ -f "$share/Caller.class" ] || "$JAVA_HOME/bin/javac" -proc:none --release 17 -d "$share" -cp "$root/client/cli/target/lib/*" \
    "$root/deploy/src/test/systemd/Caller.java"
  [ -d "$share/lib" ] || cp -R "$root/client/cli/target/lib" "$share"
  : >"$share/calls"
  on admin "systemd-run --quiet --collect --unit caller -d -p StandardOutput=append:/share/calls -p StandardError=journal \
    $java -cp '.:lib/*' Caller $(sed -n 's/^QUORUMKEEP_NODES=//p' "$share/production/clients/app/client.env") production/clients/app"
  lost_no_call
}

has_more_calls() { [ "$(grep -c '^ok$' "$share/calls")" -gt "$1" ]; }

lost_no_call() {
  eventually has_more_calls "$(grep -c '^ok$' "$share/calls")"
  ! grep '^failed' "$share/calls" || die "the caller has lost calls"
  say "$(grep -c '^ok$' "$share/calls") calls, none lost"
}

nodes() { sed -n '/^QUORUMKEEP_NODES=/{s/.*=//; s/\.[^,]*,\?/ /gp}' "$share/production/clients/admin/client.env"; }

install_bundle() { # BUNDLE [URL]
  local host=${1/node/kms}
  on "${host/clients\/backup/admin}" "sudo quorumkeep install production/$*"
}

section() { sed -n "/^## $2\$/,/^##/p" "$root/docs/operations/$1"; }

write_settings() { # WITNESS-KEY
  section production.md "On machines" | sed -n '/^audit:/,/url:/p' | sed "s|WITNESS-KEY|$1|; s/kafka-1.*/admin.example.org:9093/
    s/eplicas: [23]/eplicas: 1/g; s|: SSL|&, ssl.truststore.type: PEM, ssl.truststore.location: /share/kafka-ca.pem|" >"$share/settings.yaml"
}

follow() { # PAGE HEADING [SED-SCRIPT]
  local commands command host
  say "$(date +%T) $2"
  # shellcheck disable=SC2016
  mapfile -t commands < <(section "$1" "$2" | sed -n '/^```sh/,/^```$/{/^```/!p}' | sed ':a; /\\$/{N; s/\\\n//; ba}' | sed "${3:-}")
  [ ${#commands[@]} -gt 0 ] || die "$1 has no commands under $2"
  for command in "${commands[@]}"; do
    case $command in
      *--print-key) write_settings "$(on witness "$command")" ;;
      *"# on each"*)
        for host in $(nodes); do install_bundle "${host/kms/node}"; done
        if [[ $command == *"each machine"* ]]; then install_bundle witness && install_bundle clients/backup || return; fi
        ;;
      "sudo quorumkeep install"*)
        # shellcheck disable=SC2086
        install_bundle ${command#*production/}
        ;;
      export*) echo "$command" >>"$share/environment" ;;
      *"| ssh"*) eventually admin "${command%|*} >clusters.keys" && on witness "${command#*.org } <clusters.keys" ;;
      # The manual tells people to wait before these.
      *" apply "* | *" drill "* | *" check") eventually admin "$command" ;;
      *) admin "$command" ;;
    esac
  done
}
