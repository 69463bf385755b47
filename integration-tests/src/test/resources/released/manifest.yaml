# Every kind of resource that a manifest declares. Each released state has applied a copy.
apiVersion: quorumkeep.io/v1
managedBy: platform
namespaces:
  pay:
    policy:
      algorithms: [AES_256, ED25519]
      minimumStrength: 128
      approvals: {destroy-key: 2}
      proposalLifetime: 2h
      maxLease: 1m
      maxKeys: 100
    keys:
      card:
        withoutEnd: true
        exportable: false
        owner: Zoë
        description: Card numbers
        labels: {team: payments}
      index:
        algorithm: AES_256
        usages: [encrypt, decrypt]
        macSecret: true
        derived: true
        convergent: true
        compactCiphertexts: true
        deletable: false
        rotateAfterOperations: 1000000
        rotateAfterBytes: 1000000000
        maxOperations: 2000000
        maxBytes: 2000000000
      receipts: {algorithm: ED25519, mirrored: true, protectFor: 365d, processFor: 730d, rotateEvery: 90d}
    aliases:
      cards: card
roles:
  tokenizer:
    description: Reads and writes card numbers
    permissions: [generate-data-key, decrypt]
grants:
  payments:
    principal: spiffe://quorumkeep.local/payments
    resource: pay/card
    role: tokenizer
  auditors:
    principal: group:corp/auditors
    resource: '*'
    role: auditor
  office:
    principal: spiffe://quorumkeep.local/office/*
    resource: pay/*
    permissions: [encrypt]
    until: 2126-01-01T00:00:00Z
    hours: ['Mon-Fri 08:00-18:00 +01:00']
    networks: [10.1.0.0/16]
    associatedData: [tenant=acme]
    usesPerDay: 1000
  interns:
    principal: spiffe://quorumkeep.local/office/interns/*
    resource: pay/*
    permissions: [encrypt]
    effect: deny
