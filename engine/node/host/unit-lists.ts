/**
 * `systemctl list-units` and `systemctl list-unit-files`.
 *
 * Upstream: systemd 252
 * Left out: units other than the kubelet and the container runtimes.
 */
import type { CommandOutput } from '../../shell/command.ts'
import { matchesPattern } from '../../shell/pattern.ts'
import type { Machine } from '../machine-state.ts'
import { fileOn } from './files.ts'
import type { Service } from './services-state.ts'
import { serviceOn } from './unit-state.ts'
import { SERVICE_NAMES, type ServiceName, UNITS, unitPath } from './units.ts'

type List = (machine: Machine, patterns: readonly string[], argv: readonly string[]) => CommandOutput

export const stateOf = (service: Service): string =>
  service.problem ? 'activating' : service.shouldRun ? 'active' : 'inactive'

const SUB_STATES: Readonly<Record<string, string>> = { activating: 'auto-restart', active: 'running', inactive: 'dead' }

const valuesOf = (argv: readonly string[], flag: string): readonly string[] =>
  argv.flatMap((arg) => (arg.startsWith(`--${flag}=`) ? arg.slice(flag.length + 3).split(',') : []))

function selectUnits(machine: Machine, patterns: readonly string[], argv: readonly string[]): readonly ServiceName[] {
  const types = valuesOf(argv, 'type')
  if (types.length > 0 && !types.includes('service')) return []
  return SERVICE_NAMES.filter((name) => fileOn(machine, unitPath(name)))
    .filter((name) => patterns.length === 0 || patterns.some((pattern) => matchesPattern(`${name}.service`, pattern)))
    .sort()
}

function table(rows: readonly (readonly string[])[], legend: string, argv: readonly string[]): string {
  const hasLegend = !argv.includes('--no-legend')
  const shown = hasLegend ? rows : rows.slice(1)
  const widths = rows[0]!.map((_, column) => Math.max(...shown.map((row) => row[column]!.length)))
  const lines = shown.map(
    (row) =>
      `${row
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join(' ')
        .trimEnd()}\n`,
  )
  return lines.join('') + (hasLegend ? legend : '')
}

export const listUnitFiles: List = (machine, patterns, argv) => {
  const states = valuesOf(argv, 'state')
  const rows = selectUnits(machine, patterns, argv)
    .map((name) => [`${name}.service`, serviceOn(machine, name).enabled ? 'enabled' : 'disabled', 'enabled'])
    .filter(([, state]) => states.length === 0 || states.includes(state!))
  const stdout = table([['UNIT FILE', 'STATE', 'PRESET'], ...rows], `\n${rows.length} unit files listed.\n`, argv)
  return { stdout, exit: rows.length > 0 ? 0 : 1 }
}

export const listUnits: List = (machine, patterns, argv) => {
  const states = [...valuesOf(argv, 'state'), ...(argv.includes('--failed') ? ['failed'] : [])]
  const showsAll = argv.includes('--all') || argv.includes('-a')
  const rows = selectUnits(machine, patterns, argv)
    .map((name) => {
      const state = stateOf(serviceOn(machine, name))
      return [`  ${name}.service`, 'loaded', state, SUB_STATES[state]!, UNITS[name].description]
    })
    .filter((row) =>
      states.length > 0 ? states.some((state) => row.includes(state)) : showsAll || row[2] !== 'inactive',
    )
  const header = ['  UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION']
  return { stdout: table([header, ...rows], `\n${rows.length} loaded units listed.\n`, argv), exit: 0 }
}
