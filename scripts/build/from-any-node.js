// Runs the build, which needs the clone's own Node, from a program on any supported Node. Plain JavaScript for that reason.
import { spawnSync } from 'node:child_process'
import { delimiter } from 'node:path'
import { fromRoot } from './targets.js'

/**
 * Exits if the command fails. Output goes to stderr, because programs parse the stdout of `npm pack` and of `kubefold`.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
function runOrExit(command, args, options) {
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

/**
 * Installs the packages of a folder's lock file, without their scripts.
 * @param {string} folder
 */
export function installOrExit(folder) {
  // On Windows, only a shell can start npm.
  const command = ['npm ci --ignore-scripts --no-audit --no-fund', ...LOCAL_INSTALL].join(' ')
  runOrExit(command, [], { cwd: folder, shell: true })
}

/**
 * Builds the named targets, or all of them.
 * @param {readonly string[]} targets
 */
export function buildOrExit(targets) {
  // The shell finds the clone's own Node first, also on Windows, where npm links it as node.cmd.
  process.env.PATH = `${fromRoot('node_modules/.bin')}${delimiter}${process.env.PATH}`
  runOrExit(['node scripts/build/main.ts', ...targets].join(' '), [], { shell: true })
}
