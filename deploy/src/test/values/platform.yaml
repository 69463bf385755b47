# A platform's own conventions, with every optional part of the chart enabled.
global: {imageRegistry: mirror.example.org/hub, imagePullSecrets: [mirror]}
image: {repository: registry.example.org/security/quorumkeep}
replicas: 5
commonLabels: {example.org/team: security}
commonAnnotations: {example.org/owner: alice}
fixedUser: false
nodeSelector: {pool: keys}
seal:
  transit: [{address: "https://vault.example.org:8200", key: unseal, role: quorumkeep, ca: ca.crt}]
  awsKms: [{key: "arn:aws:kms:eu-west-1:111122223333:key/0b9f6a52-7c1e-4d38-9a40-5e2f8c7d1b63"}]
  kmsSecret: vault
listeners: {autoscaling: {enabled: true, maxReplicas: 2}}
certificates: {nodes: 6}
external:
  domain: west.example.org
  members: [{node: east-0, peerAddress: "east-0.example.org:7444", clientAddress: "east-0.example.org:7443"}]
  service: {type: LoadBalancer, annotations: {external-dns.alpha.kubernetes.io/hostname: "{pod}.west.example.org"}}
networkPolicy: {peers: [{ipBlock: {cidr: 192.0.2.0/24}}]}
service: {type: LoadBalancer}
http: {enabled: true}
kmip: {enabled: true}
route: {kind: TLSRoute, host: keys.example.org, httpHost: http.example.org, parentRefs: [{name: edge}]}
kubernetesKms: {clusters: [staging], nodes: ["kms.west.example.org:7443"]}
monitoring: {alerts: true}
backup: {schedule: "30 2 * * *", follow: {target: "s3://backups/new"}}
restore: {from: "s3://backups/old", keySecret: unlocked}
apply:
  prune: true
  identitySecret: deployer
  files:
    pay: {apiVersion: quorumkeep.io/v1, namespaces: {pay: {keys: {card: {maxOperations: 4000000000}}}}}
recoveryCertificates: {main: "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"}
