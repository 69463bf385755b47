title: Quorumkeep Unsealing at Night
id: 332b7595-53f2-4f20-9dfa-0ffcf03b571d
status: test
description: >-
  Somebody entered a share or lifted the seal between 22:00 and 06:00 UTC. List the hours in which your own
  people do not work.
logsource:
  product: quorumkeep
  service: audit
detection:
  at_night:
    api.operation: [Unseal, LiftSeal]
    status_id: 1
    hour_utc: [22, 23, 0, 1, 2, 3, 4, 5]
  condition: at_night
falsepositives:
  - Those who are on call open the cluster after an outage.
level: high
