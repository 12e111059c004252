#!/bin/sh
# The image's entry point. It takes the commands and options of metrics-dashboard-server, and the options of Grafana's server.
set -eu

# Provisioning files can use $GF_NAME when only GF_NAME__FILE is set. The node itself rereads the database password, and
# reports a variable that is set both ways.
for name in $(env | sed -n 's/^\(GF_[A-Za-z0-9_]*\)__FILE=..*/\1/p'); do
    case $name in GF_DATABASE_PASSWORD | GF_DATABASE_URL) continue ;; esac
    [ -z "$(printenv "$name")" ] || continue
    file=$(printenv "${name}__FILE") || continue
    value=$(cat -- "$file") || { echo "${name}__FILE: expected a readable file, got \"$file\"" >&2; exit 1; }
    export "$name=$value" "MDASH_ORIGINAL_$name=" "MDASH_ORIGINAL_${name}__FILE=$file"
    unset "${name}__FILE"
done

# Grafana's options have one or two hyphens, and their value follows "=" or is the next argument.
pending=
for argument; do
    shift
    argument=$pending$argument
    pending=
    case $argument in -config* | -homepath* | -packaging* | -pidfile*) argument=-$argument ;; esac
    case $argument in
    --config | --configOverrides | --homepath | --packaging | --pidfile) pending=$argument= ;;
    --configOverrides=*)
        set -f
        for override in ${argument#*=}; do set -- "$@" "$override"; done
        ;;
    --packaging=*) ;;
    --pidfile=*) echo $$ >"${argument#*=}" ;;
    *) set -- "$@" "$argument" ;;
    esac
done
[ -z "$pending" ] || { echo "${pending%=}: expected a value, got none" >&2; exit 2; }

# A rolling restart runs this script again, so that it rereads the files.
export MDASH_LAUNCHER="$0" MDASH_LAUNCHER_ARGUMENTS=2
export HOME="${GF_PATHS_HOME:-/usr/share/grafana}"
exec metrics-dashboard-server --homepath="$HOME" --config="${GF_PATHS_CONFIG:-/etc/grafana/grafana.ini}" "$@"
