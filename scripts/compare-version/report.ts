/** The text that says what is left to do for a version. */
import { seriesOf } from '../../engine/std/kubernetes-version.ts'
import type { Result } from '../../tests/replay/parts.ts'
import type { DefaultsComparison } from './defaults.ts'

export interface UnsentItem {
  readonly area: string
  readonly reason: string
}

export interface Comparison {
  readonly realVersion: string
  readonly simulatedVersion: string
  readonly defaults: readonly DefaultsComparison[]
  readonly results: readonly Result[]
  readonly unsent: readonly (UnsentItem & { readonly part: string })[]
  /** The number of lines that name the simulated version, by file. */
  readonly mentions: ReadonlyMap<string, number>
}

function listOf(lines: readonly string[], limit: number): readonly string[] {
  const rest = lines.length > limit ? [`and ${lines.length - limit} more`] : []
  return [...lines.slice(0, limit), ...rest].map((line) => `    ${line}`)
}

const countOf = ({ onlyReal, onlySimulated }: DefaultsComparison): number => onlyReal.length + onlySimulated.length

/** Sorting by the fact puts the old and the new form of a changed one together. */
function defaultsLines(comparison: DefaultsComparison, limit: number): readonly string[] {
  const { topic, onlyReal, onlySimulated } = comparison
  const facts = [...onlySimulated.map((fact) => `- ${fact}`), ...onlyReal.map((fact) => `+ ${fact}`)]
  const sorted = facts.sort((a, b) => (a.slice(2) < b.slice(2) ? -1 : 1))
  const summary = `${onlyReal.length} only in the real cluster (+), ${onlySimulated.length} only in the simulation (-)`
  return [`${topic}: ${countOf(comparison) === 0 ? 'the same' : summary}`, ...listOf(sorted, limit)]
}

const differing = (results: readonly Result[]): readonly Result[] => results.filter(({ agrees }) => !agrees)

const recordingLines = (results: readonly Result[], limit: number): readonly string[] =>
  [...Map.groupBy(results, ({ part, area }) => `${part}/${area}`)].flatMap(([name, items]) => {
    const differences = differing(items).map(({ id, difference }) => `${id}: ${difference}`)
    return [`${name}: ${differences.length} of ${items.length} differ`, ...listOf(differences, limit)]
  })

const unsentLines = ({ unsent }: Comparison): readonly string[] =>
  [...Map.groupBy(unsent, ({ reason }) => reason)].map(([reason, items]) => {
    const areas = new Set(items.map(({ part, area }) => `${part}/${area}`))
    return `Items of ${[...areas].join(', ')} were not sent, because ${reason}.`
  })

export function stepsLeft({
  realVersion,
  simulatedVersion,
  defaults,
  results,
  mentions,
}: Comparison): readonly string[] {
  const isOtherSeries = seriesOf(realVersion) !== seriesOf(simulatedVersion)
  return [
    ...(isOtherSeries ? [`Set the version in engine/std/kubernetes-version.ts to ${realVersion}.`] : []),
    ...defaults
      .filter((comparison) => countOf(comparison) > 0)
      .map((comparison) => `${comparison.topic}: correct ${countOf(comparison)} difference(s) in ${comparison.source}`),
    ...[...Map.groupBy(differing(results), ({ part }) => part)].map(
      ([part, items]) =>
        `Record ${part} again, because ${items.length} item(s) differ, and make node tests/replay/main.ts agree.`,
    ),
    ...(isOtherSeries && mentions.size > 0 ? [`Read the ${mentions.size} file(s) that name the old version.`] : []),
  ]
}

/** `limit` is the number of lines in each list. */
export function formatReport(comparison: Comparison, limit: number): string {
  const { realVersion, simulatedVersion, defaults, results, mentions } = comparison
  const files = [...mentions].sort(([, a], [, b]) => b - a).map(([file, count]) => `${file}: ${count} line(s)`)
  const steps = stepsLeft(comparison).map((step, index) => `${index + 1}. ${step}`)
  const sections = [
    [`The real cluster is ${realVersion}, and kubefold simulates ${simulatedVersion}.`],
    defaults.flatMap((topic) => defaultsLines(topic, limit)),
    recordingLines(results, limit),
    unsentLines(comparison),
    [`${files.length} file(s) name ${seriesOf(simulatedVersion)}`, ...listOf(files, limit)],
    steps.length > 0 ? ['Left to do:', ...steps] : ['This comparison found nothing to do.'],
    ['It does not compare controllers, the scheduler, nodes or kubectl. engine/README.md has the whole recipe.'],
  ]
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')
}
