#!/bin/sh
# Brings translation files up to date with the texts of the sources: those named, or all. A file that is not there yet is begun.
# For all, the lists of findtexts.py are made anew first.
#   sh translations/update.sh [translations/mdash_fr.ts …]
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
if [ $# -eq 0 ]; then
    python3 -B "$root/translations/findtexts.py"
    set -- "$root"/translations/mdash_*.ts
fi
for file; do
    language=${file##*mdash_}
    "$(qmake6 -query QT_HOST_BINS)/lupdate" -silent -locations none -no-obsolete -disable-heuristic similartext -disable-heuristic number \
        -source-language en -target-language "${language%.ts}" -extensions cpp,h -I "$root/app" -I "$root/shared" -I "$root/server" \
        "$root/app" "$root/shared" "$root/server/features/invitations" "$root/server/features/passwordresets" \
        "$root/server/features/sessions" "$root/server/renderer" "$root/translations" -ts "$file"
done
