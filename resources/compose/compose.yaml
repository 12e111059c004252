# Three Metrics Dashboard nodes, PostgreSQL and HAProxy on one host, at https://localhost:8443/. Run create-secrets.sh first.
# To serve other hosts, change GF_SERVER_ROOT_URL, the published port and secrets/certificate.pem.
name: metrics-dashboard

x-node: &node
  image: ${METRICS_DASHBOARD_IMAGE:-localhost/metrics-dashboard:0.6.0}
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  stop_grace_period: 45s
  # During a database outage, a node serves from the copy in its volume, and reaches the others by their host names.
  healthcheck:
    test: [CMD, /usr/bin/metrics-dashboard-health, "/readyz?allow=outage"]
  depends_on:
    postgres: { condition: service_healthy }
  secrets: [admin-password, database-password, secret-key]
  environment:
    GF_DATABASE_TYPE: postgres
    GF_DATABASE_HOST: postgres:5432
    GF_DATABASE_NAME: metrics_dashboard
    GF_DATABASE_USER: metrics_dashboard
    GF_DATABASE_PASSWORD__FILE: /run/secrets/database-password
    GF_SECURITY_ADMIN_PASSWORD__FILE: /run/secrets/admin-password
    GF_SECURITY_SECRET_KEY__FILE: /run/secrets/secret-key
    GF_SERVER_ROOT_URL: https://localhost:8443/
    GF_SERVER_TRUSTED_PROXIES: 172.29.47.10
    GF_SERVER_WORKER_THREADS: "4"

services:
  node-1:
    <<: *node
    hostname: node-1
    volumes: ["node-1:/var/lib/grafana"]
    networks: { default: { ipv4_address: 172.29.47.11 } }
  node-2:
    <<: *node
    hostname: node-2
    volumes: ["node-2:/var/lib/grafana"]
    networks: { default: { ipv4_address: 172.29.47.12 } }
  node-3:
    <<: *node
    hostname: node-3
    volumes: ["node-3:/var/lib/grafana"]
    networks: { default: { ipv4_address: 172.29.47.13 } }

  postgres:
    image: postgres:15
    restart: unless-stopped
    secrets: [database-password]
    environment:
      POSTGRES_USER: metrics_dashboard
      POSTGRES_PASSWORD_FILE: /run/secrets/database-password
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=metrics_dashboard]
      interval: 2s
      retries: 30

  haproxy:
    image: haproxy:2.8
    restart: unless-stopped
    ports: ["127.0.0.1:8443:8443"]
    secrets: [certificate]
    environment:
      MD_LISTEN: ":8443"
      MD_LISTEN_PLAIN: ":8080"
      MD_CERTIFICATE: /run/secrets/certificate
      MD_CONTROL: /tmp/admin.sock
      MD_NODE_1: 172.29.47.11:3000
      MD_NODE_2: 172.29.47.12:3000
      MD_NODE_3: 172.29.47.13:3000
    # HAProxy sizes its tables by this limit, which is a billion on some hosts.
    ulimits: { nofile: 65536 }
    volumes: ["../balancers/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    networks: { default: { ipv4_address: 172.29.47.10 } }

# Fixed addresses let HAProxy find a replaced node, and let the nodes trust only HAProxy.
networks:
  default:
    ipam:
      config: [{ subnet: 172.29.47.0/24, ip_range: 172.29.47.128/25 }]

volumes: { node-1: {}, node-2: {}, node-3: {}, postgres: {} }

secrets:
  admin-password: { file: secrets/admin-password }
  certificate: { file: secrets/certificate.pem }
  database-password: { file: secrets/database-password }
  secret-key: { file: secrets/secret-key }
