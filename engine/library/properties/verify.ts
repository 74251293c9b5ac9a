/**
 * `verify`: one run of a plan, with expectations and properties checked throughout.
 *
 * The verdicts of a Check map to the result like this: `held` is in `exercised`, `not reached` and `undecided` are in
 * `notExercised`, and `broken` throws. Unlike a Check, there is one run, with the seed of the cluster, and there is no
 * `after: installStart`. A step starts together with the previous one unless it has `after`, and a fault lasts ten
 * seconds unless it has a `duration`.
 *
 * After the plan, every fault in the copy ends, including one that the user began earlier with a method such as
 * `crashNode`. To keep a node down, the plan needs a `NodeCrash` with a `duration`. A predicate must read only its
 * argument, because the original cluster sees nothing of the plan. `verify` throws if one reads the original.
 */

import type { CheckFile } from '../../check/checks/file/check-file.ts'
import type { ExpectationResult } from '../../check/model/results/check-result.ts'
import type { World } from '../../cluster/world.ts'
import { descriptionOfProperty, type PropertyViolation } from '../../search/property.ts'
import { type PropertyRun, recover, startRun } from '../../search/property-run.ts'
import { advance } from '../../search/runner.ts'
import { formatTimeline, type TimelineEntry } from '../../search/timeline.ts'
import { formatDuration } from '../../std/duration.ts'
import { groupBy } from '../../std/group-by.ts'
import { isRecord } from '../../std/json-value.ts'
import { distinctBy } from '../../std/lists.ts'
import type { Millis } from '../../std/time.ts'
import { ARRAY, DURATION, fail, millisOf, optional, requireFields, requireType, type } from '../arguments.ts'
import { clusterFrom } from '../cluster.ts'
import { checkFrom } from '../expectations/read.ts'
import { followCheckSteps, judgeExpectations } from '../expectations/run.ts'
import type { Expectation } from '../expectations/types.ts'
import { withFailureLog, withoutFailureLog } from '../terminal.ts'
import type { Cluster, Duration } from '../types.ts'
import { whyNotExercised } from './coverage.ts'
import type { VerifyStep } from './fault-types.ts'
import { followSteps, type TimedStep } from './follow-steps.ts'
import { indexUserProperties, judgeCurrentState } from './index-properties.ts'
import { awaitPlanCommands, failedPlanCommand } from './plan-commands.ts'
import { watchRelapses } from './relapses.ts'
import type { Property } from './types.ts'

/** The options of `verify`. */
export interface VerifyOptions {
  /**
   * Expectations, which are written and judged as in a Check. The objects that you have created so far take the place of its manifests.
   * @example expect: [{ eventually: 'ready', after: 'lastFault', within: '2m' }]
   */
  readonly expect?: readonly Expectation[] | undefined
  /**
   * Properties whose predicates are your own functions. Each needs a different description.
   * @example invariants: [never('a Job exists', ({ list }) => list('jobs').length)]
   */
  readonly invariants?: readonly Property[] | undefined
  /**
   * The faults, commands and changes of traffic, in order. By default, there are none.
   * @example plan: [{ after: '5s', fault: 'NodeCrash', target: 'node-1' }]
   */
  readonly plan?: readonly VerifyStep[] | undefined
  /**
   * How long the run goes on after the last step and the end of the last fault. By default, `invariants` get 30 seconds, and `expect` gets
   * as long as in a Check without a `duration`.
   * @example observe: '10m'
   */
  readonly observe?: Duration | undefined
}

/** What `verify` returns if nothing was violated. It lists an expectation like a property, under its `name` or else its text. */
export interface Verification {
  /** The cluster at the end of the run. */
  readonly cluster: Cluster
  /** The descriptions of the properties that the run really tested. A property from `sometimes` is listed if its situation occurred. */
  readonly exercised: readonly string[]
  /**
   * The descriptions of the properties that are not in `exercised`. These passed without being tested, for example because their `when` was
   * never true, a label selector never matched, or their predicate cannot fail.
   */
  readonly notExercised: readonly string[]
  /** For each description in `notExercised`, why the run did not test that property. */
  readonly reasons: Readonly<Record<string, string>>
  /** For some expectations in `exercised`, what the pass does not prove. A Check prints the same remark beside `held`. */
  readonly remarks: Readonly<Record<string, string>>
}

