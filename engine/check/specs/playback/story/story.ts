/**
 * Tells a run in a few moments, in English and Chinese. `breaches/` says what is wrong in the violating state, `reasons/` finds why and
 * what may cure it, and `events.ts` chooses what led there. The commands of steps are quoted, so the caller masks the secrets in them.
 */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import type { World } from '../../../../cluster/world.ts'
import { type Snapshot, shortTitle } from '../../../../conditions/functions/objects.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import type { RequestStage } from '../../../../diagnosis/outages/traffic/stages.ts'
import { distinctBy } from '../../../../std/lists.ts'
import { counted } from '../../../../std/plural.ts'
import { type Millis, seconds } from '../../../../std/time.ts'
import type { Spread } from '../../../findings/checks/failure-spread.ts'
import type { Cure, Sentence } from '../../../model/recorded-run.ts'
import { breachOf } from '../../causes/breaches/breach.ts'
import { reasonFrom } from '../../causes/detectors/outage-texts.ts'
import { reasonOf, worstStageOf } from '../../causes/detectors/reason.ts'
import type { StoryWatch } from '../../causes/watch.ts'
import type { Breach, Past, Reason, StoryMoment } from '../../causes/words/model.ts'
import { placementSentence, podsHitBy, podsOfWorkloads, servingPods, troubledPods } from '../../causes/words/pods.ts'
import { objectsTitled, stageSentence } from '../../causes/words/requests.ts'
import {
  kindAndName,
  NO_WORDS,
  objectList,
  paragraph,
  say,
  subjectFor,
  timeSpan,
  zh,
} from '../../causes/words/sentences.ts'
import { conditionsOf, type Expectation, START_POINTS } from '../../file/check-file.ts'
import type { Violation } from '../../run/check-run.ts'
import { lateReportSentence, leadUpOf } from './events.ts'
import { stepLabel } from './labels.ts'

export { watchStory } from '../../causes/watch.ts'

export interface RunOutcome {
  readonly violation?: Violation | undefined
  /** For a run without a Check, in place of `violation`: what broke, and the workloads, Services or Pods concerned. */
  readonly failure?:
    | {
        readonly world: World
        readonly sentence: Sentence
        readonly objects: readonly KubeObject[]
        /** How many ready Pods were required. The default is one. */
        readonly needed?: number | undefined
      }
    | undefined
  /** The time of the world at which the property held again. */
  readonly recoveredAt?: Millis | undefined
  readonly expectations?: readonly Expectation[]
  /** Nothing broke, but not everything was tested. */
  readonly isUndecided?: boolean
  readonly spread?: Spread | undefined
}

export interface Story {
  readonly moments: readonly StoryMoment[]
  readonly cause?: Sentence
  readonly cure?: Cure
  readonly patch?: Reason['patch']
}

const MAX_SUBJECTS = 8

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

const involvedIn = (expectations: readonly Expectation[], initial: Snapshot, world: World): readonly KubeObject[] =>
  expectations
    .flatMap(conditionsOf)
    .flatMap(({ involvedObjects }) => [...involvedObjects(initial), ...involvedObjects({ ...initial, world })])

/** What a workload that lost Pods had left at its worst moment. */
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

