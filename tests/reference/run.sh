#!/bin/sh
# Compares a real node with Grafana's libraries from npm. Last line: "N passed, N failed, N skipped".
# MDASH_SERVER: the node to run (default: the release preset's).
set -u
cd "$(dirname "$0")/../.." || exit 1
. tests/web/node.sh
. tests/web/nodetests.sh
run_node_tests tests/reference "$@"
