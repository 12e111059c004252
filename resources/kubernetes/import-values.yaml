# Add to values.yaml to import Grafana's PostgreSQL or MySQL database once, before the first node starts. Alerting is imported in
# shadow mode. The Secret grafana-import has the database's URL in "url", and Grafana's secret_key in "secret-key" unless it is the default.
# The import runs in the node's own container, so that it has the same configuration and mounts, and your init containers stay.
command:
  - sh
  - -c
  - |
    if [ -n "${IMPORT_SECRET_KEY:-}" ]; then set -- --secret-key-file /dev/fd/3; fi
    printenv IMPORT_SECRET_KEY | { printenv IMPORT_URL | /run.sh import-database --from - --apply --shadow --if-empty "$@"; } 3<&0 || exit
    unset IMPORT_URL IMPORT_SECRET_KEY
    exec /run.sh
envValueFrom:
  IMPORT_URL:
    secretKeyRef: { name: grafana-import, key: url }
  IMPORT_SECRET_KEY:
    secretKeyRef: { name: grafana-import, key: secret-key, optional: true }
# Allows an hour for the import.
startupProbe:
  httpGet: { path: /livez, port: grafana }
  periodSeconds: 5
  failureThreshold: 720
