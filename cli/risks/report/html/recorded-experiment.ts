/** Turns an experiment into a run for the player. Its properties are that each workload and each source of traffic stays up. */

import type {
  ExperimentResult,
  Health,
  HealthTrack,
  RiskReport,
} from '../../../../engine/check/model/risks/risk-report.ts'
import type { Moment, PropertyTrack, RecordedRun, Sentence } from '../../../../engine/check/model/runs/recorded-run.ts'
import type { CallGraph } from '../../../../engine/check/report/risks/call-graph.ts'
import {
  adviceOf,
  experimentTitle,
  instanceSentence,
  outcomeText,
} from '../../../../engine/check/report/risks/wording.ts'
import { sum, unique } from '../../../../engine/std/lists.ts'
import type { Millis } from '../../../../engine/std/time.ts'
import { type RecordedExperiment, VERDICTS } from './experiments.ts'

/** The health of a workload, or of a source of traffic, over time. */
interface Lane {
  readonly label: string
  readonly card: string | null
  readonly changes: HealthTrack['changes']
}

const STATES = { up: 'holds', degraded: 'waiting', down: 'broken' } as const
const RANKS = { up: 0, degraded: 1, down: 2 }
const RUN_VERDICTS = { harmed: 'broken', undecided: 'undecided', survived: 'held' } as const

/** The graph of the application takes the place of the cluster. */
const NO_CLUSTER = {
  nodes: [],
  pods: [],
  parts: [],
  links: [],
  sources: [],
  omitted: { frames: 0, nodes: 0, pods: 0, sources: 0 },
}

/** The report exists only in English. */
const sentence = (text: string): Sentence => ({ en: text, 'zh-cn': text })

/** A source that stayed up gets a lane if it shares its entry point with one that did not. */
function lanesOf({ nodes }: CallGraph, tracks: readonly HealthTrack[]): readonly Lane[] {
  const changesOf = (type: HealthTrack['type'], name: string): HealthTrack['changes'] =>
    tracks.find((track) => track.type === type && track.name === name)?.changes ?? []
  const withCard = nodes.flatMap((node): readonly Lane[] => {
    const sources = node.type === 'entry-point' ? unique(node.entryPoints.flatMap(({ source }) => source ?? [])) : []
    const lanes = sources.map((source) => ({
      label: `${sources.length > 1 ? source : node.name} (requests)`,
      changes: changesOf('source', source),
    }))
    const all = node.type === 'workload' ? [{ label: node.name, changes: changesOf('workload', node.id) }] : lanes
    return all.some(({ changes }) => changes.length > 0) ? all.map((lane) => ({ ...lane, card: node.id })) : []
  })
  const entryPoints = nodes.flatMap((node) => (node.type === 'entry-point' ? node.entryPoints : []))
  // An experiment may add traffic of its own.
  const withoutCard = tracks
    .filter(({ type, name }) => type === 'source' && !entryPoints.some(({ source }) => source === name))
    .map(({ name, changes }) => ({ label: `${name} (requests)`, card: null, changes }))
  const lanes = [...withoutCard, ...withCard]
  // The chart of a lane is also the slider of the player.
  return lanes.length > 0 ? lanes : [{ label: 'The application', card: null, changes: [] }]
}

const healthAt = ({ changes }: Lane, time: Millis): Health => changes.findLast(({ at }) => at <= time)?.health ?? 'up'

/** `Down: db, shop.example. Degraded: web.` */
function stateText(lanes: readonly Lane[], time: Millis): string {
  const named = (title: string, health: Health): string => {
    const labels = lanes.filter((one) => healthAt(one, time) === health).map(({ label }) => label)
    return labels.length > 0 ? `${title}: ${labels.join(', ')}. ` : ''
  }
  return (named('Down', 'down') + named('Degraded', 'degraded')).trim() || 'Everything is up.'
}

const propertyOf = ({ label, changes }: Lane, times: readonly Millis[]): PropertyTrack => ({
  title: sentence(label),
  says: '',
  verdict: changes.length > 0 ? 'broken' : 'held',
  changes: [
    { frame: 0, state: { type: 'holds', values: [] } },
    ...changes.map(({ at, health }) => ({ frame: times.lastIndexOf(at), state: { type: STATES[health], values: [] } })),
  ],
})

