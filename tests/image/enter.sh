#!/bin/sh
# Usage: enter.sh ROOT HOSTNAME COMMAND …
# Runs COMMAND in ROOT, where only the data directory is writable. See container.py.
set -eu
[ $$ -eq 1 ] || { echo "enter.sh must run in new mount, PID and UTS namespaces" >&2; exit 1; }
root=$1
hostname "$2"
shift 2

mount --bind "$root" "$root"
mount --bind "$root/var/lib/grafana" "$root/var/lib/grafana"
mount -o remount,bind,ro "$root"
mount -t proc proc "$root/proc"
for device in null urandom; do mount --bind "/dev/$device" "$root/dev/$device"; done
exec chroot "$root" "$@"
