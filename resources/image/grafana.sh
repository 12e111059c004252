#!/bin/sh
# The commands grafana, grafana-server and grafana-cli of the image, for manifests and hooks that call them by name.
set -eu

unsupported() {
    echo 'Metrics Dashboard supports only "grafana server" and "grafana cli admin reset-admin-password PASSWORD", and has no plugins.' \
        'See "metrics-dashboard-server --help" for its own commands.' >&2
    exit 2
}

cli() {
    words='' password='' pending='' from_stdin=''
    for argument; do
        shift
        argument=$pending$argument
        pending=
        case $argument in
        --config | --configOverrides | --homepath | -config | -configOverrides | -homepath) pending=$argument= ;;
        --password-from-stdin) from_stdin=yes ;;
        --config*=* | --homepath=* | -config*=* | -homepath=*) set -- "$@" "$argument" ;;
        -v | --version) exec /run.sh --version ;;
        -*) unsupported ;;
        *) if [ "$words$password" = " admin reset-admin-password" ]; then password=$argument; else words="$words $argument"; fi ;;
        esac
    done
    [ "$words$pending" = " admin reset-admin-password" ] || unsupported
    [ -z "$from_stdin" ] || exec /run.sh admin reset-password "$@"
    printf '%s\n' "$password" | /run.sh admin reset-password "$@"
}

case ${0##*/} in grafana-*) set -- "${0##*-}" "$@" ;; esac
case ${1:-} in
server) shift; exec /run.sh "$@" ;;
cli) shift; cli "$@" ;;
-v | --version) exec /run.sh --version ;;
*) unsupported ;;
esac
