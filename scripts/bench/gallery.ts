/** The benchmark goal of the gallery: the CPU time of finding and shrinking each of Kivi's cases, start-up included. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Command, compare } from './check.ts'
import type { Goal } from './goal.ts'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const GALLERY = join(ROOT, 'lessons/gallery')

interface Case {
  /** `c1` to `c8`. */
  readonly id: string
  readonly file: string
}

function kiviCases(): readonly Case[] {
  const folders = readdirSync(GALLERY, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  const cases = folders.flatMap(({ name }) => {
    const file = join(GALLERY, name, 'check.yaml')
    const id = /^# Kivi (c\d)/.exec(readFileSync(file, 'utf8'))?.[1]
    return id ? [{ id, file }] : []
  })
  return cases.sort((one, other) => one.id.localeCompare(other.id))
}

/** The file without its first document, which is the Check. */
function manifestsOf({ id, file }: Case): string {
  const folder = join(ROOT, 'dist/bench')
  const plain = join(folder, `kivi-${id}.yaml`)
  mkdirSync(folder, { recursive: true })
  writeFileSync(plain, readFileSync(file, 'utf8').split('\n---\n').slice(1).join('\n---\n'))
  return plain
}

const check = (name: string, file: string): Command => ({
  name,
  argv: [process.execPath, join(ROOT, 'cli/bin/kubefold.js'), 'check', file],
})

export const GALLERY_GOAL: Goal = {
  name: 'kivi',
  title: 'the worst Kivi case against a plain check',
  unit: 'x',
  better: 'lower',
  must: 4,
  stretch: 2,
  async measure({ rounds }, onProgress) {
    const ratios = kiviCases().map((one) => {
      const { value } = compare(check(one.id, one.file), check('plain', manifestsOf(one)), rounds, onProgress)
      return { id: one.id, value: value! }
    })
    return {
      value: Math.max(...ratios.map(({ value }) => value)),
      details: ratios.map(({ id, value }) => `${id} ${value.toFixed(1)}x`).join(', '),
    }
  },
}
