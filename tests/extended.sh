#!/bin/sh
# Tests that need a large download, a JVM or a build of their own. Not part of tests/run.sh or CI.
# To add a part: describe it in usage(), and write its function part_NAME. If it takes over 20 minutes without its builds, name steps in
# steps_NAME; the function gets one of them. inputs_NAME has the paths that it depends on beside those of tests/support/passes.py, if they
# are not just tests/http.
# shellcheck disable=SC2034 # the variables steps_* and inputs_*
set -eu
cd "$(dirname "$0")/.."
PARTS=$(sed -n 's/^part_\([a-z0-9]*\)().*/\1/p' tests/extended.sh | paste -s -d ' ')
export MDASH_EXTENDED="${MDASH_EXTENDED:-$PWD/build/extended}"
PATH=$PATH:/usr/sbin # as in run.sh
. resources/install.sh

usage() {
    cat <<END
Usage: sh tests/extended.sh [PART | STEP ... | --oldest N | --list]

Runs the named parts or steps, the N most overdue steps, or everything. --list shows the steps and their last runs.
Each part installs and builds what it needs; Debian packages need root or sudo.
Each step is recorded in tests/extended-passes.tsv, unless a variable below, other than the last two, is set.

  all             the steps of tests/run.sh --all
  elasticsearch   queries against Elasticsearch 8.17.0, from Maven Central
  opensearch      the same against OpenSearch 2.19.1 and 3.3.2, from Maven Central; the second needs micromamba
  upgrade         nodes of 0.5.0 upgraded, downgraded and upgraded again while alerts fire; builds that release
  prometheus      three nodes, which are killed and frozen, must notify as Prometheus and Alertmanager do
  replicas        a pair of Prometheus servers that fail in turn, beside Alertmanager; and the unknown metrics of public rules
  prometheus3     histograms, exemplars, UTF-8 names, variables and time comparison on Prometheus 3.16; builds it, so needs Go 1.27
  thanos          rules on a Thanos 0.41 that loses a store; builds it, so needs Go 1.27
  sources         VictoriaLogs, ClickHouse, Jaeger and moto themselves, instead of their recordings; needs Debian 12 and Go 1.27
  receivers       requests compared with those of Alertmanager 0.35, and SNS on moto; builds the first, so needs Go 1.27
  backup          backs up each kind of database under load, and restores the file into each kind
  commits         a fault at each commit, on Debian's databases and on MySQL 8.4 and PostgreSQL 18; needs micromamba
  standbys        the survival checks against real PostgreSQL, MariaDB and MySQL standbys; needs micromamba
  succession      the nodes refuse former primaries, and accept failovers, failbacks, restores and pg_upgrade; needs micromamba
  patroni         the primary of three Patroni members is killed, frozen and cut off 20 times under load; needs root
  galera          nodes on three Galera servers with a single writer, which fails over
  outage          a database that is down, read-only, frozen or full, with and without outage mode, in real time; needs root
  simulator       the cluster simulator's 100 kept seeds, and 300 new ones for each state of the server's source
  pods            the heartbeat for a dead man's switch, replaced nodes and the connection warning, in real time
  sockets         idle WebSockets lose the access that an auth proxy or OAuth gave them, in real time
  dashboards      an open dashboard must equal a fresh load after each of 2,000 random steps in Chromium,
                  and keep its heap level over hours of refreshes
  tutorial        the steps of the manual's tutorial in Chromium, with a real Prometheus
  clients         Terraform's provider and other clients of Grafana (tests/clients.sh)
  keycloak        sign-in through Keycloak 26.4.7, from Maven Central, and oauth2-proxy 7.15.1; needs micromamba
  samba           users of Samba as Active Directory, on two nodes; needs root, and the ports 389 and 3268 of 127.0.0.1
  image           builds the container image and runs it under runc, alone and as three nodes that are replaced; needs root
  tidy            clang-tidy on all code since the first release
  sanitizers      the unit tests and real nodes with the address, undefined behaviour and thread sanitizers
  panels          200,000 generated panels with the address and undefined behaviour sanitizers
  databases       each HTTP test on each database; then checks that the default run leaves out no SQL statement
  timing          the tests with time limits, which are enforced only here; needs an idle machine
  debian12        both commands of the README, as an ordinary user of a minimal system; tests the last commit, and needs root
  debian13        the same on Debian 13
  gcc             a plain CMake build with GCC, and some HTTP tests
  arm64           cross-compiles the last commit on a minimal Debian 13, and runs some HTTP tests under qemu-user; needs root
  archives        builds the archives, and runs them on a minimal Debian 13; needs Debian 12 and root
  models          checks the protocol in tests/models with spin

  MDASH_SERVER      the node to test, instead of building one
  MDASH_OLD_SERVER  upgrade: the node of the step's release, instead of building it
  MDASH_CHART       image: directory of Grafana's Helm chart, to configure the nodes as it does; needs helm
  MDASH_RULES       prometheus, replicas: directory of rule files, instead of generated rules
  MDASH_MINUTES     prometheus: length of the run; 10
  MD_TEST_SEED      prometheus: seed of the rules, routes, silences, series and failures; dashboards: of the steps; panels: the first; 1
  MD_TEST_SEEDS     panels: number of cases; 200000
  MDASH_STEPS       dashboards: number of steps; 2000
  MDASH_HOURS       dashboards: hours of refreshes, which run without pauses; 8
  MDASH_WEB_DIST    dashboards, tutorial: the built browser UI, as for the browser tests
  MDASH_RECORD      sources: 1 rewrites the recordings in tests/vectors/sources
  MDASH_MIRROR      the Debian mirror of the minimal systems; debootstrap's default
  MDASH_EXTENDED    where downloads are kept; build/extended
END
}

