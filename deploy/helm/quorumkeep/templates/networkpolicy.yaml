{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "quorumkeep.name" . }}
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  podSelector:
    matchLabels: {{- include "quorumkeep.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: client}{{ if (.Values.http).enabled }}, {port: https}{{ end }}{{ if (.Values.kmip).enabled }}, {port: kmip}{{ end }}]
      {{- with .Values.networkPolicy.clients }}
      from:
        {{- toYaml . | nindent 8 }}
        # The pods of this chart: its test, its Jobs and its backups.
        - podSelector: {matchLabels: {app.kubernetes.io/instance: {{ $.Release.Name | quote }}}}
      {{- end }}
    - ports: [{port: peer}]
      from:
        - podSelector:
            matchLabels: {{- include "quorumkeep.selector" . | nindent 14 }}
        {{- if (.Values.restore).from }}
        # The restore Job checks that no member is running.
        - podSelector:
            matchLabels: {{- include "quorumkeep.jobSelector" (dict "chart" $ "name" "restore") | nindent 14 }}
        {{- end }}
        {{- with .Values.networkPolicy.peers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    {{- with .Values.networkPolicy.monitoring }}
    - ports: [{port: operations}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
{{- end }}
