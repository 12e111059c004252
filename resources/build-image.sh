#!/bin/sh
# Builds the image of the Dockerfile without a container daemon or a registry.
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=resources/install.sh
. "$root/resources/install.sh"

usage() {
    cat <<END
Usage: sh resources/build-image.sh [options]

Builds the release and writes the container image to metrics-dashboard.tar, an OCI archive that "docker load" also reads.
Needs Debian 12, and root or sudo.

  --output DIR      directory for the image; default: build/image
  --binaries DIR    use the metrics-dashboard-server and metrics-dashboard-renderer in DIR instead of building them
  --allow-test-key  accept a test build, which trusts licences that anyone can create
  --mirror URL      Debian mirror, or a sources.list file; default: Debian's archive with its security updates
  --reuse-base      keep the Debian packages of the previous run, without updates
  --help            show this help
END
}

STEP=arguments
output=$root/build/image binaries='' mirror='' allow_test_key='' reuse_base=''
while [ $# -gt 0 ]; do
    case $1 in --output | --binaries | --mirror) [ -n "${2:-}" ] || die "$1 needs a value. See --help." ;; esac
    case $1 in
    --output) output=$(realpath -m -- "$2"); shift ;;
    --binaries) binaries=$(realpath -m -- "$2"); shift ;;
    --mirror) if [ -f "$2" ]; then mirror=$(realpath -- "$2"); else mirror=$2; fi; shift ;;
    --allow-test-key) allow_test_key=yes ;;
    --reuse-base) reuse_base=yes ;;
    --help | -h) usage; exit 0 ;;
    *) die "unknown option \"$1\". See --help." ;;
    esac
    shift
done
cd "$root"

check_programs() {
    for program in metrics-dashboard-server metrics-dashboard-renderer; do
        [ -x "$binaries/$program" ] || die "expected the program $program in $binaries."
    done
    [ -n "$allow_test_key" ] || must_not_trust_test_key "$binaries"
}

# shellcheck disable=SC2016 # mmdebstrap passes the new root to its hooks as $1
build_base() {
    if [ "$(id -u)" -eq 0 ]; then set --; else set -- sudo; fi
    "$@" mmdebstrap --variant=apt --format=tar \
        --customize-hook='install -D -t "$1/setup" resources/image/prepare-base.sh resources/packages/run resources/packages/image' \
        --customize-hook='cp /etc/hosts "$1/etc/hosts"' \
        --customize-hook='env -u APT_CONFIG -u TMPDIR chroot "$1" sh /setup/prepare-base.sh' \
        --customize-hook='truncate -s 0 "$1/etc/hostname" "$1/etc/resolv.conf" && echo "127.0.0.1 localhost" >"$1/etc/hosts"' \
        bookworm - ${mirror:+"$mirror"} </dev/null >"$work/base.tar" || die "mmdebstrap failed. See the error above."
    mv "$work/base.tar" "$output/base.tar"
}

assemble() {
    sh resources/image/collect-files.sh "$binaries" "$work/files"
    tar -cf "$work/files.tar" --owner=0 --group=0 --numeric-owner --sort=name -C "$work/files" .
    (
        cd "$work"
        umoci init --layout oci
        umoci new --image "oci:$version"
        umoci raw add-layer --image "oci:$version" ../base.tar
        umoci raw add-layer --image "oci:$version" files.tar
    )
    python3 resources/image/configure.py Dockerfile "$work/oci" "$name"
    umoci gc --layout "$work/oci"
    tar -cf "$work/image.tar" --owner=0 --group=0 --mode=a+rX -C "$work/oci" oci-layout index.json manifest.json blobs
    mv "$work/image.tar" "$output/metrics-dashboard.tar"
}

if [ -z "$binaries" ]; then
    grep -qx VERSION_CODENAME=bookworm /etc/os-release || die "the programs must be built on Debian 12. Elsewhere, use the Dockerfile."
    build_node
    binaries=$root/$(dirname "$NODE")
fi
step "check of the programs"
check_programs
version=$(product_version)
name=localhost/metrics-dashboard:$version

step "image tools"
install_packages binutils mmdebstrap python3 umoci
work=$(mkdir -p "$output" && mktemp -d "$output/work.XXXXXX") || die "$output is not writable. Choose another directory with --output."
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

step "Debian packages of the image (a few minutes)"
if [ -z "$reuse_base" ] || [ ! -f "$output/base.tar" ]; then build_base; fi

step "image"
assemble
echo "Built $name ($(($(stat -c %s "$output/metrics-dashboard.tar") / 1000000)) MB): $output/metrics-dashboard.tar"