case ${1:-} in --help | -h) usage; exit 0 ;; esac
install_packages git python3 >/dev/null

# search_server NAME VERSION JAVA_HOME: NAME is the product, with its major version if several are tested.
search_server() {
    product=${1%[0-9]}
    install_packages maven openjdk-17-jre-headless python3-pytest python3-requests
    if [ ! -f "$MDASH_EXTENDED/$1.zip" ]; then
        mvn -q -B dependency:copy -Dartifact="org.$product.distribution.integ-test-zip:$product:$2:zip" \
            -DoutputDirectory="$MDASH_EXTENDED" || return 1
        mv "$MDASH_EXTENDED/$product-$2.zip" "$MDASH_EXTENDED/$1.zip"
    fi
    MDASH_JAVA_HOME=$3 /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_search.py -k "$1"
}

java_17() { echo "/usr/lib/jvm/java-17-openjdk-$(dpkg --print-architecture)"; }
part_elasticsearch() { search_server elasticsearch 8.17.0 "$(java_17)"; }
part_opensearch() {
    from_conda_forge openjdk=21 || return 1 # Debian 12 has only 17
    search_server opensearch2 2.19.1 "$(java_17)" && search_server opensearch3 3.3.2 "$MDASH_EXTENDED/openjdk/lib/jvm"
}
inputs_tidy='.clang-tidy tests/lint tests/app tests/simulator tests/unit'
part_tidy() { MDASH_TIDY_SINCE=d130b21 sh tests/run.sh lint; }
inputs_clients='tests/clients.sh tests/http'
part_clients() { sh tests/clients.sh; }
inputs_models=tests/models
part_models() { install_packages gcc spin && sh tests/models/run.sh; }

steps_all=$(sh tests/run.sh --steps)
part_all() { sh tests/run.sh --all "$1"; }

steps_sanitizers=$(sh tests/run.sh --steps memory threads) inputs_sanitizers='tests/http tests/sanitizers tests/unit'
part_sanitizers() { sh tests/run.sh "$1"; }

