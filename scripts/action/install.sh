#!/usr/bin/env bash
# The first step of action.yml: builds the command in the action's own checkout, with the Node on the runner's PATH.
set -euo pipefail

if ! node -e 'process.exit(Number.parseInt(process.versions.node) >= 20 ? 0 : 1)'; then
  echo '::error title=kubefold::kubefold needs Node 20 or later on the PATH. Add actions/setup-node before this step.'
  exit 1
fi

cd "$GITHUB_ACTION_PATH"
# A job that uses the action twice installs once. --ignore-scripts skips building the course, which a check does not need.
if [[ ! -d node_modules/esbuild ]]; then
  npm ci --include=dev --include=optional --ignore-scripts --loglevel=error
fi
# The first start bundles the command.
node cli/bin/kubefold.js --version
