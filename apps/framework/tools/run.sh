#!/bin/sh
# Usage, in an npm script: exec apps/framework/tools/run.sh PROGRAM [ARGUMENT…]
#
# Builds what a program needs, then runs it in place of this shell, so that signals reach it. npm's `pre` scripts would
# double the list of scripts, and `ignore-scripts` would skip them.
set -eu

# Standard output belongs to the program.
build() { apps/framework/tools/build.sh "$@" >&2; }

case $1 in
  vitest)
    build projects .
    exec "$@"
    ;;
  apps/cli/*) build cli ;;
  apps/framework/host/* | apps/framework/tools/*) build projects "${1%/dist/*}" ;;
  */testing/*) build testing ;;
  loadtest/*) build loadtest ;;
  *) build application "${1%/dist/*}" ;;
esac
exec node --enable-source-maps "$@"
