#!/bin/sh
# Usage: collect-files.sh PROGRAMS TARGET
# Lays out the product's files in TARGET as they are in the image. PROGRAMS is the directory with the server and the renderer.
set -eu
umask 022
programs=$1 target=$2
resources=$(dirname "$0")/..
documents=$target/usr/share/doc/metrics-dashboard

install -D -t "$target/usr/bin" "$programs/metrics-dashboard-server" "$programs/metrics-dashboard-renderer"
install "$resources/image/run.sh" "$target/run.sh"
install "$resources/image/health.sh" "$target/usr/bin/metrics-dashboard-health"
install -D "$resources/image/grafana.sh" "$target/usr/share/grafana/bin/grafana"
ln -s grafana "$target/usr/share/grafana/bin/grafana-cli"
ln -s grafana "$target/usr/share/grafana/bin/grafana-server"
install -d "$target/etc/grafana"
echo '; Mount your configuration here. "metrics-dashboard-server config defaults" lists the settings.' >"$target/etc/grafana/grafana.ini"
install -D -m 644 -t "$target/usr/share/metrics-dashboard/dashboards/ready" "$resources"/dashboards/ready/*.json
install -D -m 644 "$resources/../LICENSE" "$documents/copyright"
install -m 644 "$resources/NOTICE" "$documents/NOTICE"
install -m 644 "$resources/data/icons/NOTICE" "$documents/NOTICE.icons"
