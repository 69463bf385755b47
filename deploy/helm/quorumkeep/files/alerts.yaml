# Prometheus alerting rules. Each has a runbook in docs/operations/runbooks.md.
# Each cluster needs its own job, which scrapes all nodes and has "quorumkeep" in its name. On
# Kubernetes, a pod without an IP is not a target, so its series disappear instead of dropping to 0.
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
          summary: A node is down.
          description: "{{ or $labels.instance (printf `A node of %s` $labels.job) }} has been unreachable for 5 minutes."
          runbook_url: docs/operations/runbooks.md#quorumkeepnodedown

      - alert: QuorumkeepNodeRestarts
        expr: changes(process_start_time_seconds{job=~".*quorumkeep.*"}[1h]) >= 3
        labels: {severity: warning}
        annotations:
          summary: A node keeps restarting.
          description: "{{ $labels.instance }} has started {{ $value }} times within an hour."
          runbook_url: docs/operations/runbooks.md#quorumkeepnoderestarts

      - alert: QuorumkeepReplicaFenced
        expr: quorumkeep_replica_fenced == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: A node has faulty data and cannot heal.
          description: "{{ $labels.instance }} has been fenced for 2 minutes."
          runbook_url: docs/operations/runbooks.md#quorumkeepreplicafenced

      - alert: QuorumkeepReplicaHealed
        expr: time() - (quorumkeep_replica_healed_fault_timestamp_seconds > 0) < 3600
        labels: {severity: warning}
        annotations:
          summary: A node replaced corrupt or diverged data.
          description: "{{ $labels.instance }} had a fault within the last hour. Check its disk and memory."
          runbook_url: docs/operations/runbooks.md#quorumkeepreplicahealed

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
          summary: Quorum is lost, so keys are unavailable.
          description: "Only {{ $value }} nodes of {{ $labels.job }} are up."
          runbook_url: docs/operations/runbooks.md#quorumkeepnoquorum

      - alert: QuorumkeepNoLeader
        expr: max by (job) (quorumkeep_raft_is_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: There is no leader, so keys are unavailable.
          description: "The nodes of {{ $labels.job }} are up, but have had no leader for a minute."
          runbook_url: docs/operations/runbooks.md#quorumkeepnoleader

      # The nodes have waited for a minute already.
      - alert: QuorumkeepElectionStalled
        expr: |
          max by (job) (quorumkeep_raft_election_stalled) == 1
            unless on (job) max by (job) (quorumkeep_raft_is_leader) == 1
        labels: {severity: critical}
        annotations:
          summary: A connected majority elects no leader, so keys are unavailable.
          description: >-
            The election in {{ $labels.job }} has been stalled for over a minute.
            {{- range printf `quorumkeep_raft_election_stalled{job=%q} == 1` $labels.job | query | sortByLabel `instance` }}
            {{ .Labels.instance }}: {{ .Labels.reason }}.{{ end }}
          runbook_url: docs/operations/runbooks.md#quorumkeepelectionstalled

      # It goes on firing while the node is down, which is when its disk may be replaced.
      - alert: QuorumkeepSoleSeed
        expr: |
          quorumkeep_sole_seed == 1
            or (last_over_time(quorumkeep_sole_seed[1d]) == 1
              unless on (job) count by (job) (quorumkeep_sole_seed) >= on (job) max by (job) (quorumkeep_raft_members))
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A node may form a second cluster if it loses its disk.
          description: "{{ $labels.instance }} is configured as the only member, but its cluster has others."
          runbook_url: docs/operations/runbooks.md#quorumkeepsoleseed

      - alert: QuorumkeepLeaderChanges
        expr: max by (job) (increase(quorumkeep_raft_leader_changes_total[15m])) >= 4
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Leadership is flapping.
          description: "{{ $labels.job }} had {{ $value | humanize }} leader changes in 15 minutes."
          runbook_url: docs/operations/runbooks.md#quorumkeepleaderchanges

      - alert: QuorumkeepNodeBehind
        expr: |
          max by (job) (quorumkeep_raft_commit_index)
            - on (job) group_right () quorumkeep_raft_applied_index > 1000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node is lagging behind the Raft log.
          description: "{{ $labels.instance }} is {{ $value }} log entries behind."
          runbook_url: docs/operations/runbooks.md#quorumkeepnodebehind

      - alert: QuorumkeepRequestsFail
        expr: |
          sum by (job) (rate(quorumkeep_requests_total{code=~"UNAVAILABLE|INTERNAL|UNKNOWN|DATA_LOSS|DEADLINE_EXCEEDED"}[5m]))
            / sum by (job) (rate(quorumkeep_requests_total[5m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The server error rate is high.
          description: "{{ $value | humanizePercentage }} of the requests to {{ $labels.job }} are failing."
          runbook_url: docs/operations/runbooks.md#quorumkeeprequestsfail

      - alert: QuorumkeepSlow
        expr: |
          histogram_quantile(0.99,
            sum by (job, le) (rate(quorumkeep_request_duration_seconds_bucket[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Request latency is high.
          description: "The p99 latency of {{ $labels.job }} is {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepslow

      - alert: QuorumkeepNodeSealed
        expr: quorumkeep_sealed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A node is sealed.
          description: "{{ $labels.instance }} cannot use keys until it is unsealed."
          runbook_url: docs/operations/runbooks.md#quorumkeepnodesealed

      - alert: QuorumkeepClusterSealed
        expr: min by (job) (quorumkeep_sealed) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: All nodes are sealed, so keys are unavailable.
          description: "{{ $labels.job }} is waiting to be unsealed."
          runbook_url: docs/operations/runbooks.md#quorumkeepclustersealed

      - alert: QuorumkeepSetBack
        expr: max by (job) (quorumkeep_set_back) == 1
        labels: {severity: critical}
        annotations:
          summary: The cluster was rolled back and is refusing all requests.
          description: "A witness of {{ $labels.job }} holds a checkpoint for audit records that the cluster lacks."
          runbook_url: docs/operations/runbooks.md#quorumkeepsetback

      - alert: QuorumkeepWitnessFails
        expr: quorumkeep_witnesses_failing > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A witness is unreachable or is not cosigning.
          description: "{{ $labels.instance }} cannot use {{ $value }} of its witnesses."
          runbook_url: docs/operations/runbooks.md#quorumkeepwitnessfails

      - alert: QuorumkeepAuditLate
        expr: max by (job) (quorumkeep_audit_outbox_oldest_seconds) > 60
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: Audit publishing is delayed.
          description: "The oldest unpublished record of {{ $labels.job }} has been waiting for {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepauditlate

      - alert: QuorumkeepAuditStopped
        expr: max by (job) (quorumkeep_audit_outbox_oldest_seconds) > 3600
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No audit records have been published for an hour.
          description: "Once its audit outbox is full, {{ $labels.job }} will refuse all requests."
          runbook_url: docs/operations/runbooks.md#quorumkeepauditstopped

      - alert: QuorumkeepAuditOutboxFills
        expr: >-
          max by (job) (predict_linear(quorumkeep_audit_outbox_records[5m], 2 * 3600) > quorumkeep_audit_outbox_max_records
          and quorumkeep_audit_outbox_oldest_seconds > 60)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The audit outbox will be full within two hours.
          description: "{{ $labels.job }} will then refuse all key uses."
          runbook_url: docs/operations/runbooks.md#quorumkeepauditoutboxfills

      - alert: QuorumkeepProductionGap
        expr: max by (job, safeguard) (quorumkeep_production_gaps) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A safeguard is missing.
          description: "{{ $labels.job }} has an open gap in {{ $labels.safeguard }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepproductiongap

      - alert: QuorumkeepCertificateEnds
        expr: quorumkeep_cert_expiry_timestamp_seconds - time() < 21 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: A certificate expires within three weeks.
          description: "The {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepcertificateends

      - alert: QuorumkeepCertificateEndsNow
        expr: quorumkeep_cert_expiry_timestamp_seconds - time() < 3 * 86400
        labels: {severity: critical}
        annotations:
          summary: A certificate expires within three days.
          description: "The {{ $labels.use }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          runbook_url: docs/operations/runbooks.md#quorumkeepcertificateendsnow

      - alert: QuorumkeepKmipCertificateEnds
        expr: increase(quorumkeep_kmip_expiry_warnings_total[1d]) > 0
        labels: {severity: warning}
        annotations:
          summary: The certificate of a KMIP client expires within 30 days.
          description: "The log of {{ $labels.instance }} names the client."
          runbook_url: docs/operations/runbooks.md#quorumkeepkmipcertificateends

      - alert: QuorumkeepKmsSealFailing
        expr: quorumkeep_seal_kms_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A node cannot use its KMS seal.
          description: "{{ $labels.instance }} might not unseal after a restart."
          runbook_url: docs/operations/runbooks.md#quorumkeepkmssealfailing

      - alert: QuorumkeepClocksDiffer
        expr: abs(quorumkeep_clock_ahead_seconds) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Clock skew between nodes exceeds one second.
          description: "The clock of {{ $labels.instance }} differs from that of {{ $labels.member }} by {{ $value }} seconds."
          runbook_url: docs/operations/runbooks.md#quorumkeepclocksdiffer

      - alert: QuorumkeepErasureWaits
        expr: max by (job) (quorumkeep_erasure_phase) > 0
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: An erasure has been running for a day.
          description: "Destroyed keys of {{ $labels.job }} can still be recovered from old disks."
          runbook_url: docs/operations/runbooks.md#quorumkeeperasurewaits

      - alert: QuorumkeepOffsiteMarkOld
        expr: min by (job) (quorumkeep_offsite_mark_age_seconds) > 60
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The off-site copies have stopped confirming.
          description: "Recent changes to {{ $labels.job }} would be lost with its site."
          runbook_url: docs/operations/runbooks.md#quorumkeepoffsitemarkold

      - alert: QuorumkeepVersionsWaiting
        expr: min by (job) (quorumkeep_offsite_waiting_versions) > 0 and max by (job) (quorumkeep_offsite_mark_age_seconds) > 15
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Key versions are waiting to be confirmed off-site.
          description: "Rotations in {{ $labels.job }} do not take effect, and new keys are refused."
          runbook_url: docs/operations/runbooks.md#quorumkeepversionswaiting

      - alert: QuorumkeepVersionsExpiring
        expr: max by (job) (quorumkeep_expiring_versions) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: Key versions that may still be needed expire within 180 days.
          description: "Applications of {{ $labels.job }} will fail to encrypt, or to read their data."
          runbook_url: docs/operations/runbooks.md#quorumkeepversionsexpiring

      - alert: QuorumkeepOffsiteWaived
        expr: max by (job) (quorumkeep_offsite_waived) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The off-site policy is waived.
          description: "{{ $labels.job }} may protect data with keys that exist in one site only."
          runbook_url: docs/operations/runbooks.md#quorumkeepoffsitewaived

      - alert: QuorumkeepBackupOld
        expr: min by (job) (quorumkeep_backup_age_seconds) > 2 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: No full backup is on record for the last two days.
          description: "A restore of {{ $labels.job }} would lose more, or take longer."
          runbook_url: docs/operations/runbooks.md#quorumkeepbackupold

      - alert: QuorumkeepDrillOld
        expr: min by (job) (quorumkeep_drill_age_seconds) > 90 * 86400
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: No passed drill is on record for the last 90 days.
          description: "Nobody has shown recently that {{ $labels.job }} can be restored."
          runbook_url: docs/operations/runbooks.md#quorumkeepdrillold

      - alert: QuorumkeepManyDenied
        expr: sum by (job) (rate(quorumkeep_authz_denied_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Many requests are being denied.
          description: "{{ $labels.job }} is denying {{ $value | humanize }} requests per second."
          runbook_url: docs/operations/runbooks.md#quorumkeepmanydenied

      - alert: QuorumkeepHandshakesFail
        expr: sum by (job) (rate(quorumkeep_handshakes_failed_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Many TLS handshakes are failing.
          description: "{{ $value | humanize }} TLS handshakes per second are failing on {{ $labels.job }}."
          runbook_url: docs/operations/runbooks.md#quorumkeephandshakesfail

      - alert: QuorumkeepFilesRunOut
        expr: |
          process_files_open_files{job=~".*quorumkeep.*"}
            / process_files_max_files{job=~".*quorumkeep.*"} > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node is running out of file descriptors.
          description: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its file descriptor limit."
          runbook_url: docs/operations/runbooks.md#quorumkeepfilesrunout

      - alert: QuorumkeepDiskScrubOld
        expr: quorumkeep_disk_scrub_age_seconds > 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node has not finished a disk scrub for a day.
          description: "Corrupt files on {{ $labels.instance }} may go unnoticed."
          runbook_url: docs/operations/runbooks.md#quorumkeepdiskscrubold

      - alert: QuorumkeepDiskFills
        expr: quorumkeep_disk_free_bytes / quorumkeep_disk_size_bytes < 0.2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A node's disk is almost full.
          description: "{{ $labels.instance }} has {{ $value | humanizePercentage }} free disk space. It stops when the disk is full."
          runbook_url: docs/operations/runbooks.md#quorumkeepdiskfills

      - alert: QuorumkeepVersionsDiffer
        expr: count by (job) (count by (job, version) (last_over_time(quorumkeep_build_info[2h]))) > 1
        for: 7d
        labels: {severity: info}
        annotations:
          summary: An upgrade is incomplete.
          description: "{{ $value }} versions have been running in {{ $labels.job }} for a week."
          runbook_url: docs/operations/runbooks.md#quorumkeepversionsdiffer
