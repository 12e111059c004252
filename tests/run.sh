#!/bin/sh
# Installs the test tools, builds, runs the tests, and ends with the line "N passed, N failed, N skipped".
# shellcheck disable=SC2317,SC2086 # functions that run() calls by name; lists of files
set -u
cd "$(dirname "$0")/.." || exit 1
. resources/install.sh

usage() {
    cat <<EOF
Usage: sh tests/run.sh [part …]
       sh tests/run.sh --changed [REV]

--changed builds and runs only what the changes since REV can affect, and says what it leaves out. REV is HEAD by default.

Parts that run by default:
  http      a real node over HTTP on each database
  unit      unit and store tests, on SQLite, PostgreSQL and MariaDB
  web       type check, lint and unit tests of the browser UI
  reference panels of a real node against Grafana's libraries from npm
  browser   real dashboards in Chromium, with a real Prometheus
  console   the desktop console, headless, against a real node
  install   the preset server-only, installed and packaged
  lint      formatters and linters on new and changed code

Parts that tests/extended.sh runs:
  memory    unit and HTTP tests with the address and undefined behaviour sanitizers, in a build of their own
  threads   concurrent unit tests, and nodes that notify, lose their database and restart, with the thread sanitizer
  timing    the tests with time limits, one at a time, with those limits enforced

Options: --help. Logs go to build/logs.
EOF
}

is_part() {
    case $1 in unit | memory | threads | timing | web | http | reference | browser | console | install | lint) ;; *) return 1 ;; esac
}

STEP=arguments PARTS='' SINCE=''
case ${1:-} in
--help | -h) usage; exit 0 ;;
--changed) SINCE=${2:-HEAD}; [ $# -le 2 ] || die "--changed takes one revision, and no parts." ;;
*) for part in "$@"; do is_part "$part" || { usage >&2; die "unknown part \"$part\"."; }; done; PARTS=$* ;;
esac
PARTS=${PARTS:-unit web http reference browser console install lint}
# Lists of test files, or for the unit tests a pattern of names. Empty means all.
HTTP_FILES='' CONSOLE_FILES='' BROWSER_FILES='' REFERENCE_FILES='' UNIT_TESTS='' UNIT_PROGRAMS=''
export MD_TEST_MATRIX="${MD_TEST_MATRIX:-default}"
PYTHON=/usr/bin/python3 # Debian's, which the packages belong to, also where another one comes first
PATH=$PATH:/usr/sbin # MariaDB, HAProxy and other servers, which are not on an ordinary user's PATH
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

