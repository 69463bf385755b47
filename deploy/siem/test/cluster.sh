# Sourced by deploy/bin/siem: lets a real node publish to a real broker all that the rules look for.
# shellcheck shell=bash

node_port=17443
broker=127.0.0.1:17446
controller=127.0.0.1:17447
connect=127.0.0.1:17448
topic=quorumkeep.audit.v1
quorumkeep=$root/deploy/bin/quorumkeep
processes=()

start() { # NAME COMMAND …
  "${@:2}" >"$state/$1.log" 2>&1 &
  processes+=($!)
}

finish() {
  local status=$?
  trap - EXIT
  # Nothing needs their data again.
  [ ${#processes[@]} = 0 ] || { kill -KILL "${processes[@]}" || true; wait; } 2>/dev/null
  cd "$root"
  if [ "$status" = 0 ]; then rm -rf "$state"; else say "that failed; the logs are in $state"; fi
  exit "$status"
}

await() { # WHAT COMMAND …
  local deadline=$((SECONDS + 180))
  until "${@:2}" >>await.log 2>&1; do
    [ "$SECONDS" -lt "$deadline" ] || die "waited three minutes for $1"
    sleep 1
  done
}

start_broker() {
  local jars="$root/deploy/kafka-broker/target/lib/*"
  cat >broker.properties <<TEXT
process.roles=broker,controller
node.id=1
listeners=PLAINTEXT://$broker,CONTROLLER://$controller
controller.listener.names=CONTROLLER
controller.quorum.bootstrap.servers=$controller
log.dirs=broker
offsets.topic.replication.factor=1
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
transaction.state.log.num.partitions=1
TEXT
  "${java[@]}" -cp "$jars" kafka.tools.StorageTool format --standalone -t quorumkeep-siem-test-A \
    -c broker.properties >format.log 2>&1
  start broker "${java[@]}" -cp "$jars" kafka.Kafka broker.properties
  await "the broker" kcat -b "$broker" -L
}

read_topic() { kcat -b "$broker" -C -t "$topic" -e -q "$@"; }

topic_has() { read_topic "${@:2}" | grep -c "$1"; }

# A producer dies in a transaction, as a leader may. The broker aborts it after a minute, and no recipe may
# pass its messages on.
abort_a_transaction() {
  mkfifo messages
  kcat -b "$broker" -P -t "$topic" -X transactional.id=aborted <messages >aborted.log 2>&1 &
  processes+=($!)
  exec 7>messages
  # kcat sends nothing before it has read a whole block.
  printf '{"aborted":%s}\n' {1..500} >&7
  await "an open transaction" topic_has aborted -X isolation.level=read_uncommitted
  kill -TERM $!
  exec 7>&-
  wait $! || true
  unset 'processes[-1]'
}

start_node() {
  # Settings for another cluster must reach neither the node nor the commands.
  unset "${!QUORUMKEEP_@}"
  "$quorumkeep" init --directory cluster --nodes 1 --port "$node_port" --shares 3 --threshold 2 >shares 2>init.log
  "$quorumkeep" init --directory cluster --client payments >>init.log 2>&1
  echo "audit: {kafka: {bootstrapServers: \"$broker\"}}" >>cluster/node-1.yaml
  start node "$quorumkeep" server --config cluster/node-1.yaml
  printf 'QUORUMKEEP_%s\n' "NODES=127.0.0.1:$node_port" CA=cluster/pki/client-ca.pem TIMEOUT=120s >client.env
  export QUORUMKEEP_CONFIG=$state/client.env
  await "the cluster" topic_has BOOTSTRAP
}

as() { # CLIENT COMMAND …
  "$quorumkeep" "${@:2}" --cert "cluster/pki/clients/$1.pem" --key "cluster/pki/clients/$1.key" >/dev/null 2>>commands.log
}

refused() { ! "$@" || die "this was not refused: $*"; }

grant() { # NAME PRINCIPAL RESOURCE PERMISSIONS [OPTION]
  as admin grant create "$1" --principal "spiffe://quorumkeep.local/$2" --resource "$3" --permission "${@:4}"
}

change_grants() {
  grant payments payments 'pay/*' retrieve-key,retrieve-key-version,export-key,get-key
  grant one-key billing pay/k1 retrieve-key,list-grants
  grant everything billing '*' retrieve-key
  grant team 'team/*' pay/k1 retrieve-key
  grant giver billing pay/k1 retrieve-key,create-grant
  grant approver approver pay/k1 approve-proposal
  grant deny billing '*' retrieve-key --deny
  grant deny billing pay/k1 retrieve-key --deny --replace
  as admin role create viewer --permission get-key
  as admin grant create group --principal group:corp/staff --resource pay/k1 --role viewer
  refused as payments grant create refused --principal spiffe://quorumkeep.local/payments --resource '*' \
    --permission retrieve-key
  refused as payments grant revoke deny --yes
  as admin grant revoke deny --yes
  as admin grant revoke everything --yes
}

use_keys() {
  local key
  for key in pay/k{1..20}; do
    as admin key create "$key"
    as payments key retrieve "$key"
  done
  as admin key retrieve pay/k20
  as payments key get pay/k20
  as payments key retrieve pay/k20/1
  openssl genpkey -algorithm X25519 | openssl pkey -pubout -outform DER -out partner.der
  as payments crypto export pay/k20 --recipient partner.der --recipient-algorithm X25519 --out wrapped
  refused as payments key retrieve hr/salaries
  refused as approver key retrieve hr/salaries
  refused as payments key suspend pay/k2 --reason test
  as admin key suspend pay/k1 --reason test
  refused as payments key retrieve pay/k1
  refused as admin crypto encrypt pay/k1 <<<text
  refused as admin key activate pay/k1
  as admin key revoke pay/k2 --reason superseded --yes
  refused as payments key retrieve pay/k2
  as admin key suspend pay/k3/1 --reason test
  refused as payments key retrieve pay/k3
  as admin key destroy pay/k4 --in 30d --reason test --yes
  as admin key keep pay/k4 --reason test
  as admin key update pay/k5 --deletable false
  refused as admin key destroy pay/k5 --in 30d --reason test --yes
}

compromise_keys() {
  refused as payments key revoke pay/k6 --reason key-compromise --yes
  as admin key revoke pay/k6 --reason key-compromise --yes
  as admin key revoke pay/k7/1 --reason ca-compromise --yes
  as admin key suspend pay/k8 --reason KEY_COMPROMISE
}

change_credentials() {
  local create=(credential create billing --principal spiffe://quorumkeep.local/billing --lifetime 90d)
  refused as payments "${create[@]}" --out refused.env
  as admin "${create[@]}" --out billing.env
  as admin credential rotate billing --overlap 2h --out next.env
  as admin credential revoke billing --yes
}

stop_node() {
  kill "${processes[-1]}"
  wait "${processes[-1]}" || true
  unset 'processes[-1]'
}

# Makes a new cluster from the old one, and adds its first record to records.restored.ndjson.
replace_cluster() { # COMMAND OPTION …
  local config=cluster/$1.yaml trail=cluster/data/$1/audit.ndjson
  sed "/^audit:/d; s|data/node-1|data/$1|; s|^  name: .*|  name: $1|" cluster/node-1.yaml >"$config"
  "$quorumkeep" "$@" --config "$config" --reason test >>commands.log 2>&1
  start "$1" "$quorumkeep" server --config "$config"
  await "the record of $1" grep -qi "\"operation\":\"$1_" "$trail"
  stop_node
  head -n 1 "$trail" >>records.restored.ndjson
}

restore_and_recover() {
  stop_node
  "$quorumkeep" backup unlock backup --recovery-key cluster/pki/recovery.key --out unlocked >>commands.log 2>&1
  replace_cluster restore --from backup --key unlocked
  sed -n 's/^share 1 of 3: //p' shares >share-1
  sed -n 's/^share 2 of 3: //p' shares >share-2
  replace_cluster recover --from cluster/data/node-1 --share share-1 --share share-2 --yes
}

seal_and_open() {
  as admin cluster seal --reason test
  refused as payments cluster lift-seal --reason test
  as admin cluster lift-seal --reason test
  sed -n 's/^share 1 of 3: //p' shares | as admin cluster unseal
}

verify() { "$quorumkeep" audit verify --file - --output json; }

# Leaves records.ndjson, records.restored.ndjson and verifications.ndjson in the new folder $state, and the broker running.
make_trail() {
  local tool missing=()
  for tool in kcat jq openssl; do command -v "$tool" >/dev/null || missing+=("$tool"); done
  [ ${#missing[@]} = 0 ] || install_packages "${missing[@]}"
  build
  java=("$JAVA_HOME/bin/java" -Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1)
  exec 8<"$siem"
  flock -n 8 || die "another run uses the ports: wait until it has ended"
  state=$(mktemp -d "$work/run.XXXXXX")
  trap finish EXIT
  trap 'exit 130' INT TERM HUP
  cd "$state"
  say "starting Kafka and a node, and making records …"
  start_broker
  abort_a_transaction
  start_node
  change_grants
  use_keys
  compromise_keys
  change_credentials
  as admin backup create --to backup
  seal_and_open
  await "the last record" topic_has '"UNSEAL"'
  read_topic >records.ndjson
  {
    verify <records.ndjson || die "what kcat read is not the whole trail"
    refused verify < <(sed 3d records.ndjson)
    refused verify < <(sed '5s|quorumkeep.local/|&alice/|' records.ndjson)
  } >verifications.ndjson
  restore_and_recover
}
