{{- $name := include "quorumkeep.name" . }}
# Gives each pod its own DNS name.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  clusterIP: None
  # Nodes must find each other before they are ready, or none ever would be.
  publishNotReadyAddresses: true
  selector: {{- include "quorumkeep.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 7443, targetPort: client}
    - {name: peer, port: 7444, targetPort: peer}
    {{- if (.Values.http).enabled }}
    - {name: https, port: 7446, targetPort: https}
    {{- end }}
    {{- if (.Values.kmip).enabled }}
    - {name: kmip, port: 5696, targetPort: kmip}
    {{- end }}
---
# For gRPC clients, which balance by themselves: resolves to all ready nodes.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-clients
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  clusterIP: None
  selector: {{- include "quorumkeep.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 7443, targetPort: client}
---
# For other clients: routes to any ready node.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "quorumkeep.metadata" (dict "chart" $ "labels" .Values.service.labels "annotations" .Values.service.annotations) }}
spec:
  {{- omit .Values.service "labels" "annotations" | include "quorumkeep.nonEmpty" | nindent 2 }}
  selector: {{- include "quorumkeep.selector" . | nindent 4 }}
  ports:
    - {name: client, port: 7443, targetPort: client}
    {{- if (.Values.http).enabled }}
    - {name: https, port: 7446, targetPort: https}
    {{- end }}
    {{- if (.Values.kmip).enabled }}
    - {name: kmip, port: 5696, targetPort: kmip}
    {{- end }}
{{- with (.Values.external).service }}
{{- if .type }}
{{- $service := . }}
{{- range $series := include "quorumkeep.series" $ | fromJsonArray }}
{{- range $i := until (int $series.most) }}
{{- $pod := printf "%s-%d" $series.name $i }}
---
# Reaches one pod from outside the Kubernetes cluster.
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}
  {{- include "quorumkeep.metadata" (dict "chart" $ "annotations" ($service.annotations | default dict | toJson | replace "{pod}" $pod | fromJson)) }}
spec:
  {{- omit $service "annotations" | include "quorumkeep.nonEmpty" | nindent 2 }}
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: {{ $pod }}}
  ports:
    - {name: client, port: 7443, targetPort: client}
    - {name: peer, port: 7444, targetPort: peer}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
