/** The names that a figure's counters, charts, narration and claims can use. docs/exercise-reference.md defines them. */
import { DIAGRAM_NAMES } from '../../pictures/names.ts'
import { parseComparison } from './conditions.ts'
import type { Client, Conditions, Figure } from './figure.ts'
import { placeholdersIn } from './placeholders.ts'

const BUILT_IN_MEASURES = [
  'after',
  'elapsed',
  'served',
  'podsServing',
  'failed',
  'downtime',
  'recovery',
  'untilReady',
  'latency',
  'pods',
  'ready',
  'pending',
  'terminating',
  'mostPods',
  'fewestReady',
  'restarts',
  'versions',
  'statuses',
  'placement',
  'endpoints',
  'utilization',
  'nodesLost',
  'nodesNotReady',
  'podsLost',
  'members',
  'leaders',
  'candidates',
  'term',
  'uncommitted',
  'lag',
  'apiServers',
  'active',
  'commands',
  'output',
  'logs',
  'event',
] as const

export type BuiltInMeasure = (typeof BUILT_IN_MEASURES)[number]

const CLIENT_MEASURES = ['served', 'failed', 'failing', 'response'] as const

/** Only a client with a rate has these. */
const LOAD_MEASURES = ['p50', 'p99', 'errors'] as const

export type LoadMeasure = (typeof LOAD_MEASURES)[number]

const clientMeasureNames = ({ name, rate }: Client): readonly string[] =>
  [...CLIENT_MEASURES, ...(rate === undefined ? [] : LOAD_MEASURES)].map((measure) => `${name}.${measure}`)

export const measureNamesOf = ({ clients, settings, buttons, readings }: Figure): readonly string[] => [
  ...BUILT_IN_MEASURES,
  ...clients.flatMap(clientMeasureNames),
  ...[...settings, ...buttons].map(({ name }) => name),
  ...Object.keys(readings),
]

/** The measures in comparisons such as `<desired`. */
const namedBounds = (values: readonly (string | number)[]): readonly string[] =>
  values.flatMap((value) => parseComparison(value)?.bound ?? []).filter((bound) => Number.isNaN(Number(bound)))

const namesIn = (conditions: Conditions): readonly string[] => [
  ...Object.keys(conditions),
  ...namedBounds(Object.values(conditions).flat()),
]

const CONDITION_FIELDS = ['when', 'only', 'downIf', 'badIf']

/** The names in all texts and conditions of a part of a diagram. */
function namesBelow(part: unknown): readonly string[] {
  if (typeof part === 'string') return placeholdersIn(part)
  return Object.entries(part ?? {}).flatMap(([field, value]) => {
    if (field === 'object') return []
    if (field === 'messages') return namesBelow(value).filter((name) => name !== 'name' && name !== 'value')
    return CONDITION_FIELDS.includes(field) ? namesIn(value as Conditions) : namesBelow(value)
  })
}

/** A pipeline or a store defines measures of its own under `values`. */
function namesInDiagram(diagram: object = {}): readonly string[] {
  const { values = {}, ...parts }: { readonly values?: object } = diagram
  return namesBelow(parts).filter((name) => !Object.hasOwn(values, name))
}

/** Each place in the file that names measures, with those names. */
export const usedMeasures = ({
  buttons,
  counters,
  show,
  narration,
}: Figure): readonly { place: string; names: readonly string[] }[] => [
  ...buttons.map(({ waitFor = {} }, index) => ({ place: `buttons[${index}].waitFor`, names: namesIn(waitFor) })),
  ...counters.map(({ measure, badIf = '' }, index) => ({
    place: `counters[${index}]`,
    names: [measure, ...namedBounds([badIf])],
  })),
  ...show.chart.map(({ measure, line }, index) => ({
    place: `show.chart[${index}]`,
    names: typeof line === 'string' ? [measure, line] : [measure],
  })),
  ...show.objects.map(({ badIf }, index) => ({ place: `show.objects[${index}].badIf`, names: badIf.flatMap(namesIn) })),
  ...show.steps.map(({ when, only }, index) => ({
    place: `show.steps[${index}]`,
    names: [...namesIn(when), ...namesIn(only)],
  })),
  ...DIAGRAM_NAMES.map((name) => ({ place: `show.picture.${name}`, names: namesInDiagram(show.picture?.[name]) })),
  ...narration.map(({ when }, index) => ({ place: `narration[${index}].when`, names: namesIn(when) })),
]

export const PICTURE_MEASURE_PREFIX = 'picture.'

/** Only the picture's code knows whether these exist. */
export const usedPictureMeasures = (figure: Figure): readonly string[] =>
  usedMeasures(figure)
    .flatMap(({ names }) => names)
    .filter(
      (name) =>
        figure.show.picture && name.startsWith(PICTURE_MEASURE_PREFIX) && !measureNamesOf(figure).includes(name),
    )