inputs_panels='tests/unit tests/vectors'
# shellcheck disable=SC2046
part_panels() {
    install_packages $(packages_of resources/packages.build) $(packages_of resources/packages/test | grep libclang-rt)
    cmake --preset asan -B build/panels -DMDASH_TEST_FOLDERS=OFF -DMDASH_RENDERER=OFF -DMDASH_WEB=OFF >/dev/null &&
        cmake --build build/panels --target tst_generatedpanels || return 1
    # An abort makes the test name its seed. Stacks of allocations are slow to record: run that seed alone to get them.
    ASAN_OPTIONS='abort_on_error=1 malloc_context_size=0' UBSAN_OPTIONS='abort_on_error=1 print_stacktrace=1' \
        QTEST_FUNCTION_TIMEOUT=7200000 MD_TEST_SEEDS=${MD_TEST_SEEDS:-200000} build/panels/tests/unit/panels/tst_generatedpanels
}

steps_timing=$(sh tests/run.sh --steps timing | sed 's/timing\.//g') inputs_timing='tests/app tests/http tests/unit tests/web'
part_timing() { sh tests/run.sh "timing.$1"; }

# The steps collect statements in a directory that is named after their inputs, and the last one compares them.
steps_databases="$(sh tests/run.sh --steps http unit) compare" inputs_databases='tests/http tests/unit'
part_databases() {
    statements=$MDASH_EXTENDED/statements/$(echo "$INPUTS" | cksum | tr ' ' -)
    mkdir -p "$statements" || return 1
    if [ "$1" != compare ]; then
        MD_TEST_SQL_DIRECTORY=$statements MD_RECORD_SQL=$statements/default.all.unit sh tests/run.sh --all "$1" && touch "$statements/$1.done"
        return
    fi
    for name in ${steps_databases% *}; do [ -f "$statements/$name.done" ] || part_databases "$name" || return 1; done
    /usr/bin/python3 -B tests/http/statements.py "$statements"
}

# in_new_root RELEASE USER COMMAND: runs it in a clone of the last commit.
in_new_root() {
    system=$MDASH_EXTENDED/$1
    create_root "$1" "$system" && clone_into_root "$system" && in_root "$system" "$2" "cd ~tester/source && $3"
}

README_COMMANDS='sh resources/quickstart.sh && sh resources/quickstart.sh --stop && sh tests/run.sh'
inputs_debian12='docs tests/app tests/http tests/install tests/platforms tests/reference tests/run.sh tests/simulator tests/unit tests/web'
inputs_debian13=$inputs_debian12 inputs_arm64='tests/http tests/platforms' inputs_gcc=$inputs_arm64 inputs_archives=tests/platforms
part_debian12() { in_new_root bookworm tester "$README_COMMANDS"; }
part_debian13() { in_new_root trixie tester "$README_COMMANDS"; }
part_arm64() { in_new_root trixie root 'sh tests/platforms/arm64.sh'; }

# shellcheck disable=SC2046
part_gcc() {
    install_packages g++ make $(packages_of resources/packages.build resources/packages/console) $(npm_package) \
        python3-cryptography python3-pytest python3-requests python3-yaml
    CXX=g++ cmake -S . -B build/gcc -DMDASH_CONSOLE=ON && cmake --build build/gcc -j "$(nproc)" &&
        MDASH_SERVER=$PWD/build/gcc/server/metrics-dashboard-server xargs /usr/bin/python3 -B -m pytest -q -rf <tests/platforms/sample.txt
}

part_archives() {
    install_packages mariadb-server postgresql python3-pil python3-pytest python3-requests
    if [ -n "${MDASH_SERVER:-}" ]; then set -- --build "$(dirname "$MDASH_SERVER")/.." --allow-test-key; fi
    export MDASH_ARCHIVES="$MDASH_EXTENDED/archives" MDASH_ROOT="$MDASH_EXTENDED/bare"
    rm -rf "$MDASH_ARCHIVES" && sh resources/build-archives.sh --output "$MDASH_ARCHIVES" "$@" && create_root trixie "$MDASH_ROOT" &&
        /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/platforms/try_archives.py
}

