#!/bin/sh
# Runs third-party clients against a node. Not part of tests/run.sh. Needs terraform, micromamba, pip and npm.
# MDASH_SERVER and MD_HTTP_TEST_DATABASE work as for the HTTP tests. Arguments are passed to pytest.
set -eu
cd "$(dirname "$0")/.."
export MDASH_CLIENTS="${MDASH_CLIENTS:-$PWD/build/clients}"

[ -d "$MDASH_CLIENTS/conda" ] ||
    micromamba create -q -y -p "$MDASH_CLIENTS/conda" -c conda-forge terraform-provider-grafana=4.29.0 kubernetes-client=1.34.3
[ -d "$MDASH_CLIENTS/py" ] ||
    /usr/bin/python3 -m pip install -q --target "$MDASH_CLIENTS/py" grafana-client==5.1.4 mcp-grafana==2.1.1 openapi-spec-validator==0.9.0
[ -d "$MDASH_CLIENTS/ansible" ] || /usr/bin/python3 -m pip install -q --no-compile --target "$MDASH_CLIENTS/ansible" ansible==12.3.0
[ -d "$MDASH_CLIENTS/js" ] ||
    npm install --no-audit --ignore-scripts --prefix "$MDASH_CLIENTS/js" @kubernetes/client-node@1.4.0 openapi-client-axios@7.9.1 axios@1

exec /usr/bin/python3 -m pytest -q -rf -p no:cacheprovider tests/http/clients/try_*.py "$@"
