#!/bin/sh
# Takes the pictures in docs/images from a temporary, filled demo cluster under load. Needs the build and the packages of tests/run.sh.
# Usage: sh tests/pictures.sh [PORT]   (default 18443; the next seven ports are also used)
set -eu
cd "$(dirname "$0")/.."
. tests/web/node.sh
[ -d tests/web/node_modules ] || (cd tests/web && npm ci --ignore-scripts)
port=${1:-18443}
build=build/release
work=$(mktemp -d)
chmod 755 "$work" # for the user postgres

demo() {
    sh resources/demo-cluster.sh --build $build --data "$work" --port "$port" "$@"
}
trap 'demo --stop >/dev/null; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

echo "Starting and filling the demo cluster …"
MD_SECURITY_PASSWORD_HASHING=light demo --fill >/dev/null
(umask 077; sed -n 's/^admin_password = //p' "$work/cluster.ini" >"$work/password")
NODE_EXTRA_CA_CERTS=$work/balancer/certificate.pem MDASH_PICTURES=$work/pictures \
    MDASH_WEB_DIST=$build/server/web/dist MDASH_CONSOLE=$build/app/metrics-dashboard-console node tests/web/pictures.mjs "$port" "$work"

# A palette makes the files about a third as large.
/usr/bin/python3 - "$work"/pictures/*.png <<'END'
import pathlib, sys
from PIL import Image
for path in map(pathlib.Path, sys.argv[1:]):
    Image.open(path).convert("RGB").quantize(method=Image.Quantize.MAXCOVERAGE, kmeans=1).save(f"docs/images/{path.name}", optimize=True)
END
wc -c docs/images/*.png