const PROPERTY = type(
  'a result of always, never, eventually, eachWrite or sometimes',
  (value) => isRecord(value) && typeof value.description === 'string' && typeof value.because === 'string',
)

/** Coverage is counted by description, so each must be unique. */
export function requireProperties(call: string, properties: readonly Property[]): void {
  for (const [index, property] of properties.entries()) requireType(`${call}: invariants[${index}]`, property, PROPERTY)
  const repeated = properties.map(descriptionOfProperty).find((one, index, all) => all.indexOf(one) !== index)
  if (repeated) fail(`${call}: two properties have the description "${repeated}". Change one.`)
}

/** One section for each property that the last state violated, with every object. */
function violationsText(
  start: Millis,
  steps: readonly TimelineEntry[],
  violations: readonly PropertyViolation[],
): string {
  const formatTime = (time: Millis): string => `  +${formatDuration(time - start).padEnd(10)}`
  const sections = [...groupBy(violations, ({ description }) => description)].map(([description, ofProperty]) => {
    const { because } = ofProperty[0]!
    const entries = ofProperty.map(({ at, object, message }) => ({ at, text: `${object}: ${message}` }))
    const lines = formatTimeline([...steps, ...distinctBy(entries, ({ text }) => text)], formatTime, 'left')
    return [`Property violated: ${description}`, ...lines, ...(because ? [`Why it matters: ${because}`] : [])].join(
      '\n',
    )
  })
  return sections.join('\n')
}

/** Only the run of a Check can judge these steps. */
const hasVerdict = (step: unknown): boolean => isRecord(step) && (step.wait ?? step.refused) !== undefined

/** Ends the faults. `eventually` is judged then, while the cluster reacts to the steps, and once more after `observe`. */
function awaitRecovery(run: PropertyRun, statesBefore: readonly World[], observe: Millis): void {
  const end = run.world.now + observe
  recover(run)
  const watches = watchRelapses(run, statesBefore, run.world)
  advance(run, end, () => {
    for (const { see } of watches) see(run.world)
    return false
  })
  const observed = run.world
  recover(run, [])
  if (!run.isStopped) run.violations.push(...watches.flatMap(({ finish }) => finish(observed)))
}

/** Returns the run at its end, or throws. With a Check, that takes the steps, so that both see the same run. */
function judgeProperties(world: World, options: VerifyOptions, check: CheckFile | undefined): PropertyRun {
  const { invariants: properties = [], plan = [], observe = '30s' } = options
  const run = startRun(indexUserProperties(properties), check ? world : withFailureLog(world))
  judgeCurrentState(run, properties)
  const timeline: TimelineEntry[] = []
  const callOf = (position: number): string => `verify: plan[${position}]`
  const statesBefore: World[] = []
  const onStep = (text: string, before: World): void => {
    timeline.push({ at: before.now, text })
    statesBefore.push(before)
  }
  if (!check) followSteps(run, plan as readonly TimedStep[], callOf, (text) => onStep(text, run.world))
  const unfinished = check ? followCheckSteps(run, check, onStep) : awaitPlanCommands(run, plan)
  awaitRecovery(run, statesBefore, millisOf('verify', observe))
  if (run.world.traffic) judgeCurrentState(run, properties)
  if (run.violations.length > 0) fail(violationsText(world.now, timeline, run.violations))
  const failed = check ? undefined : failedPlanCommand(world, run.world, plan)
  if (failed ?? unfinished) fail(`verify: ${failed ?? unfinished}`)
  return run
}

