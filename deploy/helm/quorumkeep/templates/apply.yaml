{{- with .Values.apply }}
{{- if and (or .files .configMap) $.Values.replicas }}
{{- $name := include "quorumkeep.name" $ }}
{{- $mounts := list (dict "name" "manifests" "mountPath" "/manifests" "readOnly" true) }}
{{- $job := dict "chart" $ "name" "apply" "pod" . "secret" (.identitySecret | default (print $name "-admin")) "mounts" $mounts }}
{{- with .files }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-apply
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
data:
  {{- range $file, $content := . }}
  {{ $file }}.yaml: {{ ternary $content (toYaml $content) (kindIs "string" $content) | quote }}
  {{- end }}
{{- end }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-apply
  {{- include "quorumkeep.metadata" (dict "chart" $ "annotations" (dict "helm.sh/hook" "post-install,post-upgrade" "helm.sh/hook-delete-policy" "before-hook-creation")) }}
spec:
  # Retry while the nodes start, but not after errors in the files.
  backoffLimit: 8
  podFailurePolicy:
    rules: [{action: FailJob, onExitCodes: {containerName: apply, operator: In, values: [1]}}]
  template:
    metadata:
      {{- include "quorumkeep.podMetadata" $job | nindent 6 }}
    spec:
      restartPolicy: Never
      {{- include "quorumkeep.podSpec" $job | nindent 6 }}
      containers:
        - name: apply
          command: [java, "@/app/client", apply, -f, /manifests, --allow-pending]
          args:
            - --reason=Helm release {{ $.Release.Name }}
            {{- if .prune }}
            - --prune
            {{- end }}
            {{- with .maxPrune }}
            - --max-prune={{ int . }}
            {{- end }}
            {{- if .adopt }}
            - --adopt
            {{- end }}
            {{- range .revive }}
            - {{ print "--revive=" . | quote }}
            {{- end }}
          {{- include "quorumkeep.step" $job | nindent 10 }}
      volumes:
        {{- include "quorumkeep.stepVolumes" $job | nindent 8 }}
        - name: manifests
          configMap: {name: {{ .configMap | default (print $name "-apply") | quote }}}
{{- end }}
{{- end }}
