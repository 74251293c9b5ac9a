/** Gives the frames of a Check's run the parts that its subject needs, and takes out the Pods that have no share in it. */
import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import type { World } from '../../../../cluster/world.ts'
import { isUrl } from '../../../../conditions/connections/connections.ts'
import type { ConnectionTest } from '../../../../conditions/expression.ts'
import { createProbes } from '../../../../conditions/questions.ts'
import { unique } from '../../../../std/lists.ts'
import type { PropertyTrack, RecordedRun } from '../../../model/runs/recorded-run.ts'
import type { PodState, RunFrames, Track } from '../../../model/runs/run-frames.ts'
import { measureOf } from '../../../model/runs/run-measure.ts'
import type { Breach } from '../../causes/words/model.ts'
import { conditionsOf, type Expectation, trafficQueriesOf } from '../../file/check-file.ts'
import type { CheckRun } from '../../run/check-run.ts'
import { snapshotOf } from '../../run/monitors.ts'
import type { Story } from '../story/story.ts'
import { refusalTopic } from '../topics/access.ts'
import { breachTopics, causeTopics, conditionTopics } from '../topics/choose-topics.ts'
import { answerTopic, trafficTopic } from '../topics/customers.ts'
import { measureTopics } from '../topics/measures.ts'
import { joinDescriptions, type Topic } from '../topics/topic.ts'
import { type PropertyTopics, topicTracks } from '../topics/topic-tracks.ts'

interface SubjectSetting extends Pick<Story, 'breach' | 'runCause'> {
  readonly run: CheckRun
  /** One for each frame. */
  readonly worlds: readonly World[]
  /** The first expectation is a promise, and the reader may attack any Pod. The others stay hidden until they break. */
  readonly isPromise: boolean
}

const isFirst = ({ path }: Expectation): boolean => path[1] === 'expect' && Number(path[2]) === 0

/** A promise of enough Pods is made to customers, whose request another expectation names. They take the place of its number. */
function customersOfPromise(promise: Expectation, property: PropertyTrack, { check }: CheckRun): readonly Topic[] {
  const testsOf = (expectation: Expectation): readonly ConnectionTest[] =>
    conditionsOf(expectation).flatMap(({ connectionTests }) => connectionTests)
  const request = check.expect
    .flatMap(testsOf)
    .find(({ selector, destination }) => selector === undefined && isUrl(destination))
  const hasClient = testsOf(promise).length + trafficQueriesOf(promise).length > 0
  const isLowerBound = ['at least', 'above'].includes(measureOf(property)?.threshold?.type ?? '')
  return request && isLowerBound && !hasClient ? [answerTopic(createProbes()(request.destination))] : []
}

/** Any topic of the condition says what is lacking, and a number points at the Pods whose fields it reads. */
const untoldPartOf = (
  { lackingKind, fields = [], ...breach }: Breach,
  asked: readonly Topic[],
  measures: readonly Topic[],
): Breach => ({
  ...breach,
  lackingKind: asked.length > 0 ? undefined : lackingKind,
  fields: fields.filter(({ object }) => measures.length === 0 || object.kind !== 'Pod'),
})

function topicsOf(
  expectation: Expectation,
  { frames, properties }: RecordedRun,
  setting: SubjectSetting,
): PropertyTopics {
  const { run, breach, runCause, isPromise } = setting
  const property = properties[run.check.expect.indexOf(expectation)]!
  const violation = run.violation?.monitor.expectation === expectation ? run.violation : undefined
  const isAboutLatency = measureOf(property)?.unit === 'millis'
  const traffic = frames.sources
    .filter(({ label }) => trafficQueriesOf(expectation).some(({ source }) => source === label))
    .map((track) => trafficTopic(track, run.check.traffic!.find(({ name }) => name === track.label)!, isAboutLatency))
  const customers = isPromise && isFirst(expectation) ? customersOfPromise(expectation, property, run) : []
  const measures = customers.length > 0 ? customers : measureTopics(property, violation && breach)
  const asked = [...traffic, ...conditionTopics(expectation, violation?.snapshot ?? snapshotOf(run)), ...measures]
  if (!violation) return { property, topics: asked }
  const { request } = violation.explanation
  const fromViolation = (topics: readonly Topic[]): readonly Topic[] =>
    isPromise
      ? topics.map((topic) => (at) => (at.frame < frames.violationFrame! ? joinDescriptions([]) : topic(at)))
      : topics
  // The topic of a permission has its binding and its role.
  const isToldAlready = !request && /^(Cluster)?Role|^ServiceAccount$/.test(runCause!.object?.kind ?? '')
  const topics = [
    ...(request ? [refusalTopic(request, frames.violationFrame!)] : []),
    ...breachTopics(untoldPartOf(breach!, asked, measures), violation.snapshot.world),
    ...asked,
    ...fromViolation(isToldAlready ? [] : causeTopics(runCause!, violation.snapshot.world)),
  ]
  return { property, topics: isFirst(expectation) ? topics : fromViolation(topics) }
}