part_backup() {
    install_packages curl haproxy mariadb-server nginx-light postgresql python3-pytest python3-requests time
    /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/http/extended/try_backup.py tests/http/extended/try_slow_download.py
}

# from_conda_forge NAME=VERSION
from_conda_forge() {
    [ -d "$MDASH_EXTENDED/${1%=*}/bin" ] || micromamba create -q -y -p "$MDASH_EXTENDED/${1%=*}" -c conda-forge "$1"
}

steps_commits='postgres mysql postgres-18 mysql-8.4'
part_commits() {
    install_packages mariadb-server postgresql python3-pytest python3-requests
    case $1 in
    postgres-18) from_conda_forge postgresql=18 && export MD_TEST_POSTGRES_BIN="$MDASH_EXTENDED/postgresql/bin" ;;
    mysql-8.4) from_conda_forge mysql-server=8.4 && export MD_TEST_MYSQL_BIN="$MDASH_EXTENDED/mysql-server/bin" ;;
    esac || return 1
    MD_HTTP_TEST_DATABASE=${1%-*} /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/http/extended/try_commit_faults.py
}

steps_outage=$(printf '%s\n' tests/http/extended/try_outage*.py | sed -e 's/.*try_\(outage_\)\{0,1\}//' -e 's/\.py$//')
part_outage() {
    install_packages faketime haproxy postgresql mariadb-server prometheus prometheus-alertmanager python3-cryptography python3-pytest-xdist \
        python3-requests python3-yaml
    /usr/bin/python3 -B -m pytest -q -rfP -n 5 -p no:cacheprovider "$(echo "tests/http/extended/try_outage_$1.py" | sed 's/_outage\./\./')"
}

steps_simulator='kept new team' inputs_simulator=tests/simulator
part_simulator() {
    LOGS=build/logs
    mkdir -p "$LOGS" && build_preset release-tests mdash-simulator || return 1
    source_id=$(passes inputs | sed 's/.* server=\([0-9a-f]\{7\}\).*/\1/')
    # shellcheck disable=SC2046 # a list of seeds
    case $1 in
    kept) set -- --pairs $(cat tests/simulator/seeds.txt) ;;
    new) set -- --seed $((0x$source_id + 1)) --count 100 ;;
    team) set -- --team --seed $((0x$source_id + 1)) --count 200 ;;
    esac
    build/release/tests/simulator/mdash-simulator "$@"
}

part_prometheus() {
    install_packages postgresql prometheus prometheus-alertmanager python3-pytest python3-requests python3-yaml
    /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/http/extended/try_origin.py tests/http/extended/try_reference.py
}

build_prometheus3() (
    module=github.com/prometheus/prometheus
    mkdir -p "$MDASH_EXTENDED/prometheus3" && cd "$MDASH_EXTENDED/prometheus3" && { [ -f go.mod ] || go mod init prometheus3; } &&
        go get "$module@v0.316.0" && go build -mod=mod -tags remove_all_sd -o prometheus "$module/cmd/prometheus"
)

part_prometheus3() {
    install_packages python3-pytest python3-requests python3-yaml
    [ -x "$MDASH_EXTENDED/prometheus3/prometheus" ] || build_prometheus3 || return 1
    MD_TEST_PROMETHEUS=$MDASH_EXTENDED/prometheus3/prometheus /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider \
        tests/http/views/test_prometheus_panels.py tests/http/extended/try_prometheus3.py
}

# Its go.mod replaces modules, so it can be built only in its own directory.
build_thanos() (
    module=github.com/thanos-io/thanos@v0.41.0
    go mod download "$module" && cd "$(go env GOMODCACHE)/$module" && go build -tags slicelabels -o "$MDASH_EXTENDED/thanos" ./cmd/thanos
)

