# The scenario "rollout". deploy/bin/control-plane sources this file after scenarios.sh, and runs it in a scratch directory.
# It has no kubelet, and reports the state of the pods itself.
# shellcheck shell=bash disable=SC2154

rollout() {
  # shellcheck disable=SC2034 # "eventually" checks that it runs.
  kubelet=$$
  values=(-n keys -f "$scenarios/scale.yaml" --set certificates.issue=false)

  say "== Without the policies, Helm refuses to begin."
  step helm install quorumkeep "$chart" "${values[@]}" --set quorumGuard=helm --hide-notes
  step report True 1 2
  step eventually has_ready 2
  step refused "quorumkeep-0 is not ready" upgrade --set logLevel=DEBUG
  step refused "quorumkeep-0 is not ready" upgrade --set logLevel=DEBUG,quorumGuard=admission
  step upgrade --set logLevel=WARN,quorumGuard=manual
  step kubectl delete pod quorumkeep-0
  step eventually has_level 0 WARN
  step has_level 2 INFO
  step upgrade --set logLevel=INFO
  step kubectl delete pod quorumkeep-0
  step report True 0
  step refused "half or more" upgrade --set replicas=1
  step upgrade --set quorumGuard=admission
  step eventually scaling_is_guarded

  say "== A pod fails during a rollout. The rollout waits until that pod is repaired."
  step upgrade --set logLevel=DEBUG
  step eventually has_level 2 DEBUG
  step report False 0
  step report True 2
  step eventually waits_to_delete 1
  for _ in $(seq 20); do
    eventually kubectl delete pod quorumkeep-0
    eventually has_level 0 DEBUG
  done
  step has_level 1 INFO
  step report True 0
  step eventually has_level 1 DEBUG
  step report True 1

  say "== The guard can be turned off."
  step upgrade --set replicas=1,quorumGuard=none
  step kubectl wait --for delete pod/quorumkeep-1 pod/quorumkeep-2 --timeout 120s
  step helm uninstall quorumkeep -n keys
  step kubectl wait --for delete pod/quorumkeep-0 --timeout 120s

  say "== The chart is applied as Argo CD does it."
  step synchronize --set replicas=5
  step report True 0 2 3 4
  step eventually scaling_is_guarded
  step refused "half or more" synchronize --set replicas=2
  step refused "in a step of its own" synchronize --set replicas=3,logLevel=WARN
  step synchronize --set replicas=3
  step eventually waits_to_delete 4
  step has_ready 4
  step report True 1
  step kubectl wait --for delete pod/quorumkeep-3 pod/quorumkeep-4 --timeout 120s

  say "== The namespace can be deleted while a pod is down."
  step report False 0
  step kubectl delete namespace keys --timeout 120s
}

synchronize() { helm template quorumkeep "$chart" --no-hooks "${values[@]}" "$@" | kubectl apply -f - >/dev/null; }

report() { # READY ORDINAL …
  local pod condition="{type: Ready, status: '$1', lastTransitionTime: '2020-01-01T00:00:00Z'}"
  for pod in "${@:2}"; do
    eventually kubectl patch pod "quorumkeep-$pod" --subresource status -p "status: {phase: Running, conditions: [$condition]}"
  done
}

has_ready() { [ "$(kubectl get statefulset quorumkeep -o 'jsonpath={.status.readyReplicas}')" = "$1" ]; }

has_level() { # ORDINAL LEVEL
  [ "$(kubectl get pod "quorumkeep-$1" -o 'jsonpath={..env[?(@.name=="QUORUMKEEP_LOG_LEVEL")].value}')" = "$2" ]
}

waits_to_delete() { [[ $(kubectl describe statefulset quorumkeep) = *"delete Pod quorumkeep-$1 in StatefulSet quorumkeep failed"*"is not ready"* ]]; }

scaling_is_guarded() { [[ $(kubectl scale statefulset/quorumkeep --replicas 1 --dry-run=server 2>&1) = *"half or more"* ]]; }
