#!/bin/sh
# Updates the named translation files, or all of them, from the texts in the sources. Creates a file that does not exist yet.
# Without arguments, first regenerates the lists of findtexts.py.
# Usage: sh translations/update.sh [translations/mdash_fr.ts …]
set -eu
root=$(cd "$(dirname "$0")/.." && pwd)
if [ $# -eq 0 ]; then
    python3 -B "$root/translations/findtexts.py"
    set -- "$root"/translations/mdash_*.ts
fi
for file; do
    language=${file##*mdash_}
    "$(qmake6 -query QT_HOST_BINS)/lupdate" -silent -locations none -no-obsolete -disable-heuristic similartext \
        -source-language en -target-language "${language%.ts}" -extensions cpp,h -I "$root/app" -I "$root/shared" -I "$root/server" \
        "$root/app" "$root/shared" "$root/server/features/identity/invitations" "$root/server/features/identity/passwordresets" \
        "$root/server/features/identity/sessions" "$root/server/platform/http" "$root/server/renderer" "$root/translations" -ts "$file"
done
