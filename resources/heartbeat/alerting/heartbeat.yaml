# A heartbeat for a dead man's switch: the cluster sends one notification a minute to the URL in the variable HEARTBEAT_URL.
# It needs ../datasources/heartbeat.yaml.
#
# The rule fires and recovers at alternate evaluations, so each heartbeat needs two new evaluations.
# A rule that always fires would not do: its notification repeats even when no node evaluates rules.
apiVersion: 1
contactPoints:
  - name: Heartbeat
    receivers:
      - uid: heartbeat
        type: webhook
        disableResolveMessage: true
        settings:
          url: $HEARTBEAT_URL
groups:
  - name: Heartbeat
    folder: Heartbeat
    interval: 30s # half the time between heartbeats; timeStep below must be the same
    rules:
      - uid: heartbeat
        title: Heartbeat
        annotations:
          summary: Rule evaluation and notification delivery work. This alert fires and resolves continuously.
        condition: B
        noDataState: OK
        execErrState: OK
        notification_settings: { receiver: Heartbeat, group_wait: 0s, group_interval: 5s, repeat_interval: 120h }
        data:
          - refId: A
            datasourceUid: heartbeat
            relativeTimeRange: { from: 600, to: 0 }
            model: { scenarioId: predictable_pulse, pulseWave: { timeStep: 30, onCount: 1, offCount: 1, onValue: 1, offValue: 0 } }
          - refId: B
            datasourceUid: __expr__
            model: { type: reduce, expression: A, reducer: last }
