/** A small project for the tests of the site's cache. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'

export const CODE = [
  'engine/cluster/reduce.ts',
  'engine/api/schema.json',
  'exercises/scene-names.ts',
  'lessons/shared/palette.css',
  'lessons/site/features/figures/view/FigureView.tsx',
  'lessons/site/build/previews/image.ts',
  'lessons/glossary.yaml',
  'scripts/build/cached-mdx.ts',
  'scripts/site-simulations/main.ts',
  'astro.config.mjs',
  'ec.config.mjs',
  'tsconfig.json',
  'package-lock.json',
  // It changes with the version of a package, such as that of the font.
  'node_modules/.package-lock.json',
]

export interface Project {
  readonly root: string
  readonly write: (file: string, text: string) => void
}

/** Each file of `CODE` has the text `{}`. The project is removed after the test. */
export function temporaryProject(): Project {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'kubefold-site-cache-')))
  onTestFinished(() => rmSync(root, { recursive: true }))
  function write(file: string, text: string): void {
    mkdirSync(dirname(join(root, file)), { recursive: true })
    writeFileSync(join(root, file), text)
  }
  for (const file of CODE) write(file, '{}')
  return { root, write }
}
