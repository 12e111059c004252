# shellcheck shell=sh disable=SC2154
# `demo-cluster.sh --kill-primary`: the files of `cluster init --patroni`, on three loopback addresses of this machine.

# The ports of Patroni and etcd are fixed, so the addresses depend on --port.
NETWORK=127.$((PORT / 256)).$((PORT % 256))
MEMBERS="$NETWORK.1 $NETWORK.2 $NETWORK.3"

# Does what install.sh does, inside $DATA.
write_patroni_files() {
    hosts=$(for member in $MEMBERS; do echo "$member:$DATABASE_PORT"; done | paste -s -d ,)
    program=$PWD/$NODE
    mkdir "$DATA/database"
    echo "postgres://metrics_dashboard:$(setting password)@$hosts" | (cd "$DATA/database" &&
        "$program" cluster init --patroni --config node.ini --database - --url "$URL/" --nodes "127.0.0.1:$(node_port 1)" >init.log 2>&1) ||
        die "cluster init failed, see $DATA/database/init.log."
    sed -n -E '/^(host|ssl_mode|ca_cert_path|patroni_urls|etcd_urls) = /p' "$DATA/database/node.ini" >"$DATA/database/settings"
    sed -i -e "/^host = /{r $DATA/database/settings" -e 'd}' "$DATA/cluster.ini"
    for member in $MEMBERS; do
        # Whoever runs this is the superuser of the socket, which is in a private directory.
        sed -i -E -e 's/postgres peer/postgres trust/' -e "s|/var/run/postgresql|$SOCKETS/$member|" \
            -e "s#/etc/patroni|/etc/etcd|/var/lib/postgresql#$DATA/database/$member#" -e "s|/var/lib/etcd/.*|etcd-data|" \
            "$DATA/database/$member/config.yml" "$DATA/database/$member/etcd"
        mkdir "$SOCKETS/$member"
    done
    [ "$(id -u)" -ne 0 ] || chown -R postgres: "$DATA/database" "$SOCKETS"
    as_postgres test -w "$DATA/database" || die "the user postgres cannot access $DATA. Choose another directory with --data."
}

# start_on MEMBER NAME COMMAND …: in a session of its own, so that Ctrl C here does not end it.
start_on() {
    # shellcheck disable=SC2016
    as_postgres setsid sh -c 'cd "$1" && name=$2 && shift 2 && { "$@" >>"$name.log" 2>&1 </dev/null & echo $! >"$name.pid"; }' sh \
        "$DATA/database/$1" "$2" env PATRONI_POSTGRESQL_BIN_DIR="$(postgres_bin)" sh -c "$3"
}

start_patroni() {
    start_on "$1" patroni 'exec patroni config.yml'
}

# running_on MEMBER FILE: the process in the pid file, and its children.
running_on() {
    pid=$(head -n 1 "$DATA/database/$1/$2" 2>/dev/null) || return 0
    case $(readlink "/proc/$pid/cwd" 2>/dev/null) in "$(readlink -f "$DATA/database/$1")"*) echo "$pid" && cat "/proc/$pid"/task/*/children ;; esac
}

kill_member() {
    # shellcheck disable=SC2046
    kill -KILL $(running_on "$1" patroni.pid) $(running_on "$1" metrics-dashboard/postmaster.pid) 2>/dev/null
}

# shellcheck disable=SC2046
stop_members() {
    for member in $MEMBERS; do
        kill -KILL $(running_on "$member" patroni.pid) $(running_on "$member" etcd.pid) 2>/dev/null
        kill -QUIT $(running_on "$member" metrics-dashboard/postmaster.pid) 2>/dev/null
    done
}

database_accepts_nodes() {
    administer check-config --connect >/dev/null 2>&1
}

kill_primary() {
    [ -n "$BUILT" ] || build_node
    step "3 of 3: start"
    # shellcheck disable=SC2046
    install_packages $(packages_of resources/packages/demo resources/packages/patroni)
    [ ! -d "$DATA" ] || { stop >/dev/null; stop_members; rm -rf "$DATA"; }
    mkdir -p "$DATA" || die "the directory $DATA cannot be created. Choose another with --data."
    SOCKETS=$(mktemp -d) # the path of a socket must be short
    trap 'stop; stop_members; rm -rf "$SOCKETS"' EXIT
    trap 'exit 130' INT TERM
    make_secrets
    make_certificate
    write_patroni_files
    echo "Starting etcd, Patroni and PostgreSQL on $MEMBERS …"
    for member in $MEMBERS; do
        start_on "$member" etcd 'set -a; . ./etcd; exec etcd'
        start_patroni "$member"
    done
    tries=90
    until database_accepts_nodes; do
        [ $((tries -= 1)) -gt 0 ] || die "Patroni did not start the database, see $DATA/database/*/*.log."
        sleep 1
    done
    start_nodes
    start_balancer
    wait_for balancer 20 ask -o /dev/null "$URL/readyz"
    start_alert
    { $PYTHON -B resources/demo/demofailover.py --node "http://127.0.0.1:$(node_port 1)" --code "$(administer admin sign-in-code)" \
        --url "$URL" --certificate "$DATA/balancer/certificate.pem" --receiver "http://127.0.0.1:$RECEIVER_PORT/" &&
        touch "$DATA/nothing-lost"; } | while IFS= read -r said; do
        echo "$said"
        case $said in
        *"Killing PostgreSQL and Patroni on "*) kill_member "${said##* }" ;;
        *"Starting Patroni on "*) start_patroni "${said##* }" ;;
        esac </dev/null
    done
    [ -e "$DATA/nothing-lost" ]
}
