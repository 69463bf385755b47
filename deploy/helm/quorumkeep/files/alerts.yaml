# Alert rules for Prometheus. docs/operations/runbooks.md says what to do about each.
# The job of a cluster must have a name of its own that contains "quorumkeep", and ask all nodes. In
# Kubernetes, a pod without an address is no target, so its series end instead of turning 0.
groups:
  - name: quorumkeep
    rules:
      - alert: QuorumkeepNodeDown
        expr: |
          up{job=~".*quorumkeep.*"} == 0
            or on (job) max by (job) (quorumkeep_raft_members) > count by (job) (up{job=~".*quorumkeep.*"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node does not answer.
          description: "{{ or $labels.instance (printf `A node of %s` $labels.job) }} has not answered for 5 minutes."
          runbook_url: docs/operations/runbooks.md#quorumkeepnodedown

      - alert: QuorumkeepNodeRestarts
        expr: changes(process_start_time_seconds{job=~".*quorumkeep.*"}[1h]) >= 3
        labels: {severity: warning}
        annotations:
          summary: A node restarts again and again.
          description: "{{ $labels.instance }} has started {{ $value }} times within an hour."
          runbook_url: docs/operations/runbooks.md#quorumkeepnoderestarts

      - alert: QuorumkeepNoQuorum
        expr: |
          (sum by (job) (up{job=~".*quorumkeep.*"})
              or 0 * max by (job) (last_over_time(quorumkeep_raft_members[1d])))
            < ((max by (job) (last_over_time(quorumkeep_raft_members[1d]))
              or count by (job) (up{job=~".*quorumkeep.*"})) + 1) / 2
            unless on (job) max by (job) (quorumkeep_raft_is_leader) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: A majority of the nodes is down, so nobody can use a key.
          description: "Only {{ $value }} nodes of {{ $labels.job }} answer."
          runbook_url: docs/operations/runbooks.md#quorumkeepnoquorum

      - alert: QuorumkeepNoLeader
        expr: max by (job) (quorumkeep_raft_is_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No node leads, so nobody can use a key.
          description: "The nodes of {{ $labels.job }} answer, but none of them has led for a minute."
          runbook_url: docs/operations/runbooks.md#quorumkeepnoleader

      - alert: QuorumkeepLeaderChanges
        expr: max by (job) (increase(quorumkeep_raft_leader_changes_total[15m])) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The leader changes often.
          description: "{{ $labels.job }} had {{ $value | humanize }} new leaders in 15 minutes."
          runbook_url: docs/operations/runbooks.md#quorumkeepleaderchanges

      - alert: QuorumkeepNodeBehind
        expr: |
          max by (job) (quorumkeep_raft_commit_index)
            - on (job) group_right () quorumkeep_raft_applied_index > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node does not keep up.
          description: "{{ $labels.instance }} is {{ $value }} log entries behind."
          runbook_url: docs/operations/runbooks.md#quorumkeepnodebehind

      - alert: QuorumkeepRequestsFail
        expr: |
          sum by (job) (rate(quorumkeep_requests_total{code=~"UNAVAILABLE|INTERNAL|UNKNOWN|DATA_LOSS|DEADLINE_EXCEEDED"}[5m]))
            / sum by (job) (rate(quorumkeep_requests_total[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Requests fail that should not.
          description: "{{ $value | humanizePercentage }} of the requests to {{ $labels.job }} fail."
          runbook_url: docs/operations/runbooks.md#quorumkeeprequestsfail

      - alert: QuorumkeepSlow
        expr: |
          histogram_quantile(0.99,
            sum by (job, le) (rate(quorumkeep_request_duration_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Requests are slow.
          description: "One of 100 requests to {{ $labels.job }} takes longer than {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepslow

      - alert: QuorumkeepNodeSealed
        expr: quorumkeep_sealed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node is sealed.
          description: "{{ $labels.instance }} does not have the secrets that it needs to work with keys."
          runbook_url: docs/operations/runbooks.md#quorumkeepnodesealed

      - alert: QuorumkeepClusterSealed
        expr: min by (job) (quorumkeep_sealed) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: All nodes are sealed, so nobody can use a key.
          description: "{{ $labels.job }} waits for its root key."
          runbook_url: docs/operations/runbooks.md#quorumkeepclustersealed

      - alert: QuorumkeepSetBack
        expr: max by (job) (quorumkeep_set_back) == 1
        labels: {severity: critical}
        annotations:
          summary: The cluster was set back to older data, and serves nobody.
          description: "A witness of {{ $labels.job }} knows audit records that the cluster does not have."
          runbook_url: docs/operations/runbooks.md#quorumkeepsetback

      - alert: QuorumkeepWitnessFails
        expr: quorumkeep_witnesses_failing > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A witness does not answer, or does not cosign.
          description: "{{ $labels.instance }} cannot use {{ $value }} of its witnesses."
          runbook_url: docs/operations/runbooks.md#quorumkeepwitnessfails

      - alert: QuorumkeepAuditLate
        expr: max by (job) (quorumkeep_audit_outbox_oldest_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Audit records are not published.
          description: "The oldest record of {{ $labels.job }} has waited for {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepauditlate

      - alert: QuorumkeepAuditStopped
        expr: max by (job) (quorumkeep_audit_outbox_oldest_seconds) > 3600
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No audit records have been published for an hour.
          description: "If too many of them wait, {{ $labels.job }} refuses all requests."
          runbook_url: docs/operations/runbooks.md#quorumkeepauditstopped

      - alert: QuorumkeepCertificateEnds
        expr: quorumkeep_cert_expiry_timestamp_seconds - time() < 21 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A certificate ends within three weeks.
          description: "The certificate {{ $labels.use }} of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepcertificateends

      - alert: QuorumkeepCertificateEndsNow
        expr: quorumkeep_cert_expiry_timestamp_seconds - time() < 3 * 86400
        labels: {severity: critical}
        annotations:
          summary: A certificate ends within three days.
          description: "The certificate {{ $labels.use }} of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepcertificateendsnow

      - alert: QuorumkeepClocksDiffer
        expr: abs(quorumkeep_clock_ahead_seconds) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The clocks of two nodes differ.
          description: "The clock of {{ $labels.instance }} differs from that of {{ $labels.member }} by {{ $value }} seconds."
          runbook_url: docs/operations/runbooks.md#quorumkeepclocksdiffer

      - alert: QuorumkeepErasureWaits
        expr: max by (job) (quorumkeep_erasure_phase) > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: An erasure does not come to its end.
          description: "Keys of {{ $labels.job }} that were destroyed can still be recovered from old disks."
          runbook_url: docs/operations/runbooks.md#quorumkeeperasurewaits

      - alert: QuorumkeepManyDenied
        expr: sum by (job) (rate(quorumkeep_authz_denied_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Somebody asks again and again for what is not allowed.
          description: "{{ $labels.job }} refuses {{ $value | humanize }} requests a second."
          runbook_url: docs/operations/runbooks.md#quorumkeepmanydenied

      - alert: QuorumkeepHandshakesFail
        expr: sum by (job) (rate(quorumkeep_handshakes_failed_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Many connections fail before they are made.
          description: "{{ $value | humanize }} TLS handshakes a second fail at {{ $labels.job }}."
          runbook_url: docs/operations/runbooks.md#quorumkeephandshakesfail

      - alert: QuorumkeepFilesRunOut
        expr: |
          process_files_open_files{job=~".*quorumkeep.*"}
            / process_files_max_files{job=~".*quorumkeep.*"} > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node can soon open no more files and connections.
          description: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of what it may open."
          runbook_url: docs/operations/runbooks.md#quorumkeepfilesrunout

      - alert: QuorumkeepDiskFills
        expr: quorumkeep_disk_free_bytes / quorumkeep_disk_size_bytes < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The disk of a node is almost full.
          description: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left. It stops when nothing is."
          runbook_url: docs/operations/runbooks.md#quorumkeepdiskfills

      - alert: QuorumkeepVersionsDiffer
        expr: count by (job) (count by (job, version) (last_over_time(quorumkeep_build_info[2h]))) > 1
        for: 7d
        labels: {severity: info}
        annotations:
          summary: An upgrade was not finished.
          description: "{{ $value }} versions have run in {{ $labels.job }} for a week."
          runbook_url: docs/operations/runbooks.md#quorumkeepversionsdiffer
