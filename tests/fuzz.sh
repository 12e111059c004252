#!/bin/sh
# Runs each of the project's parsers under libFuzzer. Not part of tests/run.sh. Turn each finding into a unit test.
set -eu
cd "$(dirname "$0")/.."
. resources/install.sh

case ${1:-} in
-*) echo "Usage: [FUZZ_SECONDS=60] sh tests/fuzz.sh [target …]   Inputs that fail are left in build/fuzz/found."; exit 0 ;;
esac
LOGS=build/logs
mkdir -p "$LOGS" build/fuzz/found
step "packages and build"
# shellcheck disable=SC2046
install_packages $(packages_of resources/packages.build) 'libclang-rt-16-dev|libclang-rt-dev' python3
build_preset fuzz mdash-fuzz
program=build/fuzz/tests/fuzz/mdash-fuzz
$program | python3 tests/fuzz/seeds.py build/fuzz/seeds

failed=0
targets=${*:-$($program | cut -d ' ' -f 1)}
for target in $targets; do
    step "$target"
    MD_FUZZ_TARGET=$target $program -max_total_time="${FUZZ_SECONDS:-60}" -timeout=10 -max_len=4096 \
        -artifact_prefix="build/fuzz/found/$target-" "build/fuzz/seeds/$target" >"$LOGS/fuzz-$target.log" 2>&1 || failed=1
    grep -E '^Done|SUMMARY|Test unit written|no target' "$LOGS/fuzz-$target.log" || true
done
exit $failed
