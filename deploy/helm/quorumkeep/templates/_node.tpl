{{/* The configuration that all nodes share. What differs is in their environment. */}}
{{- define "quorumkeep.config" -}}
{{- $name := include "quorumkeep.name" . -}}
{{- $domain := include "quorumkeep.advertisedDomain" . -}}
cluster: {{ .Values.cluster | toJson }}
dataDirectory: /var/lib/quorumkeep/data
members:
{{- range $i := until (include "quorumkeep.firstMembers" . | int) }}
  - {node: {{ $name }}-{{ $i }}, peerAddress: "{{ $name }}-{{ $i }}.{{ $domain }}:7444", clientAddress: "{{ $name }}-{{ $i }}.{{ $domain }}:7443"}
{{- end }}
{{- range (.Values.external).members }}
  - {{ toJson . }}
{{- end }}
client:
  listen: "0.0.0.0:7443"
  certificate: ../client/tls.crt
  privateKey: ../client/tls.key
  clientCa: ../client/ca.crt
{{- if (.Values.http).enabled }}
http: {listen: "0.0.0.0:7446"{{ if .Values.http.allowTls12 }}, allowTls12: true{{ end -}} }
{{- end }}
{{- if (.Values.kmip).enabled }}
kmip: {listen: "0.0.0.0:5696", allowTls12: {{ .Values.kmip.allowTls12 | default false }}, opaqueEncryption: {{ .Values.kmip.opaqueEncryption | default false }}}
{{- end }}
peer:
  listen: "0.0.0.0:7444"
operations: {listen: "0.0.0.0:7445"}
bootstrap: {admin: {{ include "quorumkeep.admin" . | quote }}{{ with .Values.abandonCluster }}, abandonCluster: {{ quote . }}{{ end }}
  {{- if or .Values.joinOnly (.Values.restore).from }}, joinOnly: true{{ end }}}
seal:
{{- with .Values.seal }}
{{- $kms := include "quorumkeep.kmsSeals" . }}
{{- if not (or .unsealKey .passphraseSecret .tokens $kms) }}
{{- fail "choose a seal provider: --set-file seal.unsealKey=unseal-key.pem, with the file that quorumkeep unseal-key writes; docs/operations/root-of-trust.md lists the alternatives" }}
{{- end }}
{{- with $kms }}{{ nindent 2 . }}{{ end }}
{{- if .unsealKey }}
  unsealKey: unseal-key.pem
{{- end }}
{{- if .passphraseSecret }}
  passphraseFile: ../seal/passphrase
{{- end }}
{{- if .tokens }}
  tokens:
{{- range .tokens }}
    - {{ merge (dict "pinFile" "../seal/pin") . | toJson }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Stock clients find new pods only when they reconnect. */}}
{{- $config := merge (deepCopy (.Values.config | default dict)) (dict "limits" (dict "maxConnectionAge" "2m")) }}
{{- with .Values.recoveryCertificates }}
{{- $files := list }}
{{- range $key, $text := . }}{{ $files = append $files (printf "recovery-%s.pem" $key) }}{{ end }}
{{- $_ := set $config "archive" (dict "recipients" (concat $files (dig "archive" "recipients" list $config))) }}
{{- end }}
{{- with $config }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/* The audience of the token with which a transit seal logs in to Vault. Empty if it logs in another way. */}}
{{- define "quorumkeep.vaultAudience" -}}
{{- if and .role (not .jwtFile) (not .certificate) -}}
{{- .audience | default "vault" -}}
{{- else if .audience -}}
{{- fail "seal.transit[].audience needs a role, and neither jwtFile nor certificate" -}}
{{- end -}}
{{- end -}}

{{/* The KMS seals as a node reads them. Takes the "seal" values. */}}
{{- define "quorumkeep.kmsSeals" -}}
{{- $seals := pick . "transit" "awsKms" "gcpKms" "azureKeyVault" | deepCopy -}}
{{- range $kind, $list := $seals -}}
{{- range $i, $seal := $list -}}
{{- range $field, $file := pick $seal "ca" "tokenFile" "jwtFile" "secretIdFile" "certificate" "privateKey" -}}
{{- if not (isAbs $file) -}}
{{- $_ := required (printf "seal.%s[%d].%s must be an absolute path, or a key of seal.kmsSecret" $kind $i $field) $.kmsSecret -}}
{{- $_ := set $seal $field (print "../kms/" $file) -}}
{{- end -}}
{{- end -}}
{{- if include "quorumkeep.vaultAudience" $seal -}}
{{- $_ := set (unset $seal "audience") "jwtFile" (printf "../vault-%d/token" $i) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- include "quorumkeep.nonEmpty" $seals -}}
{{- end -}}

{{/*
Changes when the files in the nodes' ConfigMap do, except for the seed pods after the second. Under Argo CD, those
follow replicas, and no pod may restart while another leaves.
*/}}
{{- define "quorumkeep.configHash" -}}
{{- $config := regexReplaceAll (printf "  - \\{node: %s-[2-9], .*\n" (include "quorumkeep.name" .)) (include "quorumkeep.config" .) "" -}}
{{ list $config .Values.seal.unsealKey .Values.recoveryCertificates | toJson | sha256sum | trunc 16 }}
{{- end -}}

{{/* The environment of a node, after QUORUMKEEP_NODE. */}}
{{- define "quorumkeep.nodeEnv" -}}
{{- $name := include "quorumkeep.name" . -}}
{{- $domain := include "quorumkeep.advertisedDomain" . -}}
- name: QUORUMKEEP_PEER_ADDRESS
  value: $(QUORUMKEEP_NODE).{{ $domain }}:7444
