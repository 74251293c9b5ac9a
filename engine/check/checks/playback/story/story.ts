/**
 * Tells the story of a run for the player, as a few moments with a sentence each, in English and Chinese.
 *
 * A broken run has four kinds of moments. For example: `web` has one Pod, on node-1 (the start). node-1 is drained (the
 * lead-up, which `events.ts` chooses). Requests fail (the violation, which `causes/` explains). A new Pod is ready (the
 * recovery, from `recovery.ts`). A run that holds has a start, a lead-up and an end.
 *
 * The commands of steps are quoted, so the caller must mask the secrets in them.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { shortTitle } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { counted } from '../../../../std/plural.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { Cure, Sentence } from '../../../model/runs/recorded-run.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { type ExplainedRun, explainRun, involvedIn, type RunFailure } from '../../causes/find-cause.ts'
import type { PastWatch } from '../../causes/watch.ts'
import type { Breach, Past, StoryMoment } from '../../causes/words/model.ts'
import { placementSentence, podsHitBy, podsOfWorkloads, servingPods, troubledPods } from '../../causes/words/pods.ts'
import { stageSentence } from '../../causes/words/requests.ts'
import { statedCause } from '../../causes/words/run-cause.ts'
import {
  fieldSubject,
  kindAndName,
  NO_WORDS,
  objectList,
  paragraph,
  say,
  subjectFor,
  timeSpan,
  zh,
} from '../../causes/words/sentences.ts'
import { type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { Violation } from '../../run/check-run.ts'
import { lateReportSentence, leadUpOf } from './events.ts'
import { gistOf } from './plain-words.ts'
import { recoveryMoments } from './recovery.ts'
import { unexplainedFacts } from './unexplained-facts.ts'

export interface RunOutcome extends RunFailure {
  /** The time of the world at which the property held again. */
  readonly recoveredAt?: Millis | undefined
  readonly expectations?: readonly Expectation[]
  /** Nothing broke, but not everything was tested. */
  readonly isUndecided?: boolean
}

export interface Story {
  readonly moments: readonly StoryMoment[]
  readonly cause?: Sentence
  readonly shortCause?: Sentence
  readonly cure?: Cure
  readonly runCause?: RunCause | undefined
  readonly breach?: Breach | undefined
}

const MAX_SUBJECTS = 8

/**
 * Says where the Pods of at most two workloads run at the start. Workloads that change during the run are preferred.
 */
function startMoment({ start, workloads, writes }: Past, breach?: Breach): StoryMoment {
  const changed = new Set(writes.map(({ world, object }) => shortTitle(topWorkloadOf(world, object))))
  const isChanged = (workload: KubeObject): number => Number(changed.has(shortTitle(workload)))
  const isAboutPods = breach?.type !== 'rule' || breach.objects.length > 0
  const shown = isAboutPods
    ? workloads
        .filter((workload) => placementSentence(start, workload) !== NO_WORDS)
        .toSorted((one, other) => isChanged(other) - isChanged(one))
        .slice(0, 2)
    : []
  const setup = paragraph(...shown.map((workload) => placementSentence(start, workload)), breach?.setup)
  return {
    type: 'start',
    world: start,
    sentence: setup.en ? setup : say('The manifests are applied to the cluster.', '清单被应用到集群。'),
    subjects: podsOfWorkloads(start, shown).map((pod) => subjectFor(pod)),
  }
}

/**
 * Says how close a run that held came to failing: how many ready Pods the first disrupted workload had at its worst moment. Undefined if
 * no workload was disrupted, if it is a Job or a CronJob, or if it never came back.
 */
function marginSentence({ writes, actions, workloads, world }: Past): Sentence | undefined {
  const stopped = writes.find(
    ({ object, detail }) =>
      object.kind === 'Pod' && ['pod-terminated', 'not-ready', 'container-stopped'].includes(detail.type),
  )
  const pod = actions.flatMap((action) => podsHitBy(action, workloads))[0] ?? stopped?.object
  const workload = pod && topWorkloadOf(world, pod)
  if (!workload || workload.kind.endsWith('Job')) return undefined
  const least = [...actions, ...writes].reduce(
    (fewest, event) => Math.min(fewest, servingPods(event.world, [workload]).length),
    Number.POSITIVE_INFINITY,
  )
  const title = kindAndName(workload)
  if (least > 0)
    return say(
      `${title} always had at least ${counted(least, 'ready Pod')}.`,
      `${title}始终至少有${least}个就绪的Pod。`,
    )
  if (servingPods(world, [workload]).length === 0) return undefined
  return say(`${title} had no ready Pod for a while, and came back.`, `${title}曾短暂没有就绪的Pod，随后恢复了。`)
}

