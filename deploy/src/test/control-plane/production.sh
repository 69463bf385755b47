# The scenario "production": runs the commands for Kubernetes in docs/operations/production.md, with the release's
# image, charts and command line. deploy/bin/control-plane sources this file, and runs it in a scratch directory.
# shellcheck shell=bash disable=SC2016,SC2034,SC2154

most_commands=12

production() {
  local command commands
  mapfile -t commands < <(sed -n '/^## On Kubernetes/,/^## The check/p' "$root/docs/operations/production.md" |
    sed -n '/^```sh/,/^```/{/^```/!p}' | sed ':join; /\\$/{N; s/\\\n *//; b join}; s/  *# .*//')
  [ ${#commands[@]} -le $most_commands ] || die "the page has ${#commands[@]} commands"
  unpack_release
  start_surroundings
  for command in "${commands[@]}"; do
    say "[$SECONDS s] \$ $command"
    case $command in
      *" logs witness-0") fill_in_values ;;
      *" port-forward "*) forward_port ;;
      # The page tells people to wait before these.
      "quorumkeep "@(audit keys|backup drill|cluster check)*) eventually eval "$command" && cat attempt.log ;;
      *) eval "$command" ;;
    esac
  done
  grep -q "no open gaps, 0 accepted" attempt.log || die "the check is not clean"

  say "== A person logs in with a token of the provider."
  step call_with_token
  grep -F spiffe://example.org/people/kim whoami.json || die "the token names another principal"

  say "== The witness is taken away."
  step kubectl scale statefulset/witness --replicas 0
  step kubectl wait --for=delete pod/witness-0 --timeout 60s
  step quorumkeep key create pay/card
  step eventually has_gap witnesses
}

unpack_release() {
  cp "$release"/*.tgz .
  mkdir cli
  tar -xf "$release"/quorumkeep-cli-*.tar.gz --strip-components 1 -C cli
  tar -xf quorumkeep-[0-9]*.tgz --strip-components 1 quorumkeep/values-production.yaml
  image=$(echo "$release"/quorumkeep-image-*-"$(dpkg --print-architecture)".tar)
  # shellcheck disable=SC2317,SC2329
  quorumkeep() { "$state/cli/bin/quorumkeep" "$@"; }
}

# What the page expects to exist. One certificate serves all of them.
start_surroundings() {
  local zone
  for zone in a b c; do
    echo "{apiVersion: v1, kind: Node, metadata: {name: $zone, labels: {topology.kubernetes.io/zone: zone-$zone}}}" |
      kubectl create -f -
  done
  kubectl create -f "$scenarios/prometheus-operator.yaml"
  kubectl config set-context elsewhere --cluster here --user admin --namespace keys
  kubectl create secret tls witness-tls --cert api.crt --key api.key
  kubectl create configmap company-ca --from-file ca.crt=api.crt
  {
    helm template witness quorumkeep-witness-*.tgz --set image.repository=any,tlsSecret=any
    helm template quorumkeep quorumkeep-[0-9]*.tgz -n keys -f values-production.yaml \
      --set-file seal.unsealKey=service.pub,recoveryCertificates.main=recovery/recovery.pem
  } >chart.yaml
  step start_kubelet
  kubectl create secret generic quorumkeep-admin --from-file secrets/quorumkeep-admin
  step start_kafka
  step start_vault
  step start_s3
  step start_provider
}

# What the comments of the values file ask for. The test's Kafka has one broker, and its bucket has no cloud role.
fill_in_values() {
  eventually witness_key
  /usr/bin/python3 - "$(<attempt.log)" "${s3[@]}" <<'PYTHON'
import sys, yaml
values = yaml.safe_load(open("values-production.yaml"))
audit, ca = values["config"]["audit"], "/company-ca/ca.crt"
values["extraVolumes"] = [{"name": "company-ca", "configMap": {"name": "company-ca"}}]
values["extraVolumeMounts"] = [{"name": "company-ca", "mountPath": "/company-ca"}]
for server in values["seal"]["transit"] + values["config"]["issuers"] + audit["witnesses"]:
    server["ca"] = ca
audit["witnesses"][0]["key"] = sys.argv[1]
audit["kafka"]["createTopic"] = {"replicas": 1, "minInSyncReplicas": 1}
audit["kafka"]["properties"] |= {"ssl.truststore.type": "PEM", "ssl.truststore.location": ca}
values["backup"]["env"] = [dict(zip(("name", "value"), each.split("=", 1))) for each in sys.argv[2:]]
yaml.safe_dump(values, open("values-production.yaml", "w"))
PYTHON
}

witness_key() { grep -m 1 -o '^witness-[^ ]*' pods-*/witness-0.log; }

start_kafka() {
  local kafka=(java -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dorg.slf4j.simpleLogger.defaultLogLevel=warn
    -cp "$release-source/deploy/kafka-broker/target/lib/*")
  cat api.key api.crt >kafka.pem
  "${kafka[@]}" kafka.tools.StorageTool format --standalone -t AAAAAAAAAAAAAAAAAAAAAg -c "$scenarios/kafka.properties" \
    --add-scram "SCRAM-SHA-512=[name=quorumkeep,password=$token]"
  start "${kafka[@]}" kafka.Kafka "$scenarios/kafka.properties"
  kubectl create secret generic kafka-login --from-literal "jaas.conf=KafkaClient {
    org.apache.kafka.common.security.scram.ScramLoginModule required username=\"quorumkeep\" password=\"$token\"; };"
}

start_provider() {
  start /usr/bin/python3 "$scenarios/provider.py" api.crt api.key kim.jwt
  eventually test -s kim.jwt
}

call_with_token() {
  curl -fsS --cacert ca.crt -H "Authorization: Bearer $(<kim.jwt)" https://quorumkeep.keys.svc:7446/v1/caller >whoami.json
}

# The test's kubelet has no streaming API.
forward_port() {
  start socat TCP-LISTEN:7443,bind=127.0.0.1,fork,reuseaddr TCP:quorumkeep.keys.svc:7443
}

has_gap() { { quorumkeep cluster check || true; } | grep -E "^$1 +GAP"; }
