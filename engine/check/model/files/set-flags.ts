/**
 * The flags `--set`, `--set-json` and `--set-string`, which supply values to a chart.
 *
 * Upstream: helm.sh/helm/v4/pkg/cli/values
 */
import { isTable, mergeMaps, type Table } from '../../../helm/chart/coalesce.ts'
import { parseInto, typedValue } from '../../../helm/chart/strvals.ts'
import { fromJson } from '../../../helm/functions/formats.ts'
import { fail } from '../../../lang/go-template/errors.ts'
import { parseStandardJson } from '../../../std/standard-json.ts'
import { MASK } from '../objects/secrets.ts'

export interface NamedSetFlag {
  readonly name: 'set' | 'set-json' | 'set-string'
  readonly argument: string
}

/** A string is the argument of `--set`. */
export type SetFlag = string | NamedSetFlag

export const namedFlag = (flag: SetFlag): NamedSetFlag =>
  typeof flag === 'string' ? { name: 'set', argument: flag } : flag

/** Helm applies the flags in this order, wherever they are on the command line. */
export const setFlagsOf = (argumentsOf: (name: NamedSetFlag['name']) => readonly string[]): readonly NamedSetFlag[] =>
  (['set-json', 'set', 'set-string'] as const).flatMap((name) =>
    argumentsOf(name).map((argument) => ({ name, argument })),
  )

function jsonTable(text: string): Table {
  try {
    const value = fromJson(parseStandardJson(text))
    return isTable(value) ? value : {}
  } catch {
    // Without a message, `setFlagError` words the cause itself.
    return fail('')
  }
}

const VALUE_PARSERS = { set: typedValue, 'set-json': 'json', 'set-string': (text: string): string => text } as const

/** Changes `table`, and returns it or its successor. It throws a `TemplateError` if the argument is invalid. */
export function applySetFlag(table: Table, flag: SetFlag): Table {
  const { name, argument } = namedFlag(flag)
  if (name === 'set-json' && argument.trim().startsWith('{')) return mergeMaps(table, jsonTable(argument)) as Table
  parseInto(table, argument, VALUE_PARSERS[name])
  return table
}

/** The first key of a flag. What follows could not be parsed, so nothing tells whether it is meant for a Secret. */
const firstKeyOnly = (argument: string): string =>
  argument.replace(/^([\w.[\]-]*=?)(.*)$/s, (_, key, rest) => key + (rest && MASK))

/** The usage error for a flag that cannot be parsed. `fault` is the parser's message, which may be empty. */
export function setFlagError(flag: SetFlag, fault: string): string {
  const { name, argument } = namedFlag(flag)
  const form = name === 'set-json' ? 'key=JSON' : 'key=value'
  const shown = firstKeyOnly(argument)
  // The parser's message quotes a part of the argument.
  const hiddenCause = name === 'set-json' ? 'the value is not JSON' : 'Helm cannot parse it'
  const cause = shown === argument && fault ? fault : hiddenCause
  const commaHint = name !== 'set-json' && argument.includes(',') ? ', and a comma in a value as "\\,"' : ''
  return `--${name} "${shown}" is invalid: ${cause}. Write it as ${form}${commaHint}`
}
