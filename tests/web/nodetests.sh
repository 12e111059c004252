# shellcheck shell=sh disable=SC3013
# Source this file with the repository as the working directory.
# run_node_tests DIRECTORY [FILE …]: installs its packages, and runs those files or its *.test.mjs. Last line: "N passed, N failed, N skipped".
run_node_tests() {
    root=$PWD
    cd "$1" || return 1
    shift
    for file; do shift && set -- "$@" "$root/$file"; done
    [ $# -gt 0 ] || set -- ./*.test.mjs
    if [ ! -f node_modules/.package-lock.json ] || [ package-lock.json -nt node_modules/.package-lock.json ]; then
        npm ci --ignore-scripts --no-audit --no-fund --loglevel=error || { echo "0 passed, 1 failed, 0 skipped"; return 1; }
    fi
    log=$(mktemp)
    node --test --test-reporter=tap --test-concurrency=1 "$@" >"$log" 2>&1
    verdict=$?
    cat "$log"
    awk '/^# pass /{ p = $3 } /^# fail /{ f = $3 } /^# (skipped|todo|cancelled) /{ s += $3 }
         END { if (p + f == 0) f = 1; printf "%d passed, %d failed, %d skipped\n", p, f, s }' "$log"
    rm -f "$log"
    return $verdict
}
