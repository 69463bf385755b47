# One node with a passphrase, for trying it out.
image: {repository: registry.example.org/quorumkeep, tag: "1.0", pullPolicy: Never}
replicas: 1
firstMembers: 1
seal: {passphraseSecret: quorumkeep-passphrase}
storage: {size: 500Mi}
networkPolicy: {enabled: false}
resources: {requests: {cpu: 100m, memory: 2Gi}, limits: {memory: 2Gi}}
recoveryCertificates: {main: "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"}
