/**
 * `node tests/replay/main.ts`: replays recordings of a real cluster and reports how many items agree.
 *
 * tests/README.md has the tolerances. In addition, redacted certificates get stand-ins, and the cluster has the
 * recorded Service CIDR, and the recorded date where it shows. A container's output is compared without dates, Unix
 * times, generated names, ephemeral ports, directory sizes, file system types, the newline after a lone number, and the
 * order of `env` and `ctr`. The prose of `kubectl --help` is not compared. Recordings that were added as regression
 * tests must all agree, and are not counted.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { ACCURACY_PAGE, shareOf, withCounts } from './accuracy-table.ts'
import { extractArchives } from './archive.ts'
import { departuresFrom, readKnownDifferences, updatedList, writeKnownDifferences } from './known-differences.ts'
import { isSelected, jobsIn, PARTS, type Result } from './parts.ts'
import { runJobs } from './pool.ts'

const USAGE = `Usage: node tests/replay/main.ts [DIR…] [options]

Replays recordings of a real cluster and prints how many items agree, by part and area.

Without DIR, it replays the recordings of the repository. It exits with 1 unless the differences are exactly those in
tests/replay/known-differences.yaml and the counts are those in docs/accuracy.md.
DIR is a folder that holds ${Object.keys(PARTS).join(', ')} or some of them, or is one of them.

  --only PART[/AREA]  replay only this part, or this area of it (repeatable)
  --failures N        print the first N differences of each area
  --json              print one JSON object {"part area": {"agree": n, "total": n}, …}
  --update            rewrite the known differences and the counts; a new entry then needs a reason
  --help              this text`

const { values, positionals: directories } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string', multiple: true, default: [] },
    failures: { type: 'string', default: '0' },
    json: { type: 'boolean', default: false },
    update: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
})
const { only } = values

async function replayPacked(): Promise<readonly Result[]> {
  const directory = mkdtempSync(join(tmpdir(), 'kubefold-recordings-'))
  try {
    const parts = Object.keys(PARTS).filter((part) => isSelected(only, part))
    extractArchives(parts, directory)
    return await runJobs(jobsIn(directory, only))
  } finally {
    rmSync(directory, { recursive: true })
  }
}

const agreeing = (results: readonly Result[]): number => results.filter(({ agrees }) => agrees).length

function report(results: readonly Result[]): void {
  const areas = [...Map.groupBy(results, ({ part, area }) => `${part} ${area}`)]
  if (values.json) {
    const counts = areas.map(([name, items]) => [name, { agree: agreeing(items), total: items.length }])
    return console.log(JSON.stringify(Object.fromEntries(counts)))
  }
  for (const [name, items] of areas) {
    console.log(`${name} ${agreeing(items)}/${items.length}`)
    for (const { id, difference } of items.filter(({ agrees }) => !agrees).slice(0, Number(values.failures)))
      console.log(`    ${id}: ${difference ?? 'differs'}`)
  }
  if (directories.length > 0)
    return console.log(`${agreeing(results)} passed, ${results.length - agreeing(results)} failed`)
  console.log()
  for (const [part, items] of Map.groupBy(results, ({ part }) => part))
    console.log(`${PARTS[part]!.title}: ${shareOf(items)} agree`)
}

/** Compares the results with the list and the table, after rewriting both for `--update`. Returns the exit code. */
function verify(results: readonly Result[]): number {
  const wholeParts = Object.keys(PARTS).filter((part) => only.length === 0 || only.includes(part))
  const page = readFileSync(ACCURACY_PAGE, 'utf8')
  const counted = withCounts(page, wholeParts, results)
  const departures = () => departuresFrom(readKnownDifferences(), results, only)
  if (values.update) {
    for (const change of departures()) console.error(change)
    writeKnownDifferences(updatedList(readKnownDifferences(), results, only))
    writeFileSync(ACCURACY_PAGE, counted)
    const unexplained = departures().length
    if (unexplained > 0) console.error(`\nAdd ${unexplained} missing reason(s) to tests/replay/known-differences.yaml.`)
    return unexplained > 0 ? 1 : 0
  }
  const problems = [...departures(), ...(counted === page ? [] : ['The counts in docs/accuracy.md are out of date.'])]
  if (problems.length === 0) return 0
  console.error(
    `\n${problems.join('\n')}\n\nFix each regression. To accept the rest, run: node tests/replay/main.ts --update`,
  )
  return 1
}

async function main(): Promise<number> {
  if (values.help) {
    console.log(USAGE)
    return 0
  }
  const isPacked = directories.length === 0
  if (values.update && !isPacked) {
    console.error('--update applies to the recordings of the repository. Leave out DIR.')
    return 2
  }
  const results = await (isPacked ? replayPacked() : runJobs(directories.flatMap((path) => jobsIn(path, only))))
  report(results)
  if (results.length > 0) return isPacked ? verify(results) : 0
  console.error('Nothing was replayed: no recordings were found. Check DIR and --only.')
  return 2
}

process.exitCode = await main()
