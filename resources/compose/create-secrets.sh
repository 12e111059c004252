#!/bin/sh
# Creates the passwords, the secret key and a self-signed certificate for compose.yaml. Existing files are kept.
set -eu
cd "$(dirname "$0")"
# The containers run as different users, so the files are readable by all and the directory protects them.
umask 022
install -d -m 700 secrets
for name in admin-password database-password secret-key; do
    [ -s "secrets/$name" ] || openssl rand -hex 24 >"secrets/$name"
done
[ -s secrets/certificate.pem ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 \
    -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout - >secrets/certificate.pem
echo "The password of the user admin is in $PWD/secrets/admin-password."
