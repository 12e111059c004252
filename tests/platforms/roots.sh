# shellcheck shell=sh
# Minimal Debian systems in directories, for tests of installing. Needs root. Sourced after resources/install.sh.

# create_root RELEASE DIRECTORY: replaces the directory with a minimal system that has the ordinary user "tester".
create_root() {
    install_packages debootstrap
    base=$MDASH_EXTENDED/$1.base
    if [ ! -d "$base" ]; then
        mkdir -p "$MDASH_EXTENDED" && rm -rf "$base.new" &&
            debootstrap --variant=minbase "$1" "$base.new" ${MDASH_MIRROR:+"$MDASH_MIRROR"} && mv "$base.new" "$base" || return 1
    fi
    rm -rf --one-file-system "$2" && cp -a "$base" "$2" || return 1
    # It reaches the registries as this machine does.
    cp -L /etc/hosts /etc/resolv.conf "$2/etc/"
    apt-config dump Acquire | grep -iE 'proxy|check-' >"$2/etc/apt/apt.conf.d/90host"
    [ ! -d /usr/local/share/ca-certificates ] || cp -rL /usr/local/share/ca-certificates "$2/usr/local/share/"
    # Its packages must not start services on this machine's network.
    printf '#!/bin/sh\nexit 101\n' >"$2/usr/sbin/policy-rc.d" && chmod +x "$2/usr/sbin/policy-rc.d" &&
        in_root "$2" root 'useradd --create-home tester'
}

# in_root DIRECTORY USER COMMAND: runs a shell command in that system. Its mounts and processes end with it.
# shellcheck disable=SC2016 # expanded by the inner shell
in_root() {
    [ "$2" = root ] || set -- "$1" "$2" "PATH=/usr/local/bin:/usr/bin && $3" # as after a login
    unshare --mount --pid --fork --kill-child sh -c '
        mount --bind "$1" "$1" && mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && mount --rbind /sys "$1/sys" &&
            env -i PATH=/usr/sbin:/usr/bin NODE_EXTRA_CA_CERTS="$4" PIP_CERT="$4" chroot "$1" runuser "$2" -c "cd && $3"' \
        sh "$@" /etc/ssl/certs/ca-certificates.crt
}

# clone_into_root DIRECTORY: gives "tester" sudo, and the last commit in ~/source.
clone_into_root() {
    git clone -q --no-hardlinks . "$1/home/tester/source" &&
        in_root "$1" root 'chown -R tester: /home/tester && apt-get update -qq && apt-get install -qq -y sudo &&
            echo "tester ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/tester'
}
