# Every key that a node knows. Each released state has a copy, which later builds must read in the same way.
node: node-2
cluster: {name: demo, trustDomain: example.org}
dataDirectory: data
members:
  - {node: node-1, peerAddress: "a.example:1", clientAddress: "a.example:2"}
  - {node: node-2, peerAddress: "[::1]:3", clientAddress: "b.example:4"}
client:
  address: "b.example:14"
  listen: "0.0.0.0:5"
  certificate: files/server.pem
  privateKey: files/server.key
  clientCa: files/client-ca.pem
peer:
  address: "b.example:13"
  listen: "0.0.0.0:6"
  certificate: files/peer.pem
  privateKey: files/peer.key
  clusterCa: files/cluster-ca.pem
http: {listen: "0.0.0.0:8", allowTls12: true, awsAccountId: "012345678901"}
kmip: {listen: "0.0.0.0:9", allowTls12: true, opaqueEncryption: true}
issuers:
  - name: kubernetes
    issuer: https://kubernetes.example.org
    audience: quorumkeep
    keysUrl: https://kubernetes.example.org/openid/v1/jwks
    ca: files/issuer-ca.pem
    tokenFile: files/token
    rules:
      - claims: {sub: "system:serviceaccount:{namespace}:{name}"}
        lowercase: [sub]
        principal: spiffe://example.org/kubernetes/{namespace}/{name}
  - name: spire
    audience: keys
    keysFile: files/bundle.json
    people: true
    groupsClaim: /realm/groups
    groups: [auditors, "kms-*"]
    maxLifetime: 12h
    rules:
      - claims: {sub: "spiffe://example.org/{path...}"}
        principal: spiffe://example.org/{path...}
operations: {listen: "0.0.0.0:7"}
seal:
  passphraseFile: files/passphrase
  unsealKey: files/unseal-key.pem
  kmsTimeout: 7s
  kmsCheckInterval: 3m
  awsKms:
    - key: arn:aws:kms:eu-west-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab
      endpoint: https://kms.example.org
      credentials: web-identity
      stsEndpoint: https://sts.example.org
      metadataEndpoint: http://127.0.0.1:9
      ca: files/kms-ca.pem
  transit:
    - {address: "https://vault.example.org", key: one, tokenFile: files/token, ca: files/kms-ca.pem}
  tokens:
    - {library: files/pkcs11.so, slot: 12, key: root-2, pinFile: files/pin}
    - {library: files/pkcs11.so, pinFile: files/pin}
bootstrap: {admin: "spiffe://example.org/people/admin", abandonCluster: 6f9619ff-8b86-4d01-b42d-00cf4fc964ff, joinOnly: true}
audit:
  kafka:
    bootstrapServers: "k1:9092,k2:9092"
    topic: audit
    properties: {security.protocol: SSL, ssl.keystore.password: "0123456"}
    createTopic: {replicas: 5, minInSyncReplicas: 3}
    publishFromFollower: false
  file: {path: data/audit.ndjson, maxBytes: 1000000, maxFiles: 7}
  outboxMaxRecords: 1000
  retention: 2h
  retentionMaxRecords: 100000
  checkpointFile: data/signed
  checkpointTopic: checkpoints
  witnesses:
    - url: https://witness.example.org:7447
      key: w+680f52bc+BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA
      ca: files/witness-ca.pem
  witnessesAtStart: 0
limits:
  maxBatchCommands: 2
  maxBatchesInFlight: 3
  maxBatchDelay: 50ms
  maxPendingCommands: 4
  requestTimeout: 5s
  maxMessageBytes: 65536
  maxMetadataBytes: 4096
  maxStreamsPerConnection: 8
  maxConnectionAge: 2h
  maxConnectionAgeGrace: 9s
  permitKeepAliveTime: 1m
  handshakeTimeout: 1500ms
  maxConnections: 100
raft:
  electionTimeoutMin: 150ms
  electionTimeoutMax: 300ms
  snapshotThreshold: 1000
  segmentSizeBytes: 1048576
  allowNonDurableDirectories: true
  maxClockOffset: 2s
store: {blockCacheBytes: 268435456, rowCacheBytes: 134217728, cachedKeys: 250000, maxHealsPerDay: 5}
archive:
  recipients: [files/recovery-1.pem, files/recovery-2.pem]
erasure: {schedule: daily}
site: {name: eu-west-1a, preferred: eu-west-1b}
kubernetes: {statefulSet: quorumkeep, listeners: quorumkeep-listeners}
---
# A node takes only two KMS keys, so each further document replaces the section "seal".
seal:
  gcpKms:
    - key: projects/example/locations/europe-west1/keyRings/quorumkeep/cryptoKeys/unseal
      endpoint: https://kms.example.org
      metadataEndpoint: http://127.0.0.1:9
      ca: files/kms-ca.pem
  azureKeyVault:
    - key: https://example.vault.azure.net/keys/unseal
      endpoint: https://kms.example.org
      metadataEndpoint: http://127.0.0.1:9
      ca: files/kms-ca.pem
      clientId: nodes
---
seal:
  transit:
    - {address: "https://vault.example.org", namespace: eu, mount: seals, key: one, jwtFile: files/token, role: node, authMount: jwt}
    - address: https://vault.example.org
      key: two
      roleId: node
      secretIdFile: files/secret-id
      certificate: files/unseal.pem
      privateKey: files/unseal.key
grpc:
  refuseBearerTokens: true
proxyProtocol:
  from: [192.0.2.0/24]
