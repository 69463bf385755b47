# The scenario "scale". deploy/bin/control-plane sources this file after scenarios.sh, and runs it in a scratch directory.
# shellcheck shell=bash disable=SC2154

scale() {
  prepare -f "$scenarios/scale.yaml"
  step install_chart
  step await_pods
  touch acknowledged hits
  start create_keys
  local client=$!
  start delete_pods_at_changes
  step await_more_keys

  for replicas in 5 3; do
    say "== The StatefulSet gets $replicas replicas. Each change of the voters costs pods."
    step kubectl scale statefulset/quorumkeep --replicas "$replicas"
    step eventually has_hits "$replicas"
    step await_members "$replicas"
    step eventually has_voters "$replicas"
    step await_more_keys
  done
  cat hits >&2

  say "== Each pod has every key whose creation was acknowledged."
  kill "$client"
  for pod in 0 1 2; do step has_every_key "$pod"; done
  step eventually has_equal_replicas
  step call quorumkeep-admin audit verify
}

api() { # ORDINAL PATH CURL-FLAG …
  local identity=secrets/quorumkeep-admin
  curl -fsS --max-time 20 --cacert "$identity/ca.crt" --cert "$identity/tls.crt" --key "$identity/tls.key" \
    -H 'Content-Type: application/json' "https://quorumkeep-$1.quorumkeep-nodes.keys.svc:7446/v1/$2" "${@:3}"
}

# Calls fail while the cluster has no quorum, which two deleted pods can cause.
create_keys() {
  local key
  for key in $(seq 10000); do
    if api $((key % 3)) namespaces/load/keys -o /dev/null -d "{\"keyId\": \"key-$key\", \"algorithm\": \"KEY_ALGORITHM_AES_256\"}"; then
      echo "key-$key" >>acknowledged
    fi
    sleep 0.2
  done
}

await_more_keys() { eventually has_keys $(($(wc -l <acknowledged) + 20)); }

has_keys() { [ "$(wc -l <acknowledged)" -ge "$1" ]; }

has_every_key() { # ORDINAL
  local keys
  keys=$(paste -sd , acknowledged)
  # The braces make curl ask for one after the other.
  [ "$(api "$1" "namespaces/load/keys/{$keys}" | grep -o '"name": *"namespaces/load/keys/key-[0-9]*"' | sort -u | wc -l)" \
    -ge "$(tr , '\n' <<<"$keys" | wc -l)" ] || die "quorumkeep-$1 lacks an acknowledged key"
  say "quorumkeep-$1 has all $(wc -l <acknowledged) keys"
}

# The leader logs a change of the members just before it appends the entry. A repeated attempt is left alone.
delete_pods_at_changes() {
  local line leader before after logs=(pods-*)
  local -A seen=()
  local file='^==> .*/(quorumkeep-[0-9])\.log <==$' change='changing cluster membership from \[([^]]*)\] to \[([^]]*)\]'
  touch "${logs[0]}"/quorumkeep-{3,4}.log
  while IFS= read -r line; do
    if [[ $line =~ $file ]]; then
      leader=${BASH_REMATCH[1]}
    elif [[ $line =~ $change ]]; then
      before=${BASH_REMATCH[1]} after=${BASH_REMATCH[2]}
      for pod in quorumkeep-{0..4}; do
        if votes "$pod" "$after" && ! votes "$pod" "$before" && [ -z "${seen[+$pod]:-}" ]; then
          seen[+$pod]=1
          stop_and_delete "promotion of $pod" "$leader" "$pod"
        elif votes "$pod" "$before" && ! votes "$pod" "$after" && [ -z "${seen[-$pod]:-}" ]; then
          seen[-$pod]=1
          stop_and_delete "removal of $pod" "$leader"
        fi
      done
    fi
  done < <(tail --pid $$ -n 0 -f "${logs[0]}"/quorumkeep-{0..4}.log)
}

votes() { [[ ", $2," = *", $1,"* ]]; } # POD MEMBERS

# A deletion takes seconds to reach a pod, and the change would be over by then. So the pods stop at once,
# as if their machine had failed, and get no time to shut down.
stop_and_delete() { # MOMENT POD …
  local pod
  for pod in "${@:2}"; do
    ip netns pids "qk-pod-${pod##*-}" | xargs -r kill -STOP
  done
  kubectl delete pod --now --wait=false --ignore-not-found "${@:2}"
  echo "deleted ${*:2} at the $1" >>hits
}

has_hits() { # REPLICAS
  [ "$(grep -c "$([ "$1" = 5 ] && echo promotion || echo removal)" hits)" = 2 ]
}

has_voters() { # COUNT
  local pod
  for ((pod = 0; pod < $1; pod++)); do
    curl -fsS --max-time 5 "http://quorumkeep-$pod.pods.test:7445/readyz" || return
  done
  [ "$(call quorumkeep-admin cluster status --output json | grep -o '"voter": *true' | wc -l)" = "$1" ]
}

# A node shows its digest only on loopback.
has_equal_replicas() {
  local pod
  for pod in 0 1 2; do
    ip netns exec "qk-pod-$pod" curl -fsS http://127.0.0.1:7445/digest || return
  done >digests
  [ "$(wc -l <digests) $(sort -u digests | wc -l)" = "3 1" ]
}
