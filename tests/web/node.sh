# Sourced with the repository as the working folder: puts a Node that is new enough first in PATH. Debian 12 has 18.
node_is_new_enough() {
    command -v node >/dev/null 2>&1 && node -e 'const [a, b] = process.versions.node.split(".").map(Number); process.exit(a > 20 || (a === 20 && b >= 19) ? 0 : 1)'
}

if ! node_is_new_enough; then
    for folder in "$PWD"/build/*/server/web/node/bin; do PATH=$folder:$PATH; done
    export PATH
    node_is_new_enough || { echo "Node 20.19 or later is needed. Build the server first, which fetches one."; exit 1; }
fi