- name: QUORUMKEEP_CLIENT_ADDRESS
  value: $(QUORUMKEEP_NODE).{{ $domain }}:7443
- name: QUORUMKEEP_PEER_CERTIFICATE
  value: /etc/quorumkeep/peer/$(QUORUMKEEP_NODE)/tls.crt
- name: QUORUMKEEP_PEER_PRIVATE_KEY
  value: /etc/quorumkeep/peer/$(QUORUMKEEP_NODE)/tls.key
- name: QUORUMKEEP_PEER_CLUSTER_CA
  value: /etc/quorumkeep/peer/$(QUORUMKEEP_NODE)/ca.crt
{{- if not (dig "site" "name" "" (.Values.config | default dict)) }}
# Kubernetes 1.35 and later copy this label from the host. Without it, the value is empty.
- name: QUORUMKEEP_SITE_NAME
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
{{- end }}
- name: QUORUMKEEP_LOG_LEVEL
  value: {{ .Values.logLevel }}
{{- if .Values.followReplicas }}
- name: QUORUMKEEP_KUBERNETES_STATEFUL_SET
  value: {{ $name }}
- name: QUORUMKEEP_KUBERNETES_LISTENERS
  value: {{ $name }}-listener
{{- end }}
{{- if .Values.kafkaLoginSecret }}
- name: JDK_JAVA_OPTIONS
  value: -Djava.security.auth.login.config=/etc/quorumkeep/kafka/jaas.conf
{{- end }}
{{- with .Values.extraEnv }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end -}}

{{/* Takes {chart, callsKubernetes}. */}}
{{- define "quorumkeep.nodeMounts" -}}
{{- $node := . -}}
{{- with .chart -}}
- {name: data, mountPath: /var/lib/quorumkeep}
- {name: tmp, mountPath: /tmp}
- {name: config, mountPath: /etc/quorumkeep/config, readOnly: true}
- {name: client, mountPath: /etc/quorumkeep/client, readOnly: true}
- {name: peer, mountPath: /etc/quorumkeep/peer, readOnly: true}
{{- if or .Values.seal.passphraseSecret .Values.seal.pinSecret }}
- {name: seal, mountPath: /etc/quorumkeep/seal, readOnly: true}
{{- end }}
{{- if $node.callsKubernetes }}
- {name: account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
{{- end }}
{{- if .Values.seal.kmsSecret }}
- {name: kms, mountPath: /etc/quorumkeep/kms, readOnly: true}
{{- end }}
{{- range $i, $seal := .Values.seal.transit }}
{{- if include "quorumkeep.vaultAudience" $seal }}
- {name: vault-{{ $i }}, mountPath: /etc/quorumkeep/vault-{{ $i }}, readOnly: true}
{{- end }}
{{- end }}
{{- if .Values.kafkaLoginSecret }}
- {name: kafka, mountPath: /etc/quorumkeep/kafka, readOnly: true}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end }}
{{- end -}}

{{/* All volumes of a node except "data". Takes {chart, series, callsKubernetes}. */}}
{{- define "quorumkeep.nodeVolumes" -}}
{{- $name := include "quorumkeep.name" .chart -}}
{{- $node := . -}}
{{- with .chart -}}
- name: tmp
  emptyDir: {medium: Memory, sizeLimit: 64Mi}
- name: config
  configMap: {name: {{ $name }}}
- name: client
  secret: {secretName: {{ $name }}-client, defaultMode: 0440}
- name: peer
  projected:
    defaultMode: 0440
    sources:
      # The same for every pod, so that a change of replicas restarts none.
      {{- range $i := until (int .Values.certificates.nodes) }}
      {{- $pod := printf "%s-%d" $node.series.name $i }}
      - secret:
          name: {{ $node.series.name }}-peer-{{ $i }}
          {{- if ge $i (min 2 $node.series.first | int) }}
          optional: true
          {{- end }}
          items:
            - {key: tls.crt, path: {{ $pod }}/tls.crt}
            - {key: tls.key, path: {{ $pod }}/tls.key}
            - {key: ca.crt, path: {{ $pod }}/ca.crt}
      {{- end }}
{{- if or .Values.seal.passphraseSecret .Values.seal.pinSecret }}
- name: seal
  projected:
    defaultMode: 0440
    sources:
      {{- with .Values.seal.passphraseSecret }}
      - secret: {name: {{ . | quote }}, items: [{key: passphrase, path: passphrase}]}
      {{- end }}
      {{- with .Values.seal.pinSecret }}
      - secret: {name: {{ . | quote }}, items: [{key: pin, path: pin}]}
      {{- end }}
{{- end }}
{{- if $node.callsKubernetes }}
# What Kubernetes would automount, but into this container only.
- name: account
  projected:
    defaultMode: 0440
    sources:
      - serviceAccountToken: {path: token, expirationSeconds: 3607}
      - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
      - downwardAPI: {items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]}
{{- end }}
{{- with .Values.seal.kmsSecret }}
- name: kms
  secret: {secretName: {{ . | quote }}, defaultMode: 0440}
{{- end }}
{{- range $i, $seal := .Values.seal.transit }}
{{- with include "quorumkeep.vaultAudience" $seal }}
- name: vault-{{ $i }}
  projected:
    defaultMode: 0440
    sources: [{serviceAccountToken: {path: token, audience: {{ . | quote }}, expirationSeconds: 3600}}]
{{- end }}
{{- end }}
{{- with .Values.kafkaLoginSecret }}
- name: kafka
  secret: {secretName: {{ . | quote }}, defaultMode: 0440}
{{- end }}
{{- with .Values.extraVolumes }}
{{- toYaml . | nindent 0 }}
{{- end }}
{{- end }}
{{- end -}}
