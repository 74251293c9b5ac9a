/** Compares the results of a replay with the list of known differences, and rewrites that list. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { isSelected, type Result } from './parts.ts'

export interface KnownDifference {
  /** `PART/AREA`, as `--only` takes it. */
  readonly area: string
  readonly id: string
  readonly reason: string
  /** The first difference, as the replayer reports it, without generated values. */
  readonly difference: string
}

const PATH = join(import.meta.dirname, 'known-differences.yaml')

const HEADER = `# Every recorded item that kubefold does not reproduce, with the reason and the first difference.
# \`node tests/replay/main.ts --update\` rewrites everything but the reasons.
`

export const readKnownDifferences = (): readonly KnownDifference[] => parse(readFileSync(PATH, 'utf8')) ?? []

export const writeKnownDifferences = (list: readonly KnownDifference[]): void =>
  writeFileSync(PATH, HEADER + stringify(list, { lineWidth: 0, blockQuote: false }).replace(/^- /gm, '\n- '))

const keyOf = ({ area, id }: Pick<KnownDifference, 'area' | 'id'>): string => `${area} ${id}`

const areaOf = ({ part, area }: Result): string => `${part}/${area}`

const wasReplayed = (only: readonly string[], { area }: KnownDifference): boolean =>
  isSelected(only, ...(area.split('/') as [string, string]))

/** Values that change with almost any change to the engine, and say nothing about a difference. */
const GENERATED_VALUES: readonly (readonly [RegExp, string])[] = [
  [/\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, '<uid>'],
  [/(?<=\w-)[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '<suffix>'],
  [/(?<=resourceVersion(?:\W+|: expected "\$rv\d+", got ")|resource version to be \d+, was )\d+/g, '<rv>'],
  [/\beyJ[\w-]+/g, '<token>'],
  [/(?<=hash=)[0-9A-F]+|(?<=\.)[0-9a-f]{16}\b/g, '<hex>'],
]

const withoutGeneratedValues = (text: string): string =>
  GENERATED_VALUES.reduce((masked, [pattern, name]) => masked.replace(pattern, name), text)

/** The list that describes `results`. It keeps the reasons, and the entries that `only` did not select. */
export function updatedList(
  list: readonly KnownDifference[],
  results: readonly Result[],
  only: readonly string[],
): readonly KnownDifference[] {
  const reasons = new Map(list.map((entry) => [keyOf(entry), entry.reason]))
  const found = results
    .filter(({ agrees }) => !agrees)
    .map((result) => {
      const item = { area: areaOf(result), id: result.id }
      return {
        ...item,
        reason: reasons.get(keyOf(item)) ?? '',
        difference: withoutGeneratedValues(result.difference ?? 'differs'),
      }
    })
  const collator = new Intl.Collator('en', { numeric: true })
  return [...list.filter((entry) => !wasReplayed(only, entry)), ...found].sort((one, other) =>
    collator.compare(keyOf(one), keyOf(other)),
  )
}

/** Describes each way in which `results` depart from the list. */
export function departuresFrom(
  list: readonly KnownDifference[],
  results: readonly Result[],
  only: readonly string[],
): readonly string[] {
  const listed = Map.groupBy(list, keyOf)
  const replayed = new Set(results.map((result) => keyOf({ area: areaOf(result), id: result.id })))
  const departures: string[] = []
  for (const entry of updatedList(list, results, only)) {
    const key = keyOf(entry)
    const known = listed.get(key)?.shift()
    if (!known) departures.push(`New difference: ${key}\n    ${entry.difference}`)
    else if (known.difference !== entry.difference)
      departures.push(`Changed difference: ${key}\n    was: ${known.difference}\n    now: ${entry.difference}`)
    else if (!known.reason) departures.push(`Listed without a reason: ${key}\n    ${entry.difference}`)
  }
  for (const key of [...listed.values()].flat().map(keyOf))
    departures.push(replayed.has(key) ? `Listed, but now agrees: ${key}` : `Listed, but not recorded: ${key}`)
  return departures
}
