// npm's `prepare` script: runs the build, after installing the build tools if npm has not. It does not install them for
// `npm install --global git+URL`, which pre-commit uses, or for `npm pack` in a fresh clone. Plain JavaScript, for any supported Node.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter } from 'node:path'
import { fromRoot } from './build/targets.js'

/** These override the settings that the surrounding npm command passes down in the environment. */
const LOCAL_INSTALL = [
  '--global=false',
  '--location=project',
  '--install-links=false',
  '--dry-run=false',
  '--include=dev',
  '--include=optional',
  `--prefix=${fromRoot()}`,
]

/**
 * Output goes to stderr, because programs parse the stdout of `npm pack`.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
function run(command, args, options) {
  const { status, error } = spawnSync(command, args, { cwd: fromRoot(), stdio: ['ignore', 2, 2], ...options })
  if (error) console.error(`cannot run ${command}: ${error.message}`)
  if (status !== 0) process.exit(status ?? 1)
}

if (!existsSync(fromRoot('node_modules/astro'))) {
  const npm = process.env.npm_execpath ?? ''
  run(process.execPath, [npm, 'ci', '--ignore-scripts', ...LOCAL_INSTALL])
}

// The shell finds the clone's own Node first, also on Windows, where npm links it as node.cmd.
process.env.PATH = `${fromRoot('node_modules/.bin')}${delimiter}${process.env.PATH}`
run('node scripts/build/main.ts', [], { shell: true })