part_replicas() {
    install_packages prometheus prometheus-alertmanager prometheus-node-exporter python3-pytest python3-requests python3-yaml \
        victoria-metrics
    /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/http/extended/try_replicas.py
}

part_thanos() {
    install_packages prometheus python3-pytest python3-requests python3-yaml
    [ -x "$MDASH_EXTENDED/thanos" ] || build_thanos || return 1
    MD_TEST_THANOS=$MDASH_EXTENDED/thanos /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_thanos.py
}

# The module lacks the built UI that it embeds.
build_alertmanager() (
    module=github.com/prometheus/alertmanager@v0.35.0 source=$MDASH_EXTENDED/alertmanager-source
    go mod download "$module" && mkdir -p "$source/ui/app/dist" && cp -RT --no-preserve=mode "$(go env GOMODCACHE)/$module" "$source" &&
        cd "$source" && touch ui/app/dist/index.html && go build -o "$MDASH_EXTENDED/alertmanager/" ./cmd/alertmanager
)

install_moto() {
    [ -d "$MDASH_EXTENDED/moto" ] || /usr/bin/python3 -m pip install -q --target "$MDASH_EXTENDED/moto" 'moto[server]==5.2.5'
}

# go_program PACKAGE VERSION: builds it in the current directory. Its own module has replacements, which `go install` refuses.
go_program() (
    [ ! -x "${1##*/}" ] || exit 0
    mkdir -p "module-${1##*/}" && cd "module-${1##*/}" && { [ -f go.mod ] || go mod init build; } &&
        go get -tool "$1@$2" && go build -o ../ "$1"
)

part_sources() {
    install_packages clickhouse-common python3-botocore python3-pip python3-pytest python3-requests
    export MDASH_SOURCES="$MDASH_EXTENDED/sources"
    (
        mkdir -p "$MDASH_SOURCES" && cd "$MDASH_SOURCES" && install_moto &&
            go_program github.com/VictoriaMetrics/VictoriaLogs/app/victoria-logs v1.52.2 &&
            go_program github.com/jaegertracing/jaeger/cmd/jaeger v1.75.0 &&
            { [ -d python ] || /usr/bin/python3 -m pip install -q --target python chdb==4.6.0 opentelemetry-proto==1.46.2; } &&
            { [ -d usr ] || { apt-get download clickhouse-server && dpkg -x clickhouse-server_*.deb .; }; } # installing would start it
    ) || return 1
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/datasources/test_victorialogs.py tests/http/datasources/test_clickhouse.py \
        tests/http/datasources/test_traces.py tests/http/datasources/test_cloudwatch.py
}

part_receivers() {
    install_packages python3-aiosmtpd python3-pip python3-pytest python3-requests
    [ -x "$MDASH_EXTENDED/alertmanager/alertmanager" ] || build_alertmanager || return 1
    install_moto || return 1
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_receivers.py
}

part_pods() {
    install_packages postgresql mariadb-server python3-pytest python3-requests
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_pods.py
}

part_sockets() {
    install_packages python3-cryptography python3-jwt python3-pytest python3-requests
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_sockets.py
}

# browser_tests FILE …
browser_tests() (
    install_packages chromium-headless-shell
    . tests/web/node.sh
    export MDASH_WEB_DIST="${MDASH_WEB_DIST:-$PWD/build/release/server/web/dist}" MDASH_STEPS="${MDASH_STEPS:-2000}"
    cd tests/web && { [ -d node_modules ] || npm ci --ignore-scripts --no-audit --no-fund; } &&
        node --test --test-concurrency=1 "$@"
)

steps_dashboards='steps heap' inputs_dashboards=tests/web inputs_tutorial=tests/web
part_dashboards() { if [ "$1" = heap ]; then browser_tests extended/heap.test.mjs; else browser_tests views/opendashboard.test.mjs; fi; }
part_tutorial() { browser_tests extended/tutorial.test.mjs; }

