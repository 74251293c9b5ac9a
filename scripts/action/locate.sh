#!/usr/bin/env bash
# A step of action.yml: chooses the folder of the package, and the key under which it is cached.
set -euo pipefail
source "$GITHUB_ACTION_PATH/scripts/action/node.sh"

fail() {
  echo "::error title=kubefold::$1"
  exit 1
}

[[ $INPUT_CACHE =~ ^(true|false)?$ ]] || fail 'The input "cache" must be true or false.'

digest() { node "$GITHUB_ACTION_PATH/scripts/action/digest.js" "$@"; }

if [[ -n $INPUT_TARBALL ]]; then
  [[ -f $INPUT_TARBALL ]] || fail 'The input "tarball" names no file. Download the tarball in an earlier step, and give its path.'
  name=kubefold-tarball-$(digest "$INPUT_TARBALL")
else
  # The sources identify the commit. A ref would not: tags and branches move, and `uses: ./` has none.
  sources=(package.json package-lock.json tsconfig.json cli engine exercises lessons scripts)
  name=kubefold-build-$(cd "$GITHUB_ACTION_PATH" && digest "${sources[@]}")
fi

# Outside the workspace, where a pull request cannot put files.
folder=$RUNNER_TEMP/$name
echo "folder=$folder" >>"$GITHUB_OUTPUT"

if [[ $INPUT_CACHE == true && -z $INPUT_TARBALL && ! -f $folder.installed ]]; then
  echo "cache-key=$name" >>"$GITHUB_OUTPUT"
fi
