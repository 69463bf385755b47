{{- $name := .Release.Name }}
{{- $selector := dict "app.kubernetes.io/name" .Chart.Name "app.kubernetes.io/instance" $name | toJson }}
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ quote $name }}, labels: {{ $selector }}}
data:
  clusters.keys: {{ .Values.trust | quote }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ quote $name }}, labels: {{ $selector }}, annotations: {{ toJson .Values.service.annotations }}}
spec:
  type: {{ .Values.service.type }}
  selector: {{ $selector }}
  ports: [{name: https, port: 7447, targetPort: https}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ quote $name }}, labels: {{ $selector }}}
spec:
  # A second pod would have another key, and so be another witness.
  replicas: 1
  serviceName: {{ quote $name }}
  selector: {matchLabels: {{ $selector }}}
  template:
    metadata: {labels: {{ $selector }}}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: witness
          image: {{ required "set image.repository" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          command: [java, "@/app/client", witness]
          args:
            - --directory=/var/lib/witness/data
            - --trust=/trust/clusters.keys
            - --listen=0.0.0.0:7447
            - --tls-cert=/tls/tls.crt
            - --tls-key=/tls/tls.key
            {{- range .Values.args }}
            - {{ quote . }}
            {{- end }}
          env: {{ toJson .Values.env }}
          ports: [{name: https, containerPort: 7447}]
          readinessProbe: {tcpSocket: {port: https}}
          resources: {{ toJson .Values.resources }}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/witness}
            - {name: trust, mountPath: /trust, readOnly: true}
            - {name: tls, mountPath: /tls, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: trust, configMap: {name: {{ quote $name }}}}
        - name: tls
          secret: {secretName: {{ required "set tlsSecret: nodes reach a remote witness only over HTTPS" .Values.tlsSecret | quote }}, defaultMode: 0440}
        - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: {{ .Values.storage.size | quote }}}}
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
