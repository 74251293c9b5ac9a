#!/usr/bin/env bash
# A step of action.yml: puts the command into $KUBEFOLD_PACKAGE, unless the cache or an earlier use of the action in this job has.
set -euo pipefail

unpack_tarball() {
  # The redirection and `cd` keep a Windows path from tar, which reads C: as a host.
  (cd "$KUBEFOLD_PACKAGE" && tar -xzf - --strip-components=1) <"$INPUT_TARBALL" &&
    [[ -f $KUBEFOLD_PACKAGE/cli/bin/kubefold.js ]] && return
  echo '::error title=kubefold::The input "tarball" is not a package of kubefold. Use the file of a release, or of "npm pack".'
  exit 1
}

build_command() {
  cd "$GITHUB_ACTION_PATH"
  # --ignore-scripts skips building the course, which a check does not need.
  if [[ ! -d node_modules/esbuild ]]; then
    npm ci --include=dev --include=optional --ignore-scripts --loglevel=error
  fi
  # The build uses Vite's minifier, which an early Node 20 cannot load. The clone's own Node is only the fallback, because it needs glibc.
  local build_path=$PATH
  node -e 'import("vite")' 2>/dev/null || build_path=$PWD/node_modules/.bin:$PATH
  # The first start bundles the command.
  PATH=$build_path node cli/bin/kubefold.js --version >/dev/null
  mkdir "$KUBEFOLD_PACKAGE/cli" "$KUBEFOLD_PACKAGE/dist"
  cp package.json "$KUBEFOLD_PACKAGE"
  cp -R cli/bin "$KUBEFOLD_PACKAGE/cli"
  # The command finds its compiled code by the modification times of the bundle.
  cp -Rp dist/cli "$KUBEFOLD_PACKAGE/dist"
}

if [[ $CACHE_HIT != true && ! -f $KUBEFOLD_PACKAGE.installed ]]; then
  # A download from the cache may have failed halfway.
  rm -rf -- "$KUBEFOLD_PACKAGE"
  mkdir -p -- "$KUBEFOLD_PACKAGE"
  if [[ -n $INPUT_TARBALL ]]; then unpack_tarball; else build_command; fi
fi

node "$KUBEFOLD_PACKAGE/cli/bin/kubefold.js" --version
touch -- "$KUBEFOLD_PACKAGE.installed"
