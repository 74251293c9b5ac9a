/**
 * The folder that KUBEBUILDER_ASSETS names. Its `etcd` and `kube-apiserver` are shell scripts that run this installation
 * of kubefold, and its `kubectl` runs the one on the PATH.
 *
 * The scripts contain the paths of Node and of kubefold, so `kubefold envtest` must be run again after either has
 * moved.
 *
 * Upstream: sigs.k8s.io/controller-runtime/tools/setup-envtest
 */
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join } from 'node:path'
import { shellWord } from '../../engine/std/shell-word.ts'
import { UsageError } from '../arguments/command.ts'
import type { FileToWrite } from '../disk/staged-write.ts'
import { writeFiles } from '../disk/write-files.ts'
import { API_SERVER_HELP, ETCD_HELP } from './help.ts'

/** The words that start kubefold: the path of Node, then that of the entry point. */
export type Launcher = readonly string[]

function userCacheFolder(): string {
  const { XDG_CACHE_HOME: configured = '' } = process.env
  if (isAbsolute(configured)) return configured
  return join(homedir(), process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

/** Each installation has its own folder, so that projects with different versions do not overwrite each other's. */
export function defaultAssetsFolder(launcher: Launcher): string {
  const installation = createHash('sha256').update(launcher.join('\n')).digest('hex').slice(0, 12)
  return join(userCacheFolder(), 'kubefold', 'envtest', installation)
}

/** envtest runs `--help` before each start, so the script answers that without starting Node. */
const serverScript = (launcher: Launcher, program: string, help: string): string => `#!/bin/sh
# Written by \`kubefold envtest\`.
case "$1" in -h | --help) printf '%s\\n' ${shellWord(help)}; exit ;; esac
exec ${launcher.map(shellWord).join(' ')} envtest ${program} -- "$@"
`

/** Marks a folder of ours. It may be on the PATH, where its kubectl must not find itself. */
const MARKER = '.kubefold-envtest'

const KUBECTL_SCRIPT = `#!/bin/sh
# Written by \`kubefold envtest\`.
set -f
IFS=:
for folder in $PATH; do
  if [ -f "$folder/kubectl" ] && [ -x "$folder/kubectl" ] && [ ! -e "$folder/${MARKER}" ]; then
    exec "$folder/kubectl" "$@"
  fi
done
echo 'kubefold envtest: kubectl is not on the PATH. Install it, or set TEST_ASSET_KUBECTL to its path.' >&2
exit 127
`

function checkOwnership(folder: string): void {
  const foreign = ['etcd', 'kube-apiserver', 'kubectl'].find((name) => existsSync(join(folder, name)))
  if (foreign && !existsSync(join(folder, MARKER)))
    throw new Error(`it already contains ${foreign}, which kubefold did not write`)
}

export function writeAssets(folder: string, launcher: Launcher): void {
  const executable = (name: string, contents: string): FileToWrite => ({
    path: join(folder, name),
    contents,
    mode: 0o755,
    breaksLinks: true,
    // The tests of another package may be running the script.
    mustBeAtomic: true,
  })
  try {
    checkOwnership(folder)
    writeFiles([
      { path: join(folder, MARKER), contents: '', folderMode: 0o777, breaksLinks: true },
      executable('etcd', serverScript(launcher, 'etcd', ETCD_HELP)),
      executable('kube-apiserver', serverScript(launcher, 'kube-apiserver', API_SERVER_HELP)),
      executable('kubectl', KUBECTL_SCRIPT),
    ])
  } catch (error) {
    throw new UsageError(`cannot write to "${folder}": ${(error as Error).message}. Choose another with --bin-dir`)
  }
}
