# Functions that quickstart.sh, demo-cluster.sh and tests/run.sh share: steps with progress, packages, builds, processes. Sourced by sh.

# step NAME: says what happens now; a later failure names it.
step() {
    STEP=$1
    printf '\n==> %s\n' "$STEP"
}

# die SENTENCE: ends with what went wrong, in which step, and what to do.
die() {
    printf '\nFailed in step "%s": %s\n' "${STEP:-start}" "$1" >&2
    exit 1
}

# packages_of FILE …: the entries of package lists, without comments and spaces.
packages_of() {
    sed -e 's/#.*//' -e 's/[[:space:]]//g' -e '/^$/d' "$@"
}

# console_packages: all that the console needs when it is built without the server.
console_packages() {
    grep '# also for the console' resources/packages.build | packages_of - resources/packages/console
}

is_installed() {
    dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null | grep -qx installed
}

is_offered() {
    LC_ALL=C apt-cache policy "$1" 2>/dev/null | grep -q 'Candidate: [0-9]'
}

# offered_package ENTRY: of the entry "a|b", a if the system has or offers it, else b.
offered_package() {
    first=${1%%|*}
    if [ "$first" = "$1" ] || is_installed "$first" || is_offered "$first"; then echo "$first"; else echo "${1#*|}"; fi
}

# missing_packages ENTRY …: the names that have to be installed, each after a space.
missing_packages() {
    for entry in "$@"; do
        package=$(offered_package "$entry")
        is_installed "$package" || printf ' %s' "$package"
    done
}

# install_packages ENTRY …: installs what is missing from the system's archive, unless MDASH_SKIP_PACKAGES is set.
install_packages() {
    [ -z "${MDASH_SKIP_PACKAGES:-}" ] || { echo "MDASH_SKIP_PACKAGES is set, so no packages are installed."; return 0; }
    missing=$(missing_packages "$@")
    [ -n "$missing" ] || { echo "All packages are installed."; return 0; }
    by_hand="Install their equivalents, then run this command again with MDASH_SKIP_PACKAGES=1."
    command -v apt-get >/dev/null || die "apt-get was not found. On Debian, these packages are needed:$missing. $by_hand"
    as_root=
    if [ "$(id -u)" -ne 0 ]; then
        command -v sudo >/dev/null || die "installing packages needs root or sudo. Run this command as root, or install:$missing"
        as_root=sudo
    fi
    $as_root apt-get update -q || die "apt-get update failed. Check the network and /etc/apt/sources.list, then try again."
    missing=$(missing_packages "$@") # a new system knows only now what it offers
    echo "Installing:$missing"
    # shellcheck disable=SC2086
    $as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends $missing && return 0
    unknown=$(for package in $missing; do is_offered "$package" || printf ' %s' "$package"; done)
    [ -z "$unknown" ] || die "this system does not offer these packages of Debian 12 and 13:$unknown. $by_hand"
    die "apt-get could not install the packages. Fix the error shown above, then try again."
}

# npm of the machine if there is one (any age: it only fetches), else Debian's.
npm_package() {
    command -v npm >/dev/null || echo npm
}

# install_build_packages PRESET [ENTRY …]: what a build needs, and those packages. The preset's first libraries compile while npm and its
# hundreds of packages are installed, unless sudo would have to ask for a password.
# shellcheck disable=SC2046
install_build_packages() {
    preset=$1
    shift
    install_packages $(packages_of resources/packages.build) "$@"
    [ -n "$(npm_package)" ] || return 0
    [ "$(id -u)" -eq 0 ] || sudo -n true 2>/dev/null || { install_packages npm; return 0; }
    echo "Installing npm while the server compiles."
    install_packages npm >"$LOGS/npm.log" 2>&1 &
    installer=$!
    build_preset "$preset" mdash_stores
    wait "$installer" || { tail -n 30 "$LOGS/npm.log"; die "npm could not be installed. Full output: $LOGS/npm.log"; }
}

# install_arm64_packages: for the preset arm64. Needs root, and replaces some of the system's own development packages.
# shellcheck disable=SC2046
install_arm64_packages() {
    { dpkg --add-architecture arm64 && apt-get update -q; } || die "apt could not add the architecture arm64. Run this command as root."
    install_packages g++-aarch64-linux-gnu qemu-user $(npm_package) $(packages_of resources/packages.build |
        sed -E -e '/^clang/d' -e '/^lib(expected|protozero)/b' -e 's/^libqt6sql.*|-dev/&:arm64/g') # those two have only headers
}

configure_preset() {
    cmake --preset "$1" >"$LOGS/configure-$1.log" 2>&1 ||
        { tail -n 30 "$LOGS/configure-$1.log"; die "cmake --preset $1 failed. Full output: $LOGS/configure-$1.log"; }
}

