#!/bin/sh
# Installs what is needed, builds the node, starts it with SQLite, and says how to sign in. Asked again, it only starts.
set -u
FROM=$PWD
SELF="sh $0"
cd "$(dirname "$0")/.." || exit 1
. resources/install.sh

usage() {
    cat <<EOF
Usage: sh resources/quickstart.sh [options]

Builds Metrics Dashboard on Debian 12 and starts a node on http://localhost:3000.

  --port N       port to listen on (default 3000)
  --address IP   address to listen on (default 127.0.0.1; 0.0.0.0 or :: for all)
  --data DIR     directory for the database, log and keys (default: data in the source tree)
  --console      also build the desktop console and open it on the node
  --foreground   run in the foreground; Ctrl+C stops the node
  --stop         stop the node that uses this data directory
  --help         show this help
EOF
}

PORT=3000
ADDRESS=${MD_SERVER_HTTP_ADDR:-${GF_SERVER_HTTP_ADDR:-127.0.0.1}}
DEFAULT_DATA=$PWD/data
DATA=$DEFAULT_DATA
MODE=background
WINDOW=
while [ $# -gt 0 ]; do
    case $1 in
    --port) shift; PORT=${1:-} ;;
    --port=*) PORT=${1#*=} ;;
    --address) shift; ADDRESS=${1:-} ;;
    --address=*) ADDRESS=${1#*=} ;;
    --data) shift; DATA=${1:-} ;;
    --data=*) DATA=${1#*=} ;;
    --console) WINDOW=yes ;;
    --foreground) MODE=foreground ;;
    --stop) MODE=stop ;;
    --help | -h) usage; exit 0 ;;
    *) usage >&2; STEP=arguments; die "unknown argument \"$1\"." ;;
    esac
    [ $# -eq 0 ] || shift
done
STEP=arguments
is_port "$PORT" || die "--port $PORT: expected a number from 1 to 65535."
[ -n "$ADDRESS" ] || die "--address: expected an IP address."
[ -n "$DATA" ] || die "--data: expected a directory."
case $DATA in /*) ;; *) DATA=$FROM/$DATA ;; esac
[ "$DATA" = "$DEFAULT_DATA" ] || SELF="$SELF --data '$DATA'"

PID_FILE=$DATA/node.pid
LOG=$DATA/node.log

stop_node() {
    pid=$(running_pid "$PID_FILE" "$PWD/$NODE") || { echo "No node is running on $DATA."; return 0; }
    kill -TERM "$pid"
    echo "Stopping; waiting for requests in flight …"
    while kill -0 "$pid" 2>/dev/null; do sleep 0.2; done
    echo "Stopped."
}

address() {
    case $ADDRESS in
    127.0.0.1 | 0.0.0.0 | ::) echo "http://localhost:$PORT" ;;
    *:*) echo "http://[$ADDRESS]:$PORT" ;;
    *) echo "http://$ADDRESS:$PORT" ;;
    esac
}

# wait_until_ready PID: until /api/health answers or the node ends.
wait_until_ready() {
    tries=0
    while [ $tries -lt 150 ]; do
        kill -0 "$1" 2>/dev/null || return 1
        grep -q 'node is ready' "$LOG" 2>/dev/null && return 0
        sleep 0.2
        tries=$((tries + 1))
    done
    return 1
}

[ "$MODE" = stop ] && { stop_node; exit 0; }
if [ -n "$WINDOW" ]; then
    must_have_screen
    [ "$MODE" = background ] || die "--console and --foreground cannot be combined."
fi

# window URL: the console on the node that runs, if it was asked for.
window() {
    [ -n "$WINDOW" ] || return 0
    build_console
    open_console "$1" overview env MD_PATHS_DATA="$DATA" "$PWD/$NODE"
}

build_node
step "3 of 3: start"
mkdir -p "$DATA" || die "the data directory $DATA cannot be created. Choose another with --data."
if pid=$(running_pid "$PID_FILE" "$PWD/$NODE") && is_outdated "$pid"; then
    echo "The running node is from an older build."
    stop_node
elif [ -n "$pid" ]; then
    echo "A node is already running on $DATA (process $pid)."
    url=$(grep -o 'http://[^ ]*' "$LOG" | tail -n 1)
    echo "$url"
    echo "Stop it with: $SELF --stop"
    window "$url"
    exit 0
fi

FIRST=
if [ ! -f "$DATA/metrics-dashboard.db" ]; then
    FIRST=yes
    if [ -z "${MD_SECURITY_ADMIN_PASSWORD:-}${GF_SECURITY_ADMIN_PASSWORD:-}" ]; then
        MD_SECURITY_ADMIN_PASSWORD=$(random_word)
        export MD_SECURITY_ADMIN_PASSWORD
    fi
fi
MD_SERVER_HTTP_ADDR=$ADDRESS
MD_SERVER_HTTP_PORT=$PORT
MD_PATHS_DATA=$DATA
MD_PATHS_PROVISIONING=${MD_PATHS_PROVISIONING:-$PWD/resources/provisioning}
export MD_SERVER_HTTP_ADDR MD_SERVER_HTTP_PORT MD_PATHS_DATA MD_PATHS_PROVISIONING

sign_in() {
    echo
    echo "Metrics Dashboard: $(address)"
    if [ -n "$FIRST" ]; then
        echo "Sign in as:        ${MD_SECURITY_ADMIN_USER:-${GF_SECURITY_ADMIN_USER:-admin}}"
        echo "Password:          ${MD_SECURITY_ADMIN_PASSWORD:-${GF_SECURITY_ADMIN_PASSWORD:-}}   (shown once; change it under your profile)"
    else
        echo "Sign in with your existing password. To reset it:"
        echo "  MD_PATHS_DATA=$DATA $PWD/$NODE admin reset-password"
    fi
}

if [ "$MODE" = foreground ]; then
    sign_in
    exec "$PWD/$NODE" serve
fi
: >"$LOG"
chmod 600 "$LOG"
nohup "$PWD/$NODE" serve >>"$LOG" 2>&1 </dev/null &
pid=$!
echo "$pid" >"$PID_FILE"
if ! wait_until_ready "$pid"; then
    tail -n 5 "$LOG" >&2
    die "the node did not become ready. See the log lines above, or the full log: $LOG"
fi
sign_in
echo "Log:               $LOG"
echo "Stop:              $SELF --stop"
window "$(address)"
