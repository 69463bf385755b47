title: Quorumkeep Audit Chain Broken
id: 765623b8-86e6-4020-b6b7-8a0428f95bcf
status: test
description: >-
  An audit record was changed, removed, added or moved. Sigma cannot compute hashes, so this rule reads what
  "quorumkeep audit verify --output json" prints, and not the records.
logsource:
  product: quorumkeep
  service: audit-verify
detection:
  broken:
    verified: false
  condition: broken
falsepositives:
  - The command read a copy in which a log shipper had added fields or repeated records.
level: critical
