title: Quorumkeep Key Released
id: b8bf695a-f185-47ec-a013-fa9f464674ea
name: quorumkeep_key_released
status: test
logsource:
  product: quorumkeep
  service: audit
detection:
  released:
    api.operation: [RetrieveKey, RetrieveKeyVersion, ExportKey]
    status_id: 1
  condition: released
---
title: Quorumkeep Mass Retrieval
id: 09ca011b-2316-420f-a60a-367a1514a8ff
status: test
description: >-
  One principal got the material of many different keys. The rule counts keys and not requests, because a busy
  service asks for the same few keys all day.
correlation:
  type: value_count
  rules: [quorumkeep_key_released]
  group-by: [actor.user.uid]
  timespan: 5m
  condition:
    field: resource_uid
    gte: 20
falsepositives:
  - A service starts, and loads one key for each of its customers.
level: high
