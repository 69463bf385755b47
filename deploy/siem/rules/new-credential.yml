title: Quorumkeep New Credential
id: 33f2d5ad-ed5d-4355-9788-50af1086cc2c
status: test
description: >-
  A credential was created, rotated or prolonged. Whoever holds its secret acts as the credential's
  principal, without a client certificate.
logsource:
  product: quorumkeep
  service: audit
detection:
  issued:
    api.operation: IssueCredential
    status_id: 1
  condition: issued
falsepositives:
  - A new service is onboarded, or a secret is rotated on schedule.
level: medium
