/** The names that a figure's counters, charts, narration and claims can use. */
import { DIAGRAM_NAMES } from '../../pictures/names.ts'
import { parseComparison } from './conditions.ts'
import type { Client, Conditions, Figure } from './figure.ts'
import { placeholdersIn } from './placeholders.ts'

/**
 * A measure is a value that the figure computes from its cluster. Those from `after` to `untilReady`, and `mostPods`
 * and `fewestReady`, describe what has happened since the reader last used a control. The others describe the present.
 * Times are in seconds.
 */
const BUILT_IN_MEASURES = [
  /** The name of the last control. It is `start` before any, and `NAME.undo` after the second press of a toggle. */
  'after',
  /** The time that has passed. */
  'elapsed',
  /** The number of requests that succeeded. */
  'served',
  /** The number of Pods that served requests. */
  'podsServing',
  /** The number of requests that failed. */
  'failed',
  /** The time during which requests failed. */
  'downtime',
  /** The time until requests stopped failing, and as many Pods were ready as before. */
  'recovery',
  /** The time until every Pod was ready. */
  'untilReady',
  /** How long the last successful request took, in milliseconds. */
  'latency',
  /** The number of Pods, without those that are terminating. */
  'pods',
  /** The number of Pods that are ready. */
  'ready',
  /** The number of Pods that have no node. */
  'pending',
  /** The number of Pods that are terminating. */
  'terminating',
  /** The highest number of Pods. */
  'mostPods',
  /** The lowest number of ready Pods. */
  'fewestReady',
  /** The total number of the Pods' restarts. */
  'restarts',
  /** The number of different images in the Pods' first containers. */
  'versions',
  /** The status of each Pod, separated by spaces, such as `Running Pending`. */
  'statuses',
  /** The number of Pods on each node, such as `2/1/0`. */
  'placement',
  /** The number of ready endpoints of the Service to which the clients send requests. */
  'endpoints',
  /** The CPU that the Pods use, as a percentage of what they request. */
  'utilization',
  /** The number of nodes that are switched off or cut off. */
  'nodesLost',
  /** The number of nodes that are not Ready. */
  'nodesNotReady',
  /** The number of Pods on the lost nodes. */
  'podsLost',
  /** The number of etcd members that are running. */
  'members',
  /** The number of etcd members that are leaders. */
  'leaders',
  /** The number of etcd members that are candidates in an election. */
  'candidates',
  /** The highest election term of any etcd member. */
  'term',
  /** The highest number of entries that an etcd member has in its log and has not committed. */
  'uncommitted',
  /** The highest number of entries that another etcd member has committed, but this member has not. */
  'lag',
  /** The number of API servers that serve requests. Only those in `show.components` count. */
  'apiServers',
  /** The number of schedulers and controller managers in `show.components` that keep renewing their Lease as leader. */
  'active',
  /** The number of commands that are running. */
  'commands',
  /** What the last command printed. */
  'output',
  /** The last line of each container's log. It is empty without `show.containers`. */
  'logs',
  /** The last warning Event about a Pod that is not ready. */
  'event',
] as const

export type BuiltInMeasure = (typeof BUILT_IN_MEASURES)[number]

/**
 * Each client has these after its name, as in `customers.failed`. `served` and `failed` count its requests, `failing`
 * is 1 if the last one failed, and `response` is its last response.
 */
const CLIENT_MEASURES = ['served', 'failed', 'failing', 'response'] as const

/**
 * The median and the 99th percentile of the latency in milliseconds, and the percentage of failed requests, all in the
 * last two seconds. Only a client with a rate has these.
 */
const LOAD_MEASURES = ['p50', 'p99', 'errors'] as const

export type LoadMeasure = (typeof LOAD_MEASURES)[number]

const clientMeasureNames = ({ name, rate }: Client): readonly string[] =>
  [...CLIENT_MEASURES, ...(rate === undefined ? [] : LOAD_MEASURES)].map((measure) => `${name}.${measure}`)

/** A setting's value is the English label of its chosen option. A button's value is 1 once it has been pressed. */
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
  ...show.actors.map(({ when }, index) => ({ place: `show.actors[${index}].when`, names: namesIn(when) })),
  ...show.actors.map(({ downIf = {} }, index) => ({ place: `show.actors[${index}].downIf`, names: namesIn(downIf) })),
  ...show.objects.map(({ badIf }, index) => ({ place: `show.objects[${index}].badIf`, names: badIf.flatMap(namesIn) })),
  ...show.steps.map(({ when, only }, index) => ({
    place: `show.steps[${index}]`,
    names: [...namesIn(when), ...namesIn(only)],
  })),
  ...DIAGRAM_NAMES.map((name) => ({ place: `show.picture.${name}`, names: namesInDiagram(show.picture?.[name]) })),
  ...narration.map(({ when }, index) => ({ place: `narration[${index}].when`, names: namesIn(when) })),
]

/**
 * `picture.stage` is the stage that the picture shows, counted from 0, and `picture.stages` is their number.
 * `picture.done` is 1 once it has played them, and 0 before. Some pictures have more: `gates` has `picture.code` for
 * the HTTP status, and for a rejected request `picture.gate` and `picture.plugin`, which name the phase and the
 * admission plugin.
 */
export const PICTURE_MEASURE_PREFIX = 'picture.'

/** Only the picture's code knows whether these exist. */
export const usedPictureMeasures = (figure: Figure): readonly string[] =>
  usedMeasures(figure)
    .flatMap(({ names }) => names)
    .filter(
      (name) =>
        figure.show.picture && name.startsWith(PICTURE_MEASURE_PREFIX) && !measureNamesOf(figure).includes(name),
    )
