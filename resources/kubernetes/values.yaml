# Values for Grafana's Helm chart: three Metrics Dashboard nodes on PostgreSQL. See docs/operate/kubernetes.md.
# Change the image, the host names and trusted_proxies. Install them as a new release: upgrading Grafana's release deletes its volume.
image:
  registry: registry.example.org
  repository: metrics-dashboard
  tag: 0.6.0
  sha: ""

replicas: 3

# These undo values of Grafana's release that a second one cannot share.
fullnameOverride: ""
useStatefulSet: false
service:
  loadBalancerIP: ""
  nodePort: null
ingress:
  hosts: [metrics.example.org]
  tls: [] # add a certificate for that host
route:
  main:
    hostnames: [metrics.example.org]

# Helm merges maps but replaces lists, so these add to your envFromSecret and envFromSecrets.
envValueFrom:
  GF_DATABASE_URL:
    secretKeyRef: { name: metrics-dashboard, key: GF_DATABASE_URL }
  GF_SECURITY_SECRET_KEY:
    secretKeyRef: { name: metrics-dashboard, key: GF_SECURITY_SECRET_KEY }
admin:
  existingSecret: metrics-dashboard
  userKey: GF_SECURITY_ADMIN_USER
  passwordKey: GF_SECURITY_ADMIN_PASSWORD

grafana.ini:
  server:
    root_url: https://metrics.example.org/
    # Pods reach each other here during a database outage. The chart sets POD_IP. With IPv6, put it in brackets.
    advertise_url: http://${POD_IP}:3000/
    # The addresses of your ingress controller. Otherwise all users share one address's limits on connections and sign-ins.
    # Keep the range narrow, because anything in it can set the client address.
    trusted_proxies: 192.0.2.0/28
    # Fixed, so that the number of database connections does not depend on the host's CPUs.
    worker_threads: 4
    io_threads: 2
    # The chart has no value for the pod's terminationGracePeriodSeconds, so the grace period is 30 s. A stopping node
    # accepts requests for 5 s while the ingress removes it, which leaves 25 s to finish them.
    drain_delay: 5s

# All durable state is in the database. A pod that is replaced during a database outage has no local copy. It exits after
# 15 s, and Kubernetes restarts it until the database is back.
persistence:
  enabled: false
  existingClaim: ""

containerSecurityContext:
  readOnlyRootFilesystem: true

resources:
  requests:
    cpu: 100m
    memory: 256Mi

readinessProbe:
  httpGet:
    path: /readyz?allow=outage
  periodSeconds: 2
  timeoutSeconds: 2
  failureThreshold: 2
# Unlike the chart's /api/health, /livez does not fail during a database outage, which would restart all pods.
livenessProbe:
  httpGet:
    path: /livez
  initialDelaySeconds: 5
  timeoutSeconds: 5
  failureThreshold: 6
  terminationGracePeriodSeconds: 45

deploymentStrategy:
  type: RollingUpdate
  rollingUpdate:
    maxSurge: 1
    maxUnavailable: 0
podDisruptionBudget:
  maxUnavailable: 1
affinity:
  podAntiAffinity:
    # Only preferred, so that a rolling update can start a fourth pod on three hosts.
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: '{{ include "grafana.name" . }}'
              app.kubernetes.io/instance: "{{ .Release.Name }}"

# Needs the Prometheus Operator. The shipped alert rules expect this job name.
# A separate kube-prometheus-stack selects the monitor only if you add "labels: {release: ITS-RELEASE}".
serviceMonitor:
  enabled: true
  relabelings:
    - action: replace
      targetLabel: job
      replacement: metrics-dashboard
