/** Reads the scenes of a checkout from the file system. */
import { globSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { type Files, type Sources, sourcesFrom } from './sources.ts'

const PATTERNS = [
  '{exercises,lessons}/[0-9]*/*/*.{yaml,mdx,sh}',
  '{exercises,lessons}/[0-9]*/*/scene/**',
  'lessons/shop/*',
]

/** By path from `root`. An editor may have saved a file with CRLF, which must not change its scene. */
export const readCourseFiles = (root: string): Files =>
  Object.fromEntries(
    globSync(PATTERNS, { cwd: root })
      .filter((path) => statSync(join(root, path)).isFile())
      .map((path) => [path.replaceAll('\\', '/'), readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')]),
  )

export const readSources = (root: string): Sources => sourcesFrom(readCourseFiles(root))
