/**
 * Generates the table of controller writes at which `kubefold explore` aims faults, and that of the commands that it tries alone.
 * Run `node scripts/write-points.ts` after you change a workload or what a controller writes: a test fails if a row no longer occurs.
 * The tables come from `three-nodes`, so a fault can miss its write on another preset. No fault is aimed at a write of a kubelet.
 */
import { writeFileSync } from 'node:fs'
import '../engine/parts/index.ts'
import { WORKLOADS } from '../engine/properties/workloads/catalog.ts'
import { coveringCommands } from '../engine/properties/workloads/command-cover.ts'
import { writePointsOf } from '../engine/properties/workloads/pilot.ts'

const TABLE = new URL('../engine/properties/workloads/write-points.generated.json', import.meta.url)
const COMMANDS = new URL('../engine/properties/workloads/single-commands.generated.json', import.meta.url)

const entries = WORKLOADS.map((workload) => {
  const rows = writePointsOf(workload).map((point) => `    ${JSON.stringify(point)}`)
  return `  "${workload.name}": [\n${rows.join(',\n')}\n  ]`
})

writeFileSync(TABLE, `{\n${entries.join(',\n')}\n}\n`)

const commands = coveringCommands(WORKLOADS).map((command) => `  ${JSON.stringify(command)}`)

writeFileSync(COMMANDS, `[\n${commands.join(',\n')}\n]\n`)
