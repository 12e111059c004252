#!/bin/sh
# Builds all files of a release, and starts each in a bare root. See docs/releasing.md.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=resources/install.sh
. "$root/resources/install.sh"

usage() {
    cat <<END
Usage: sh resources/release.sh [options]

Builds the Debian packages, the archives and the container image of the last commit, and computes a dashboard with each in a bare root.
Only then it writes them to a new directory, with SHA256SUMS, CONTENTS.tsv and RELEASE-NOTES.md. Needs Debian 12 and root.

  --output DIR  the new directory; default: build/metrics-dashboard-VERSION
  --tag TAG     refuse unless TAG is "v" and the version
  --links URL   where the source is published, for the links in the release notes
  --build DIR   use the programs of this CMake build directory instead of building them
  --mirror URL  Debian mirror of the image and the bare roots; default: Debian's archive
  --help        show this help
END
}

STEP=arguments
output='' tag='' links='' build='' mirror=''
while [ $# -gt 0 ]; do
    case $1 in --output | --tag | --links | --build | --mirror) [ -n "${2:-}" ] || die "$1 needs a value. See --help." ;; esac
    case $1 in
    --output) output=$(realpath -m -- "$2"); shift ;;
    --tag) tag=$2; shift ;;
    --links) links=$2; shift ;;
    --build) build=$(realpath -m -- "$2"); shift ;;
    --mirror) mirror=$2; shift ;;
    --help | -h) usage; exit 0 ;;
    *) die "unknown option \"$1\". See --help." ;;
    esac
    shift
done
cd "$root"
umask 022
version=$(product_version)
output=${output:-$root/build/metrics-dashboard-$version}

check_source() {
    commit=$(git rev-parse --short HEAD) || die "$root is not a Git checkout, so the release could not name its commit."
    changes=$(git status --porcelain)
    [ -z "$changes" ] || die "the tree has changes, such as \"$(echo "$changes" | head -n 1)\". Commit or remove them."
    newest=$(sed -n 's/^## \([^ ]*\).*/\1/p' CHANGELOG.md | head -n 1)
    [ "$newest" = "$version" ] || die "the first release in CHANGELOG.md is \"$newest\", expected $version as in CMakeLists.txt."
    [ -z "$tag" ] || [ "$tag" = "v$version" ] || die "--tag is \"$tag\", expected v$version as in CMakeLists.txt."
    [ ! -e "$output" ] || die "$output exists. Remove it, or choose another directory with --output."
}

check_programs() {
    server=$build/server/metrics-dashboard-server
    [ -x "$server" ] || die "expected the program server/metrics-dashboard-server in $build."
    must_not_trust_test_key "$build/server"
    found=$("$server" --version)
    [ "$found" = "Metrics Dashboard $version ($commit)" ] || die "$server is \"$found\", expected $version ($commit). Build it again."
}

build_packages() {
    for settings in CPackConfig CPackConsole; do cpack --config "$build/$settings.cmake" -B "$work/cpack"; done
    mv "$work"/cpack/*.deb "$files/"
}

# The roots are outside the checkout, so that no program can find a file that its package lacks.
try_files() {
    MDASH_FILES=$files MDASH_EXTENDED=$work MDASH_MIRROR=$mirror \
        /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider --basetemp "$work/roots" tests/platforms/try_release.py ||
        die "a file of the release does not work. See the failures above."
}

step "check of the source"
command -v git >/dev/null || install_packages git
check_source
[ -z "$build" ] || check_programs
grep -qx VERSION_CODENAME=bookworm /etc/os-release || die "a release is built on Debian 12, so that it also runs there."
[ "$(id -u)" -eq 0 ] || die "the image and the bare roots need root. Run this command with sudo."

step packages
LOGS=$root/build/logs
mkdir -p "$LOGS"
# shellcheck disable=SC2046
install_packages $(packages_of resources/packages.build resources/packages/console) $(npm_package) dpkg-dev file python3-pil python3-pytest \
    python3-requests runc
if [ -z "$build" ]; then
    step build
    build_preset publish
    build=$root/build/publish
    check_programs
fi

work=$(mktemp -d -p "${TMPDIR:-/var/tmp}")
trap 'rm -rf --one-file-system "$work"' EXIT
trap 'exit 130' INT TERM
files=$work/files
mkdir "$files"

step "Debian packages"
build_packages
sh resources/build-archives.sh --build "$build" --output "$files"
sh resources/build-image.sh --binaries "$build/server" --output "$work/image" ${mirror:+--mirror "$mirror"}
mv "$work/image/metrics-dashboard.tar" "$files/metrics-dashboard-image-$version-linux-$(dpkg --print-architecture).tar"

step "contents, notes and checksums"
rm "$files/SHA256SUMS"
/usr/bin/python3 -B resources/release/contents.py "$version" "$work/image/base.tar" "$files"/* >"$work/CONTENTS.tsv"
mv "$work/CONTENTS.tsv" "$files/"
awk '/^## /{ release++; next } release == 1' CHANGELOG.md | LINKS=$links perl -pe \
    's{\]\((?![a-z]+:|#)}{]($ENV{LINKS}/}g if $ENV{LINKS}' >"$files/RELEASE-NOTES.md"
(cd "$files" && sha256sum -- * >../SHA256SUMS && mv ../SHA256SUMS .)

step "each file in a bare root"
try_files

step result
check_source # nothing has changed during the build
mkdir -p "$(dirname "$output")"
mv "$files" "$output"
(cd "$output" && du -h -- *)
echo "Metrics Dashboard $version ($commit) is in $output."
