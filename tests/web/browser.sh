#!/bin/sh
# The browser UI in Chromium: against a mock node, and against a real one. Last line: "N passed, N failed, N skipped".
# MDASH_WEB_DIST: built UI (default that of the release preset). MDASH_SERVER: node to run (default that of the release preset).
set -u
cd "$(dirname "$0")/../.." || exit 1
. tests/web/node.sh
MDASH_WEB_DIST=${MDASH_WEB_DIST:-$PWD/build/release/server/web/dist}
MDASH_SERVER=${MDASH_SERVER:-$PWD/build/release/server/metrics-dashboard-server}
export MDASH_WEB_DIST MDASH_SERVER
. tests/web/nodetests.sh
run_node_tests tests/web "$@"
