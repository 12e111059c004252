# For `promtool test rules`. Each case lists all alerts that fire after 30 minutes.
rule_files: [../../resources/prometheus/alerts.yaml]
tests:
  - name: one node of two is down
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'up{job="metrics-dashboard", instance="b"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardNodeDown"}', value: 1 }

  - name: all nodes are down
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardDown"}', value: 1 }
          - { labels: '{alertname="MetricsDashboardNodeDown"}', value: 1 }

  - name: the last pod is gone
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x5 stale }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardDown"}', value: 1 }

  - name: a restart, scaling down, brief warnings and an unknown connection limit are no incidents
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x27 0 0 0 }
      - { series: 'up{job="metrics-dashboard", instance="b"}', values: 1x30 }
      - { series: 'md_cluster_nodes{job="metrics-dashboard", instance="b", state="ready"}', values: 5x5 2x25 }
      - { series: 'md_cluster_findings{job="metrics-dashboard", instance="b", kind="provisioning-differs"}', values: 0x25 1x5 }
      - { series: 'md_database_connections{job="metrics-dashboard", instance="b"}', values: 15x30 }
      - { series: 'md_database_max_connections{job="metrics-dashboard", instance="b"}', values: 0x30 }
      - { series: 'md_alert_evaluations_missed_total{job="metrics-dashboard", instance="b"}', values: 0x22 1x8 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: a healthy single node raises nothing
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_cluster_nodes{job="metrics-dashboard", instance="a", state="ready"}', values: 1x30 }
      - { series: 'md_db_up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_database_connections{job="metrics-dashboard", instance="a"}', values: 80x30 }
      - { series: 'md_database_max_connections{job="metrics-dashboard", instance="a"}', values: 100x30 }
      - { series: 'md_notifications_overdue{job="metrics-dashboard", instance="a"}', values: 0x30 }
      - { series: 'md_notifications_failed{job="metrics-dashboard", instance="a"}', values: 0x30 }
      - { series: 'md_notify_oldest_pending_seconds{job="metrics-dashboard", instance="a"}', values: 60x30 }
      - { series: 'md_alert_behind_seconds{job="metrics-dashboard", instance="a"}', values: 30x30 }
      - { series: 'md_alert_record_failures_total{job="metrics-dashboard", instance="a"}', values: 4x30 }
      - { series: 'md_worker_queue_length{job="metrics-dashboard", instance="a"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples: []

  - name: one node of three remains
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_cluster_nodes{job="metrics-dashboard", instance="a", state="ready"}', values: 3x5 1x25 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardNoRedundancy"}', value: 1 }

  - name: the database is down
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_db_up{job="metrics-dashboard", instance="a"}', values: 0x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardDatabaseUnreachable"}', value: 1 }

  - name: connections add up across nodes
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_database_connections{job="metrics-dashboard", instance="a"}', values: 41x30 }
      - { series: 'md_database_connections{job="metrics-dashboard", instance="b"}', values: 41x30 }
      - { series: 'md_database_max_connections{job="metrics-dashboard", instance="a"}', values: 100x30 }
      - { series: 'md_database_max_connections{job="metrics-dashboard", instance="b"}', values: 100x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardDatabaseConnectionsHigh"}', value: 1 }

  - name: a problem that every node reports raises one alert
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_cluster_findings{job="metrics-dashboard", instance="a", kind="clock-offset"}', values: 1x30 }
      - { series: 'md_notifications_overdue{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_notifications_failed{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_cluster_findings{job="metrics-dashboard", instance="b", kind="clock-offset"}', values: 1x30 }
      - { series: 'md_notifications_overdue{job="metrics-dashboard", instance="b"}', values: 1x30 }
      - { series: 'md_notifications_failed{job="metrics-dashboard", instance="b"}', values: 1x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardClusterWarning"}', value: 1 }
          - { labels: '{alertname="MetricsDashboardNotificationsOverdue"}', value: 1 }
          - { labels: '{alertname="MetricsDashboardNotificationsFailed"}', value: 1 }

  - name: only a bad check raises an alert, once for all nodes
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_cluster_check{job="metrics-dashboard", instance="a", check="standbys", state="bad"}', values: 1x30 }
      - { series: 'md_cluster_check{job="metrics-dashboard", instance="b", check="standbys", state="bad"}', values: 1x30 }
      - { series: 'md_cluster_check{job="metrics-dashboard", instance="a", check="backup", state="bad"}', values: 0x30 }
      - { series: 'md_cluster_check{job="metrics-dashboard", instance="a", check="backup", state="handled"}', values: 1x30 }
      - { series: 'md_cluster_check{job="metrics-dashboard", instance="a", check="failover", state="unknown"}', values: 1x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardCheckFailed"}', value: 1 }

  - name: a flush is blocked, then an evaluation, and then a failover loses commits
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x90 }
      - { series: 'md_alert_flushes_overdue{job="metrics-dashboard", instance="a"}', values: 1x5 0x85 }
      - { series: 'md_alert_evaluation_overdue_seconds{job="metrics-dashboard", instance="a"}', values: 0x9 70x5 0x75 }
      - { series: 'md_db_lost_commits_timestamp_seconds{job="metrics-dashboard", instance="a"}', values: 0x19 1200x70 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardAlertingOverdue"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardAlertingOverdue"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardCommitsLost"}', value: 1 }
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 90m
        exp_samples: []

  - name: shadow mode raises one alert
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_alert_shadow_organisations{job="metrics-dashboard", instance="a"}', values: 2x30 }
      - { series: 'md_cluster_findings{job="metrics-dashboard", instance="a", kind="alert-shadow-mode"}', values: 1x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardShadowMode"}', value: 1 }

  - name: a node is too slow
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_notify_oldest_pending_seconds{job="metrics-dashboard", instance="a"}', values: 61x30 }
      - { series: 'md_alert_behind_seconds{job="metrics-dashboard", instance="a"}', values: 31x30 }
      - { series: 'md_alert_evaluations_missed_total{job="metrics-dashboard", instance="a"}', values: 0+1x30 }
      - { series: 'md_worker_queue_length{job="metrics-dashboard", instance="a"}', values: 3x30 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardFlushesLate"}', value: 1 }
          - { labels: '{alertname="MetricsDashboardEvaluationLate"}', value: 1 }
          - { labels: '{alertname="MetricsDashboardEvaluationsMissed"}', value: 1 }
          - { labels: '{alertname="MetricsDashboardOverloaded"}', value: 1 }

  - name: the database rejects a state
    interval: 1m
    input_series:
      - { series: 'up{job="metrics-dashboard", instance="a"}', values: 1x30 }
      - { series: 'md_alert_record_failures_total{job="metrics-dashboard", instance="a"}', values: 0x25 1x5 }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="MetricsDashboardStateWritesFailing"}', value: 1 }
