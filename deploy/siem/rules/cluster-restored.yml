title: Quorumkeep Cluster Restored
id: f50c3be6-21ea-4505-b027-fd719cfba7da
status: test
description: >-
  A cluster was restored from a backup, or recovered from the disk of one node. Later changes, including
  revocations, may be lost. The record is the first in the topic or file of the new cluster.
logsource:
  product: quorumkeep
  service: audit
detection:
  restored:
    api.operation: [RestoreBackup, RecoverCluster]
    status_id: 1
  condition: restored
falsepositives:
  - A disaster recovery drill.
level: high
