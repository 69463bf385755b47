title: Quorumkeep Request Denied
id: 5ff13257-dc16-4b90-aec2-035381ec6fb7
name: quorumkeep_request_denied
status: test
logsource:
  product: quorumkeep
  service: audit
detection:
  denied:
    status_code: PERMISSION_DENIED
  condition: denied
---
title: Quorumkeep Refusals in a Burst
id: ae90d049-2ef0-4573-8f38-78784c2a00c3
status: test
description: >-
  One principal asked again and again for something that the grants do not allow.
correlation:
  type: event_count
  rules: [quorumkeep_request_denied]
  group-by: [actor.user.uid]
  timespan: 1m
  condition:
    gte: 10
falsepositives:
  - A service was started before its grant was created.
level: medium
