#!/bin/sh
# A real node compared with Grafana's libraries from npm. Last line: "N passed, N failed, N skipped".
# MDASH_SERVER: node to run (default that of the release preset).
set -u
cd "$(dirname "$0")/../.." || exit 1
. tests/web/node.sh
. tests/web/nodetests.sh
run_node_tests tests/reference
