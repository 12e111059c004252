#!/bin/sh
# Installs the test tools, builds, runs the tests, and ends with the line "N passed, N failed, N skipped".
# shellcheck disable=SC2317 # functions that run() calls by name
set -u
cd "$(dirname "$0")/.." || exit 1
. resources/install.sh

usage() {
    cat <<EOF
Usage: sh tests/run.sh [part …]

Parts that run by default:
  http      a real node over HTTP on each database
  unit      unit and store tests, on SQLite, PostgreSQL and MariaDB
  web       type check, lint and unit tests of the browser UI
  reference panels of a real node against Grafana's libraries from npm
  browser   real dashboards in Chromium, with a real Prometheus
  console   the desktop console, headless, against a real node
  install   the preset server-only, installed and packaged
  lint      formatters and linters on new and changed code

Parts that need a build of their own, and which "tests/extended.sh sanitizers" runs:
  memory    the unit tests with the address and undefined behaviour sanitizers
  threads   the concurrent ones with the thread sanitizer

Options: --help. Logs go to build/logs.
EOF
}

PARTS=
while [ $# -gt 0 ]; do
    case $1 in
    unit | memory | threads | web | http | reference | browser | console | install | lint) PARTS="$PARTS $1" ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; STEP=arguments; die "unknown part \"$1\"." ;;
    esac
    shift
done
PARTS=${PARTS:-unit web http reference browser console install lint}
PYTHON=/usr/bin/python3 # Debian's, which the packages belong to, also where another one comes first
LOGS=$PWD/build/logs
COUNTS=$LOGS/counts
mkdir -p "$LOGS" || die "$PWD is not writable."
: >"$COUNTS"
FAILED=$LOGS/failed # names of parts, a line each
: >"$FAILED"
CCACHE_MAXSIZE=${CCACHE_MAXSIZE:-5G}
export CCACHE_MAXSIZE

# count_qt LOG: adds what the Qt Test programs in a ctest log counted; a program that died counts as one failure.
count_qt() {
    awk '/^([0-9]+: )?Totals: /{ sub(/^[0-9]+: /, ""); p += $2; f += $4; s += $6 }
         /\*\*\*(Failed|Exception|Timeout|Not Run)/{ broken++ }
         END { if (broken > 0 && f == 0) f = broken; print p + 0, f + 0, s + 0 }' "$1" >>"$COUNTS"
}

# count_line LOG: adds the last line of the form "N passed, N failed, N skipped".
count_line() {
    line=$(grep -E '^[0-9]+ passed, [0-9]+ failed, [0-9]+ skipped$' "$1" | tail -n 1)
    if [ -n "$line" ]; then
        echo "$line" | awk '{ print $1 + 0, $3 + 0, $5 + 0 }' >>"$COUNTS"
    else
        echo "0 1 0" >>"$COUNTS"
    fi
}

# count_pytest LOG: adds what the last line of pytest counts.
count_pytest() {
    tail -n 1 "$1" | awk '{ gsub(/,/, ""); for (i = 2; i <= NF; i++) n[$i] = $(i - 1) }
        END { print n["passed"] + 0, n["failed"] + n["error"] + n["errors"] + 0, n["skipped"] + 0 }' >>"$COUNTS"
}

# show_failures NAME: the failed tests of a part with their messages.
show_failures() {
    printf '\nFailures in %s:\n' "$1"
    grep -E -A 7 '^([0-9]+: )?FAIL!|\bFAILED\b|^ *not ok|\*\*\*(Failed|Exception|Timeout|Not Run)|^(E  |ERROR )|Sanitizer:' "$LOGS/$1.log" | head -n 60
}

# run NAME COUNTER COMMAND …: runs a part with its output in a log, shows the end of it if it failed.
run() {
    name=$1 counter=$2
    shift 2
    log=$LOGS/$name.log
    started=$(date +%s)
    if "$@" >"$log" 2>&1; then verdict=passed; else verdict=FAILED; fi
    if [ "$verdict" = FAILED ]; then
        echo "$name" >>"$FAILED"
        tail -n 60 "$log"
        show_failures "$name"
    fi
    grep -E '^([0-9]+: )?SKIP' "$log" | head -n 10
    $counter "$log"
    echo "$name: $verdict after $(($(date +%s) - started)) s; $(tail -n 1 "$COUNTS" | awk '{print $1 " passed, " $2 " failed, " $3 " skipped"}')"
}

