title: Quorumkeep Key Suspended
id: 96d8839c-b119-4115-8583-c5cedc8956a5
name: quorumkeep_key_suspended
status: test
logsource:
  product: quorumkeep
  service: audit
detection:
  suspended:
    api.operation: SuspendKey
    status_id: 1
  condition: suspended
---
title: Quorumkeep Use Forbidden by the State of a Key
id: b0907fb7-37e5-47f6-9a1a-15f49ef2ce51
name: quorumkeep_use_forbidden
status: test
logsource:
  product: quorumkeep
  service: audit
detection:
  forbidden:
    status_code: KEY_STATE_FORBIDS
    api.operation:
      - RetrieveKey
      - RetrieveKeyVersion
      - ExportKey
      - Encrypt
      - Decrypt
      - ReEncrypt
      - GenerateDataKey
      - WrapKey
      - UnwrapKey
      - Sign
      - Verify
      - GenerateMac
      - VerifyMac
      - DeriveKey
      - AgreeKey
      - Encapsulate
      - Decapsulate
      - GetPublicKey
      - ImportMaterial
  condition: forbidden
---
title: Quorumkeep Use of a Suspended Key
id: 0a9639d5-7b20-44df-9ec8-d5e2ec534401
status: test
description: >-
  Somebody tried to use a key after its suspension, and was refused. The record of the refusal does not name
  the state of the key, so the rule looks for the suspension before it.
correlation:
  type: temporal_ordered
  rules: [quorumkeep_key_suspended, quorumkeep_use_forbidden]
  group-by: [resource_uid]
  timespan: 7d
falsepositives:
  - The key was revoked after its suspension, and is refused for that reason.
level: medium
