#!/bin/sh
# Adds the packages, the user and the directories to a minimal Debian 12. Runs inside the image, with the package lists in /setup.
set -eu
umask 022
cd /setup
export DEBIAN_FRONTEND=noninteractive

# Qt GUI depends on Mesa's drivers, and they depend on LLVM and Z3. The renderer uses no OpenGL, so an empty package replaces them.
mkdir -p no-mesa/DEBIAN
cat >no-mesa/DEBIAN/control <<END
Package: metrics-dashboard-no-mesa
Version: 1
Architecture: all
Maintainer: Metrics Dashboard maintainers
Provides: libegl-mesa0, libglx-mesa0
Description: placeholder for OpenGL drivers
END
dpkg-deb --build no-mesa
dpkg --install no-mesa.deb

apt-get update -q
apt-get upgrade -q -y
sed 's/#.*//' run image | xargs apt-get install -q -y --no-install-recommends

# Fontconfig cannot update its cache on a read-only root. It compares times in nanoseconds, which image layers do not keep.
find /usr/share/fonts /usr/local/share/fonts -type d -exec touch -d 2020-01-01 {} +
fc-cache --force --system-only

# As in Grafana's image, the user is in group 0 and any user can write to these directories, so that any user ID works.
echo 'grafana:x:472:0::/usr/share/grafana:/usr/sbin/nologin' >>/etc/passwd
install -d -o 472 -m 777 /var/lib/grafana /var/lib/grafana/plugins /var/log/grafana /etc/grafana/provisioning
for kind in access-control alerting dashboards datasources notifiers plugins; do
    install -d -o 472 -m 777 "/etc/grafana/provisioning/$kind"
done

find /usr -type f -perm /6000 -exec chmod ug-s {} +
find /usr/share/doc -type f ! -name copyright -delete
rm -rf /usr/share/info/* /usr/share/locale/* /usr/share/man/*/*
apt-get clean
rm -rf /setup /var/lib/apt/lists/* /var/cache/debconf/*-old /var/log/apt/* /var/log/*.log
