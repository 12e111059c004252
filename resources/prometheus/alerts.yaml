# Prometheus alert rules for Metrics Dashboard itself. They expect the job name metrics-dashboard.
# Load them into a Prometheus and Alertmanager that do not depend on it. "runbook" is the section of the manual.
groups:
  - name: metrics-dashboard
    rules:
      - alert: MetricsDashboardDown
        expr: sum by (namespace, job) (up{job="metrics-dashboard"}) == 0 or absent(up{job="metrics-dashboard"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Prometheus cannot scrape any node."
          runbook: docs/operate/troubleshooting.md#metricsdashboarddown
      - alert: MetricsDashboardNodeDown
        expr: up{job="metrics-dashboard"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}."
          runbook: docs/operate/troubleshooting.md#metricsdashboardnodedown
      - alert: MetricsDashboardNoRedundancy
        expr: |
          max by (namespace, job) (md_cluster_nodes{state="ready"}) < 2
          and max by (namespace, job) (max_over_time(md_cluster_nodes{state="ready"}[1d])) >= 2
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Fewer than two nodes are ready."
          runbook: docs/operate/troubleshooting.md#metricsdashboardnoredundancy
      - alert: MetricsDashboardDatabaseUnreachable
        expr: md_db_up == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot reach the database."
          runbook: docs/operate/troubleshooting.md#metricsdashboarddatabaseunreachable
      - alert: MetricsDashboardDatabaseConnectionsHigh
        expr: sum by (namespace, job) (md_database_connections) / max by (namespace, job) (md_database_max_connections > 0) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The nodes use over 80% of the database's connections."
          runbook: docs/operate/troubleshooting.md#metricsdashboarddatabaseconnectionshigh
      - alert: MetricsDashboardClusterWarning
        expr: max by (namespace, job, kind) (md_cluster_findings{kind!="alert-shadow-mode"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The cluster warning {{ $labels.kind }} is active."
          runbook: docs/operate/troubleshooting.md#metricsdashboardclusterwarning
      - alert: MetricsDashboardCheckFailed
        # Other rules cover the check of notifications.
        expr: max by (namespace, job, check) (md_cluster_check{state="bad", check!="notifications"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The check {{ $labels.check }} is bad."
          runbook: docs/operate/troubleshooting.md#metricsdashboardcheckfailed
      - alert: MetricsDashboardNotificationsOverdue
        expr: max by (namespace, job) (md_notifications_overdue) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Notifications are waiting for delivery."
          runbook: docs/operate/troubleshooting.md#metricsdashboardnotificationsoverdue
      - alert: MetricsDashboardNotificationsFailed
        expr: max by (namespace, job) (md_notifications_failed) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Notifications have failed permanently."
          runbook: docs/operate/troubleshooting.md#metricsdashboardnotificationsfailed
      - alert: MetricsDashboardAlertingOverdue
        expr: max by (namespace, job) (md_alert_flushes_overdue > 0 or md_alert_evaluation_overdue_seconds > 0)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Alert group flushes or rule evaluations are overdue."
          runbook: docs/operate/troubleshooting.md#metricsdashboardalertingoverdue
      - alert: MetricsDashboardShadowMode
        expr: max by (namespace, job) (md_alert_shadow_organisations) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "An organisation is in shadow mode and notifies nobody."
          runbook: docs/operate/troubleshooting.md#metricsdashboardshadowmode
      - alert: MetricsDashboardCommitsLost
        expr: time() - max by (namespace, job) (md_db_lost_commits_timestamp_seconds > 0) < 3600
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The database has lost commits."
          runbook: docs/operate/troubleshooting.md#metricsdashboardcommitslost
      - alert: MetricsDashboardFlushesLate
        expr: md_notify_oldest_pending_seconds > 60
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} flushes alert groups over a minute late."
          runbook: docs/operate/troubleshooting.md#metricsdashboardflusheslate
      - alert: MetricsDashboardEvaluationLate
        expr: md_alert_behind_seconds > 30
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} evaluates rules behind schedule."
          runbook: docs/operate/troubleshooting.md#metricsdashboardevaluationlate
      - alert: MetricsDashboardEvaluationsMissed
        expr: increase(md_alert_evaluations_missed_total[10m]) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps skipping evaluations."
          runbook: docs/operate/troubleshooting.md#metricsdashboardevaluationsmissed
      - alert: MetricsDashboardStateWritesFailing
        expr: increase(md_alert_record_failures_total[10m]) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} cannot store alert states."
          runbook: docs/operate/troubleshooting.md#metricsdashboardstatewritesfailing
      - alert: MetricsDashboardOverloaded
        expr: md_worker_queue_length > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Requests to {{ $labels.instance }} wait for a worker thread."
          runbook: docs/operate/troubleshooting.md#metricsdashboardoverloaded
