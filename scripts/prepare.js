// npm's `prepare` and `prepack` scripts: run the build, after installing the build tools if npm has not. It does not install them for
// `npm install --global git+URL`, which pre-commit uses, or for `npm pack` in a fresh clone. Plain JavaScript, for any supported Node.
import { existsSync } from 'node:fs'
import { buildOrExit, runOrExit } from './build/from-any-node.js'
import { targetsToPrepare } from './build/prepared-targets.js'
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

if (!existsSync(fromRoot('node_modules/astro'))) {
  const npm = process.env.npm_execpath ?? ''
  runOrExit(process.execPath, [npm, 'ci', '--ignore-scripts', ...LOCAL_INSTALL])
}

buildOrExit(targetsToPrepare(process.env))
