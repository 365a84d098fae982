# Each case: the metrics, a value a minute, and which alerts fire. 'x' repeats a value, '_' is a scrape without it, and
# 'stale' is what Prometheus notes when a process is gone.
rule_files: [../../../config/monitoring/rules.yaml]
evaluation_interval: 1m
tests:
  - name: a healthy cluster is silent, also when another process takes over
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active{instance="a"}', values: '1x60 stale'}
      - {series: 'daytwo_operator_active{instance="b"}', values: '_x62 1x120'}
      - {series: 'daytwo_informer_objects{instance="a",resource="etcdbackups"}', values: '1x180'}
      - {series: 'daytwo_informer_objects{instance="b",resource="etcdbackups"}', values: '0 1x180'}
      - {series: 'daytwo_etcdbackup_ready{instance="a",name="nightly"}', values: '1x60 stale'}
      - {series: 'daytwo_etcdbackup_ready{instance="b",name="nightly"}', values: '_x62 0 1x120'}
      - {series: 'daytwo_etcdbackup_degraded{name="nightly"}', values: '0x180'}
      - {series: 'daytwo_etcdbackup_rpo_met{name="nightly"}', values: '1x180'}
      - {series: 'daytwo_etcdbackup_attempt_stuck{name="nightly"}', values: '0x180'}
      - {series: 'daytwo_etcdbackup_last_drill_succeeded{name="nightly"}', values: '1x180'}
      - {series: 'daytwo_etcdbackup_certificate_expiry_timestamp_seconds{name="nightly"}', values: '31536000x180'}
      - {series: 'daytwo_etcdbackup_next_run_timestamp_seconds{name="nightly"}', values: '3600x60 7200x60 10800x60'}
      - {series: 'daytwo_host_ready{name="w1"}', values: '1x30 0x10 1x140'}
      - {series: 'daytwo_host_reporting{name="w1"}', values: '1x180'}
      - {series: 'daytwo_host_pod_network_ready{name="w1"}', values: '1x180'}
      - {series: 'daytwo_host_restore_unchecked{name="w1"}', values: '0x180'}
      - {series: 'daytwo_host_certificate_expiration_timestamp_seconds{name="w1"}', values: '31536000x180'}
      - {series: 'daytwo_certrotation_failed{name="certificates"}', values: '0x180'}
      - {series: 'daytwo_nodeupgrade_stopped{name="next"}', values: '0x180'}
      - {series: 'daytwo_nodeupgrade_due_timestamp_seconds{name="weekly"}', values: '600x40 605400x140'}
      - {series: 'daytwo_nodeupgrade_blocked{name="next"}', values: '1x40 0x140'}
      - {series: 'daytwo_nodepool_ready{name="spot"}', values: '1x180'}
      - {series: 'daytwo_admissionrule_ready{name="limits"}', values: '1x180'}
      - {series: 'daytwo_rules_not_loaded{instance="c",outlet="Webhook"}', values: '0x180'}
      - {series: 'apiserver_admission_webhook_fail_open_count{name="validate-ignore.webhooks.daytwo.dev"}', values: '3x180'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 50m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 70m, exp_samples: []}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 3h, exp_samples: []}

  - name: only one-offs and the backup of another etcd are left, and the kit fits no backup
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active', values: '1x180'}
      - {series: 'daytwo_informer_objects{resource="etcdbackups"}', values: '2x180'}
      - {series: 'daytwo_etcdbackup_next_run_timestamp_seconds{name="nightly"}', values: '86400x60 stale'}
      - {series: 'daytwo_etcdbackup_other_etcd{name="nightly"}', values: '0x60 stale'}
      - {series: 'daytwo_etcdbackup_next_run_timestamp_seconds{name="events"}', values: '86400x180'}
      - {series: 'daytwo_etcdbackup_other_etcd{name="events"}', values: '1x180'}
      - {series: 'daytwo_etcdbackup_kit_current{name="nightly"}', values: '1x20 0x2 1x8 0x28 stale'}
      - {series: 'daytwo_etcdbackup_kit_current{name="elsewhere"}', values: '0x60 stale'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 40m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 55m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoKitOutdated",alertstate="firing",severity="warning"}'}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 130m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupUnscheduled",alertstate="firing",severity="warning"}'}

  - name: nobody answers
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active{instance="a"}', values: '1x10 stale'}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoOperatorDown",alertstate="firing",severity="critical"}'}

  - name: an alert goes on while another process takes over, and after that one says the same
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active{instance="a"}', values: '1x30 stale'}
      - {series: 'daytwo_operator_active{instance="b"}', values: '_x32 1x40'}
      - {series: 'daytwo_host_reporting{instance="a",name="w1"}', values: '0x30 stale'}
      - {series: 'daytwo_host_reporting{instance="b",name="w1"}', values: '_x32 0x20 1x20'}
    promql_expr_test:
      - &silent
        expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoHostSilent",alertstate="firing",name="w1",severity="warning"}'}
      - {<<: *silent, eval_time: 32m}
      - {<<: *silent, eval_time: 36m}
      - {<<: *silent, eval_time: 50m}
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 65m, exp_samples: []}

  - name: what the old leader said last neither hides a fault nor keeps an alert
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active{instance="b"}', values: '1x60'}
      - {series: 'daytwo_host_reporting{instance="a",name="w1"}', values: '1 stale'}
      - {series: 'daytwo_host_reporting{instance="b",name="w1"}', values: '0x60'}
      - {series: 'daytwo_nodeupgrade_stopped{instance="a",name="next"}', values: '1x60'}
      - {series: 'daytwo_nodeupgrade_stopped{instance="b",name="next"}', values: '0x60'}
    promql_expr_test:
      - {<<: *silent, eval_time: 20m}

  - name: backups
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active', values: '1x120'}
      - {series: 'daytwo_informer_objects{resource="etcdbackups"}', values: '0x120'}
      - {series: 'daytwo_etcdbackup_ready{name="unready"}', values: '0x120'}
      - {series: 'daytwo_etcdbackup_degraded{name="unready"}', values: '1x120'}
      - {series: 'daytwo_etcdbackup_degraded{name="degraded"}', values: '1x120'}
      - {series: 'daytwo_etcdbackup_rpo_met{name="old"}', values: '0x120'}
      - {series: 'daytwo_etcdbackup_attempt_stuck{name="stuck"}', values: '1x120'}
      - {series: 'daytwo_etcdbackup_last_drill_succeeded{name="unusable"}', values: '0x120'}
      - {series: 'daytwo_etcdbackup_certificate_expiry_timestamp_seconds{name="expiring"}', values: '864000x120'}
      - {series: 'daytwo_etcdbackup_next_run_timestamp_seconds{name="late"}', values: '3600x120'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 80m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupMissing",alertstate="firing",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupNotReady",alertstate="firing",name="unready",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupDegraded",alertstate="firing",name="degraded",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupTooOld",alertstate="firing",name="old",severity="critical"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupStuck",alertstate="firing",name="stuck",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoRestoreDrillFailed",alertstate="firing",name="unusable",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupCertificateExpires",alertstate="firing",name="expiring",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdBackupLate",alertstate="firing",name="late",severity="warning"}'}

  - name: machines
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active', values: '1x120'}
      - {series: 'daytwo_host_ready{name="broken"}', values: '0x120'}
      - {series: 'daytwo_host_fault{name="c1",program="kube-scheduler",reason="Crashing"}', values: '1x78 stale'}
      - {series: 'daytwo_host_fault{name="c1",program="kube-scheduler",reason="Stopped"}', values: '_x79 1x40'}
      - {series: 'daytwo_host_fault{name="c2",program="etcd",reason="DiskFull"}', values: '1x120'}
      - {series: 'daytwo_host_etcd_members{name="three-of-five"}', values: '3x120'}
      - {series: 'daytwo_host_etcd_members_described{name="three-of-five"}', values: '5x120'}
      - {series: 'daytwo_host_etcd_members{name="two-of-two"}', values: '2x120'}
      - {series: 'daytwo_host_etcd_members_described{name="two-of-two"}', values: '2x120'}
      - {series: 'daytwo_host_etcd_members{name="of-two"}', values: '2x120'}
      - {series: 'daytwo_host_etcd_members{name="of-three"}', values: '3x120'}
      - {series: 'daytwo_node_ready{name="lost"}', values: '0x120'}
      - {series: 'daytwo_node_ready{name="joined"}', values: '_x75 0x2 1x40'}
      - {series: 'daytwo_rotation_unfinished{name="key Encryption"}', values: '1x120'}
      - {series: 'daytwo_host_reporting{name="silent"}', values: '0x120'}
      - {series: 'daytwo_host_pod_network_ready{name="unrouted"}', values: '0x120'}
      - {series: 'daytwo_host_restore_unchecked{name="c0"}', values: '1x120'}
      - {series: 'daytwo_host_restore_unchecked{name="c1"}', values: '1x120'}
      - {series: 'daytwo_host_certificate_expiration_timestamp_seconds{name="in-ten-days"}', values: '864000x120'}
      - {series: 'daytwo_host_certificate_expiration_timestamp_seconds{name="tomorrow"}', values: '86400x120'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 80m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoHostNotReady",alertstate="firing",name="broken",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoHostServiceFault",alertstate="firing",name="c1",program="kube-scheduler",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoHostDiskNearlyFull",alertstate="firing",name="c2",program="etcd",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdMemberMissing",alertstate="firing",name="three-of-five",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdMemberMissing",alertstate="firing",name="of-two",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoNodeNotReady",alertstate="firing",name="lost",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoRotationUnfinished",alertstate="firing",name="key Encryption",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoHostSilent",alertstate="firing",name="silent",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoHostPodNetworkBroken",alertstate="firing",name="unrouted",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoRestoreUnchecked",alertstate="firing",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoCertificateExpiresSoon",alertstate="firing",name="in-ten-days",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoCertificateExpiresSoon",alertstate="firing",name="tomorrow",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoCertificateExpiresNow",alertstate="firing",name="tomorrow",severity="critical"}'}

  - name: renewals, upgrades, pools and rules
    interval: 1m
    input_series:
      - {series: 'daytwo_operator_active', values: '1x120'}
      - {series: 'daytwo_certrotation_failed{name="certificates"}', values: '1x120'}
      - {series: 'daytwo_nodeupgrade_due_timestamp_seconds{name="weekly"}', values: '600x120'}
      - {series: 'daytwo_nodeupgrade_blocked{name="blocked"}', values: '1x120'}
      - {series: 'daytwo_nodeupgrade_trial_failed{name="tried"}', values: '1x120'}
      - {series: 'daytwo_nodeupgrade_trial_end_timestamp_seconds{name="soon"}', values: '9000x120'}
      - {series: 'daytwo_nodeupgrade_trial_end_timestamp_seconds{name="tomorrow"}', values: '90000x120'}
      - {series: 'daytwo_host_etcd_healthy{name="c0"}', values: '0x120'}
      - {series: 'daytwo_nodeupgrade_stopped{name="next"}', values: '1x120'}
      - {series: 'daytwo_nodepool_ready{name="spot"}', values: '0x120'}
      - {series: 'daytwo_admissionrule_ready{name="limits"}', values: '0x120'}
      - {series: 'daytwo_rules_not_loaded{instance="c",outlet="Webhook"}', values: '0x120'}
      - {series: 'daytwo_rules_not_loaded{instance="d",outlet="Webhook"}', values: '2x120'}
      - {series: 'apiserver_admission_webhook_fail_open_count{instance="c0",name="validate-ignore.webhooks.daytwo.dev"}', values: '0+1x120'}
      - {series: 'apiserver_admission_webhook_fail_open_count{instance="c0",name="example.com"}', values: '0+1x120'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 80m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoCertRotationFailed",alertstate="firing",name="certificates",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoNodeUpgradeBlocked",alertstate="firing",name="blocked",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoNodeUpgradeOverdue",alertstate="firing",name="weekly",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoTrialFailed",alertstate="firing",name="tried",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoTrialEndsSoon",alertstate="firing",name="soon",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoNodeUpgradeStopped",alertstate="firing",name="next",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoNodePoolNotReady",alertstate="firing",name="spot",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoAdmissionRuleNotReady",alertstate="firing",name="limits",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoRulesNotLoaded",alertstate="firing",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoWebhooksSkipped",alertstate="firing",name="validate-ignore.webhooks.daytwo.dev",severity="warning"}'}
          - {value: 1, labels: 'ALERTS{alertname="DaytwoEtcdUnhealthy",alertstate="firing",name="c0",severity="warning"}'}

  - name: the first skipped request fires, although its series begins with it
    interval: 1m
    input_series:
      - {series: 'apiserver_admission_webhook_fail_open_count{instance="c0",name="a.webhooks.daytwo.dev"}', values: '_x20 1x60'}
    promql_expr_test:
      - expr: ALERTS{alertname="DaytwoWebhooksSkipped"}
        eval_time: 23m
        exp_samples:
          - {value: 1, labels: 'ALERTS{alertname="DaytwoWebhooksSkipped",alertstate="firing",name="a.webhooks.daytwo.dev",severity="warning"}'}
      - expr: ALERTS{alertname="DaytwoWebhooksSkipped"}
        eval_time: 40m
        exp_samples: []
