/**
 * npm's `prepare` and `prepack` scripts: run the build, after installing the build tools if npm has not. It does not install them for
 * `npm install --global git+URL`, which pre-commit uses, or for `npm pack` in a fresh clone.
 */
import { existsSync } from 'node:fs'
import { installCommandPackages } from './build/command-packages.ts'
import { whatToPrepare } from './build/prepared-targets.ts'
import { buildOrExit, INSTALL_COMMAND, runOrExit } from './build/run-or-exit.ts'
import { fromRoot } from './build/targets.js'

const needed = whatToPrepare(process.env)

if (needed === 'command') {
  if (!existsSync(fromRoot('node_modules/esbuild'))) installCommandPackages()
  buildOrExit(['command'])
} else if (needed === 'everything') {
  if (!existsSync(fromRoot('node_modules/astro'))) runOrExit(INSTALL_COMMAND, [], { shell: true })
  buildOrExit([])
}
