#!/bin/sh
# A cluster to try on this machine: PostgreSQL, three nodes and HAProxy with a certificate of its own, in one folder.
set -u
FROM=$PWD
SELF="sh $0"
cd "$(dirname "$0")/.." || exit 1
. resources/install.sh

usage() {
    cat <<EOT
Usage: sh resources/demo-cluster.sh [options]

Builds Metrics Dashboard on Debian 12 and starts PostgreSQL, three nodes and HAProxy on this machine. If you run it again, it only
starts what is not running, and after an update it does a rolling restart of the nodes. It creates an issuer key
and installs a 90-day evaluation licence for its host name. A local mail server saves reports and other e-mails as files.

  --console      like --alert, and also build the desktop console and open it on the cluster
  --alert        add a rule that fires every other minute, and a receiver that shows its notifications
  --fill         also add demo data: 300 users, 100 dashboards, 60 alert rules and a receiver that is down
  --port N       port of https://localhost:N (default 8443); the next seven ports are also used
  --data DIR     directory for all data and logs (default: $DATA)
  --build DIR    use an existing build instead of building, such as build/dev, whose nodes accept test licences
  --kill-one     kill one node under load, report the failed requests, and restart the node; with an alert, kill the
                 node that sent the last notification
  --stop-database
                 stop PostgreSQL for two and a half minutes, and report the notifications and the failed dashboard views
  --kill-primary start a second cluster whose database is three Patroni servers, kill the primary under load, report lost
                 writes and notifications, and stop; installs Patroni and etcd, and uses the eight ports from N + 10
  --status       show which processes are running
  --stop         stop everything and keep the data
  --help         show this help
EOT
}

