{{- if .Values.certificates.issue }}
{{- $name := include "quorumkeep.name" . }}
{{- $domain := include "quorumkeep.domain" . }}
{{- $clusterDomain := .Values.clusterDomain | default "cluster.local" }}
{{- $external := (.Values.external).domain }}
{{- $own := dict "kind" "Issuer" "group" "cert-manager.io" }}
{{- $client := .Values.certificates.clientIssuer | default (merge (dict "name" (printf "%s-client" $name)) $own) }}
{{- $peer := .Values.certificates.peerIssuer | default (merge (dict "name" (printf "%s-peer" $name)) $own) }}
# The server certificate.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-client
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  secretName: {{ $name }}-client
  {{- include "quorumkeep.certificate" . }}
  issuerRef: {{ toJson $client }}
  usages: [digital signature, server auth]
  dnsNames:
    {{- range list $name (print $name "-clients") }}
    - {{ . }}
    - {{ . }}.{{ $.Release.Namespace }}
    - {{ . }}.{{ $.Release.Namespace }}.svc
    - {{ . }}.{{ $.Release.Namespace }}.svc.{{ $clusterDomain }}
    {{- end }}
    - "*.{{ $domain }}"
    - "*.{{ $domain }}.{{ $clusterDomain }}"
    # For "kubectl port-forward".
    - localhost
    {{- range include "quorumkeep.externalNames" . | fromJsonArray }}
    - {{ . | quote }}
    {{- end }}
{{- if .Values.certificates.admin }}
---
# The first administrator. Whoever reads this secret can do everything: see docs/operations/kubernetes.md.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-admin
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  secretName: {{ $name }}-admin
  {{- include "quorumkeep.certificate" . }}
  issuerRef: {{ toJson $client }}
  usages: [digital signature, client auth]
  uris: [{{ include "quorumkeep.admin" . | quote }}]
{{- end }}
{{- if or .Values.backup.schedule (.Values.backup.follow).target }}
---
# The backup job and the backup follower, which have no other permission.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-backup
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  secretName: {{ $name }}-backup
  {{- include "quorumkeep.certificate" . }}
  issuerRef: {{ toJson $client }}
  usages: [digital signature, client auth]
  uris: ["spiffe://{{ .Values.cluster.trustDomain }}/backup"]
{{- end }}
{{- range $cluster := (.Values.kubernetesKms).clusters }}
---
# The KMS provider of another Kubernetes cluster.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-kms-{{ $cluster }}
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  secretName: {{ $name }}-kms-{{ $cluster }}
  {{- include "quorumkeep.certificate" $ }}
  issuerRef: {{ toJson $client }}
  usages: [digital signature, client auth]
  uris: ["spiffe://{{ $.Values.cluster.trustDomain }}/kubernetes-{{ $cluster }}"]
{{- end }}
{{- range $series := include "quorumkeep.series" . | fromJsonArray }}
{{- range $i := until (ternary 0 (int $.Values.certificates.nodes) (and (eq $series.component "listener") (eq (int $series.replicas) 0))) }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $series.name }}-peer-{{ $i }}
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  secretName: {{ $series.name }}-peer-{{ $i }}
  {{- include "quorumkeep.certificate" $ }}
  issuerRef: {{ toJson $peer }}
  usages: [digital signature, server auth, client auth]
  uris: ["spiffe://{{ $.Values.cluster.trustDomain }}/node/{{ $series.name }}-{{ $i }}"]
  dnsNames: ["{{ $series.name }}-{{ $i }}.{{ $domain }}"{{ with $external }}, "{{ $series.name }}-{{ $i }}.{{ . }}"{{ end }}]
{{- end }}
{{- end }}
{{- end }}