function heldMoments(watch: StoryWatch, { expectations = [], isUndecided }: RunOutcome): readonly StoryMoment[] {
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

/** After a deadline, the time since the violation is only the end of the wait. */
function recoverySentence(delay: Millis, expectation: Expectation | undefined): Sentence {
  const time = timeSpan(delay)
  if (expectation?.is !== 'when')
    return say(`The condition holds again, after ${time.en}.`, `经过${zh(time)}，条件重新成立。`)
  const whole = timeSpan(expectation.within + delay)
  return say(
    `The condition holds after ${whole.en} in all, ${time.en} past the deadline.`,
    `总共经过${zh(whole)}，条件才成立，比期限晚了${zh(time)}。`,
  )
}

/** The rules of a Service follow its Pods with a delay. */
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

function closingMoments(
  watch: StoryWatch,
  past: Past,
  breach: Breach,
  { recoveredAt, violation }: RunOutcome,
): readonly StoryMoment[] {
  if (breach.type === 'rule' || breach.type === 'unrest' || recoveredAt === undefined) return []
  const world = watch.worldAt(recoveredAt, past.world)
  const returned = servingPods(world, past.workloads).filter(
    (pod) => !servingPods(past.world, past.workloads).some(({ metadata }) => metadata.uid === pod.metadata.uid),
  )
  const sentence = paragraph(
    breach.type !== 'surplus' &&
      returned.length > 0 &&
      say(
        `${objectList(returned).en} ${returned.length > 1 ? 'are' : 'is'} ready.`,
        `${zh(objectList(returned))}已就绪。`,
      ),
    recoverySentence(recoveredAt - past.world.now, violation?.monitor.expectation),
  )
  return [{ type: 'recovery', world, sentence, subjects: returned.map((pod) => subjectFor(pod)) }]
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

/** All that is known if no setting is to blame. */
function triggerReason({ actions, start, world }: Past): Reason {
  const last = actions.at(-1)
  if (!last)
    return reasonFrom([
      `The manifests break the condition ${world.now === start.now ? 'as they are written' : 'as time passes'}, without any step or fault.`,
      'Change the objects that the violation names, or the condition if it asks for too much.',
      '无需任何步骤或故障，清单本身就会违反条件。',
      '修改违反条件的对象；如果条件过于严格，则修改条件。',
    ])
  const label = stepLabel(last.step)
  return reasonFrom([
    `No single setting was found to blame. The last step or fault before the violation was this: ${label.en}.`,
    'Run the Check without it, to see whether it is the cause. If it is, protect what it hits, or allow time to recover with `when`, `then` and `within`.',
    `没有找到导致问题的具体设置。违反条件之前的最后一个步骤或故障是：${zh(label)}。`,
    '去掉它再运行一次，确认它是否就是原因。如果是，请保护受它影响的对象，或用`when`、`then`和`within`留出恢复时间。',
  ])
}

function concernedObjects(
  breach: Breach,
  world: World,
  stage: RequestStage | undefined,
  spread: Spread | undefined,
): readonly KubeObject[] {
  // A Pod without an owner does not lead to the others that are gone by now.
  if (breach.type === 'shortage' && breach.objects.some((one) => one.kind === 'Pod' && !controllerOf(one))) return []
  const titles = stage
    ? [stage.cause.subject, ...(stage.cause.via ?? []), ...spread!.causes.map(({ subject }) => subject)]
    : []
  return [...breach.objects, ...objectsTitled(world, titles)]
}

function brokenStory(
  watch: StoryWatch,
  world: World,
  breach: Breach,
  { violation, spread, recoveredAt }: RunOutcome,
): Story {
  const { initial } = watch
  const stage = breach.type === 'requests' ? worstStageOf(spread, world.now - initial.world.now) : undefined
  const concerned = concernedObjects(breach, world, stage, spread)
  const past = watch.pastOf(
    concerned.length > 0 || !violation
      ? [...concerned, ...breach.objects]
      : involvedIn([violation.monitor.expectation], initial, world),
    world,
  )
  const deadline = deadlineSentence(violation)
  const reason = reasonOf(past, breach, deadline !== undefined, spread) ?? triggerReason(past)
  const isAboutPods = breach.type !== 'rule' || breach.objects.length > 0
  const leadUp = leadUpOf(isAboutPods ? past : { ...past, writes: [] })
  const trigger = leadUp.filter(
    (moment) => moment.type === 'effect' && moment.world.factCount === world.factCount && !deadline,
  )
  const troubled = troubledPods(
    world,
    ['shortage', 'requests'].includes(breach.type) && !stage?.load ? past.workloads : [],
  )
  const violated: StoryMoment = {
    type: 'violation',
    world,
    sentence: paragraph(
      ...trigger.map(({ sentence }) => sentence),
      deadline ?? lateReportSentence(past),
      breach.sentence,
      justReadySentence(past, breach, deadline !== undefined),
      stage ? stageSentence(stage) : (trigger.length === 0 || troubled.subjects.length > 1) && troubled.sentence,
    ),
    subjects: [...(reason.subjects ?? []), ...breach.subjects, ...troubled.subjects],
  }
  const earlier = leadUp.filter((moment) => !trigger.includes(moment))
  return {
    moments: [
      startMoment(past, breach),
      ...earlier,
      violated,
      ...closingMoments(watch, past, breach, { recoveredAt, violation }),
    ],
    cause: reason.cause,
    ...(reason.patch && { patch: reason.patch }),
    ...(reason.cure && { cure: { sentence: reason.cure, isTried: false } }),
  }
}

function untrimmedStory(watch: StoryWatch, outcome: RunOutcome): Story {
  const { violation, failure } = outcome
  if (violation) return brokenStory(watch, violation.snapshot.world, breachOf(violation), outcome)
  if (!failure) return { moments: heldMoments(watch, outcome) }
  const type = failure.world.traffic || failure.objects.some(({ kind }) => kind === 'Service') ? 'requests' : 'shortage'
  return brokenStory(watch, failure.world, { ...failure, type, needed: failure.needed ?? 1, subjects: [] }, outcome)
}

export function tellStory(watch: StoryWatch, outcome: RunOutcome): Story {
  const story = untrimmedStory(watch, outcome)
  const moments = story.moments.map(({ type, world, sentence, subjects }) => ({
    type,
    world,
    sentence,
    subjects: distinctBy(subjects, ({ kind, key }) => `${kind} ${key}`).slice(0, MAX_SUBJECTS),
  }))
  return { ...story, moments }
}
