{{/* What all pods share. "pod" is the section of the values that configures one kind of pod, such as .Values.backup. */}}

{{/* Takes {chart, name}. */}}
{{- define "quorumkeep.jobSelector" -}}
app.kubernetes.io/name: {{ include "quorumkeep.app" .chart }}-{{ .name }}
app.kubernetes.io/instance: {{ .chart.Release.Name | quote }}
{{- end -}}

{{/* Takes {chart, pod, annotations}, and either the selector's labels or a job's name. */}}
{{- define "quorumkeep.podMetadata" -}}
{{- $values := .chart.Values -}}
{{- $selector := or .labels (include "quorumkeep.jobSelector" . | fromYaml) -}}
{{- $labels := merge (dict) $selector ((.pod).podLabels | default dict) ($values.commonLabels | default dict) -}}
{{- $annotations := merge (dict) ((.pod).podAnnotations | default dict) (.annotations | default dict) ($values.commonAnnotations | default dict) -}}
{{- include "quorumkeep.nonEmpty" (dict "labels" $labels "annotations" $annotations) -}}
{{- end -}}

{{/*
Security and placement. Takes {chart, pod}.
OnRootMismatch changes the group only on a new volume. Later, files that only their owner may read must stay so.
*/}}
{{- define "quorumkeep.podSpec" -}}
{{- $values := .chart.Values -}}
{{- $pod := .pod | default dict -}}
{{- $context := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if ne (toString $values.fixedUser) "false" -}}
{{- $context = merge $context (dict "runAsUser" 65532 "runAsGroup" 65532 "fsGroup" 65532) -}}
{{- end -}}
{{- range $key, $value := $values.podSecurityContext }}{{ $_ := set $context $key $value }}{{ end -}}
{{- $secrets := list -}}
{{- range concat ($values.image.pullSecrets | default list) (($values.global).imagePullSecrets | default list) -}}
{{- $secrets = append $secrets (ternary . (dict "name" .) (kindIs "map" .)) -}}
{{- end -}}
{{- $spec := dict "securityContext" $context "imagePullSecrets" (uniq $secrets) "affinity" $pod.affinity -}}
{{- range list "nodeSelector" "tolerations" "priorityClassName" -}}
{{- $_ := set $spec . (get $pod . | default (get $values .)) -}}
{{- end -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{ include "quorumkeep.nonEmpty" $spec }}
{{- end -}}

{{/* The image, and what a container needs for the "restricted" level of pod security. */}}
{{- define "quorumkeep.container" -}}
{{- $context := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- range $key, $value := .Values.securityContext }}{{ $_ := set $context $key $value }}{{ end -}}
image: {{ include "quorumkeep.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
securityContext: {{- toYaml $context | nindent 2 }}
{{- end -}}

{{/*
What a container needs to run one command of the client. The pod has the certificate in its volume "identity".
Takes {chart, pod, env, mounts}; env and mounts are for this container alone.
*/}}
{{- define "quorumkeep.step" -}}
{{- $name := include "quorumkeep.name" .chart -}}
{{ include "quorumkeep.container" .chart }}
{{- with (.pod).resources }}
resources: {{- toYaml . | nindent 2 }}
{{- else }}
resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 256Mi}}
{{- end }}
env:
  - {name: QUORUMKEEP_NODES, value: "{{ $name }}.{{ .chart.Release.Namespace }}.svc:7443"}
  - {name: QUORUMKEEP_CA, value: /identity/ca.crt}
  - {name: QUORUMKEEP_CERT, value: /identity/tls.crt}
  - {name: QUORUMKEEP_KEY, value: /identity/tls.key}
  - {name: QUORUMKEEP_TIMEOUT, value: 30s}
  {{- with .env }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
volumeMounts:
  - {name: identity, mountPath: /identity, readOnly: true}
  - {name: tmp, mountPath: /tmp}
  {{- with concat (.mounts | default list) ((.pod).extraVolumeMounts | default list) }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The volumes for "quorumkeep.step". Takes {pod, secret}. */}}
{{- define "quorumkeep.stepVolumes" -}}
- name: tmp
  emptyDir: {medium: Memory, sizeLimit: 64Mi}
- name: identity
  secret: {secretName: {{ .secret | quote }}, defaultMode: 0440}
{{- with (.pod).extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* Azure gives a pod the identity of its service account only if the pod has this label. */}}
{{- define "quorumkeep.withStoreIdentity" -}}
{{- $pod := deepCopy .pod -}}
{{- if hasKey ((.chart.Values.backup.serviceAccount).annotations | default dict) "azure.workload.identity/client-id" -}}
{{- $_ := set $pod "podLabels" (merge ($pod.podLabels | default dict) (dict "azure.workload.identity/use" "true")) -}}
{{- end -}}
{{- toJson $pod -}}
{{- end -}}
