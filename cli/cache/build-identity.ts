/** Identifies the code that is running. Two builds with the same version number must not share results. */
import { readdirSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { lazy } from '../../engine/std/cache.ts'
import { sha256 } from '../fetch/cache.ts'

function sourcesIdentity(root: string): string {
  const sources = ['cli', 'engine'].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  const states = [...sources, 'package.json', 'package-lock.json'].map((path) => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false })
    return `${path} ${stats?.size} ${stats?.ctimeMs}`
  })
  return sha256(states.join('\n'))
}

/** The name of each file of the bundle contains a hash of all code. */
export const buildIdentity = lazy((): readonly string[] => {
  const script = fileURLToPath(import.meta.url)
  const code = script.endsWith('.ts') ? sourcesIdentity(join(script, '../../..')) : basename(script)
  return [code, process.version, process.platform]
})
