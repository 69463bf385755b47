title: Quorumkeep Use of a Suspended or Revoked Key
id: b0907fb7-37e5-47f6-9a1a-15f49ef2ce51
related:
  - id: 0a9639d5-7b20-44df-9ec8-d5e2ec534401
    type: obsolete
status: test
description: >-
  Somebody tried to use a key whose state forbids it. The record does not name the state; "quorumkeep key get"
  shows it.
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
falsepositives:
  - A service uses a key that is not yet active, or has expired.
level: medium
