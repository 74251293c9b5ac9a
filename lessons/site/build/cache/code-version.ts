/** Identifies the code that builds the site, by a hash of its content. */
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'

const CODE_FOLDERS = ['engine', 'lessons/shared', 'lessons/site', 'scripts/build', 'scripts/site-simulations']

const CODE_FILES = [
  'astro.config.mjs',
  'ec.config.mjs',
  'tsconfig.json',
  'lessons/glossary.yaml',
  'package-lock.json',
  'scripts/tools/previews/package-lock.json',
  // npm's record of the installed packages. Other package managers do not write it.
  'node_modules/.package-lock.json',
]

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.name.endsWith('.test.ts'))
    .map((entry) => join(entry.parentPath, entry.name))

/** The texts, figures and scenes of lessons and exercises do not count. They are the inputs of cached results. */
const codeFiles = (root: string): readonly string[] => [
  ...CODE_FILES.map((file) => join(root, file)).filter(existsSync),
  ...CODE_FOLDERS.flatMap((folder) => filesIn(join(root, folder))),
  ...filesIn(join(root, 'exercises')).filter((file) => /\.(ts|json)$/.test(file)),
]

export function codeVersion(root: string): string {
  const hash = createHash('sha256').update(process.version)
  for (const file of codeFiles(root).toSorted()) hash.update(`\0${file}\0`).update(readFileSync(file))
  return hash.digest('hex').slice(0, 32)
}

/** Throws if a bundle has a module whose edit would not change the version, because its cached result could become stale. */
export function assertVersioned(root: string, modules: readonly string[]): void {
  const versioned = new Set(codeFiles(root))
  const isOwnFile = (id: string): boolean => !id.startsWith('\0') && !id.includes('node_modules/')
  const files = modules.filter(isOwnFile).map((id) => resolve(root, id.replace(/\?.*/, '')))
  const missing = files.find((file) => !versioned.has(file))
  if (missing !== undefined)
    throw new Error(
      `The site's cache does not track ${relative(root, missing)}. Add it to lessons/site/build/cache/code-version.ts.`,
    )
}