# build_preset PRESET [TARGET …]: configures and builds with all processors, after whatever else wants them.
build_preset() {
    preset=$1
    shift
    configure_preset "$preset"
    # In a directory that another compiler has built, CMake deletes its cache, and with it the settings of the preset.
    if grep -q 'cache to be deleted' "$LOGS/configure-$preset.log"; then configure_preset "$preset"; fi
    if [ $# -gt 0 ]; then set -- --target "$@"; fi
    nice -n 19 cmake --build --preset "$preset" "$@" || die "the build failed. See the first error above. To repeat the build: cmake --build --preset $preset"
}

NODE=build/release/server/metrics-dashboard-server
CONSOLE=build/release/app/metrics-dashboard-console
ISSUER=build/release/server/issuer/metrics-dashboard-licence
STAMP=build/release/.quickstart

needs_build() {
    [ -x "$NODE" ] && [ -x "$ISSUER" ] && [ -f "$STAMP" ] || return 0
    # A build for tests accepts licences that anybody can make.
    grep -q '^MDASH_LICENCE_KEYS:[A-Z]*=$' build/release/CMakeCache.txt || return 0
    [ -n "$(find CMakeLists.txt CMakePresets.json cmake server shared resources -newer "$STAMP" -type f \
        ! -path '*/node_modules/*' -print -quit 2>/dev/null)" ]
}

# build_node: packages and build, unless the node that is there is of this source.
build_node() {
    needs_build || return 0
    LOGS=build/logs
    mkdir -p "$LOGS" || die "$PWD is not writable. Use a copy of the source that you own."
    step "1 of 3: packages (about 300 MB on a bare machine)"
    install_build_packages release
    # A rough estimate, of which two minutes do not shrink with more cores.
    step "2 of 3: build (about $((2 + 32 / $(nproc))) minutes the first time; the next start skips this)"
    build_preset release metrics-dashboard-server metrics-dashboard-licence
    touch "$STAMP"
}

# build_console: the desktop console beside the node.
build_console() {
    LOGS=build/logs
    mkdir -p "$LOGS" || die "$PWD is not writable. Use a copy of the source that you own."
    step "the desktop console: packages and build"
    # shellcheck disable=SC2046
    install_packages $(packages_of resources/packages.build resources/packages/console)
    build_preset console metrics-dashboard-console
    touch "$STAMP" # the folder is the node's, too
}

product_version() {
    sed -n 's/^project(.* VERSION \([0-9.]*\) .*/\1/p' CMakeLists.txt
}

# must_not_trust_test_key DIRECTORY: for the server in it, before it is packaged.
must_not_trust_test_key() {
    test_keys=$(sed -n 's/.*"MDASH_LICENCE_KEYS": "\([^"]\{1,\}\)".*/\1/p' CMakePresets.json)
    # The key is stored as UTF-16.
    if tr -d '\0' <"$1/metrics-dashboard-server" | grep -qaF -e "$test_keys"; then
        die "$1 has a test build, which trusts licences that anyone can create. Build it with the preset release."
    fi
}

# must_have_screen: for a window; says so before anything is built.
must_have_screen() {
    [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}${QT_QPA_PLATFORM:-}" ] ||
        die "--console needs a display, and none was found. Run it on a desktop, or connect with ssh -X."
}

# open_console URL PAGE ADMIN-COMMAND …: signed in by a one-time code that the command prints; returns at once.
open_console() {
    url=$1 page=$2
    shift 2
    code=$("$@" admin sign-in-code) || die "could not create a sign-in code."
    echo "Opening the console …"
    notes=$(mktemp)
    printf '%s\n' "$code" | setsid nohup "$PWD/$CONSOLE" --connect "$url" --code - --page "$page" >"$notes" 2>&1 &
    window=$!
    sleep 2
    kill -0 "$window" 2>/dev/null || { cat "$notes" >&2; rm -f "$notes"; die "the console exited immediately."; }
    rm -f "$notes"
}

# random_word: 18 hexadecimal digits.
random_word() {
    od -An -N9 -tx1 /dev/urandom | tr -d ' \n'
}

# is_port NUMBER
is_port() {
    case $1 in '' | *[!0-9]*) return 1 ;; esac
    [ "$1" -ge 1 ] && [ "$1" -le 65535 ]
}

# running_pid FILE PROGRAM: the process id in FILE, if that process is PROGRAM, also one that was built anew since.
running_pid() {
    [ -f "$1" ] || return 1
    pid=$(cat "$1")
    [ -n "$pid" ] || return 1
    case $(readlink "/proc/$pid/exe" 2>/dev/null) in "$2" | "$2 (deleted)") echo "$pid" ;; *) return 1 ;; esac
}

# is_outdated PID: its program was built anew since it started.
is_outdated() {
    case $(readlink "/proc/$1/exe" 2>/dev/null) in *" (deleted)") return 0 ;; *) return 1 ;; esac
}
