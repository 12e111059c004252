#!/bin/sh
# Runs the program of this name with the archive's own files. The archive can be moved, and this script can be linked from elsewhere.
self=$(readlink -f "$0")
root=${self%/bin/*} program=${self##*/}
if [ "$program" = metrics-dashboard-server ]; then
    # A rolling restart runs this script again by the same path, which may lead to another archive by then.
    export MDASH_LAUNCHER="$0" MDASH_LAUNCHER_ARGUMENTS=2
    export MDASH_ORIGINAL_FONTCONFIG_FILE="${FONTCONFIG_FILE:-}" MDASH_ORIGINAL_MARIADB_PLUGIN_DIR="${MARIADB_PLUGIN_DIR:-}"
    export MARIADB_PLUGIN_DIR="${MARIADB_PLUGIN_DIR:-$root/lib/mariadb}"
    set -- --homepath "$root" "$@" # a later --homepath overrides it
fi
export FONTCONFIG_FILE="${FONTCONFIG_FILE:-$root/share/fonts/fonts.conf}"
exec "$root/libexec/$program" "$@"