# beside NAME COUNTER COMMAND …: as run, in the background until the next "wait". For parts that wait more than they compute.
beside() {
    run "$@" &
    trap wait EXIT # it ends its own servers
}

# with_databases COMMAND …: runs it beside a PostgreSQL and a MariaDB of its own, which end with it.
with_databases() {
    folder=$(mktemp -d "$(if [ -w /dev/shm ]; then echo /dev/shm; else echo /tmp; fi)/mdash-databases-XXXXXX")
    chmod 755 "$folder" # the servers run as users of their own
    settings=$($PYTHON tests/support/databases.py start "$folder/servers") || { echo "$settings"; return 1; }
    (eval "$settings"; MD_TEST_REQUIRE_DATABASES=1 "$@")
    verdict=$?
    $PYTHON tests/support/databases.py stop "$folder/servers"
    rm -rf "$folder"
    return $verdict
}

# unit_tests PRESET [OPTION …]: more at once than there are processors, because many wait for a timeout.
unit_tests() {
    with_databases env QT_QPA_PLATFORM=offscreen ctest -V -j "$(($(nproc) + 1))" --preset "$@"
}

wants() {
    case " $PARTS " in *" $1 "*) return 0 ;; *) return 1 ;; esac
}

step "packages"
# shellcheck disable=SC2046
install_packages $(packages_of resources/packages.build resources/packages.console resources/packages.test) $(npm_package)

WITH_NODES= # process ids
if wants http || wants reference || wants browser || wants console; then
    step "build of the node"
    build_preset console-tests metrics-dashboard-server metrics-dashboard-server-next metrics-dashboard-licence
fi
if wants http; then
    step "a real node over HTTP (in parallel with the builds)"
    beside http count_line with_databases $PYTHON tests/http/run.py
    WITH_NODES=$!
fi
if wants browser; then
    step "a real browser (in parallel with the builds)"
    beside browser count_line sh tests/web/browser.sh
    WITH_NODES="$WITH_NODES $!"
fi
if wants unit || wants console || wants lint; then
    step "build of the desktop console and the unit tests"
    build_preset console-tests metrics-dashboard-console unit-tests console-steps mdash_web
fi
if wants web; then
    step "browser UI: types, lint, unit tests"
    build_preset console-tests mdash_web_types
    run web count_line sh tests/web/unit.sh
fi
if wants reference; then
    step "panels against Grafana's libraries"
    run reference count_line sh tests/reference/run.sh
fi
if wants install; then
    step "server-only build, installed and packaged"
    build_preset server-only
    run install count_pytest $PYTHON -m pytest -q -rf -p no:cacheprovider tests/install
fi
if wants lint; then
    step "formatters and linters (in parallel with the remaining tests)"
    { $PYTHON -m venv build/lint && build/lint/bin/pip install -q -r tests/lint/requirements.txt; } || die "ruff could not be installed."
    beside lint count_line nice -n 19 sh -c ". tests/web/node.sh && $PYTHON tests/lint/run.py"
fi
for part in $WITH_NODES; do wait "$part"; done # tests that measure time would suffer beside them
if wants unit; then
    step "unit tests (in parallel with the remaining tests)"
    beside unit count_qt unit_tests release-tests -LE web
fi
if wants console; then
    step "the desktop console"
    run console count_pytest env QT_QPA_PLATFORM=offscreen $PYTHON -m pytest -q -rf -p no:cacheprovider -n 2 --dist loadfile tests/app
fi
if wants memory; then
    step "unit tests with the address and undefined behaviour sanitizers"
    build_preset asan unit-tests
    run memory count_qt unit_tests asan
fi
if wants threads; then
    step "concurrent code with the thread sanitizer"
    build_preset tsan unit-tests
    TSAN_OPTIONS="ignore_noninstrumented_modules=1 die_after_fork=0" # Qt is not built for it; its children exec at once
    export TSAN_OPTIONS
    run threads count_qt with_databases ctest --preset tsan -V -L concurrent
fi
wait

while read -r part; do show_failures "$part"; done <"$FAILED" # again, because CI services shorten long output
[ ! -s "$FAILED" ] || printf '\nFailed parts: %s; their logs are in build/logs.\n' "$(paste -s -d ' ' "$FAILED")"
awk '{ p += $1; f += $2; s += $3 } END { printf "\n%d passed, %d failed, %d skipped\n", p, f, s; exit f > 0 }' "$COUNTS"
verdict=$?
[ ! -s "$FAILED" ] || exit 1
exit $verdict
