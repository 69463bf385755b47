{{- /*
The StatefulSet controller ignores the PodDisruptionBudget, and replaces a pod even while one with a lower ordinal is
down. With these policies, the API server refuses such a deletion until the other pods are ready.
*/}}
{{- $name := include "quorumkeep.name" . }}
{{- $guard := include "quorumkeep.quorumGuard" . }}
{{- $override := "To go on anyway, set quorumGuard=none. See docs/operations/kubernetes.md#quorum-guard" }}
{{- $tooMany := printf "removing half or more of the pods at once would end the quorum: scale down in steps. %s" $override }}
{{- $old := include "quorumkeep.installedMembers" . | fromJson }}
{{- $replicas := int .Values.replicas }}

{{- /* Helm applies the policies after the StatefulSet, so they do not cover the upgrade that adds them. */}}
{{- if and $old $replicas (ne $guard "none") }}
{{- if le (mul 2 $replicas) (int $old.replicas) }}{{ fail $tooMany }}{{ end }}
{{- if not (or (eq $guard "manual") (and (eq $guard "admission") (eq $old.guard "admission"))) }}
{{- range $i := until (min $replicas $old.replicas | int) }}
{{- $pod := printf "%s-%d" $name $i }}
{{- $isReady := false }}
{{- range lookup "v1" "Pod" $.Release.Namespace $pod | dig "status" "conditions" list }}
{{- $isReady = or $isReady (and (eq .type "Ready") (eq .status "True")) }}
{{- end }}
{{- if and $old.ready (not $isReady) }}
{{- fail (printf "%s is not ready, so restarting another pod could end the quorum. To repair it with new values, set quorumGuard=manual, and then delete it" $pod) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- if and $replicas (eq $guard "admission") }}
{{- $prefix := list .Release.Namespace $name | compact | join "." }}
{{- $metadata := include "quorumkeep.metadata" (dict "chart" $ "annotations" (dict "argocd.argoproj.io/sync-wave" "-1")) }}
{{- $members := dict "matchLabels" (include "quorumkeep.selector" . | fromYaml | merge (dict "app.kubernetes.io/component" "member")) | toJson }}
{{- $namespace := dict "matchLabels" (dict "kubernetes.io/metadata.name" .Release.Namespace) | toJson }}
{{- /* One policy reads each pod, and so notices a failure first. The other also notices a pod that is being recreated. */}}
{{- range $kind, $version := dict "Pod" "v1" "StatefulSet" "apps/v1" }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $prefix }}.{{ lower $kind }}
  {{- $metadata }}
spec:
  paramKind: {apiVersion: {{ $version }}, kind: {{ $kind }}}
  matchConstraints:
    namespaceSelector: {{ $namespace }}
    objectSelector: {{ $members }}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]
  matchConditions:
    # The controller's user name depends on the distribution. It sends no options, whereas kubectl, the kubelet
    # and the garbage collector do.
    - name: by-the-controller
      expression: >-
        request.userInfo.username == 'system:serviceaccount:kube-system:statefulset-controller' ||
        !(has(request.options.propagationPolicy) || has(request.options.preconditions))
    - name: of-a-ready-pod
      expression: {{ include "quorumkeep.isReady" "oldObject" | quote }}
  {{- if eq $kind "StatefulSet" }}
    # An API server may stop updating its copies of this kind once the last policy that reads them was deleted.
    - name: current
      expression: >-
        oldObject.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == params.metadata.uid) && params.spec.replicas > 0 &&
        params.metadata.?annotations[?'quorumkeep.io/quorum-guard'].orValue('') == 'admission'
  validations:
    - expression: "[params.spec.replicas, params.status.replicas].all(count, params.status.?readyReplicas.orValue(0) >= count)"
      message: "another pod is not ready, so the quorum may need this pod. {{ $override }}"
  {{- else }}
  validations:
    - expression: {{ include "quorumkeep.isReady" "params" | quote }}
      messageExpression: >-
        params.metadata.name + ' is not ready, so the quorum may need this pod. {{ $override }}'
  {{- end }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $prefix }}.{{ lower $kind }}
  {{- $metadata }}
spec:
  policyName: {{ $prefix }}.{{ lower $kind }}
  validationActions: [Deny]
  paramRef: {namespace: {{ $.Release.Namespace | quote }}, selector: {{ $members }}, parameterNotFoundAction: Allow}
---
{{- end }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $prefix }}.scale
  {{- $metadata }}
spec:
  matchConstraints:
    namespaceSelector: {{ $namespace }}
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale], resourceNames: [{{ $name }}]}
  matchConditions:
    - name: scales-down
      expression: object.spec.?replicas.orValue(0) > 0 && object.spec.replicas < oldObject.spec.?replicas.orValue(0)
    - name: guarded
      expression: object.metadata.?annotations[?'quorumkeep.io/quorum-guard'].orValue('') != 'none'
  validations:
    # The status also counts the pods of the previous step that are still leaving.
    - expression: 2 * object.spec.replicas > oldObject.spec.replicas && 2 * object.spec.replicas > oldObject.status.replicas
      message: {{ quote $tooMany }}
    - expression: "!has(object.spec.template) || object.spec.template == oldObject.spec.template"
      message: "restarting pods while others leave could end the quorum: change replicas in a step of its own. {{ $override }}"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $prefix }}.scale
  {{- $metadata }}
spec:
  policyName: {{ $prefix }}.scale
  validationActions: [Deny]
{{- end }}
