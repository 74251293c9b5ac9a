/** Gives the frames of a Check's run the parts that its subject needs, and takes out the Pods that have no share in it. */
import type { World } from '../../../../cluster/world.ts'
import { isUrl } from '../../../../conditions/connections/connections.ts'
import type { ConnectionTest } from '../../../../conditions/expression.ts'
import { createProbes } from '../../../../conditions/questions.ts'
import { unique } from '../../../../std/lists.ts'
import type { RecordedRun } from '../../../model/recorded-run.ts'
import type { PodState, RunFrames, Track } from '../../../model/run-frames.ts'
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

/** A promise that only counts Pods is still made to customers, whose request another expectation names. */
function customersOfPromise(promise: Expectation, { check }: CheckRun): readonly Topic[] {
  const testsOf = (expectation: Expectation): readonly ConnectionTest[] =>
    conditionsOf(expectation).flatMap(({ connectionTests }) => connectionTests)
  const request = check.expect
    .flatMap(testsOf)
    .find(({ selector, destination }) => selector === undefined && isUrl(destination))
  const hasClient = testsOf(promise).length + trafficQueriesOf(promise).length > 0
  return request && !hasClient ? [answerTopic(createProbes()(request.destination))] : []
}

function topicsOf(
  expectation: Expectation,
  { frames, properties }: RecordedRun,
  setting: SubjectSetting,
): PropertyTopics {
  const { run, breach, runCause, isPromise } = setting
  const property = properties[run.check.expect.indexOf(expectation)]!
  const violation = run.violation?.monitor.expectation === expectation ? run.violation : undefined
  const traffic = frames.sources
    .filter(({ label }) => trafficQueriesOf(expectation).some(({ source }) => source === label))
    .map((track) => trafficTopic(track, run.check.traffic!.find(({ name }) => name === track.label)!))
  const asked = [
    ...traffic,
    ...(isPromise && isFirst(expectation) ? customersOfPromise(expectation, run) : []),
    ...conditionTopics(expectation, violation?.snapshot ?? snapshotOf(run)),
    ...measureTopics(property, violation && breach),
  ]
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
    ...breachTopics(asked.length > 0 ? { ...breach!, lackingKind: undefined } : breach!, violation.snapshot.world),
    ...asked,
    ...fromViolation(isToldAlready ? [] : causeTopics(runCause!)),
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
    ...moments.flatMap(({ subjects }) => subjects.map(({ key }) => key)),
    ...links.flatMap(({ changes }) => changes.flatMap(({ state }) => (state ? [state.from, state.to] : []))),
    ...(breach?.objects ?? []).map(({ metadata }) => metadata.name),
  ])
  const workloads = new Set(
    pods.filter((pod) => named.has(pod.label) || named.has(workloadOfTrack(pod))).map(workloadOfTrack),
  )
  return workloads.size === 0 && parts.length === 0 ? pods : pods.filter((pod) => workloads.has(workloadOfTrack(pod)))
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
  return { ...recorded, frames: isPromise ? frames : { ...frames, pods: concernedPods(recorded, frames, setting) } }
}
