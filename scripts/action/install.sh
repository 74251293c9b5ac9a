#!/usr/bin/env bash
# A step of action.yml: puts the command into $KUBEFOLD_PACKAGE, unless the cache or an earlier use of the action in this job has.
set -euo pipefail
source "$GITHUB_ACTION_PATH/scripts/action/node.sh"

unpack_tarball() {
  # The redirection and `cd` keep a Windows path from tar, which reads C: as a host.
  (cd "$KUBEFOLD_PACKAGE" && tar -xzf - --strip-components=1) <"$INPUT_TARBALL" &&
    [[ -f $KUBEFOLD_PACKAGE/cli/bin/kubefold.js ]] && return
  echo '::error title=kubefold::The input "tarball" is not a package of kubefold. Use the file of a release, or of "npm pack".'
  exit 1
}

install_build_tools() {
  # On an older Node, npm would leave out the optional packages that need a newer one. `cd` turns a Windows path into one without a colon.
  PATH=$(cd "$(dirname -- "$KUBEFOLD_NODE")" && pwd):$PATH
  command -v npm >/dev/null || {
    echo '::error title=kubefold::Building kubefold needs npm on the PATH. Add actions/setup-node before this step, or set the input "tarball".'
    exit 1
  }
  npm ci --include=dev --include=optional --ignore-scripts --loglevel=error
}

build_command() {
  cd "$GITHUB_ACTION_PATH"
  [[ -d node_modules/esbuild ]] || install_build_tools
  # The first start bundles the command.
  node cli/bin/kubefold.js --version >/dev/null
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
