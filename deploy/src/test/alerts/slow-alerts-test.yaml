# The alerts that take days. Each is quiet while all is well, and fires afterwards. "promtool test rules" runs this.
rule_files: [../../../helm/quorumkeep/files/alerts.yaml]
evaluation_interval: 1h
tests:
  - name: QuorumkeepCertificateEnds
    interval: 1h
    input_series:
      - {series: 'quorumkeep_cert_expiry_timestamp_seconds{job="pay/quorumkeep", instance="0", use="peer"}', values: '2592000x264'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepCertificateEnds", alertstate="firing"})', eval_time: 8d, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepCertificateEnds", alertstate="firing"})', eval_time: 10d, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepCertificateEndsNow
    interval: 1h
    input_series:
      - {series: 'quorumkeep_cert_expiry_timestamp_seconds{job="pay/quorumkeep", instance="0", use="peer"}', values: '864000x216'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepCertificateEndsNow", alertstate="firing"})', eval_time: 6d, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepCertificateEndsNow", alertstate="firing"})', eval_time: 8d, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepErasureWaits
    interval: 1h
    input_series:
      - {series: 'quorumkeep_erasure_phase{job="pay/quorumkeep", instance="0"}', values: '0x24 1x10 0x24 2x72'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepErasureWaits", alertstate="firing"})', eval_time: 2d, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepErasureWaits", alertstate="firing"})', eval_time: 5d, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepOffsiteMarkOld
    interval: 1h
    input_series:
      - {series: 'quorumkeep_offsite_mark_age_seconds{job="pay/quorumkeep", instance="0"}', values: '10x5 900x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepOffsiteMarkOld", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepOffsiteMarkOld", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepVersionsWaiting
    interval: 1h
    input_series:
      - {series: 'quorumkeep_offsite_waiting_versions{job="pay/quorumkeep", instance="0"}', values: '0x5 3x5'}
      - {series: 'quorumkeep_offsite_mark_age_seconds{job="pay/quorumkeep", instance="0"}', values: '900x5 900x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepVersionsWaiting", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepVersionsWaiting", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepVersionsExpiring
    interval: 1h
    input_series:
      - {series: 'quorumkeep_expiring_versions{job="pay/quorumkeep", instance="0"}', values: '0x5 1x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepVersionsExpiring", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepVersionsExpiring", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepOffsiteWaived
    interval: 1h
    input_series:
      - {series: 'quorumkeep_offsite_waived{job="pay/quorumkeep", instance="0"}', values: '0x5 1x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepOffsiteWaived", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepOffsiteWaived", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepBackupOld
    interval: 1h
    input_series:
      - {series: 'quorumkeep_backup_age_seconds{job="pay/quorumkeep", instance="0"}', values: '3600x5 300000x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepBackupOld", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepBackupOld", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepKmsSealFailing
    interval: 1h
    input_series:
      - {series: 'quorumkeep_seal_kms_failing{job="pay/quorumkeep", instance="0"}', values: '0x5 1x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepKmsSealFailing", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepKmsSealFailing", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepDrillOld
    interval: 1h
    input_series:
      - {series: 'quorumkeep_drill_age_seconds{job="pay/quorumkeep", instance="0"}', values: '3600x5 9000000x5'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepDrillOld", alertstate="firing"})', eval_time: 4h, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepDrillOld", alertstate="firing"})', eval_time: 10h, exp_samples: [{labels: '{}', value: 1}]}
  - name: QuorumkeepVersionsDiffer
    interval: 1h
    input_series:
      - {series: 'quorumkeep_build_info{job="pay/quorumkeep", instance="0", version="1"}', values: '1x384'}
      - {series: 'quorumkeep_build_info{job="pay/quorumkeep", instance="1", version="1"}', values: '1x120'}
      - {series: 'quorumkeep_build_info{job="pay/quorumkeep", instance="1", version="2"}', values: '_x120 1x40 _ 1x223'}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertname="QuorumkeepVersionsDiffer", alertstate="firing"})', eval_time: 5d, exp_samples: []}
      - {expr: 'count(ALERTS{alertname="QuorumkeepVersionsDiffer", alertstate="firing"})', eval_time: 15d, exp_samples: [{labels: '{}', value: 1}]}
