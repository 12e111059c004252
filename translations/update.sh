#!/bin/sh
# Brings translation files up to date with the texts of the sources: those named, or all. A file that is not there yet is begun.
#   sh translations/update.sh [translations/mdash_fr.ts …]
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
[ $# -gt 0 ] || set -- "$root"/translations/mdash_*.ts
for file; do
    language=${file##*mdash_}
    "$(qmake6 -query QT_HOST_BINS)/lupdate" -silent -locations none -no-obsolete -disable-heuristic similartext -disable-heuristic number \
        -source-language en -target-language "${language%.ts}" -extensions cpp,h -I "$root/app" -I "$root/shared" -I "$root/server" \
        "$root/app" "$root/shared" "$root/server/features/invitations" "$root/server/features/passwordresets" "$root/translations" -ts "$file"
done
