{{- if (.Values.backup.follow).target }}
{{- $name := include "quorumkeep.name" . }}
{{- with .Values.backup.follow }}
{{- $pod := include "quorumkeep.withStoreIdentity" (dict "chart" $ "pod" .) | fromJson }}
{{- $job := dict "chart" $ "name" "backup-follow" "pod" $pod "secret" (print $name "-backup") "env" $.Values.backup.env }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-backup-follow
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  # Followers can share an archive, so a rolling update is safe.
  replicas: {{ .replicas | default 1 }}
  selector:
    matchLabels:
      {{- include "quorumkeep.jobSelector" $job | nindent 6 }}
  template:
    metadata:
      {{- include "quorumkeep.podMetadata" $job | nindent 6 }}
    spec:
      serviceAccountName: {{ $name }}-backup
      {{- include "quorumkeep.podSpec" $job | nindent 6 }}
      containers:
        - name: follow
          command: [java, "@/app/client", backup, follow, --to, {{ .target | quote }}]
          args:
            - --name={{ .name | default "main" }}
            - --base-every={{ .baseEvery | default "1d" }}
            - --keep={{ .keep | default 3 }}
          {{- include "quorumkeep.step" $job | nindent 10 }}
      volumes:
        {{- include "quorumkeep.stepVolumes" $job | nindent 8 }}
{{- end }}
{{- end }}
