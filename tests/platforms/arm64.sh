#!/bin/sh
# Cross-compiles the node, and runs a sample of the HTTP tests under qemu-user. Run it as root in a disposable system: see roots.sh.
# Arguments are passed to CMake.
set -eu
. resources/install.sh
install_arm64_packages
install_packages python3-cryptography python3-pytest python3-requests python3-yaml
cmake --preset arm64 "$@"
cmake --build --preset arm64 --target metrics-dashboard-server
export MDASH_SERVER="$PWD/build/arm64/emulated-server"
# This processor has no pointer authentication, which is slow to emulate.
printf '#!/bin/sh\nexec qemu-aarch64 -cpu cortex-a72 "%s" "$@"\n' "$PWD/build/arm64/server/metrics-dashboard-server" >"$MDASH_SERVER"
chmod +x "$MDASH_SERVER"
xargs python3 -m pytest -q -rf <tests/platforms/sample.txt
