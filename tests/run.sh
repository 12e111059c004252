#!/bin/sh
# Installs the test tools. Then tests/runner builds, runs the tests, and ends with the line "N passed, N failed, N skipped".
set -u
cd "$(dirname "$0")/.." || exit 1
. resources/install.sh

usage() {
    cat <<EOF
Usage: sh tests/run.sh [--all] [--on DATABASE] [PART | STEP | TEST-FILE …]
       sh tests/run.sh --changed [REV]
       sh tests/run.sh --remaining
       sh tests/run.sh --steps [PART …]

Without options, it tests each behaviour once. Logs go to build/logs.

  --all         adds the repetitions: on other databases, in other themes and widths, and with more seeds. Records each whole step
  --on          runs the HTTP tests only on sqlite, postgres or mysql
  --changed     builds and runs only what the changes since REV, by default HEAD, can affect, and says what it leaves out
  --remaining   after a default run: the part lint, and until minute 55 the repetitions that changes since their last pass can affect
  --steps       lists the steps, such as http.2, of at most about 20 minutes

Parts that run by default:
  http      real nodes and clusters over HTTP
  unit      unit and store tests, on SQLite, PostgreSQL and MariaDB, and the simulator
  web       unit tests of the browser UI
  reference panels of a real node against Grafana's libraries from npm
  browser   real dashboards in Chromium, with a real Prometheus
  console   the desktop console, headless, against a real node
  install   the preset server-only, installed and packaged

Other parts:
  lint      formatters, linters and type checkers
  memory    unit and HTTP tests with the address and undefined behaviour sanitizers, in a build of their own
  threads   concurrent unit tests, and nodes that notify, lose their database and restart, with the thread sanitizer
  timing    the tests with time limits, one at a time, with those limits enforced
EOF
}

PYTHON=/usr/bin/python3 # Debian's, which the packages belong to, also where another one comes first
STARTED_AT=$(date +%s)
LOGS=$PWD/build/logs
PATH=$PATH:/usr/sbin # MariaDB, HAProxy and other servers, which are not on an ordinary user's PATH
export STARTED_AT CCACHE_MAXSIZE="${CCACHE_MAXSIZE:-5G}"

case " $* " in
*" --help "* | *" -h "*) usage; exit 0 ;;
*" --steps "*) exec $PYTHON tests/runner/main.py "$@" ;;
*" memory"* | *" threads"*) SYMBOLS='llvm-16|llvm' ;; # names the functions in reports and suppressions
esac
mkdir -p "$LOGS" || die "$PWD is not writable."
step "packages"
# shellcheck disable=SC2046,SC2086
install_build_packages console-tests $(packages_of resources/packages/console resources/packages/test) ${SYMBOLS:-}
step "builds and tests"
exec $PYTHON tests/runner/main.py "$@"
