#!/bin/sh
# Runs the program of this name with the archive's own files. The archive can be moved, and this script can be linked from elsewhere.
self=$(readlink -f "$0")
root=${self%/bin/*} program=${self##*/}
export FONTCONFIG_FILE="${FONTCONFIG_FILE:-$root/share/fonts/fonts.conf}"
if [ "$program" = metrics-dashboard-server ]; then
    export MARIADB_PLUGIN_DIR="${MARIADB_PLUGIN_DIR:-$root/lib/mariadb}"
    set -- --homepath "$root" "$@" # a later --homepath overrides it
fi
exec "$root/libexec/$program" "$@"