part_standbys() {
    from_conda_forge mysql-server=8.4 || return 1
    install_packages mariadb-server postgresql python3-pytest python3-requests
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_standbys.py tests/http/extended/try_loss_prediction.py
}

part_succession() {
    from_conda_forge mysql-server=8.4 && from_conda_forge postgresql=18 || return 1
    install_packages mariadb-server pgbouncer postgresql python3-pytest python3-requests
    /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/http/extended/try_succession.py
}

inputs_patroni='docs/operate/high-availability.md tests/http'
# shellcheck disable=SC2046
part_patroni() {
    install_packages $(packages_of resources/packages/patroni) haproxy iproute2 python3-pytest python3-requests
    unshare --net sh -c 'ip link set lo up && exec "$@"' sh \
        /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/http/extended/try_patroni.py
}

part_galera() {
    install_packages galera-4 haproxy mariadb-server python3-pytest python3-requests rsync
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_galera.py
}

part_keycloak() {
    install_packages maven openjdk-17-jre-headless postgresql python3-pytest python3-requests
    version=26.4.7
    if [ ! -d "$MDASH_EXTENDED/keycloak" ]; then
        mvn -q -B dependency:copy -Dartifact="org.keycloak:keycloak-quarkus-dist:$version:tar.gz" -DoutputDirectory="$MDASH_EXTENDED" &&
            tar -xzf "$MDASH_EXTENDED/keycloak-quarkus-dist-$version.tar.gz" -C "$MDASH_EXTENDED" &&
            mv "$MDASH_EXTENDED/keycloak-$version" "$MDASH_EXTENDED/keycloak" || return 1
    fi
    from_conda_forge oauth2-proxy=7.15.1 || return 1
    MDASH_JAVA_HOME="/usr/lib/jvm/java-17-openjdk-$(dpkg --print-architecture)" \
        /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_keycloak.py
}

# Debian's package would start a file server on all interfaces, both now and at each boot.
install_samba() (
    policy=/usr/sbin/policy-rc.d
    if [ ! -e "$policy" ]; then
        trap 'rm -f "$policy"' EXIT
        trap 'exit 1' HUP INT TERM
        printf '#!/bin/sh\nexit 101\n' >"$policy" && chmod +x "$policy" || exit 1
    fi
    install_packages samba
    for service in smbd nmbd samba-ad-dc; do update-rc.d "$service" disable || exit 1; done
)

part_samba() {
    [ -x /usr/sbin/samba ] || install_samba || return 1
    install_packages postgresql python3-pytest python3-requests samba-ad-provision samba-dsdb-modules samba-vfs-modules
    /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider tests/http/extended/try_samba.py
}

inputs_image=tests/image
part_image() {
    install_packages haproxy postgresql python3-pil python3-pytest python3-requests python3-yaml runc
    if [ -n "${MDASH_SERVER:-}" ]; then set -- --binaries "$(dirname "$MDASH_SERVER")" --allow-test-key; fi
    sh resources/build-image.sh --output "$MDASH_EXTENDED/image" "$@" &&
        /usr/bin/python3 -B -m pytest -q -rfP -p no:cacheprovider tests/image
}

