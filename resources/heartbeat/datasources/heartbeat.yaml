# Generates the pulse for ../alerting/heartbeat.yaml inside the node.
apiVersion: 1
datasources:
  - { name: Heartbeat, uid: heartbeat, type: grafana-testdata-datasource }
