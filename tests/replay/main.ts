/**
 * `npm run replay -- DIR… [--json] [--only PART] [--failures N]`: replays recordings of a real cluster and reports how
 * many match. DIR is a recordings directory, or the subdirectory of one part.
 */
import { existsSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import '../../engine/parts/index.ts'
import type { Replay, ReplayedItem } from './replay.ts'

/** Imported on demand, because each replayer is large and most runs need only one. */
const PARTS: Readonly<Record<string, () => Promise<Replay>>> = {
  api: async () => (await import('./api.ts')).replayApi,
  objects: async () => (await import('./objects.ts')).replayObjects,
  scheduler: async () => (await import('./scheduler.ts')).replayScheduler,
  controllers: async () => (await import('./controllers.ts')).replayControllers,
  kubectl: async () => (await import('./kubectl.ts')).replayKubectl,
  node: async () => (await import('./node.ts')).replayNode,
  network: async () => (await import('./network.ts')).replayNetwork,
}

const USAGE = `Usage: npm run replay -- DIR… [options]

Replays recordings of a real cluster and prints how many items agree, by part and area.
DIR is a folder that holds ${Object.keys(PARTS).join(', ')} or some of them, or is one of them.

  --only PART[/AREA]  replay only this part, or this area of it (repeatable)
  --failures N        print the first N differences of each area
  --json              print one JSON object {"part area": {"agree": n, "total": n}, …}
  --help              this text`

interface AreaResult {
  agree: number
  total: number
  readonly differences: string[]
}

/** The parts found in a directory, each with its path. */
function partsIn(directory: string): [string, string][] {
  const path = resolve(directory)
  if (basename(path) in PARTS) return [[basename(path), path]]
  return Object.keys(PARTS)
    .map((part): [string, string] => [part, join(path, part)])
    .filter(([, folder]) => existsSync(folder))
}

function recordItem(results: Map<string, AreaResult>, part: string, item: ReplayedItem): void {
  const name = `${part} ${item.area}`
  const result = results.get(name) ?? { agree: 0, total: 0, differences: [] }
  results.set(name, result)
  result.total++
  if (item.agrees) result.agree++
  else result.differences.push(`${item.id}: ${item.difference ?? 'differs'}`)
}

const isSelected = (only: readonly string[], part: string, area?: string): boolean =>
  only.length === 0 ||
  only.some((name) => name === part || (area ? name === `${part}/${area}` : name.startsWith(`${part}/`)))

async function replayAll(directories: readonly string[], only: readonly string[]): Promise<Map<string, AreaResult>> {
  const results = new Map<string, AreaResult>()
  for (const [part, folder] of directories.flatMap(partsIn)) {
    if (!isSelected(only, part)) continue
    process.stderr.write(`replaying ${part}…\n`)
    const replay = await PARTS[part]!()
    const isAreaSelected = (area: string) => isSelected(only, part, area)
    for (const item of replay(folder, isAreaSelected)) if (isAreaSelected(item.area)) recordItem(results, part, item)
  }
  return results
}

function report(results: Map<string, AreaResult>, failures: number): void {
  for (const [name, { agree, total, differences }] of results) {
    console.log(`${name} ${agree}/${total}`)
    for (const difference of differences.slice(0, failures)) console.log(`    ${difference}`)
  }
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string', multiple: true, default: [] },
    failures: { type: 'string', default: '0' },
    json: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
})

if (values.help || positionals.length === 0) {
  console.log(USAGE)
  process.exit(values.help ? 0 : 2)
}
const results = await replayAll(positionals, values.only)
const agree = [...results.values()].reduce((sum, result) => sum + result.agree, 0)
const total = [...results.values()].reduce((sum, result) => sum + result.total, 0)
if (values.json)
  console.log(
    JSON.stringify(
      Object.fromEntries([...results].map(([name, result]) => [name, { agree: result.agree, total: result.total }])),
    ),
  )
else {
  report(results, Number(values.failures))
  if (total === 0) console.error('Nothing was replayed: no recognized recordings were found in these folders.')
  console.log(`${agree} passed, ${total - agree} failed`)
}
process.exit(total === 0 ? 2 : 0)