steps_upgrade='ffa9b4e6-postgres ffa9b4e6-mysql ffa9b4e6-sqlite' inputs_upgrade='tests/http tests/releases'
part_upgrade() {
    commit=${1%-*}
    old=$MDASH_EXTENDED/release-$commit
    old_server=${MDASH_OLD_SERVER:-$old/$NODE}
    if [ ! -x "$old_server" ]; then
        mkdir -p "$old" && git archive "$commit" | tar -x -C "$old" || return 1
        (cd "$old" && . resources/install.sh && build_node) || return 1
    fi
    install_packages haproxy ldap-utils mariadb-server postgresql python3-aiosmtpd python3-cryptography python3-pytest python3-requests slapd
    clustered='try_restart_upgrade.py try_sign_in_upgrade.py try_upgrade_outage.py'
    [ "${1#*-}" != sqlite ] || clustered=
    # shellcheck disable=SC2046,SC2086 # a list of files
    MDASH_OLD_SERVER=$old_server MD_UPGRADE_DATABASE=${1#*-} /usr/bin/python3 -B -m pytest -q -rf -p no:cacheprovider \
        tests/releases/upgrade.py $(for file in $clustered; do echo "tests/http/extended/$file"; done)
}

passes() { /usr/bin/python3 -B tests/support/passes.py "$@"; }

# The parts that are not named here test the node of the release directory, so it must be of this source.
build_for() {
    case $1 in all | archives | arm64 | databases | debian1? | gcc | image | models | panels | sanitizers | tidy | timing) return 0 ;; esac
    [ -z "${MDASH_SERVER:-}" ] || return 0
    LOGS=build/logs
    # shellcheck disable=SC2046
    mkdir -p "$LOGS" && install_packages $(packages_of resources/packages.build) $(npm_package) &&
        build_preset release-tests metrics-dashboard-server metrics-dashboard-server-next metrics-dashboard-licence
}

# steps_of PART …: a part without steps is one.
steps_of() {
    for part; do
        eval "steps=\${steps_$part:-}"
        [ -n "$steps" ] || echo "$part"
        for name in $steps; do echo "$part.$name"; done
    done
}

# why_not_recorded PART: nothing if a run of it tests its inputs and nothing else.
why_not_recorded() {
    for name in $(usage | sed -n 's/^  \(MD[A-Z_]*\) .*/\1/p' | grep -vx -e MDASH_MIRROR -e MDASH_EXTENDED); do
        ! printenv "$name" >/dev/null || echo "$name is set"
    done
    case $1 in arm64 | debian1?) git status --porcelain -- . ':!tests/extended-passes.tsv' | sed 's/.*/it tests only what is committed/;q' ;; esac
}

# run_step STEP: tests/run.sh records those of the part "all".
run_step() (
    part=${1%%.*}
    eval "paths=\${inputs_$part:-tests/http}"
    # shellcheck disable=SC2086,SC2154 # a list of paths, set by eval
    INPUTS=$(passes inputs tests/extended.sh $paths) reason=$(why_not_recorded "$part")
    (build_for "$part") || exit 1
    if ("part_$part" "${1#*.}"); then status=0; else status=1; fi
    if [ -n "$reason" ]; then echo "Not recorded: $reason"; elif [ "$part" != all ]; then passes add "$1" $status "$INPUTS"; fi
    exit $status
)

refuse() {
    usage >&2
    echo "$1" >&2
    exit 2
}

. tests/platforms/roots.sh
# shellcheck disable=SC2086 # a list of parts
STEPS=$(steps_of $PARTS | paste -s -d ' ')
# shellcheck disable=SC2046,SC2086 # lists of steps
case ${1:-} in
--list) passes list $STEPS; exit 0 ;;
--oldest)
    case $#:${2:-} in 2:*[!0-9]* | 2:0* | 2:) refuse "--oldest is \"$2\": expected a number from 1." ;; 2:*) ;; *) refuse "--oldest takes one number." ;; esac
    set -- $(passes list $STEPS | awk -v count="$2" 'NR <= count { print $1 }')
    ;;
'') set -- $PARTS ;;
esac
chosen=
for name; do
    case " $PARTS " in *" $name "*) chosen="$chosen $(steps_of "$name")"; continue ;; esac
    case " $STEPS " in *" $name "*) chosen="$chosen $name" ;; *) refuse "Unknown part or step: $name" ;; esac
done

failed=
for one in $chosen; do
    echo "== $one"
    run_step "$one" || failed="$failed $one"
done
echo "Failed steps:${failed:- none}"
[ -z "$failed" ]
