/** The command-line side of the faults that `kubefold ctl` injects into real clients: its flags, its request and its table. */
import type { InjectedFault } from '../../engine/library/client-fault-types.ts'
import { type Flag, type ParsedArgs, UsageError } from '../arguments/command.ts'
import { WRITE_VERBS } from '../serve/client-faults/read-fault.ts'

export const USER_PREFIX = 'user/'

export const SELECTOR_FLAGS: Readonly<Record<string, Flag>> = {
  verb: {
    value: 'VERB',
    completion: WRITE_VERBS,
    example: 'update',
    help: `Apply the fault only to writes with this verb. The verbs are ${WRITE_VERBS.join(', ')}.`,
  },
  resource: {
    value: 'RESOURCE',
    example: 'deployments/status',
    help: 'Apply the fault only to this resource, such as pods or deployments/status.',
  },
  name: {
    value: 'NAME',
    example: 'shop/web',
    help: 'Apply the fault only to writes of this object. Write NAME or NAMESPACE/NAME.',
  },
  occurrence: {
    value: 'N',
    example: '2',
    help: 'Apply the fault to the Nth write that matches, instead of the first.',
  },
  merge: {
    help: 'When a WatchDelay ends, send only the latest state of each object, so that the client misses the states in between.',
  },
}

export function rejectSelectorFlags({ given }: ParsedArgs): void {
  const flag = given.find((name) => Object.hasOwn(SELECTOR_FLAGS, name))
  if (flag) throw new UsageError(`--${flag} applies only to: kubefold ctl inject FAULT ${USER_PREFIX}NAME`)
}

export const selectorOf = (args: ParsedArgs): object => ({
  verb: args.text('verb'),
  resource: args.text('resource'),
  name: args.text('name'),
  ...(args.given.includes('occurrence') && { occurrence: args.number('occurrence', { min: 1 }) }),
  ...(args.isSet('merge') && { merge: true }),
})

function rowOf({ id, fault, user, state, matches, ...selector }: InjectedFault): readonly string[] {
  const options = Object.entries(selector).map(([name, value]) => `${name}=${value}`)
  return [String(id), fault, user, state, String(matches), options.join(' ')]
}

export function faultTable(faults: readonly InjectedFault[]): string {
  if (faults.length === 0) return 'No faults are injected into clients.'
  const rows = [['ID', 'FAULT', 'USER', 'STATE', 'MATCHES', 'OPTIONS'], ...faults.map(rowOf)]
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => row[column]!.length)))
  const line = (row: readonly string[]): string => row.map((cell, column) => cell.padEnd(widths[column]!)).join('   ')
  return rows.map((row) => line(row).trimEnd()).join('\n')
}
