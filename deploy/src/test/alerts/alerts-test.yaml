# Each alert is quiet while all is well, and fires afterwards. "promtool test rules" runs this.
rule_files: [../../../helm/quorumkeep/files/alerts.yaml]
evaluation_interval: 1m
tests:
  - name: QuorumkeepNodeDown
    interval: 1m
    input_series:
      - {series: 'up{job="pay/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'up{job="pay/quorumkeep", instance="1"}', values: '1x60'}
      - {series: 'up{job="pay/quorumkeep", instance="2"}', values: '1x20 0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeDown", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeDown", alertstate="firing"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepNoQuorum
    interval: 1m
    input_series:
      - {series: 'up{job="pay/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'up{job="pay/quorumkeep", instance="1"}', values: '1x20 0x40'}
      - {series: 'up{job="pay/quorumkeep", instance="2"}', values: '0x60'}
      # Here only listeners are down, so there is a leader.
      - {series: 'up{job="shop/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'up{job="shop/quorumkeep", instance="1"}', values: '0x60'}
      - {series: 'up{job="shop/quorumkeep", instance="2"}', values: '0x60'}
      - {series: 'quorumkeep_raft_is_leader{job="shop/quorumkeep", instance="0"}', values: '1x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
  # A pod without an address, such as one that is not scheduled, has no series at all.
  - name: one node without series
    interval: 1m
    input_series:
      - {series: 'up{job="pay/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'up{job="pay/quorumkeep", instance="1"}', values: '1x60'}
      - {series: 'up{job="pay/quorumkeep", instance="2"}', values: '1x20 stale'}
      - {series: 'quorumkeep_raft_members{job="pay/quorumkeep", instance="0"}', values: '3x60'}
      - {series: 'quorumkeep_raft_members{job="pay/quorumkeep", instance="2"}', values: '3x20 stale'}
      - {series: 'quorumkeep_raft_is_leader{job="pay/quorumkeep", instance="0"}', values: '1x60'}
      # This one has left.
      - {series: 'up{job="shop/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'up{job="shop/quorumkeep", instance="1"}', values: '1x20 stale'}
      - {series: 'quorumkeep_raft_members{job="shop/quorumkeep", instance="0"}', values: '2x20 1x40'}
      - {series: 'quorumkeep_raft_members{job="shop/quorumkeep", instance="1"}', values: '2x20 stale'}
      - {series: 'quorumkeep_raft_is_leader{job="shop/quorumkeep", instance="0"}', values: '1x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeDown", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeDown", alertstate="firing"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 30m, exp_samples: []}
    alert_rule_test:
      - eval_time: 30m
        alertname: QuorumkeepNodeDown
        exp_alerts:
          - exp_labels: {job: pay/quorumkeep, severity: warning}
            exp_annotations:
              summary: A node is down.
              description: "A node of pay/quorumkeep has been unreachable for 5 minutes."
              runbook_url: docs/operations/runbooks.md#quorumkeepnodedown
  - name: two nodes without series
    interval: 1m
    input_series:
      - {series: 'up{job="pay/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'up{job="pay/quorumkeep", instance="1"}', values: '1x20 stale'}
      - {series: 'up{job="pay/quorumkeep", instance="2"}', values: '1x20 stale'}
      - {series: 'quorumkeep_raft_members{job="pay/quorumkeep", instance="0"}', values: '3x60'}
      - {series: 'quorumkeep_raft_is_leader{job="pay/quorumkeep", instance="0"}', values: '1x20 0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoLeader", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
  - name: no series at all
    interval: 1m
    input_series:
      - {series: 'up{job="pay/quorumkeep", instance="0"}', values: '1x20 stale'}
      - {series: 'quorumkeep_raft_members{job="pay/quorumkeep", instance="0"}', values: '3x20 stale'}
      - {series: 'quorumkeep_raft_is_leader{job="pay/quorumkeep", instance="0"}', values: '1x20 stale'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoQuorum", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepReplicaFenced
    interval: 1m
    input_series:
      - {series: 'quorumkeep_replica_fenced{job="pay/quorumkeep", instance="0"}', values: '0x9 1x20'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepReplicaFenced", alertstate="firing"})', eval_time: 11m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepReplicaFenced", alertstate="firing"})', eval_time: 15m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepReplicaHealed
    interval: 1m
    input_series:
      - {series: 'quorumkeep_replica_healed_fault_timestamp_seconds{job="pay/quorumkeep", instance="0"}', values: '0x9 600x90'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepReplicaHealed", alertstate="firing"})', eval_time: 5m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepReplicaHealed", alertstate="firing"})', eval_time: 15m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="QuorumkeepReplicaHealed", alertstate="firing"})', eval_time: 75m, exp_samples: []}
  - name: QuorumkeepNodeRestarts
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="pay/quorumkeep", instance="0"}', values: '7x20 8x90'}
      - {series: 'process_start_time_seconds{job="pay/quorumkeep", instance="1"}', values: '7x20 8x9 9x9 _x5 10x66'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeRestarts", alertstate="firing"})', eval_time: 35m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeRestarts", alertstate="firing"})', eval_time: 50m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepNoLeader
    interval: 1m
    input_series:
      - {series: 'quorumkeep_raft_is_leader{job="pay/quorumkeep", instance="0"}', values: '0x60'}
      - {series: 'quorumkeep_raft_is_leader{job="pay/quorumkeep", instance="1"}', values: '1x20 0x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoLeader", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNoLeader", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepElectionStalled
    interval: 1m
    input_series:
      - {series: 'quorumkeep_raft_election_stalled{job="pay/quorumkeep", instance="0", reason="n2 refused its vote"}', values: '_x10 1x20'}
      - {series: 'quorumkeep_raft_election_stalled{job="pay/quorumkeep", instance="1", reason="n1 did not answer"}', values: '_x20 1x10'}
      - {series: 'quorumkeep_raft_election_stalled{job="pay/quorumkeep", instance="2"}', values: '0x30'}
      # At first there is a leader, which only one node does not hear.
      - {series: 'quorumkeep_raft_is_leader{job="pay/quorumkeep", instance="2"}', values: '1x18 0x12'}
    alert_rule_test:
      - {eval_time: 15m, alertname: QuorumkeepElectionStalled, exp_alerts: []}
      - eval_time: 25m
        alertname: QuorumkeepElectionStalled
        exp_alerts:
          - exp_labels: {job: pay/quorumkeep, severity: critical}
            exp_annotations:
              summary: A connected majority elects no leader, so keys are unavailable.
              description: "The election in pay/quorumkeep has been stalled for over a minute. 0: n2 refused its vote. 1: n1 did not answer."
              runbook_url: docs/operations/runbooks.md#quorumkeepelectionstalled
  - name: QuorumkeepSoleSeed
    interval: 1m
    input_series:
      # The first node goes down, and comes back repaired at another address.
      - {series: 'quorumkeep_sole_seed{job="pay/quorumkeep", instance="0"}', values: '0x9 1x20 stale'}
      - {series: 'quorumkeep_sole_seed{job="pay/quorumkeep", instance="2"}', values: '_x50 0x10'}
      - {series: 'quorumkeep_sole_seed{job="pay/quorumkeep", instance="1"}', values: '0x60'}
      - {series: 'quorumkeep_raft_members{job="pay/quorumkeep", instance="1"}', values: '2x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepSoleSeed", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepSoleSeed", alertstate="firing"})', eval_time: 28m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="QuorumkeepSoleSeed", alertstate="firing"})', eval_time: 45m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: 'count(ALERTS{alertname="QuorumkeepSoleSeed", alertstate="firing"})', eval_time: 55m, exp_samples: []}
  - name: QuorumkeepLeaderChanges
    interval: 1m
    input_series:
      - {series: 'quorumkeep_raft_leader_changes_total{job="pay/quorumkeep", instance="0"}', values: '1x30 1+1x30'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepLeaderChanges", alertstate="firing"})', eval_time: 30m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepLeaderChanges", alertstate="firing"})', eval_time: 50m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepNodeBehind
    interval: 1m
    input_series:
      - {series: 'quorumkeep_raft_commit_index{job="pay/quorumkeep", instance="0"}', values: '5000+100x60'}
      - {series: 'quorumkeep_raft_applied_index{job="pay/quorumkeep", instance="0"}', values: '5000+100x60'}
      - {series: 'quorumkeep_raft_applied_index{job="pay/quorumkeep", instance="1"}', values: '4900+100x20 6900x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeBehind", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeBehind", alertstate="firing"})', eval_time: 50m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepRequestsFail
    interval: 1m
    input_series:
      - {series: 'quorumkeep_requests_total{job="pay/quorumkeep", code="OK"}', values: '0+6000x60'}
      - {series: 'quorumkeep_requests_total{job="pay/quorumkeep", code="PERMISSION_DENIED"}', values: '0+6000x60'}
      - {series: 'quorumkeep_requests_total{job="pay/quorumkeep", code="UNAVAILABLE"}', values: '0x20 0+600x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepRequestsFail", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepRequestsFail", alertstate="firing"})', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepSlow
    interval: 1m
    input_series:
      - {series: 'quorumkeep_request_duration_seconds_bucket{job="pay/quorumkeep", le="0.1"}', values: '0+1000x20 20000x40'}
      - {series: 'quorumkeep_request_duration_seconds_bucket{job="pay/quorumkeep", le="1.0"}', values: '0+1000x60'}
      - {series: 'quorumkeep_request_duration_seconds_bucket{job="pay/quorumkeep", le="+Inf"}', values: '0+1000x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepSlow", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepSlow", alertstate="firing"})', eval_time: 50m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepNodeSealed
    interval: 1m
    input_series:
      - {series: 'quorumkeep_sealed{job="pay/quorumkeep", instance="0"}', values: '0x60'}
      - {series: 'quorumkeep_sealed{job="pay/quorumkeep", instance="1"}', values: '0x20 1x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeSealed", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepNodeSealed", alertstate="firing"})', eval_time: 30m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepClusterSealed
    interval: 1m
    input_series:
      - {series: 'quorumkeep_sealed{job="pay/quorumkeep", instance="0"}', values: '1x60'}
      - {series: 'quorumkeep_sealed{job="pay/quorumkeep", instance="1"}', values: '0x20 1x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepClusterSealed", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepClusterSealed", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepSetBack
    interval: 1m
    input_series:
      - {series: 'quorumkeep_set_back{job="pay/quorumkeep", instance="0"}', values: '0x20 1x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepSetBack", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepSetBack", alertstate="firing"})', eval_time: 22m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepWitnessFails
    interval: 1m
    input_series:
      - {series: 'quorumkeep_witnesses_failing{job="pay/quorumkeep", instance="0"}', values: '0x20 1x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepWitnessFails", alertstate="firing"})', eval_time: 25m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepWitnessFails", alertstate="firing"})', eval_time: 35m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepAuditOutboxFills
    interval: 1m
    input_series:
      - {series: 'quorumkeep_audit_outbox_records{job="pay/quorumkeep", instance="0"}', values: '0+60000x20 2400000+1200000x20'}
      - {series: 'quorumkeep_audit_outbox_max_records{job="pay/quorumkeep", instance="0"}', values: '50000000x40'}
      - {series: 'quorumkeep_audit_outbox_oldest_seconds{job="pay/quorumkeep", instance="0"}', values: '0+60x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepAuditOutboxFills", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepAuditOutboxFills", alertstate="firing"})', eval_time: 28m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepProductionGap
    interval: 1m
    input_series:
      - {series: 'quorumkeep_production_gaps{job="pay/quorumkeep", instance="0"}', values: '0x10 1x50'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepProductionGap", alertstate="firing"})', eval_time: 30m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepProductionGap", alertstate="firing"})', eval_time: 45m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepAuditLate
    interval: 1m
    input_series:
      - {series: 'quorumkeep_audit_outbox_oldest_seconds{job="pay/quorumkeep", instance="0"}', values: '2x20 60+60x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepAuditLate", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepAuditLate", alertstate="firing"})', eval_time: 25m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepAuditStopped
    interval: 1m
    input_series:
      - {series: 'quorumkeep_audit_outbox_oldest_seconds{job="pay/quorumkeep", instance="0"}', values: '2x20 60+60x100'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepAuditStopped", alertstate="firing"})', eval_time: 60m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepAuditStopped", alertstate="firing"})', eval_time: 90m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepClocksDiffer
    interval: 1m
    input_series:
      - {series: 'quorumkeep_clock_ahead_seconds{job="pay/quorumkeep", instance="0", member="b"}', values: '0.01x20 -3x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepClocksDiffer", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepClocksDiffer", alertstate="firing"})', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepManyDenied
    interval: 1m
    input_series:
      - {series: 'quorumkeep_authz_denied_total{job="pay/quorumkeep", instance="0"}', values: '0+6x20 120+600x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepManyDenied", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepManyDenied", alertstate="firing"})', eval_time: 45m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepKmipCertificateEnds
    interval: 1m
    input_series:
      - {series: 'quorumkeep_kmip_expiry_warnings_total{job="pay/quorumkeep", instance="0"}', values: '0x20 1x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepKmipCertificateEnds", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepKmipCertificateEnds", alertstate="firing"})', eval_time: 60m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepHandshakesFail
    interval: 1m
    input_series:
      - {series: 'quorumkeep_handshakes_failed_total{job="pay/quorumkeep", instance="0"}', values: '0+6x20 120+600x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepHandshakesFail", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepHandshakesFail", alertstate="firing"})', eval_time: 45m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepFilesRunOut
    interval: 1m
    input_series:
      - {series: 'process_files_open_files{job="pay/quorumkeep", instance="0"}', values: '100x20 900x40'}
      - {series: 'process_files_max_files{job="pay/quorumkeep", instance="0"}', values: '1000x60'}
      - {series: 'process_files_open_files{job="other"}', values: '999x60'}
      - {series: 'process_files_max_files{job="other"}', values: '1000x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepFilesRunOut", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepFilesRunOut", alertstate="firing"})', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepDiskScrubOld
    interval: 1m
    input_series:
      - {series: 'quorumkeep_disk_scrub_age_seconds{job="pay/quorumkeep", instance="0"}', values: '5x20 90000x40'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepDiskScrubOld", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepDiskScrubOld", alertstate="firing"})', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepDiskFills
    interval: 1m
    input_series:
      - {series: 'quorumkeep_disk_free_bytes{job="pay/quorumkeep", instance="0"}', values: '30x20 19x40'}
      - {series: 'quorumkeep_disk_size_bytes{job="pay/quorumkeep", instance="0"}', values: '100x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepDiskFills", alertstate="firing"})', eval_time: 20m, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepDiskFills", alertstate="firing"})', eval_time: 40m, exp_samples: [{labels: '{}', value: 1}]}
