title: Quorumkeep Key Compromised
id: 6dc2c094-7047-4dfe-a9c7-1265c77dad17
status: test
description: >-
  A key or version was revoked as compromised. Find out who received it, and what it protects.
logsource:
  product: quorumkeep
  service: audit
detection:
  compromised:
    api.operation: RevokeKey
    revocation_reason: [KEY_COMPROMISE, CA_COMPROMISE]
    status_id: 1
  condition: compromised
falsepositives:
  - A restore repeats a revocation that you already know of.
level: high
