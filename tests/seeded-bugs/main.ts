/**
 * `node tests/seeded-bugs/main.ts [--update] [--runs N] [TEXT...]` looks for the seeded bugs whose names contain TEXT, and
 * prints one line of JSON for each.
 *
 * A run depends only on its number, so found-at.json remembers which run found each bug, and that run is tried first.
 * If the generators have changed, the search starts again from run 0. `--update` always does, and rewrites the file.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { SEEDED_BUGS } from './bugs.ts'
import { seedBugs } from './seed.ts'

const FOUND_AT = new URL('found-at.json', import.meta.url)

const { values, positionals } = parseArgs({
  options: { update: { type: 'boolean' }, runs: { type: 'string', default: '2000' } },
  allowPositionals: true,
})

const readFoundAt = (): Record<string, number> => JSON.parse(readFileSync(FOUND_AT, 'utf8'))

function remember(name: string, run: number): void {
  const all = { ...readFoundAt(), [name]: run }
  const current = SEEDED_BUGS.filter((bug) => bug.name in all).map((bug) => [bug.name, all[bug.name]])
  writeFileSync(FOUND_AT, `${JSON.stringify(Object.fromEntries(current), null, 2)}\n`)
}

seedBugs(SEEDED_BUGS)
const { hunt } = await import('./hunt.ts')

for (const bug of SEEDED_BUGS) {
  if (positionals.length > 0 && !positionals.some((text) => bug.name.includes(text))) continue
  const remembered = values.update ? undefined : readFoundAt()[bug.name]
  const runs = [...(remembered === undefined ? [] : [remembered]), ...Array(Number(values.runs)).keys()]
  const found = hunt(bug, runs, (run, violated) => console.error(`${bug.name}: run ${run} violates "${violated}"`))
  if (found && values.update) remember(bug.name, found.run)
  console.log(JSON.stringify({ name: bug.name, found }))
}
