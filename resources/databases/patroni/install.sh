#!/bin/sh
# Installs the files of this directory on one database server, and starts etcd and Patroni. Run it as root. It deletes no data.
set -eu
cd "$(dirname "$0")"

refuse() {
    echo "install.sh: $1" >&2
    exit 1
}

for program in etcd patroni pg_lsclusters; do
    command -v $program >/dev/null || refuse "$program is missing. Run: apt-get install etcd-server patroni postgresql python3-etcd"
done
! grep -qs '^ETCD_' /etc/default/etcd || grep -qxF 'ETCD_NAME=<name>' /etc/default/etcd ||
    refuse "/etc/default/etcd configures another member than <name>. If nothing needs that one, remove the file."
[ ! -e /etc/patroni/config.yml ] || grep -qxF 'name: "<name>"' /etc/patroni/config.yml ||
    refuse "/etc/patroni/config.yml configures another member than <name>. If nothing needs that one, remove the file."

# Debian's package starts a server of its own. A new one has three databases.
pg_lsclusters --no-header | while read -r version cluster port state _ data _; do
    [ "$port" = "<port>" ] || continue
    case $state in online*)
        [ "$(find "$data/base" -mindepth 1 -maxdepth 1 -name '[0-9]*' | wc -l)" -le 3 ] ||
            refuse "PostgreSQL $version/$cluster has databases and uses port $port. Back them up, and stop it: pg_ctlcluster $version $cluster stop"
        pg_ctlcluster "$version" "$cluster" stop
        ;;
    esac
    echo manual >"/etc/postgresql/$version/$cluster/start.conf"
done

version=$(cat /var/lib/postgresql/metrics-dashboard/PG_VERSION 2>/dev/null ||
    find /usr/lib/postgresql -name initdb | cut -d/ -f5 | sort -n | tail -n 1)
grep -qs '^PATRONI_POSTGRESQL_BIN_DIR=' /etc/patroni_env.conf ||
    echo "PATRONI_POSTGRESQL_BIN_DIR=/usr/lib/postgresql/$version/bin" >>/etc/patroni_env.conf
install -C -b -m 600 -o postgres config.yml postgresql.sql ca.pem server.pem server.key /etc/patroni/
install -d -m 755 /etc/etcd
install -C -b -m 600 -o etcd ca.pem server.pem server.key /etc/etcd/
install -C -b -m 644 etcd /etc/default/etcd

systemctl enable --quiet etcd patroni
systemctl restart --no-block etcd patroni # etcd does not finish starting until a second server runs
echo "etcd and Patroni are starting on <name>. Delete this directory, because it holds secrets."
