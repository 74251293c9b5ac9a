/** Keeps the versions of the course's scenes in exercises/versions. The README.md of that folder says when to run it. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readSources } from '../exercises/versions/disk.ts'
import type { Sources } from '../exercises/versions/sources.ts'
import { changedPresets, freeze, record, type Versions } from '../exercises/versions/versions.ts'

const USAGE = `Usage:
  node scripts/scenes.ts record            Records the digests of new scenes.
  node scripts/scenes.ts freeze [COMMIT]   Freezes each changed scene as it is in COMMIT (default: HEAD), and raises its version.`

const ROOT = join(import.meta.dirname, '..')

const pathOf = (name: keyof Versions): string => join(ROOT, `exercises/versions/${name}.json`)

const read = (name: keyof Versions): Record<string, string> => JSON.parse(readFileSync(pathOf(name), 'utf8'))

function write(name: keyof Versions, versions: Versions): void {
  const added = Object.keys(versions[name]).length - Object.keys(read(name)).length
  writeFileSync(pathOf(name), `${JSON.stringify(versions[name], Object.keys(versions[name]).sort(), 2)}\n`)
  console.log(`${name}.json: ${added} added`)
}

function sourcesAt(commit: string): Sources {
  const folder = mkdtempSync(join(tmpdir(), 'kubefold-scenes-'))
  try {
    const archive = join(folder, 'course.tar')
    execFileSync('git', ['archive', '--output', archive, commit, 'exercises', 'lessons'], { cwd: ROOT, stdio: 'pipe' })
    execFileSync('tar', ['-xf', archive], { cwd: folder })
    return readSources(folder)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function kubernetesVersionAt(commit: string): string {
  const path = 'engine/std/kubernetes-version.ts'
  const text = execFileSync('git', ['show', `${commit}:${path}`], { cwd: ROOT, encoding: 'utf8' })
  const [, minor, patch] = /minor: (\d+), patch: (\d+)/.exec(text) ?? []
  if (minor === undefined) throw new Error(`${path}: VERSION was not found in ${commit}.`)
  return `v1.${minor}.${patch}`
}

function main([command, commit = 'HEAD']: readonly string[]): void {
  if (command !== 'record' && command !== 'freeze') throw new Error(USAGE)
  const sources = readSources(ROOT)
  const before = { frozen: read('frozen'), digests: read('digests') }
  const changed = changedPresets(sources, before)
  if (command === 'record' && changed.length > 0)
    throw new Error(`${changed.join(', ')}: changed since it was recorded. Run "node scripts/scenes.ts freeze".`)
  const after =
    command === 'record'
      ? record(sources, before)
      : freeze(sources, sourcesAt(commit), before, kubernetesVersionAt(commit))
  write('frozen', after)
  write('digests', after)
}

try {
  main(process.argv.slice(2))
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
