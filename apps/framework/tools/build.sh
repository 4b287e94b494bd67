#!/bin/sh
# Usage, in an npm script: apps/framework/tools/build.sh TARGET
#
# Installs missing packages, then brings one of the targets below up to date.
set -eu

# `config.application` of the root package.json. A workspace's script has none.
default=${npm_package_config_application-}
test_tools="apps/*/testing apps/*/*/testing apps/trading/adapters/*/testing"

# Skips the projects that a fork has deleted.
compile() {
  for project; do
    shift
    if [ -f "$project/tsconfig.json" ]; then set -- "$@" "$project"; fi
  done
  tsc -b "$@"
}

compile_test_tools() {
  # With the applications that they start.
  compile $(for tools in $test_tools; do echo "$tools" "${tools%/testing}"; done) "$@"
}

build_web_ui() { node apps/framework/web/dist/build-page.js; }
bundle() {
  compile apps/framework/tools
  node apps/framework/tools/dist/bundle/main.js
}

# npm runs `prepare` after an installation in a clone, and instead of `prepack` when a project installs from a git URL.
if [ "$1" = prepare ] && { [ "${INIT_CWD-}" = "$PWD" ] || [ ! -d apps/framework/tools/packaging ]; }; then
  exec node apps/framework/tools/link-package.mjs
fi

node apps/framework/tools/install.mjs
case $1 in
  all)
    compile .
    build_web_ui
    bundle
    ;;
  projects)
    shift
    compile "$@"
    ;;
  application)
    [ -f "$2/dist/main.js" ] || echo "Compiling first: this takes a while, once."
    # The demo application loads its partitions without importing them.
    if [ "$2" = apps/exchange ]; then compile "$2" apps/exchange/partitions; else compile "$2"; fi
    build_web_ui & # Nodes start without waiting for it.
    if [ "${2##*/}" = "$default" ]; then bundle; fi
    ;;
  cli) compile apps/cli "apps/$default" "apps/examples/$default" ;;
  testing) compile_test_tools ;;
  loadtest)
    compile loadtest
    bundle
    ;;
  package | prepare)
    compile_test_tools apps/* apps/*/extensions apps/framework/* apps/framework/web/ui
    build_web_ui
    node apps/framework/tools/dist/packaging/main.js
    ;;
  *)
    echo "$0 has no target $1" >&2
    exit 2
    ;;
esac