# PostgreSQL does not run as root; as root it runs as "postgres", who has to reach the folder.
DATA=$PWD/demo-cluster
[ "$(id -u)" -ne 0 ] || DATA=/var/lib/metrics-dashboard-demo
DEFAULT_DATA=$DATA
PORT=
MODE=start
WINDOW='' ALERT='' FILL='' BUILT=''
while [ $# -gt 0 ]; do
    case $1 in
    --port) shift; PORT=${1:-0} ;;
    --port=*) PORT=${1#*=} ;;
    --data) shift; DATA=${1:-} ;;
    --data=*) DATA=${1#*=} ;;
    --console) WINDOW=yes ALERT=yes ;;
    --alert) ALERT=yes ;;
    --fill) FILL=yes ALERT=yes ;;
    --build) shift; BUILT=${1:-.} ;;
    --build=*) BUILT=${1#*=} ;;
    --kill-one | --kill-primary | --stop-database | --status | --stop) MODE=${1#--} ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; STEP=arguments; die "unknown argument \"$1\"." ;;
    esac
    [ $# -eq 0 ] || shift
done
STEP=arguments
[ -n "$DATA" ] || die "--data: expected a directory."
case $DATA in /*) ;; *) DATA=$FROM/$DATA ;; esac
[ "$DATA" = "$DEFAULT_DATA" ] || SELF="$SELF --data '$DATA'"
if [ -n "$BUILT" ]; then
    NODE=$BUILT/server/metrics-dashboard-server CONSOLE=$BUILT/app/metrics-dashboard-console
    ISSUER=$BUILT/server/issuer/metrics-dashboard-licence
    for program in "$NODE" "$ISSUER"; do
        [ -x "$program" ] || die "--build $BUILT: there is no $PWD/$program. Expected a build directory inside the source tree, such as build/dev."
    done
fi
KNOWN_PORT=$(cat "$DATA/port" 2>/dev/null)
[ -z "$PORT" ] || [ -z "$KNOWN_PORT" ] || [ "$PORT" = "$KNOWN_PORT" ] ||
    die "--port $PORT: the cluster in $DATA uses port $KNOWN_PORT. For a second cluster, pass a different --data."
PORT=${PORT:-${KNOWN_PORT:-8443}}
{ is_port "$PORT" && [ "$PORT" -ge 1024 ] && [ "$PORT" -le 65518 ]; } || die "--port $PORT: expected a number from 1024 to 65518."
[ "$MODE" != kill-primary ] || DATA=$DATA/failover PORT=$((PORT + 10))
URL=https://localhost:$PORT
NODES="1 2 3"
DATABASE_PORT=$((PORT + 4))
PLAIN_PORT=$((PORT + 5))
RECEIVER_PORT=$((PORT + 6))
MAIL_PORT=$((PORT + 7))
PYTHON=/usr/bin/python3
HAPROXY=/usr/sbin/haproxy

node_port() {
    echo $((PORT + $1))
}

# as_postgres COMMAND …: PostgreSQL's programs, by its user if we are root.
as_postgres() {
    if [ "$(id -u)" -eq 0 ]; then (cd "$DATA/database" && runuser -u postgres -- "$@"); else "$@"; fi
}

postgres_bin() {
    for folder in /usr/lib/postgresql/*/bin; do [ ! -x "$folder/initdb" ] || found=$folder; done
    echo "${found:?}"
}

database_runs() {
    [ -d "$DATA/database/files" ] && as_postgres "$(postgres_bin)/pg_ctl" -D "$DATA/database/files" status >/dev/null 2>&1
}

node_pid() {
    running_pid "$DATA/node-$1/pid" "$PWD/$NODE"
}

balancer_pid() {
    running_pid "$DATA/balancer/pid" "$HAPROXY"
}

receiver_pid() {
    running_pid "$DATA/receiver/pid" "$(readlink -f "$PYTHON")"
}

mail_pid() {
    running_pid "$DATA/mail/pid" "$(readlink -f "$PYTHON")"
}

# is_ready NUMBER
is_ready() {
    curl -sf -o /dev/null --noproxy '*' --max-time 2 "http://127.0.0.1:$(node_port "$1")/readyz"
}

# wait_for FOLDER SECONDS COMMAND …: until the command succeeds. FOLDER has the pid and the log of who is waited for.
wait_for() {
    folder=$DATA/$1 tries=$(($2 * 5))
    shift 2
    until "$@"; do
        tries=$((tries - 1))
        if [ $tries -le 0 ] || ! kill -0 "$(cat "$folder/pid")" 2>/dev/null; then
            tail -n 5 "$folder/log" >&2
            die "the process did not start. See the log lines above, or the full log: $folder/log"
        fi
        sleep 0.2
    done
}

# is_in_use PORT
is_in_use() {
    cat /proc/net/tcp /proc/net/tcp6 2>/dev/null |
        awk -v port=":$(printf '%04X' "$1")" '$4 == "0A" && substr($2, length($2) - 4) == port { found = 1 } END { exit !found }'
}

# must_be_free PORT
must_be_free() {
    ! is_in_use "$1" || die "port $1 is in use by another program. Choose another range with --port."
}

make_secrets() {
    [ ! -f "$DATA/cluster.ini" ] || return 0
    for above in 0 1 2 3 4 5 6 7; do must_be_free $((PORT + above)); done
    echo "$PORT" >"$DATA/port"
    database_password=$(random_word)
    (umask 077
    cat >"$DATA/cluster.ini" <<EOT
# The settings that all nodes share. What differs (name, port, data folder) is in their environment.
[server]
http_addr = 127.0.0.1
root_url = $URL/
trusted_proxies = 127.0.0.1

[database]
type = postgres
host = 127.0.0.1:$DATABASE_PORT
name = metrics_dashboard
user = metrics_dashboard
password = $database_password

[security]
secret_key = $(random_word)$(random_word)
admin_password = $(random_word)

[paths]
provisioning = $PWD/resources/provisioning
EOT
    )
}

# setting KEY: of cluster.ini.
setting() {
    sed -n "s/^$1 = //p" "$DATA/cluster.ini"
}

# make_licence: once. The nodes install the file; a licence that was removed or replaced does not come back.
make_licence() {
    [ ! -f "$DATA/license.jwt" ] || return 0
    [ -f "$DATA/issuer-key.pem" ] || "$ISSUER" create-key "$DATA/issuer-key.pem" >/dev/null || die "the issuer key could not be created."
    if ! grep -q '^license_public_keys' "$DATA/cluster.ini"; then
        printf '\n[enterprise]\nlicense_public_keys = %s\nlicense_path = %s\n' \
            "$("$ISSUER" public-key "$DATA/issuer-key.pem")" "$DATA/license.jwt" >>"$DATA/cluster.ini"
    fi
    licence=$("$ISSUER" issue --key "$DATA/issuer-key.pem" --for "$URL/" --days 90 --customer Evaluation) ||
        die "the evaluation licence could not be issued."
    echo "$licence" >"$DATA/license.jwt"
}

make_certificate() {
    mkdir -p -m 700 "$DATA/balancer"
    [ ! -f "$DATA/balancer/both.pem" ] || return 0
    (umask 077
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 365 -subj "/CN=localhost" \
        -addext "subjectAltName=DNS:localhost,IP:127.0.0.1" -keyout "$DATA/balancer/key.pem" \
        -out "$DATA/balancer/certificate.pem" 2>/dev/null &&
        cat "$DATA/balancer/certificate.pem" "$DATA/balancer/key.pem" >"$DATA/balancer/both.pem") ||
        die "openssl could not create a certificate."
}

start_database() {
    if [ ! -d "$DATA/database/files" ]; then
        mkdir -p "$DATA/database"
        [ "$(id -u)" -ne 0 ] || chown postgres: "$DATA/database"
        as_postgres test -w "$DATA/database" || die "the user postgres cannot access $DATA. Choose another directory with --data."
        (umask 077; random_word | as_postgres tee "$DATA/database/password" >/dev/null)
        as_postgres "$(postgres_bin)/initdb" -D "$DATA/database/files" -U postgres -A scram-sha-256 \
            --pwfile "$DATA/database/password" -E UTF8 --locale=C.UTF-8 >"$DATA/initdb.log" 2>&1 ||
            die "initdb failed, see $DATA/initdb.log."
    fi
    if ! database_runs; then
        must_be_free "$DATABASE_PORT"
        as_postgres "$(postgres_bin)/pg_ctl" -D "$DATA/database/files" -l "$DATA/database/log" -w -t 60 \
            -o "-p $DATABASE_PORT -c listen_addresses=127.0.0.1 -c unix_socket_directories=" start >/dev/null ||
            die "PostgreSQL did not start, see $DATA/database/log."
    fi
    [ -n "$(ask_database -c "SELECT 1 FROM pg_database WHERE datname = 'metrics_dashboard'")" ] ||
        sed "s/change-me/$(setting password)/" resources/databases/postgresql.sql | ask_database -f - >/dev/null ||
        die "the database could not be created."
}

# ask_database OPTION …: psql as the administrator.
ask_database() {
    PGPASSWORD=$(cat "$DATA/database/password") psql -XqAt -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$DATABASE_PORT" -U postgres -d postgres "$@"
}

start_mail() {
    grep -q '^\[smtp\]' "$DATA/cluster.ini" ||
        printf '\n[smtp]\nenabled = true\nhost = 127.0.0.1:%s\nfrom_address = metrics@example.com\n' "$MAIL_PORT" >>"$DATA/cluster.ini"
    ! mail_pid >/dev/null || return 0
    must_be_free "$MAIL_PORT"
    install -d -m 700 "$DATA/mail"
    setsid nohup $PYTHON resources/demo/demomail.py --port "$MAIL_PORT" --directory "$DATA/mail/inbox" >>"$DATA/mail/log" 2>&1 </dev/null &
    echo $! >"$DATA/mail/pid"
    wait_for mail 20 is_in_use "$MAIL_PORT"
}

# start_node NUMBER: in a session of its own, so that Ctrl C here does not end it.
start_node() {
    ! node_pid "$1" >/dev/null || return 0
    must_be_free "$(node_port "$1")"
    mkdir -p -m 700 "$DATA/node-$1"
    MD_DEFAULT_INSTANCE_NAME=node-$1 MD_SERVER_HTTP_PORT=$(node_port "$1") MD_PATHS_DATA=$DATA/node-$1 \
        setsid nohup "$PWD/$NODE" serve --config "$DATA/cluster.ini" >>"$DATA/node-$1/log" 2>&1 </dev/null &
    echo $! >"$DATA/node-$1/pid"
}

start_balancer() {
    ! balancer_pid >/dev/null || return 0
    must_be_free "$PORT"
    MD_LISTEN=127.0.0.1:$PORT MD_LISTEN_PLAIN=127.0.0.1:$PLAIN_PORT MD_CERTIFICATE=both.pem MD_CONTROL=unix@control \
        MD_NODE_1=127.0.0.1:$(node_port 1) MD_NODE_2=127.0.0.1:$(node_port 2) MD_NODE_3=127.0.0.1:$(node_port 3) \
        setsid nohup $HAPROXY -db -C "$DATA/balancer" -f "$PWD/resources/balancers/haproxy.cfg" >>"$DATA/balancer/log" 2>&1 </dev/null &
    echo $! >"$DATA/balancer/pid"
}

# ask CURL-OPTIONS …: the cluster, as a browser on this machine does.
ask() {
    curl -s --noproxy '*' --cacert "$DATA/balancer/certificate.pem" --max-time 15 "$@"
}

start() {
    [ -z "$WINDOW" ] || must_have_screen
    [ -n "$BUILT" ] || build_node
    step "3 of 3: start"
    # shellcheck disable=SC2046
    install_packages $(packages_of resources/packages/demo)
    mkdir -p "$DATA" || die "the directory $DATA cannot be created. Choose another with --data."
    make_secrets
    make_licence
    make_certificate
    start_database
    start_mail
    start_nodes
    start_balancer
    wait_for balancer 20 ask -o /dev/null "$URL/readyz"
    for number in $NODES; do renew_node "$number"; done
    [ -z "$ALERT" ] || start_alert
    sign_in
    [ -z "$WINDOW" ] || window
}

# window: the console, on the first node; it finds the others.
window() {
    [ -n "$BUILT" ] || build_console
    open_console "http://127.0.0.1:$(node_port 1)" alerting/ha administer
}

# administer COMMAND …: the server program with the cluster's settings.
administer() {
    MD_PATHS_DATA=$DATA/node-1 "$PWD/$NODE" "$@" --config "$DATA/cluster.ini"
}

# alert NODE-NUMBER COMMAND …: resources/demo/demoalert.py, signed in at that node.
alert() {
    number=$1
    shift
    $PYTHON resources/demo/demoalert.py --node "http://127.0.0.1:$(node_port "$number")" --code "$(administer admin sign-in-code)" "$@"
}

start_alert() {
    if ! receiver_pid >/dev/null; then
        must_be_free "$RECEIVER_PORT"
        install -d -m 700 "$DATA/receiver"
        setsid nohup $PYTHON resources/receiver.py --port "$RECEIVER_PORT" >>"$DATA/receiver/log" 2>&1 </dev/null &
        echo $! >"$DATA/receiver/pid"
        wait_for receiver 20 curl -sf -o /dev/null --noproxy '*' "http://127.0.0.1:$RECEIVER_PORT/"
    fi
    alert 1 set-up --receiver "http://127.0.0.1:$RECEIVER_PORT/" || die "the alert could not be set up."
    [ -z "$FILL" ] || $PYTHON -B resources/demo/demodata.py --node "http://127.0.0.1:$(node_port 1)" --code "$(administer admin sign-in-code)" \
        --receiver "http://127.0.0.1:$RECEIVER_PORT/" || die "the demo data could not be added."
}

start_nodes() {
    for number in $NODES; do start_node "$number"; done
    for number in $NODES; do wait_for "node-$number" 60 is_ready "$number"; done
}

# renew_node NUMBER: if it runs a program that was built anew since.
renew_node() {
    is_outdated "$(node_pid "$1")" || return 0
    echo "node-$1: runs an older build; restarting …"
    end_and_wait "$(node_pid "$1")"
    start_node "$1"
    wait_for "node-$1" 60 is_ready "$1"
}

sign_in() {
    cat <<EOT

Metrics Dashboard:  $URL   (the certificate is self-signed, so your browser will warn you)
Sign in as:         admin
Password:           $(setting admin_password)   (initial password)
Sign-in link:       $URL/login?code=$(administer admin sign-in-code)   (works once, within 90 seconds)

Nodes:              $(for number in $NODES; do printf 'http://localhost:%s ' "$(node_port "$number")"; done)
Logs and data:      $DATA
E-mails, reports:   $DATA/mail/inbox
Licence:            $DATA/license.jwt   (signed with issuer-key.pem in the same directory)
Status:             $SELF --status
Kill a node:        $SELF --kill-one
Stop the database:  $SELF --stop-database
Stop:               $SELF --stop
EOT
    ! receiver_pid >/dev/null || cat <<EOT

Alert:              $URL/alerting   (fires for a minute, then resolves for a minute)
Notifications:      http://localhost:$RECEIVER_PORT
EOT
}

# line NAME PID STATE ADDRESS
line() {
    printf '%-12s %-10s %-22s %s\n' "$1" "${2:--}" "$3" "$4"
}

status() {
    if database_runs; then state=running; else state=stopped; fi
    line PostgreSQL "$(head -n 1 "$DATA/database/files/postmaster.pid" 2>/dev/null)" $state "127.0.0.1:$DATABASE_PORT"
    for number in $NODES; do
        pid=$(node_pid "$number") && state="not ready" || state=stopped
        ! is_ready "$number" || state=ready
        line "node-$number" "$pid" "$state" "http://localhost:$(node_port "$number")"
    done
    if pid=$(balancer_pid); then state=running; else state=stopped; fi
    line HAProxy "$pid" $state "$URL"
    if pid=$(mail_pid); then state=running; else state=stopped; fi
    line "mail server" "$pid" $state "127.0.0.1:$MAIL_PORT"
    ! pid=$(receiver_pid) || line receiver "$pid" running "http://localhost:$RECEIVER_PORT"
}

# end_and_wait PID …: SIGTERM to all, then waits.
end_and_wait() {
    [ $# -eq 0 ] || kill -TERM "$@" 2>/dev/null
    for pid in "$@"; do
        while kill -0 "$pid" 2>/dev/null; do sleep 0.2; done
    done
}

stop() {
    # shellcheck disable=SC2046 # no word for one that does not run
    end_and_wait $(balancer_pid) $(receiver_pid) $(mail_pid)
    echo "HAProxy stopped. Waiting for the nodes to finish their requests …"
    end_and_wait $(for number in $NODES; do node_pid "$number"; done)
    ! database_runs || as_postgres "$(postgres_bin)/pg_ctl" -D "$DATA/database/files" -m fast -w stop >/dev/null
    echo "Stopped. The data is in $DATA."
}

# browse SECONDS FILE: a signed-in person's requests, one line each: status and node.
browse() {
    end=$(($(date +%s) + $1))
    while [ "$(date +%s)" -lt $end ]; do
        ask -b "$notes/cookies" -c "$notes/cookies" -o /dev/null -w '%{http_code} %header{x-mdash-node}\n' "$URL/api/user" >>"$2"
        sleep 0.05
    done
}

kill_one() {
    { balancer_pid >/dev/null && database_runs; } || die "the cluster is not running. Start it first: $SELF"
    start_nodes # one may be missing since somebody broke this off
    number=$(for number in $NODES; do node_pid "$number" >/dev/null && echo "$number"; done | shuf -n 1)
    told=
    if receiver_pid >/dev/null && told=$(alert "$number" last); then
        number=$(echo "$told" | cut -d' ' -f2 | tr -dc 0-9)
        echo "The last notification was sent by node-$number."
    fi
    notes=$(mktemp -d) reader=
    answers=$notes/answers
    trap 'kill $reader 2>/dev/null; rm -rf "$notes"' EXIT
    trap 'exit 130' INT TERM
    ask -o /dev/null -c "$notes/cookies" -H 'Content-Type: application/json' \
        -d "{\"user\":\"admin\",\"password\":\"$(setting admin_password)\"}" "$URL/login"
    [ "$(ask -b "$notes/cookies" -o /dev/null -w '%{http_code}' "$URL/api/user")" = 200 ] ||
        die "could not sign in with the initial password; put the current one in $DATA/cluster.ini."
    echo "Sending requests as a signed-in user."
    browse 9 "$answers" &
    reader=$!
    sleep 3
    kill -KILL "$(node_pid "$number")"
    echo "node-$number: killed with SIGKILL."
    sleep 3
    before=$(wc -l <"$answers")
    echo "Three seconds later: $before requests so far, $(grep -vc '^200 ' "$answers") of them failed; the last was served by $(tail -n 1 "$answers" | cut -d' ' -f2)."
    [ -z "$told" ] || next_change
    start_node "$number"
    wait_for "node-$number" 60 is_ready "$number"
    echo "node-$number: restarted and ready."
    wait $reader
    echo "Total: $(wc -l <"$answers") requests, $(grep -vc '^200 ' "$answers") failed; by node:"
    cut -d' ' -f2 "$answers" | sort | uniq -c
}

# next_change: while node $number is dead, says who tells the change after the one in $told.
next_change() {
    echo "Waiting up to a minute for the next notification …"
    told=$(alert "$(((number % 3) + 1))" next --after "$(echo "$told" | cut -d' ' -f1)") || die "no notification was sent; see $URL/alerting."
    # shellcheck disable=SC2086
    set -- $told
    echo "$2 sent it ($3, attempts: $4). Received notifications: http://localhost:$RECEIVER_PORT"
}

stop_database() {
    { balancer_pid >/dev/null && database_runs; } || die "the cluster is not running. Start it first: $SELF"
    start_nodes
    start_alert
    trap start_database EXIT
    trap 'exit 130' INT TERM
    $PYTHON -B resources/demo/demooutage.py --node "http://127.0.0.1:$(node_port 1)" --code "$(administer admin sign-in-code)" --url "$URL" \
        --certificate "$DATA/balancer/certificate.pem" --receiver "http://127.0.0.1:$RECEIVER_PORT/" | while IFS= read -r said; do
        echo "$said"
        case $said in
        *"Stopping PostgreSQL.") as_postgres "$(postgres_bin)/pg_ctl" -D "$DATA/database/files" -m fast -w stop >/dev/null ;;
        *"Starting PostgreSQL.") start_database ;;
        esac </dev/null
    done
}

case $MODE in
start) start ;;
stop) stop ;;
status) status ;;
kill-one) kill_one ;;
kill-primary) . resources/demo/patroni.sh && kill_primary ;;
stop-database) stop_database ;;
esac
