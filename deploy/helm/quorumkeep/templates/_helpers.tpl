{{/* The name of everything that belongs to this release. Pods add a number and must stay below 53 characters. */}}
{{- define "quorumkeep.name" -}}
{{- $app := include "quorumkeep.app" . -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if contains $app .Release.Name -}}
{{- .Release.Name | trunc 40 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" (.Release.Name | trunc (sub 39 (len $app) | int) | trimSuffix "-") $app -}}
{{- end -}}
{{- end -}}

{{- define "quorumkeep.app" -}}
{{ .Values.nameOverride | default "quorumkeep" }}
{{- end -}}

{{- define "quorumkeep.serviceAccount" -}}
{{ (.Values.serviceAccount).name | default (include "quorumkeep.name" .) | quote }}
{{- end -}}

{{- define "quorumkeep.selector" -}}
app.kubernetes.io/name: {{ include "quorumkeep.app" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{/* The labels and annotations of an object. Takes {chart, labels, annotations}. */}}
{{- define "quorumkeep.metadata" -}}
{{- $chart := .chart -}}
{{- $standard := dict
  "app.kubernetes.io/version" $chart.Chart.AppVersion
  "app.kubernetes.io/managed-by" $chart.Release.Service
  "helm.sh/chart" (printf "%s-%s" $chart.Chart.Name $chart.Chart.Version) -}}
{{- $labels := merge (dict) (.labels | default dict) (include "quorumkeep.selector" $chart | fromYaml) ($chart.Values.commonLabels | default dict) $standard -}}
{{- $annotations := merge (dict) (.annotations | default dict) ($chart.Values.commonAnnotations | default dict) -}}
{{- dict "labels" $labels "annotations" $annotations | include "quorumkeep.nonEmpty" | nindent 2 -}}
{{- end -}}

{{/* A map as YAML, without its empty entries. */}}
{{- define "quorumkeep.nonEmpty" -}}
{{- $kept := dict -}}
{{- range $key, $value := . }}{{ if $value }}{{ $_ := set $kept $key $value }}{{ end }}{{ end -}}
{{- with $kept }}{{ toYaml . }}{{ end -}}
{{- end -}}

{{/*
How many pods the configuration lists as members. It grows with replicas up to firstMembers: a pod that is listed
alone would form a new cluster after losing its volume. It does not shrink, which would restart pods while others leave.
*/}}
{{- define "quorumkeep.firstMembers" -}}
{{- $before := 0 -}}
{{- if .Release.IsUpgrade -}}
{{- $old := lookup "v1" "ConfigMap" .Release.Namespace (include "quorumkeep.name" .) | default dict -}}
{{- $before = dig "metadata" "annotations" "quorumkeep.io/first-members" "0" $old | int -}}
{{- end -}}
{{- if lt (int .Values.firstMembers) $before -}}
{{- fail (printf "firstMembers was %d, and cannot be lowered; change replicas" $before) -}}
{{- end -}}
{{- min .Values.firstMembers .Values.replicas | max $before | default .Values.firstMembers -}}
{{- end -}}

{{/*
The StatefulSets: name, component, how many replicas (-1 if Kubernetes decides), how many at most, how many need a
certificate to start at all, and what each node gets.

Where Kubernetes decides, the present number stays. Without any, Kubernetes would first go down to one pod.
*/}}
{{- define "quorumkeep.series" -}}
{{- $name := include "quorumkeep.name" . -}}
{{- $replicas := int .Values.listeners.replicas -}}
{{- with .Values.listeners.autoscaling -}}
{{- if .enabled -}}
{{- if not $.Values.followReplicas -}}
{{- fail "listeners.autoscaling needs followReplicas, because new listeners must join automatically" -}}
{{- end -}}
{{- $replicas = -1 -}}
{{- if $.Release.IsUpgrade -}}
{{- with lookup "apps/v1" "StatefulSet" $.Release.Namespace (printf "%s-listener" $name) -}}
{{- $replicas = max $.Values.listeners.autoscaling.minReplicas .spec.replicas | int -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $most := max (int .Values.replicas) $replicas (ternary (int .Values.listeners.autoscaling.maxReplicas) 0 .Values.listeners.autoscaling.enabled) -}}
{{- if gt $most (int .Values.certificates.nodes) -}}
{{- fail (printf "certificates.nodes must be at least %d, the maximum number of replicas" $most) -}}
{{- end -}}
{{- list
  (dict "name" $name "component" "member" "replicas" .Values.replicas "most" .Values.replicas "first" (include "quorumkeep.firstMembers" .) "resources" .Values.resources)
  (dict "name" (printf "%s-listener" $name) "component" "listener" "replicas" $replicas "most" (ternary .Values.listeners.autoscaling.maxReplicas $replicas .Values.listeners.autoscaling.enabled) "first" 1 "resources" (.Values.listeners.resources | default .Values.resources))
  | toJson -}}
{{- end -}}

{{/* The domain of the pods: POD.DOMAIN is the host of a node. */}}
{{- define "quorumkeep.domain" -}}
{{ include "quorumkeep.name" . }}-nodes.{{ .Release.Namespace }}.svc
{{- end -}}

{{/* The domain under which nodes advertise themselves. */}}
{{- define "quorumkeep.advertisedDomain" -}}
{{ (.Values.external).domain | default (include "quorumkeep.domain" .) }}
{{- end -}}

{{/* The server certificate's names outside the Kubernetes cluster. */}}
{{- define "quorumkeep.externalNames" -}}
{{- $names := concat (.Values.certificates.dnsNames | default list) (list (.Values.route).host (.Values.route).httpHost) -}}
{{- with (.Values.external).domain }}{{ $names = append $names (printf "*.%s" .) }}{{ end -}}
{{- compact $names | uniq | toJson -}}
{{- end -}}

{{- define "quorumkeep.image" -}}
{{- $repository := required "set image.repository to the repository to pull from; deploy/bin/image builds the image" .Values.image.repository -}}
{{- with .Values.image.registry | default (.Values.global).imageRegistry -}}
{{- $registry := printf "%s/" (trimSuffix "/" .) -}}
{{- if not (hasPrefix $registry $repository) -}}
{{- $repository = print $registry (regexReplaceAll "^([^/]*[.:][^/]*|localhost)/" $repository "") -}}
{{- end -}}
{{- end -}}
{{- if .Values.image.digest -}}
{{ $repository }}@{{ .Values.image.digest }}
{{- else -}}
{{ $repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end -}}
{{- end -}}

{{- define "quorumkeep.admin" -}}
{{ .Values.admin | default (printf "spiffe://%s/admin" .Values.cluster.trustDomain) }}
{{- end -}}

{{/* How long certificates are valid, and what key they have. */}}
{{- define "quorumkeep.certificate" }}
  duration: {{ .Values.certificates.duration }}
  renewBefore: {{ .Values.certificates.renewBefore }}
  privateKey: {algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always}
{{- end }}

{{/* What Helm finds of the voters' StatefulSet. Empty at an installation, and under Argo CD. */}}
{{- define "quorumkeep.installedMembers" -}}
{{- $found := dict -}}
{{- if .Release.IsUpgrade -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "quorumkeep.name" .) -}}
{{- $found = dict "replicas" .spec.replicas "ready" (dig "status" "readyReplicas" 0 .) "guard" (dig "metadata" "annotations" "quorumkeep.io/quorum-guard" "helm" .) -}}
{{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}

{{/* Whoever upgrades a release that has no admission policies may lack the right to create them. */}}
{{- define "quorumkeep.quorumGuard" -}}
{{- $before := (include "quorumkeep.installedMembers" . | fromJson).guard | default "admission" -}}
{{- .Values.quorumGuard | default (ternary "admission" "helm" (eq $before "admission")) -}}
{{- end -}}

{{/* A CEL expression. Takes the variable that holds a pod. */}}
{{- define "quorumkeep.isReady" -}}
!has({{ . }}.metadata.deletionTimestamp) && {{ . }}.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
{{- end -}}
