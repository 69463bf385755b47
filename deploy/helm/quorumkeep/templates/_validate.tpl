{{/* Takes (path, values, isMet, requirement), and fails if any of the values is set without the requirement. */}}
{{- define "quorumkeep.needs" -}}
{{- if not (index . 2) -}}
{{- range $key, $value := index . 1 -}}
{{- if $value }}{{ fail (printf "%s%s needs %s" (first $) $key (last $)) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Takes (path, parent's name, value) of an inline manifest, and fails where Helm may have changed a text: it reads the
name no as false, and 0042 as 34. The name of a key is permanent.
*/}}
{{- define "quorumkeep.asTyped" -}}
{{- $path := first . -}}
{{- $parent := index . 1 -}}
{{- $advice := "Helm may have changed it. Pass the manifest as text, with --set-file or after a |" -}}
{{- range $name, $value := last . -}}
{{- $isTyped := or (eq $parent "approvals") (and (not (has $parent (list "labels" "aliases"))) (regexMatch "^(macSecret|derived|convergent|compactCiphertexts|exportable|deletable|mirrored|withoutEnd|minimumStrength|usesPerDay|(max|rotateAfter)(Operations|Bytes|Keys))$" $name)) -}}
{{- if regexMatch "^(true|false|null|-?[0-9.]+(e[-+][0-9]+)?)$" $name -}}
{{- fail (printf "%s has the name %s. %s" $path $name $advice) -}}
{{- else if kindIs "map" $value -}}
{{- include "quorumkeep.asTyped" (list (print $path "." $name) $name $value) -}}
{{- else if and (not $isTyped) (has (kindOf $value) (list "bool" "float64" "int" "int64")) -}}
{{- fail (printf "%s.%s is not text. %s" $path $name $advice) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Refuses values that cannot work together, or that would have no effect. */}}
{{- define "quorumkeep.validate" -}}
{{- $v := .Values -}}
{{- /* A release with reused values may not have these sections yet. */ -}}
{{- $restore := $v.restore | default dict -}}
{{- $apply := $v.apply | default dict -}}
{{- $route := $v.route | default dict -}}
{{- $external := $v.external | default dict -}}
{{- $account := $v.serviceAccount | default dict -}}
{{- $follow := $v.backup.follow | default dict -}}
{{- $from := $restore.from | default "" -}}
{{- $isTlsRoute := eq (toString $route.kind) "TLSRoute" -}}
{{- $config := $v.config | default dict -}}
{{- $hasRecoveryKey := or $v.recoveryCertificates (dig "archive" "recipients" list $config) -}}
{{- $recoveryKey := "a recovery key: --set-file recoveryCertificates.main=recovery.pem, from quorumkeep ceremony" -}}
{{- range list
  (list "restore." $restore $from "restore.from")
  (list "restore." (pick $restore "from") $restore.keySecret "restore.keySecret, with the output of quorumkeep backup unlock")
  (list "restore." (pick $restore "from") (or (contains "://" $from) $restore.claim $restore.extraVolumeMounts $v.extraVolumeMounts) "restore.claim, the PVC to mount at /backups")
  (list "restore." (pick $restore "from") (ne (trimSuffix "/" $from) (trimSuffix "/" ($follow.target | default ""))) "a new backup.follow.target: the restored cluster cannot continue the old archive")
  (list "apply." $apply (or $apply.files $apply.configMap) "apply.files or apply.configMap")
  (list "apply." (pick $apply "files") (not $apply.configMap) "an empty apply.configMap")
  (list "apply." (pick $apply "maxPrune") $apply.prune "apply.prune")
  (list "apply." (pick $apply "files" "configMap") (or $apply.identitySecret $v.certificates.admin (not $v.certificates.issue)) "apply.identitySecret or certificates.admin")
  (list "http." (pick ($v.http | default dict) "allowTls12") ($v.http).enabled "http.enabled")
  (list "kmip." (omit ($v.kmip | default dict) "enabled") ($v.kmip).enabled "kmip.enabled")
  (list "route." $route $route.kind "route.kind")
  (list "route." (pick $route "kind") (or $route.host $route.httpHost) "route.host or route.httpHost")
  (list "route." (pick $route "kind") (or $route.parentRefs (not $isTlsRoute)) "route.parentRefs, which names the Gateway")
  (list "route." (pick $route "parentRefs") $isTlsRoute "route.kind=TLSRoute")
  (list "route." (pick $route "httpHost") ($v.http).enabled "http.enabled")
  (list "route." (pick $route "httpHost") (ne (toString $route.host) (toString $route.httpHost)) "a name other than route.host")
  (list "external.service." $external.service (and $external.domain ($external.service).type) "external.domain and external.service.type")
  (list "external." (pick $external "domain" "members") (or $v.networkPolicy.peers (not $v.networkPolicy.enabled)) "networkPolicy.peers, or other members cannot connect")
  (list "networkPolicy." (pick $v.networkPolicy "peers") $v.networkPolicy.enabled "networkPolicy.enabled")
  (list "service." (pick $v.service "externalTrafficPolicy") (ne $v.service.type "ClusterIP") "service.type=LoadBalancer or NodePort")
  (list "service." (pick $v.service "loadBalancerClass" "loadBalancerSourceRanges") (eq $v.service.type "LoadBalancer") "service.type=LoadBalancer")
  (list "serviceAccount." (pick $account "annotations") (ne (toString $account.create) "false") "serviceAccount.create")
  (list "seal." (pick $v.seal "kmsSecret") (include "quorumkeep.kmsSeals" $v.seal) "a KMS seal")
  (list "backup." (omit $v.backup "keep" "target" "follow" "env" "serviceAccount" "storage") $v.backup.schedule "backup.schedule")
  (list "backup.follow." (omit $follow "name" "baseEvery" "keep" "replicas") $follow.target "backup.follow.target")
  (list "backup." (pick $v.backup "schedule") $hasRecoveryKey $recoveryKey)
  (list "backup.follow." (pick $follow "target") $hasRecoveryKey $recoveryKey)
  (list "config." (pick $config "issuers") ($v.http).enabled "http.enabled, because tokens arrive over HTTP")
  (list "" (pick $v "clusterDomain") $v.certificates.issue "certificates.issue")
-}}
{{- include "quorumkeep.needs" . -}}
{{- end -}}
{{- range concat ($config.issuers | default list) (dig "audit" "witnesses" list $config) -}}
{{- $name := .name | default .url -}}
{{- range $field, $file := pick . "ca" "keysFile" "tokenFile" -}}
{{- if not (or (isAbs $file) (hasPrefix "../" $file) $v.extraVolumeMounts) -}}
{{- fail (printf "nothing mounts %s, the %s of %s: use extraVolumes and extraVolumeMounts" $file $field $name) -}}
{{- end -}}
{{- end -}}
{{- range .rules -}}
{{- if not (hasPrefix (printf "spiffe://%s/" $v.cluster.trustDomain) .principal) -}}
{{- fail (printf "the principal %s of the issuer %s is not in cluster.trustDomain" .principal $name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range $file, $content := $apply.files -}}
{{- if not (kindIs "string" $content) }}{{ include "quorumkeep.asTyped" (list (print "apply.files." $file) "" $content) }}{{ end -}}
{{- end -}}
{{- if and (or $from $v.joinOnly) (eq (int $v.firstMembers) 1) (gt (int $v.replicas) 1) (not $external.members) -}}
{{- fail "raise firstMembers to 3, or the first pod has no member to join if it loses its volume" -}}
{{- end -}}
{{- end -}}

{{/*
Warnings about values that have no effect or are risky, but cannot be refused: existing releases may set them, and a parent chart
shares its globals. Each row is (path, values, defaults, isMet, requirement).
*/}}
{{- define "quorumkeep.unusedValues" -}}
{{- $v := .Values -}}
{{- $backup := $v.backup -}}
{{- $backsUp := or $backup.schedule ($backup.follow).target -}}
{{- $toVolume := and $backup.schedule (not $backup.target) -}}
{{- $scaling := $v.listeners.autoscaling -}}
{{- $scrapers := list (dict "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" "monitoring"))) -}}
{{- $warnings := list -}}
{{- range $row := list
  (list "image" $v.image (dict "tag" "") (not $v.image.digest) "an empty image.digest")
  (list "global" $v.global (dict "imageRegistry" "") (not $v.image.registry) "an empty image.registry")
  (list "listeners" $v.listeners (dict "replicas" 0) (not $scaling.enabled) "listeners.autoscaling.enabled=false")
  (list "listeners.autoscaling" $scaling (dict "minReplicas" 1 "maxReplicas" 5 "cpuPercent" 70) $scaling.enabled "listeners.autoscaling.enabled")
  (list "seal" $v.seal (dict "pinSecret" "") $v.seal.tokens "seal.tokens")
  (list "backup" $backup (dict "target" "") $backup.schedule "backup.schedule")
  (list "backup" $backup (dict "keep" 7 "storage" (dict "size" "20Gi" "className" "")) $toVolume "backup.schedule and an empty backup.target")
  (list "backup" $backup (dict "env" list "serviceAccount" (dict "annotations" dict)) $backsUp "backup.schedule or backup.follow.target")
  (list "backup.follow" $backup.follow (dict "name" "main" "baseEvery" "1d" "keep" 3 "replicas" 1) ($backup.follow).target "backup.follow.target")
  (list "kubernetesKms" $v.kubernetesKms (dict "nodes" list) ($v.kubernetesKms).clusters "kubernetesKms.clusters")
  (list "certificates" $v.certificates (dict "clientIssuer" dict "peerIssuer" dict "duration" "8760h" "renewBefore" "1440h" "admin" true "dnsNames" list) $v.certificates.issue "certificates.issue")
  (list "networkPolicy" $v.networkPolicy (dict "clients" list "monitoring" $scrapers) $v.networkPolicy.enabled "networkPolicy.enabled")
  (list "monitoring" $v.monitoring (dict "labels" dict) (or $v.monitoring.podMonitor $v.monitoring.alerts) "monitoring.podMonitor or monitoring.alerts")
  (list "monitoring" $v.monitoring (dict "runbooks" "docs/operations/runbooks.md") $v.monitoring.alerts "monitoring.alerts")
-}}
{{- range $key, $default := index $row 2 -}}
{{- if and (not (index $row 3)) (ne (toJson $default) (index $row 1 | default dict | dig $key $default | toJson)) -}}
{{- $warnings = append $warnings (printf "%s.%s has no effect without %s." (first $row) $key (last $row)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 -}}
{{- range $path, $resources := dict "resources" $v.resources "listeners.resources" $v.listeners.resources -}}
{{- $limit := (($resources).limits).memory | default "" | toString -}}
{{- $bytes := mulf (regexFind "^[0-9.e+]+" $limit) (get $units (regexFind "[A-Za-z]*$" $limit)) -}}
{{- if and (gt $bytes 0.0) (lt $bytes (mulf 1408 $units.Mi)) (not ($v.config).store) -}}
{{- $warnings = append $warnings (printf "%s.limits.memory is below 1408Mi, which a node needs with its default caches." $path) -}}
{{- end -}}
{{- end -}}
{{- range omit ($v.global | default dict) "imageRegistry" "imagePullSecrets" | keys | sortAlpha -}}
{{- $warnings = append $warnings (printf "global.%s has no effect on this chart." .) -}}
{{- end -}}
{{- toJson $warnings -}}
{{- end -}}