/** Its violation is the first frame in which the most is down. */
function runOf({ timeline, duration, verdict }: ExperimentResult, lanes: readonly Lane[]): RecordedRun {
  const changeTimes = lanes.flatMap(({ changes }) => changes.map(({ at }) => at))
  // The start is a frame of its own, because an experiment may change something at time 0.
  const times = [
    0,
    ...unique([...changeTimes, ...timeline.map(({ at }) => at), duration]).toSorted((one, other) => one - other),
  ]
  const scores = times.map((time, frame) => (frame === 0 ? 0 : sum(lanes.map((lane) => RANKS[healthAt(lane, time)]))))
  const worst = scores.indexOf(Math.max(...scores))
  const moment = (type: Moment['type'], frame: number, text: string): Moment => ({
    type,
    frame,
    sentence: sentence(text),
    subjects: [],
  })
  const state = (type: Moment['type'], frame: number): Moment => moment(type, frame, stateText(lanes, times[frame]!))
  const hasRecovered = worst > 0 && scores.at(-1) === 0
  const moments = [
    moment('start', 0, 'The experiment starts.'),
    ...timeline.map(({ at, message, type = 'effect' as const }) => moment(type, times.lastIndexOf(at), message)),
    ...(worst > 0 ? [state(verdict === 'harmed' ? 'violation' : 'effect', worst)] : []),
    hasRecovered
      ? state('recovery', times.lastIndexOf(Math.max(...changeTimes)))
      : moment('end', times.length - 1, 'The experiment ends.'),
  ]
  const violationFrame = worst || (moments.find(({ type }) => type === 'violation')?.frame ?? -1)
  return {
    frames: { times, violationFrame, ...NO_CLUSTER },
    properties: lanes.map((lane) => propertyOf(lane, times)),
    markers: timeline.flatMap(({ type, message, ...period }) =>
      type === 'step' || type === 'fault' ? { type, label: sentence(message), ...period } : [],
    ),
    moments: moments.sort((one, other) => one.frame - other.frame),
  }
}

/** One experiment can show several risks. The cure counts as tried only if the fixes of all of them were. */
function conclusionOf(report: RiskReport, index: number): Pick<RecordedRun, 'cause' | 'cure'> {
  const shown = report.risks.flatMap((risk) => {
    const occurrences = risk.instances.flatMap((one) => [one, { ...one, ...one.worst }])
    const instance = occurrences.find(({ experiment }) => experiment === index)
    return instance ? { cause: instanceSentence(report, instance), advice: adviceOf(risk, instance) } : []
  })
  const advice = shown.flatMap((one) => one.advice ?? [])
  const cure = {
    sentence: sentence(advice.map(({ text }) => text).join(' ')),
    isTried: shown.every((one) => one.advice?.isTried),
  }
  return {
    ...(shown.length > 0 && { cause: sentence(shown.map(({ cause }) => cause).join(' ')) }),
    ...(advice.length > 0 && { cure }),
  }
}

const LASTING_STATUSES = { stuck: 'stuck', 'data-loss': 'data lost' }

function lastingHarmOf(
  { experiments, table, risks }: RiskReport,
  index: number,
  { moments, frames }: RecordedRun,
): Pick<RecordedExperiment, 'lasting'> {
  const { harm, targets } = experiments[index]!
  if (harm?.type !== 'stuck' && harm?.type !== 'data-loss') return {}
  const cells = table.flatMap(({ workload, cells }) =>
    Object.values(cells).map((cell) => ({ ...cell, object: workload })),
  )
  const instances = risks.flatMap((risk) => risk.instances.map((one) => ({ ...one, ...one.worst })))
  const harmed = [...cells, ...instances].filter((one) => one.experiment === index && one.harm?.type === harm.type)
  const cards = harmed.length === 0 && targets.length === 1 ? targets : unique(harmed.map(({ object }) => object))
  const frame = moments.findLast(({ type }) => type === 'violation')?.frame ?? frames.times.length - 1
  return { lasting: { status: LASTING_STATUSES[harm.type], cards, frame } }
}

export const recordedExperiments = (report: RiskReport, graph: CallGraph): readonly RecordedExperiment[] =>
  report.experiments.map((experiment, index) => {
    const { verdict, tracks, targets } = experiment
    const lanes = lanesOf(graph, tracks)
    const headline = {
      verdict: RUN_VERDICTS[verdict],
      verdictText: VERDICTS.find(([one]) => one === verdict)![1],
      title: experimentTitle(report, experiment),
      summary: outcomeText(experiment),
    }
    const run = { ...runOf(experiment, lanes), ...conclusionOf(report, index) }
    return {
      verdict,
      headline,
      run,
      cards: lanes.map(({ card }) => card),
      targets,
      ...lastingHarmOf(report, index, run),
    }
  })
