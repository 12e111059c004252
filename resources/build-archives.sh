#!/bin/sh
# Builds archives of the server and the console that run from any directory, without root or further packages.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=resources/install.sh
. "$root/resources/install.sh"

usage() {
    cat <<END
Usage: sh resources/build-archives.sh [options]

Builds the release and writes a .tar.gz of the server, one of the desktop console, and SHA256SUMS. They contain their libraries except the
C and C++ runtime, so they run on the Debian release that built them and on later ones.

  --output DIR      directory for the archives; default: build/archives
  --build DIR       use the programs of this CMake build directory instead of building them
  --allow-test-key  accept a test build, which trusts licences that anyone can create
  --help            show this help
END
}

STEP=arguments
output=$root/build/archives build='' allow_test_key=''
while [ $# -gt 0 ]; do
    case $1 in --output | --build) [ -n "${2:-}" ] || die "$1 needs a value. See --help." ;; esac
    case $1 in
    --output) output=$(realpath -m -- "$2"); shift ;;
    --build) build=$(realpath -m -- "$2"); shift ;;
    --allow-test-key) allow_test_key=yes ;;
    --help | -h) usage; exit 0 ;;
    *) die "unknown option \"$1\". See --help." ;;
    esac
    shift
done
cd "$root"
umask 022

# bundle DIRECTORY FILE …: copies files of the system into the archive, and records them for add_licences.
bundle() {
    directory=$top/$1
    shift
    install -D -m 644 -t "$directory" "$@"
    realpath "$@" >>"$top.bundled"
}

bundle_qt_plugins() {
    for plugin in "$@"; do bundle "lib/plugins/${plugin%/*}" "$libraries/qt6/plugins/$plugin.so"; done
}

# add_programs PATH …: from the build directory.
add_programs() {
    for program in "$@"; do
        [ -x "$build/$program" ] || die "expected the program $program in $build."
        install -D -t "$top/libexec" "$build/$program"
    done
}

add_launcher() {
    install -D resources/archive/launcher.sh "$top/bin/$1"
}

add_libraries() {
    # Debian's libraries come first, also where a newer compiler has installed its own.
    LD_LIBRARY_PATH=$libraries find "$top/libexec" "$top/lib" -type f -exec ldd {} + >"$top.needed"
    ! grep 'not found' "$top.needed" || die "the libraries above are not installed."
    # shellcheck disable=SC2046
    bundle lib $(awk '$2 == "=>" && $1 !~ /^lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+)\.so/ { print $3 }' "$top.needed" | sort -u)
    # Unlike RUNPATH, RPATH also applies to the dependencies of libraries and plugins, so those stay unmodified.
    # shellcheck disable=SC2016
    patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$top"/libexec/*
    printf '[Paths]\nPrefix = ..\nPlugins = lib/plugins\nTranslations = share/translations\n' >"$top/libexec/qt.conf"
}

# shellcheck disable=SC2016,SC2086 # fields of dpkg-query; a list of packages
add_licences() {
    # dpkg knows some files of /usr/lib as /lib.
    sed 's|^/usr|*|' "$top.bundled" | xargs dpkg-query --search >"$top.owners" || die "a bundled file has no package, so its licence is unknown."
    packages=$(sed -n '/^diversion/!s/: .*//p' "$top.owners" | sort -u)
    for package in $packages; do install -D -m 644 "/usr/share/doc/${package%:*}/copyright" "$top/licences/${package%:*}.txt"; done
    cp -rL /usr/share/common-licenses "$top/licences/"
    echo 'Bundled Debian packages, each with the argument for "apt-get source" that downloads its source code:' >"$top/licences/PACKAGES"
    dpkg-query --show -f '${Package} ${source:Package}=${source:Version}\n' $packages >>"$top/licences/PACKAGES"
    cp resources/NOTICE "$top/licences/NOTICE"
    cp resources/data/icons/NOTICE "$top/licences/NOTICE.icons"
}

collect_server() {
    add_programs server/metrics-dashboard-server server/metrics-dashboard-renderer server/issuer/metrics-dashboard-licence
    [ -n "$allow_test_key" ] || must_not_trust_test_key "$build/server"
    add_launcher metrics-dashboard-licence
    bundle_qt_plugins sqldrivers/libqsqlite sqldrivers/libqsqlmysql sqldrivers/libqsqlpsql
    bundle lib/mariadb "$libraries"/libmariadb3/plugin/*.so
    mkdir -p "$top/conf" "$top/share/dashboards"
    cp -r resources/provisioning "$top/conf/"
    cp -r resources/dashboards/ready "$top/share/dashboards/"
    cp -r resources/balancers resources/databases resources/heartbeat resources/prometheus "$top/share/"
    sed -i 's|\.\./\.\./dashboards|../../../share/dashboards|' "$top/conf/provisioning/dashboards/ready.yaml"
    sed -e 's/@data@/data/' -e 's/@settings@/conf/' -e 's/ && systemctl.*//' -e 's/: journalctl.*/./' \
        resources/packaging/metrics-dashboard.ini.in >"$top/conf/metrics-dashboard.ini"
}

collect_console() {
    add_programs app/metrics-dashboard-console
    bundle_qt_plugins platforms/libqxcb platforminputcontexts/libcomposeplatforminputcontextplugin \
        platforminputcontexts/libibusplatforminputcontextplugin iconengines/libqsvgicon imageformats/libqsvg tls/libqopensslbackend
    bundle lib "$libraries/libsecret-1.so.0" "$libraries/libssl.so.3" # loaded at run time
    bundle share/translations /usr/share/qt6/translations/qtbase_*.qm
}

# make_archive server|console
make_archive() {
    step "archive of the $1"
    name=metrics-dashboard-$1-$(product_version)-linux-$(dpkg --print-architecture)
    top=$work/$name
    "collect_$1"
    add_launcher "metrics-dashboard-$1"
    bundle_qt_plugins platforms/libqoffscreen imageformats/libqjpeg
    add_libraries
    for font in Sans Sans-Bold SansMono; do bundle share/fonts "/usr/share/fonts/truetype/dejavu/DejaVu$font.ttf"; done
    cp resources/archive/fonts.conf "$top/share/fonts/"
    add_licences
    cp -r docs README.md CHANGELOG.md CONTRIBUTING.md SECURITY.md LICENSE "$top/"
    tar -czf "$top.tar.gz" --owner=0 --group=0 --numeric-owner --sort=name --mode=a+rX -C "$work" "$name"
}

command -v dpkg-query >/dev/null || die "archives are built on Debian, whose packages provide the licences of the bundled libraries."
if [ -z "$build" ]; then
    build_node
    build_console
    build=$root/build/release
fi
step "archive tools"
install_packages binutils patchelf qt6-qpa-plugins
libraries=$(qmake6 -query QT_INSTALL_LIBS)
work=$(mkdir -p "$output" && mktemp -d "$output/work.XXXXXX") || die "$output is not writable. Choose another directory with --output."
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

make_archive server
make_archive console
(cd "$work" && sha256sum -- *.tar.gz >SHA256SUMS && du -h -- *.tar.gz && mv -- *.tar.gz SHA256SUMS "$output/")
echo "The archives and their checksums are in $output."
