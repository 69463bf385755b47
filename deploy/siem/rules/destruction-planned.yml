title: Quorumkeep Destruction Planned
id: e0901516-9ae4-4cb9-ae42-19418476157b
status: test
description: >-
  The destruction of a key or version was planned. That needs no approval. "quorumkeep key keep" cancels it.
logsource:
  product: quorumkeep
  service: audit
detection:
  planned:
    api.operation: ScheduleDestruction
    status_id: 1
  condition: planned
falsepositives:
  - The owner retires the key.
level: medium
