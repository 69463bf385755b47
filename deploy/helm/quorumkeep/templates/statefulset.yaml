{{- /* One StatefulSet for voters and one for listeners. */}}
{{- $chart := . }}
{{- $name := include "quorumkeep.name" . }}
{{- /* A node reads its configuration when it starts. */}}
{{- $annotations := dict "kubectl.kubernetes.io/default-container" "quorumkeep" "quorumkeep.io/config" (include "quorumkeep.configHash" .) }}
{{- /* The nodes terminate TLS and need the caller's address, so a mesh's sidecar must not proxy their ports. */}}
{{- range list "traffic.sidecar.istio.io/excludeInboundPorts" "config.linkerd.io/skip-inbound-ports" }}{{ $_ := set $annotations . "5696,7443,7444,7445,7446" }}{{ end }}
{{- range list "traffic.sidecar.istio.io/excludeOutboundPorts" "config.linkerd.io/skip-outbound-ports" }}{{ $_ := set $annotations . "7444" }}{{ end }}
{{- $guard := dict "quorumkeep.io/quorum-guard" (include "quorumkeep.quorumGuard" .) }}
{{- range $series := include "quorumkeep.series" . | fromJsonArray }}
{{- with $chart }}
{{- $labels := include "quorumkeep.selector" . | fromYaml | merge (dict "app.kubernetes.io/component" $series.component) }}
{{- $node := dict "chart" $ "series" $series "callsKubernetes" .Values.followReplicas }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $series.name }}
  {{- include "quorumkeep.metadata" (dict "chart" $ "labels" $labels "annotations" (ternary $guard dict (eq $series.component "member"))) }}
spec:
  {{- if ge (int $series.replicas) 0 }}
  replicas: {{ $series.replicas }}
  {{- end }}
  serviceName: {{ $name }}-nodes
  # All nodes start together, because after a full outage none is ready without the others.
  podManagementPolicy: Parallel
  {{- if eq (include "quorumkeep.quorumGuard" .) "manual" }}
  updateStrategy: {type: OnDelete}
  {{- else }}
  # With a partition, a pod that is deleted for a repair returns with the new revision.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  {{- end }}
  minReadySeconds: 10
  {{- if eq $series.component "listener" }}
  # A listener holds no unique data, and a removed node's volume cannot be reused.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  {{- else }}
  # The disk of a node holds its identity and its vote.
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  {{- end }}
  selector:
    matchLabels: {{- include "quorumkeep.selector" . | nindent 6 }}
      app.kubernetes.io/component: {{ $series.component }}
  template:
    metadata:
      # No version here, so that a new chart with the same image restarts no pods.
      {{- include "quorumkeep.podMetadata" (dict "chart" $ "pod" .Values "labels" $labels "annotations" $annotations) | nindent 6 }}
    spec:
      serviceAccountName: {{ include "quorumkeep.serviceAccount" . }}
      terminationGracePeriodSeconds: 60
      {{- include "quorumkeep.podSpec" (dict "chart" $ "pod" .Values) | nindent 6 }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          {{- if and (eq .Values.spread.hosts "DoNotSchedule") (eq $series.component "member") }}
          minDomains: {{ ternary 1 .Values.firstMembers (eq (int $series.first) 1) }}
          {{- end }}
          whenUnsatisfiable: {{ .Values.spread.hosts }}
          labelSelector: {matchLabels: {{ $labels | toJson }}}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.spread.zones }}
          labelSelector: {matchLabels: {{ $labels | toJson }}}
      {{- with .Values.extraInitContainers }}
      initContainers: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: quorumkeep
          {{- include "quorumkeep.container" . | nindent 10 }}
          {{- $single := and .Values.followReplicas (eq (include "quorumkeep.firstMembers" .) "1") (gt (int .Values.firstMembers) 1) }}
          args: [server, --config, /etc/quorumkeep/config/node.yaml{{ if $single }}, --single-replica{{ end }}]
          env:
            # A node is named after its pod, and has a certificate for that name.
            - name: QUORUMKEEP_NODE
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            {{- include "quorumkeep.nodeEnv" . | nindent 12 }}
          ports:
            - {name: client, containerPort: 7443}
            - {name: peer, containerPort: 7444}
            - {name: operations, containerPort: 7445}
            {{- if (.Values.http).enabled }}
            - {name: https, containerPort: 7446}
            {{- end }}
            {{- if (.Values.kmip).enabled }}
            - {name: kmip, containerPort: 5696}
            {{- end }}
          # A node responds once it has loaded RocksDB and the Raft log. That can be slow, and starts over
          # if the node is killed. A node that cannot start exits on its own.
          startupProbe:
            httpGet: {path: /livez, port: operations}
            periodSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet: {path: /livez, port: operations}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: operations}
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            # Allow time for the endpoint removal to propagate. The node never leaves the
            # cluster here, because a terminated pod usually comes back.
            preStop: {sleep: {seconds: 5}}
          resources: {{- toYaml $series.resources | nindent 12 }}
          volumeMounts: {{- include "quorumkeep.nodeMounts" $node | nindent 12 }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes: {{- include "quorumkeep.nodeVolumes" $node | nindent 8 }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . | quote }}
        {{- end }}
        resources: {requests: {storage: {{ .Values.storage.size }}}}
{{- end }}
{{- end }}
