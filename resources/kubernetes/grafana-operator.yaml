# For grafana-operator: three Metrics Dashboard nodes on PostgreSQL. See docs/operate/kubernetes.md.
# Change the image, the host name and trusted_proxies. values.yaml explains the settings and the probes.
apiVersion: grafana.integreatly.org/v1beta1
kind: Grafana
metadata:
  name: metrics-dashboard
  labels:
    dashboards: metrics-dashboard # for the instanceSelector of dashboards, data sources and alerting resources
spec:
  version: registry.example.org/metrics-dashboard:0.6.0
  # A generated password would no longer match the database if this resource were deleted and created again.
  disableDefaultAdminSecret: true
  config:
    server:
      root_url: https://metrics.example.org/
      advertise_url: http://${POD_IP}:3000/
      trusted_proxies: 192.0.2.0/28
      worker_threads: "4"
      io_threads: "2"
      drain_delay: 5s
  deployment:
    spec:
      replicas: 3
      strategy:
        type: RollingUpdate
        rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
      template:
        spec:
          terminationGracePeriodSeconds: 45
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    topologyKey: kubernetes.io/hostname
                    labelSelector:
                      matchLabels: { app: metrics-dashboard }
          containers:
            - name: grafana
              env:
                - name: GF_DATABASE_URL
                  valueFrom:
                    secretKeyRef: { name: metrics-dashboard, key: GF_DATABASE_URL }
                - name: GF_SECURITY_SECRET_KEY
                  valueFrom:
                    secretKeyRef: { name: metrics-dashboard, key: GF_SECURITY_SECRET_KEY }
                # The operator signs in with these two, and finds them only here, not in envFrom.
                - name: GF_SECURITY_ADMIN_USER
                  valueFrom:
                    secretKeyRef: { name: metrics-dashboard, key: GF_SECURITY_ADMIN_USER }
                - name: GF_SECURITY_ADMIN_PASSWORD
                  valueFrom:
                    secretKeyRef: { name: metrics-dashboard, key: GF_SECURITY_ADMIN_PASSWORD }
              # The operator's own probe, /api/health, would take all pods out of the Service during a database outage.
              readinessProbe:
                httpGet: { path: "/readyz?allow=outage", port: 3000 }
                periodSeconds: 2
                timeoutSeconds: 2
                failureThreshold: 2
              livenessProbe:
                httpGet: { path: /livez, port: 3000 }
                initialDelaySeconds: 5
                timeoutSeconds: 5
                failureThreshold: 6
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: metrics-dashboard
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: metrics-dashboard }