/** The replicas of a StatefulSet differ only in their ordinal. */
const workloadOfTrack = ({ label, changes }: Track<PodState>): string =>
  changes[0]?.state?.owner ?? label.replace(/-\d+( .*)?$/, '')

/** Keeps the workloads that a link or a moment is about. */
function concernedPods(
  { moments }: RecordedRun,
  { pods, parts, links }: RunFrames,
  { breach }: SubjectSetting,
): RunFrames['pods'] {
  const isAboutManifest = breach?.type === 'state' && breach.cause && breach.objects.every(({ kind }) => kind !== 'Pod')
  if (isAboutManifest && parts.length > 0) return []
  const named = new Set([
    ...moments.flatMap(({ subjects }) =>
      subjects.filter(({ kind }) => kind === 'Pod' || podTemplatePathOf(kind)).map(({ key }) => key),
    ),
    ...links.flatMap(({ changes }) => changes.flatMap(({ state }) => (state ? [state.from, state.to] : []))),
    ...(breach?.objects ?? []).map(({ metadata }) => metadata.name),
  ])
  const workloads = new Set(
    pods.filter((pod) => named.has(pod.label) || named.has(workloadOfTrack(pod))).map(workloadOfTrack),
  )
  return workloads.size === 0 && parts.length === 0 ? pods : pods.filter((pod) => workloads.has(workloadOfTrack(pod)))
}

/** Leaves out the add-ons of the cluster, unless a fault hits one. */
function podsOfPromise({ frames, markers }: RecordedRun, { initial }: CheckRun): RunFrames['pods'] {
  const namespaceOf = (key: string): string => (key.includes('/') ? key.split('/')[0]! : 'default')
  const named = [...initial.applied.map(({ key }) => key), ...markers.map(({ fault }) => fault?.target ?? '')]
  const namespaces = new Set(['default', ...named.map(namespaceOf)])
  const atStart = frames.pods.filter(({ changes }) => changes[0]?.frame === 0)
  const addOns = new Set(atStart.map(({ label }) => namespaceOf(label)).filter((one) => !namespaces.has(one)))
  return frames.pods.filter(({ label }) => !addOns.has(namespaceOf(label)))
}

/** A run that is only about objects needs no nodes. */
function concernedFrames(recorded: RecordedRun, frames: RunFrames, setting: SubjectSetting): RunFrames {
  const pods = concernedPods(recorded, frames, setting)
  const isAboutNodes =
    setting.breach?.objects.some(({ kind }) => kind === 'Node') ||
    recorded.markers.some(({ fault }) => fault) ||
    frames.nodes.some(({ changes }) => changes.length > 1)
  return { ...frames, pods, nodes: pods.length > 0 || frames.parts.length === 0 || isAboutNodes ? frames.nodes : [] }
}

export function withSubject(recorded: RecordedRun, setting: SubjectSetting): RecordedRun {
  const { run, worlds, isPromise } = setting
  const { expect } = run.check
  const broken = run.violation ? [run.violation.monitor.expectation] : []
  const ofCheck = run.violation ? broken : expect
  const shown = isPromise ? unique([...expect.filter(isFirst), ...broken]) : ofCheck
  const topics = shown.map((expectation) => topicsOf(expectation, recorded, setting))
  const snapshots = worlds.map((world) => snapshotOf({ ...run, world }))
  const frames = { ...recorded.frames, ...topicTracks(topics, snapshots) }
  return {
    ...recorded,
    frames: isPromise ? { ...frames, pods: podsOfPromise(recorded, run) } : concernedFrames(recorded, frames, setting),
  }
}
