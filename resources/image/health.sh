#!/bin/sh
# Usage: metrics-dashboard-health [PATH]
# The image's health check: requests PATH (default: /readyz) at the address on which the container's node listens.
set -u
path=${1:-/readyz}
settings=$(grep -szE '^(cfg:|--config=)' /proc/1/cmdline | xargs -0 /run.sh config show) || exit 1

setting() {
    printf '%s\n' "$settings" | sed -n "s/^server\.$1 = \(.*\)    (.*/\1/p"
}

host=$(setting http_addr)
case $host in
'' | 0.0.0.0 | ::) host=127.0.0.1 ;;
\[*) ;;
*:*) host="[$host]" ;;
esac
case $(setting protocol | tr '[:upper:]' '[:lower:]') in
socket) set -- --unix-socket "$(setting socket)" "http://localhost$path" ;;
http) set -- "http://$host:$(setting http_port)$path" ;;
*) set -- --insecure "https://$host:$(setting http_port)$path" ;; # the certificate is for the public name
esac
curl --silent --show-error --fail-with-body --noproxy '*' --max-time 4 "$@" || exit 1
