# Every switch that the others leave as it is.
image: {repository: registry.example.org/quorumkeep, pullPolicy: Always}
replicas: 4
firstMembers: 3
abandonCluster: 0b9f6a52-7c1e-4d38-9a40-5e2f8c7d1b63
seal:
  unsealKey: "-----BEGIN PUBLIC KEY-----\nMCowBQYDK2VuAyEA\n-----END PUBLIC KEY-----\n"
  passphraseSecret: quorumkeep-passphrase
certificates: {duration: 720h, renewBefore: 240h, nodes: 5, dnsNames: [keys.example.org, "*.keys.example.org"]}
config:
  audit: {file: {path: /var/lib/quorumkeep/audit/audit.ndjson}, outboxMaxRecords: 1000000}
  limits: {maxBatchCommands: 2048, requestTimeout: 5s}
  raft: {electionTimeoutMin: 1s, electionTimeoutMax: 2s, segmentSizeBytes: 33554432}
logLevel: DEBUG
nodeSelector: {disk: fast}
tolerations: [{key: keys, operator: Exists, effect: NoSchedule}]
podAnnotations: {example.org/team: security}
service: {type: LoadBalancer, annotations: {example.org/internal: "true"}}
networkPolicy: {monitoring: []}
monitoring: {podMonitor: true, alerts: true, dashboard: true}
http: {enabled: true, allowTls12: true}
kmip: {enabled: true, allowTls12: true, opaqueEncryption: true}
kubernetesKms: {clusters: [production, staging], nodes: ["a.keys.example.org:7443", "keys.example.org:7443"]}
