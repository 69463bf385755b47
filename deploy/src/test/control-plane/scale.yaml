image: {repository: registry.example.org/quorumkeep}
seal: {passphraseSecret: quorumkeep-passphrase}
http: {enabled: true}
