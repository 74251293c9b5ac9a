/** The build target of the package that the site offers for download: everything that `npm pack` ships, except the site itself. */

import { cpSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PACKAGE_FILE } from '../../lessons/site/platform/package-file.ts'
import { filesIn } from './files-in.ts'
import { fromRoot, type Target } from './targets.js'

const SITE = 'dist/site'

/** npm packs these although `files` does not name them. */
const ALWAYS_PACKED = ['README.md', 'LICENSE']

/** Every entry has this time, so that the same files give the same archive. */
const ENTRY_TIME = new Date('2000-01-01T00:00:00Z')

interface Manifest {
  readonly files: readonly string[]
  readonly [field: string]: unknown
}

/** Without the fields that only a clone needs. npm would warn about the script `prepare` at every installation. */
function manifestWithoutCourse(): Manifest {
  const manifest: Manifest = JSON.parse(readFileSync(fromRoot('package.json'), 'utf8'))
  const { scripts: _scripts, devDependencies: _devDependencies, allowScripts: _allowScripts, ...published } = manifest
  return { ...published, files: manifest.files.filter((path) => path !== SITE) }
}

/** It does not call `npm pack`, which would run `prepare`, and so this build, again. */
async function pack(manifest: Manifest, output: string): Promise<void> {
  const { create } = await import('tar')
  const temporary = mkdtempSync(fromRoot('dist/package-'))
  try {
    const cwd = join(temporary, 'package')
    for (const path of [...manifest.files, ...ALWAYS_PACKED])
      cpSync(fromRoot(path), join(cwd, path), { recursive: true })
    writeFileSync(join(cwd, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
    const file = join(temporary, PACKAGE_FILE)
    await create({ file, cwd, prefix: 'package', gzip: { level: 9 }, portable: true, mtime: ENTRY_TIME }, filesIn(cwd))
    mkdirSync(fromRoot(SITE), { recursive: true })
    renameSync(file, output)
  } finally {
    rmSync(temporary, { recursive: true, force: true })
  }
}

/** It must be built after all other targets: it contains their output, and the build of the course empties the site's folder. */
export function packageWithoutCourse(): Target {
  const manifest = manifestWithoutCourse()
  const output = `${SITE}/${PACKAGE_FILE}`
  return {
    name: 'package-without-course',
    sources: [...manifest.files, ...ALWAYS_PACKED, 'package.json', 'scripts/build'],
    output,
    build: () => pack(manifest, fromRoot(output)),
  }
}
