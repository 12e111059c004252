# Patroni on one database server of a Metrics Dashboard cluster. Written by: metrics-dashboard-server cluster init --patroni
scope: metrics-dashboard
name: "<name>"

# Version 2 of etcd's API, not "etcd3". With that, Debian 12's Patroni takes the lead back from its successor after its machine was frozen.
etcd:
  hosts: "<etcd-hosts>"
  protocol: https
  cacert: /etc/patroni/ca.pem
  cert: /etc/patroni/server.pem
  key: /etc/patroni/server.key

# Anyone may read the state, as the nodes do. A change needs the password and a certificate of the cluster's CA.
restapi:
  listen: "<listen>:8008"
  connect_address: "<host>:8008"
  cafile: /etc/patroni/ca.pem
  certfile: /etc/patroni/server.pem
  keyfile: /etc/patroni/server.key
  verify_client: optional
  authentication: {username: patroni, password: "<api-password>"}

ctl:
  cacert: /etc/patroni/ca.pem
  certfile: /etc/patroni/server.pem
  keyfile: /etc/patroni/server.key

# Used only once, by the first server. Afterwards, change "dcs" with: patronictl -c /etc/patroni/config.yml edit-config
bootstrap:
  initdb: [data-checksums, encoding: UTF8, locale: C.UTF-8]
  post_bootstrap: psql -q -f /etc/patroni/postgresql.sql -d
  dcs:
    # A standby is promoted when the primary has been silent for ttl seconds. Patroni allows no less.
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    # Each commit waits for one standby, and only that one is promoted. Without any standby, commits wait.
    synchronous_mode: true
    synchronous_mode_strict: true
    # Without etcd, the primary keeps working while it reaches all other servers.
    failsafe_mode: true
    postgresql:
      use_pg_rewind: true
      # A former primary that cannot be rewound is copied again. It has no acknowledged commit that its successor lacks.
      remove_data_directory_on_rewind_failure: true
      parameters:
        max_connections: 200
        wal_keep_size: 1GB
        # Commits wait for a silent synchronous standby until its connection ends.
        wal_sender_timeout: 10s
        wal_receiver_timeout: 10s

postgresql:
  listen: "<listen>:<port>"
  connect_address: "<host>:<port>"
  data_dir: /var/lib/postgresql/metrics-dashboard
  pgpass: /var/lib/postgresql/metrics-dashboard.pgpass
  use_unix_socket: true
  use_unix_socket_repl: true
  authentication:
    superuser: {username: postgres}
    replication: {username: replicator, password: "<replication-password>", sslmode: verify-full, sslrootcert: /etc/patroni/ca.pem}
    rewind: {username: rewinder, password: "<rewind-password>", sslmode: verify-full, sslrootcert: /etc/patroni/ca.pem}
  basebackup: {checkpoint: fast}
  parameters:
    unix_socket_directories: /var/run/postgresql
    password_encryption: scram-sha-256
    ssl: "on"
    ssl_cert_file: /etc/patroni/server.pem
    ssl_key_file: /etc/patroni/server.key
  pg_hba:
    - local all postgres peer
    - local replication replicator scram-sha-256
    - hostssl replication replicator all scram-sha-256
    - hostssl postgres rewinder all scram-sha-256
    - hostssl "<database>" "<user>" all scram-sha-256