function heldMoments(watch: PastWatch, { expectations = [], isUndecided }: RunOutcome): readonly StoryMoment[] {
  const world = watch.latest()
  const past = watch.pastOf(involvedIn(expectations, watch.initial, world), world)
  const sentence = isUndecided
    ? say(
        'The run ends without a violation, but it did not test everything, so it is not a pass.',
        '运行结束时没有违反属性，但并非所有内容都得到了测试，因此不能算通过。',
      )
    : paragraph(say('Nothing broke in this run.', '这次运行没有违反任何属性。'), marginSentence(past))
  return [startMoment(past), ...leadUpOf(past), { type: 'end', world, sentence, subjects: [] }]
}

/** Explains why requests still fail at a deadline although a Pod is ready: a Service follows its Pods with a delay. */
function justReadySentence(
  { world, workloads, writes }: Past,
  breach: Breach,
  hasDeadline: boolean,
): Sentence | undefined {
  if (!hasDeadline || breach.type !== 'requests') return undefined
  const ready = writes.find(
    (write) =>
      write.object.kind === 'Pod' && write.detail.type === 'ready' && world.now - write.world.now <= seconds(1),
  )
  if (!ready || servingPods(ready.before, workloads).length > 0) return undefined
  const pod = objectList([ready.object])
  return say(
    `${pod.en} has only just become ready, and a Service needs a moment to notice that.`,
    `${zh(pod)}刚刚就绪，而Service需要片刻才能发现。`,
  )
}

function deadlineSentence(violation: Violation | undefined): Sentence | undefined {
  const expectation = violation?.monitor.expectation
  if (!expectation || !('within' in expectation)) return undefined
  const time = timeSpan(expectation.within)
  if (expectation.is !== 'when' && expectation.appliesFrom === START_POINTS.end)
    return say(
      `The deadline has passed, ${time.en} after the period for steps and faults ended.`,
      `期限已过：执行步骤和故障的阶段已结束${zh(time)}。`,
    )
  return say(`The deadline of ${time.en} has passed.`, `${zh(time)}的期限已过。`)
}

/**
 * Describes the moment of the violation.
 * @param triggers The events of the lead-up that are told as a part of this moment.
 */
function violationMoment(
  { past, breach, stage, cause }: ExplainedRun,
  triggers: readonly StoryMoment[],
  deadline: Sentence | undefined,
): StoryMoment {
  const { world } = past
  const blamed = cause.object ? [fieldSubject(world, cause.object, cause.field)] : []
  const lacksPods = ['shortage', 'requests'].includes(breach.type) && !stage?.load
  const troubled = troubledPods(world, lacksPods ? past.workloads : [])
  // A trigger has already said what is wrong with a single Pod.
  const describesPods = triggers.length === 0 || troubled.subjects.length > 1
  const sentence = paragraph(
    ...triggers.map((trigger) => trigger.sentence),
    deadline ?? lateReportSentence(past),
    breach.sentence,
    justReadySentence(past, breach, deadline !== undefined),
    stage ? stageSentence(stage) : describesPods && troubled.sentence,
  )
  const subjects = [...(cause.subjects ?? []), ...blamed, ...breach.subjects, ...troubled.subjects]
  return { type: 'violation', world, sentence, subjects }
}

/** Tells a run with a violation: its moments, its cause, a short form of a long cause, and the cure that the cause suggests. */
function brokenStory(watch: PastWatch, outcome: RunOutcome): Story {
  const run = explainRun(watch, outcome)
  const { past, breach, cause } = run
  const isAboutPods = breach.type !== 'rule' || breach.objects.length > 0
  const leadUp = leadUpOf(isAboutPods ? past : { ...past, writes: [] })
  const deadline = deadlineSentence(outcome.violation)
  // An event that broke the condition at once is told with the violation. A missed deadline has no such event.
  const isTrigger = ({ type, world }: StoryMoment): boolean =>
    !deadline && type === 'effect' && world.factCount === past.world.factCount
  const moments = [
    startMoment(past, breach),
    ...leadUp.filter((moment) => !isTrigger(moment)),
    violationMoment(run, leadUp.filter(isTrigger), deadline),
    ...recoveryMoments(watch, run, outcome.recoveredAt, outcome.violation?.monitor.expectation),
  ]

  const isUnknown = cause.type === 'unknown'
  const stated = isUnknown ? unexplainedFacts(past, breach, leadUp) : statedCause(cause)
  const shortCause = cause.gist ? statedCause({ ...cause, sentence: cause.gist }) : !isUnknown && gistOf(stated)
  return {
    moments,
    cause: stated,
    ...(shortCause && { shortCause }),
    runCause: cause,
    breach,
    ...(cause.cure && { cure: { sentence: cause.cure, isTried: false } }),
  }
}

export function tellStory(watch: PastWatch, outcome: RunOutcome): Story {
  const story =
    outcome.violation || outcome.failure ? brokenStory(watch, outcome) : { moments: heldMoments(watch, outcome) }
  const moments = story.moments.map(({ type, world, sentence, subjects }) => ({
    type,
    world,
    sentence,
    subjects: distinctBy(subjects, ({ kind, key }) => `${kind} ${key}`).slice(0, MAX_SUBJECTS),
  }))
  return { ...story, moments }
}
