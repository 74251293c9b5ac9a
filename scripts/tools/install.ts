/**
 * Installs large packages that only one generator or benchmark needs, when it runs. Each folder beside this file locks one set of them.
 * To change a set, edit its package.json, and run `npm install --package-lock-only --omit-lockfile-registry-resolved` in its folder.
 */
import { cpSync } from 'node:fs'
import { installOrExit } from '../build/from-any-node.js'
import { fromRoot, update } from '../build/targets.js'

/** Returns the path of their `node_modules`. */
export async function installTools(name: 'peer' | 'previews'): Promise<string> {
  const source = `scripts/tools/${name}`
  const folder = `dist/tools/${name}`
  await update({
    name: `${name}-tools`,
    sources: [source],
    output: `${folder}/node_modules`,
    build() {
      console.error(`Installing the packages of ${source}...`)
      cpSync(fromRoot(source), fromRoot(folder), { recursive: true })
      installOrExit(fromRoot(folder))
    },
  })
  return fromRoot(folder, 'node_modules')
}