function verdictOfProperty({ covered }: PropertyRun, property: Property): ExpectationResult {
  const says = descriptionOfProperty(property)
  const reason = whyNotExercised(covered, property)
  return reason ? { says, verdict: 'not reached', reason } : { says, verdict: 'held' }
}

function verificationOf(world: World, verdicts: readonly ExpectationResult[]): Verification {
  const held = new Map<string, string>()
  const untested = new Map<string, string>()
  for (const { says, name = says, verdict, reason = '' } of verdicts) {
    // Two expectations have the same text if they differ only in a field such as `after`.
    let title = name
    for (let number = 2; held.has(title) || untested.has(title); number++) title = `${name} (${number})`
    if (verdict === 'held') held.set(title, reason)
    else untested.set(title, reason)
  }
  return {
    cluster: clusterFrom(withoutFailureLog(world)),
    exercised: [...held.keys()],
    notExercised: [...untested.keys()],
    reasons: Object.fromEntries(untested),
    remarks: Object.fromEntries([...held].filter(([, remark]) => remark)),
  }
}

const OPTIONS = {
  expect: optional(ARRAY),
  invariants: optional(ARRAY),
  plan: optional(ARRAY),
  observe: optional(DURATION),
}

export const CLUSTER = type('a result of cluster()', (value) => isRecord(value) && typeof value.world === 'function')

/**
 * Checks that a Check's expectations, and properties built with functions such as `always`, hold while a plan runs. A plan is a list of
 * faults and commands. `verify` runs it on a copy of the cluster, ends all faults, and waits for the cluster to recover. At a violation, it
 * throws with a timeline. It also throws if a command of the plan fails, because the run then did not test what you planned. A command
 * that still runs 15 minutes after the last step leaves the expectations untested, and is an error if there are properties.
 * @example
 * import assert from 'node:assert/strict'
 * import { always, cluster, verify } from 'kubefold'
 *
 * const base = cluster({
 *   images: [{ match: 'acme/web', paths: { '/': { calls: ['db:5432'] } } }, { match: 'acme/db' }],
 * })
 * base.run('kubectl run web --image=acme/web --port=80 --expose')
 * base.run('kubectl run db --image=acme/db --port=5432 --expose')
 * base.advance('1m')
 * base.startTraffic({ name: 'shop', url: 'http://web/', rate: 50, timeout: '2s' })
 * base.advance('1m')
 *
 * const invariants = [always('few requests fail', ({ traffic }) => traffic('shop', '1m').errorRate < 0.01)]
 * verify(base, { invariants, plan: [{ traffic: 'shop', rate: 500, over: '1m' }] })
 *
 * const slowDatabase = { image: 'acme/db', request: { latency: '3s' } }
 * assert.throws(() => verify(base, { invariants, plan: [slowDatabase] }), /few requests fail/)
 */
export function verify(cluster: Cluster, options: VerifyOptions): Verification {
  requireType('verify: the first argument', cluster, CLUSTER)
  requireFields('verify', 'option', options, OPTIONS)
  const { expect = [], invariants = [], plan = [] } = options
  const needsCheck = expect.length > 0 || plan.some(hasVerdict)
  if (!needsCheck && !options.invariants)
    fail('verify: there is nothing to check. Give "expect", "invariants" or both.')
  requireProperties('verify', invariants)
  const world = cluster.world()
  const observe = options.observe === undefined ? undefined : millisOf('verify', options.observe)
  const check = needsCheck ? checkFrom(world, plan, expect, observe) : undefined
  const judged = check && judgeExpectations(world, check)
  if (judged && invariants.length === 0) return verificationOf(judged.finalWorld, judged.verdicts)
  const run = judgeProperties(world, options, check)
  const verdicts = [...invariants.map((property) => verdictOfProperty(run, property)), ...(judged?.verdicts ?? [])]
  return verificationOf(judged?.finalWorld ?? run.world, verdicts)
}
