{{- if .Values.backup.schedule }}
{{- $name := include "quorumkeep.name" . }}
{{- with .Values.backup }}
{{- $mounts := ternary list (list (dict "name" "backups" "mountPath" "/backups")) (ne .target "") }}
{{- $pod := include "quorumkeep.withStoreIdentity" (dict "chart" $ "pod" .) | fromJson }}
{{- $job := dict "chart" $ "name" "backup" "pod" $pod "secret" (print $name "-backup") "env" .env "mounts" $mounts }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
  {{- include "quorumkeep.metadata" (dict "chart" $) }}
spec:
  schedule: {{ .schedule | quote }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  # After an outage, run one missed backup, not all of them.
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          {{- include "quorumkeep.podMetadata" $job | nindent 10 }}
        spec:
          restartPolicy: Never
          serviceAccountName: {{ $name }}-backup
          {{- include "quorumkeep.podSpec" $job | nindent 10 }}
          {{- if not .target }}
          initContainers:
            # Prune first to make room, including after an interrupted backup.
            - name: prune
              command: [java, "@/app/client", backup, prune, /backups, --keep, {{ .keep | quote }}, --unfinished, --skip-damaged, --yes]
              {{- include "quorumkeep.step" $job | nindent 14 }}
          {{- end }}
          containers:
            - name: create
              command: [java, "@/app/client", backup, create, --to, {{ .target | default "/backups/{time}" | quote }}]
              {{- include "quorumkeep.step" $job | nindent 14 }}
          volumes:
            {{- include "quorumkeep.stepVolumes" $job | nindent 12 }}
            {{- if not .target }}
            - name: backups
              persistentVolumeClaim: {claimName: {{ $name }}-backup}
            {{- end }}
{{- if not .target }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backup
  # Backups must survive an uninstall.
  {{- include "quorumkeep.metadata" (dict "chart" $ "annotations" (dict "helm.sh/resource-policy" "keep")) }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with .storage.className }}
  storageClassName: {{ . | quote }}
  {{- end }}
  resources: {requests: {storage: {{ .storage.size }}}}
{{- end }}
{{- end }}
{{- end }}
