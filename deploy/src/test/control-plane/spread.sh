# The scenario "spread". deploy/bin/control-plane sources this file after scenarios.sh, and runs it in a scratch directory.
# shellcheck shell=bash disable=SC2154

spread() {
  local python identity=$state/secrets/quorumkeep-admin
  python=$("$root/deploy/bin/clients" where)/python/venv/bin/python
  prepare -f "$scenarios/scale.yaml"
  # Only a pod on a known host becomes an endpoint.
  echo "{apiVersion: v1, kind: Node, metadata: {name: host}}" | kubectl create -f -
  step install_chart
  step await_pods
  step call quorumkeep-admin key create pay/card
  start publish_ready_pods
  step eventually getent hosts quorumkeep-clients.keys.svc

  export QUORUMKEEP_CA=$identity/ca.crt QUORUMKEEP_CERT=$identity/tls.crt QUORUMKEEP_KEY=$identity/tls.key
  QUORUMKEEP_NODES=$(noted "Java client and CLI") start "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    --enable-native-access=ALL-UNNAMED -cp "$root/deploy/dev/target/lib/*" "$scenarios/Callers.java" "$(noted HTTP)"
  GRPC_DNS_RESOLVER=native start "$python" "$scenarios/callers.py" "$(noted "gRPC target")" "$(noted "gRPC service config")" "$(noted HTTP)"
  step eventually have_their_share 3

  say "== Two pods are added. Their warm-up takes two minutes."
  step upgrade --set replicas=5
  step await_pods
  local ready=$SECONDS
  step eventually have_their_share 5
  cat attempt.log >&2
  say "they had their share $((SECONDS - ready)) s after the rollout"
  [ $((SECONDS - ready)) -le 180 ] || die "that is too late"

  say "== They are removed."
  step upgrade --set replicas=3
  step await_members 3
  step kubectl wait --for delete pod/quorumkeep-3 pod/quorumkeep-4 --timeout 120s
  step eventually have_their_share 3
  if grep FAILED java.log python.log; then die "calls have failed"; fi
}

noted() { helm get notes quorumkeep -n keys | sed -n "s/^  $1: *//p"; }

# Does the part of the cluster's DNS. The ordinary Service has no proxy here, so it also resolves to the ready pods.
publish_ready_pods() {
  local fixed ready
  fixed=$(sed 's/ quorumkeep[.]keys[.]svc//' hosts)
  for _ in $(seq 3600); do
    ready=$(kubectl get endpointslices -l kubernetes.io/service-name=quorumkeep-clients -o \
      'jsonpath={range .items[*].endpoints[?(@.conditions.ready==true)]}{.addresses[0]} quorumkeep-clients.keys.svc quorumkeep.keys.svc{"\n"}{end}')
    # In place and of constant length, so that no reader finds it empty.
    printf '%s\n%-1000s\n' "$fixed" "$ready" 1<>hosts
    sleep 2
  done
}

# Each client calls a method of its own.
count_calls() { # PODS
  local pod
  for ((pod = 0; pod < $1; pod++)); do
    curl -fsS "http://10.77.0.1$pod:7445/metrics" |
      sed -nE "s/^quorumkeep_requests_total.code=.OK.,method=.(Encrypt|GenerateDataKey|GetKey|ListKeys).,.* /$pod \1 /p"
  done
}

# Each new pod, or each of three, gets at least half of an even share from each client. Health checks keep gRPC's from a leader of five.
have_their_share() { # PODS
  count_calls "$1" >before
  sleep 10
  count_calls "$1" | awk -v pods="$1" '
    { calls = FILENAME == "before" ? -$3 : $3; of[$1, $2] += calls; all[$2] += calls }
    END {
      for (method in all) {
        clients++
        for (pod = pods > 3 ? 3 : 0; pod < pods; pod++) {
          print method ": pod " pod " has " of[pod, method] + 0 " of " all[method]
          if (2 * pods * of[pod, method] <= all[method]) missed = 1
        }
      }
      exit missed || clients < 4
    }' before -
}