# with_sanitizer PRESET COMMAND …: with the programs of that preset. Fails if any process reported, also one whose test passed.
with_sanitizer() (
    reports=$LOGS/sanitizer-reports/$name
    rm -rf "$reports" && mkdir -p "$reports" || exit 1
    export MDASH_SERVER="$PWD/build/$1/server/metrics-dashboard-server" MD_TEST_MATRIX=once MD_TEST_SANITIZER="$1"
    # To release memory, the allocator reads the clock, which crashes under libfaketime.
    export ASAN_OPTIONS="log_path=$reports/process allocator_release_to_os_interval_ms=-1"
    export UBSAN_OPTIONS="log_path=$reports/process print_stacktrace=1"
    export LSAN_OPTIONS="suppressions=$PWD/tests/sanitizers/leaks.txt print_suppressions=0"
    # Qt is not built for the thread sanitizer, and its children execute a program at once.
    export TSAN_OPTIONS="log_path=$reports/process suppressions=$PWD/tests/sanitizers/threads.txt die_after_fork=0 ignore_noninstrumented_modules=1"
    shift
    "$@"
    verdict=$?
    for report in "$reports"/*; do
        [ ! -f "$report" ] || { head -n 80 "$report"; echo "FAILED: sanitizer report $report"; verdict=1; }
    done
    exit $verdict
)

pytest() {
    QT_QPA_PLATFORM=offscreen $PYTHON -m pytest -q -rf -p no:cacheprovider "$@"
}

# with_time_limits PATTERN: the test files that state a time limit.
with_time_limits() {
    git grep -lE 'time_limit\(|ENFORCES_TIME_LIMITS|timeLimit\(|VERIFY_WITHIN\(' -- "$1"
}

wants() {
    case " $PARTS " in *" $1 "*) return 0 ;; *) return 1 ;; esac
}

step "packages"
# shellcheck disable=SC2046
install_packages $(packages_of resources/packages.build resources/packages.console resources/packages.test) $(npm_package)

if [ -n "$SINCE" ]; then
    step "what the changes since $SINCE can affect"
    selection=$($PYTHON -B tests/changed.py "$SINCE") || die "the changes could not be listed. Name a commit of this repository."
    eval "$selection"
    export MDASH_TIDY_SINCE="$SINCE"
fi

NODE_PROGRAMS="metrics-dashboard-server metrics-dashboard-server-next metrics-dashboard-licence"
WITH_NODES= # process ids
if wants http || wants reference || wants browser || wants console || wants timing; then
    step "build of the node"
    build_preset console-tests $NODE_PROGRAMS
fi
if wants http; then
    step "a real node over HTTP (in parallel with the builds)"
    beside http count_line with_databases $PYTHON tests/http/run.py $HTTP_FILES
    WITH_NODES=$!
fi
if wants browser; then
    step "a real browser (in parallel with the builds)"
    beside browser count_line sh tests/web/browser.sh $BROWSER_FILES
    WITH_NODES="$WITH_NODES $!"
fi
if wants unit || wants timing; then
    step "build of the unit tests"
    build_preset console-tests ${UNIT_PROGRAMS:-unit-tests}
fi
if wants console || wants timing; then
    step "build of the desktop console and its tests"
    build_preset console-tests metrics-dashboard-console console-steps
fi
if wants web; then
    step "browser UI: types, lint, unit tests"
    build_preset console-tests mdash_web_types mdash_web # the second also fetches Node.js
    run web count_line sh tests/web/unit.sh
fi
if wants reference; then
    step "panels against Grafana's libraries"
    run reference count_line sh tests/reference/run.sh $REFERENCE_FILES
fi
if wants install; then
    step "server-only build, installed and packaged"
    build_preset server-only
    run install count_pytest pytest tests/install
fi
if wants lint; then
    step "formatters and linters (in parallel with the remaining tests)"
    build_preset console-tests mdash_web
    { $PYTHON -m venv build/lint && build/lint/bin/pip install -q -r tests/lint/requirements.txt; } || die "ruff could not be installed."
    beside lint count_line sh -c ". tests/web/node.sh && $PYTHON tests/lint/run.py"
fi
# In a whole run, more at once would only make each slower. A selection leaves the processors partly idle.
[ -n "$SINCE" ] || for part in $WITH_NODES; do wait "$part"; done
if wants unit; then
    step "unit tests (in parallel with the remaining tests)"
    beside unit count_qt unit_tests release-tests -LE web -R "${UNIT_TESTS:-.}"
fi
if wants console; then
    step "the desktop console"
    run console count_pytest pytest -n 2 --dist loadfile ${CONSOLE_FILES:-tests/app}
fi
wait
if wants timing; then
    step "time limits"
    export MD_TEST_TIME_LIMITS=1
    # shellcheck disable=SC2046
    {
        run timing-unit count_qt unit_tests release-tests -j 1 \
            -R "^($(with_time_limits 'tests/unit/*/tst_*.cpp' | sed 's|.*/\(.*\)\.cpp|\1|' | paste -s -d '|'))$"
        run timing-http count_line with_databases $PYTHON tests/http/run.py --serial $(with_time_limits 'tests/http/test_*.py') \
            tests/http/test_cluster_commit_faults.py
        run timing-console count_pytest pytest $(with_time_limits 'tests/app/test_*.py') tests/app/test_faults.py
        run timing-browser count_line sh tests/web/browser.sh $(with_time_limits 'tests/web/*.test.mjs')
    }
    unset MD_TEST_TIME_LIMITS
fi
if wants memory || wants threads; then install_packages 'llvm-16|llvm'; fi # names the functions in reports and suppressions
if wants memory; then
    step "the address and undefined behaviour sanitizers"
    build_preset asan unit-tests $NODE_PROGRAMS
    run memory-unit count_qt with_sanitizer asan unit_tests asan
    run memory-http count_line with_sanitizer asan with_databases $PYTHON tests/http/run.py
fi
if wants threads; then
    step "the thread sanitizer"
    build_preset tsan unit-tests $NODE_PROGRAMS
    run threads-unit count_qt with_sanitizer tsan unit_tests tsan -L concurrent
    run threads-http count_line with_sanitizer tsan with_databases $PYTHON tests/http/run.py \
        tests/http/test_*notification*.py tests/http/test_*outage*.py tests/http/test_*restart*.py tests/http/test_life.py \
        tests/http/test_cluster_alerts.py tests/http/test_cluster_without_database.py
fi

while read -r part; do show_failures "$part"; done <"$FAILED" # again, because CI services shorten long output
[ ! -s "$FAILED" ] || printf '\nFailed parts: %s; their logs are in build/logs.\n' "$(paste -s -d ' ' "$FAILED")"
awk '{ p += $1; f += $2; s += $3 } END { printf "\n%d passed, %d failed, %d skipped\n", p, f, s; exit f > 0 }' "$COUNTS"
verdict=$?
[ ! -s "$FAILED" ] || exit 1
exit $verdict
