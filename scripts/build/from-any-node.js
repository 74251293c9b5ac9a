// Runs the build, which needs the clone's own Node, from a program on any supported Node. Plain JavaScript for that reason.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter } from 'node:path'
import { fromRoot } from './targets.js'

/**
 * Exits if the command fails. Output goes to stderr, because programs parse the stdout of `npm pack` and of `kubefold`.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
export function runOrExit(command, args, options) {
  const { status, error } = spawnSync(command, args, { cwd: fromRoot(), stdio: ['ignore', 2, 2], ...options })
  if (error) console.error(`cannot run ${command}: ${error.message}`)
  if (status !== 0) process.exit(status ?? 1)
}

/** These override the settings that a surrounding npm command passes down in the environment. */
const LOCAL_INSTALL = [
  '--global=false',
  '--location=project',
  '--install-links=false',
  '--dry-run=false',
  '--include=dev',
  '--include=optional',
  '--prefix=.',
]

/** Installs the packages of the working directory's lock file. It is a line for a shell, because only that can start npm on Windows. */
export const INSTALL_COMMAND = ['npm ci --ignore-scripts --no-audit --no-fund', ...LOCAL_INSTALL].join(' ')

/**
 * The packages of Node for all platforms have a command named `node`. npm 10 deletes the link to it when it discards those of the other
 * platforms, and `npm rebuild` restores the link.
 */
function linkOwnNode() {
  if (existsSync(fromRoot('node_modules/.bin/node')) || existsSync(fromRoot('node_modules/.bin/node.cmd'))) return
  runOrExit(['npm rebuild --ignore-scripts', ...LOCAL_INSTALL].join(' '), [], { shell: true })
}

/**
 * @param {readonly string[]} args Those of `npm run build`.
 */
export function buildOrExit(args) {
  linkOwnNode()
  // The shell finds the clone's own Node first, also on Windows, where npm links it as node.cmd.
  process.env.PATH = `${fromRoot('node_modules/.bin')}${delimiter}${process.env.PATH}`
  runOrExit(['node scripts/build/main.ts', ...args].join(' '), [], { shell: true })
}
