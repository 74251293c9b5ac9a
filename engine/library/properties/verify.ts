/** `verify`: one run of a plan, with properties checked throughout. */
import { actMonitored, type MonitoredRun, runMonitored, startMonitoring } from '../../check/properties/monitor.ts'
import {
  descriptionOfProperty,
  indexProperties,
  type PropertyIndex,
  type PropertyViolation,
} from '../../check/properties/property.ts'
import { runPlan } from '../../check/properties/search.ts'
import type { World } from '../../cluster/world.ts'
import { injectionFacts } from '../../search/faults/catalogue.ts'
import { formatDuration } from '../../std/duration.ts'
import type { Millis } from '../../std/time.ts'
import {
  ARRAY,
  DURATION,
  fail,
  isRecord,
  millisOf,
  NAME,
  OBJECT,
  optional,
  requireFields,
  requireType,
  type,
} from '../arguments.ts'
import { clusterFrom } from '../cluster.ts'
import type { Cluster, Duration } from '../types.ts'
import { judgementOf } from './builders.ts'
import type { PlanStep } from './fault-types.ts'
import { faultText, resolveFault, scheduleRecovery } from './inject.ts'
import type { Property } from './types.ts'

export interface VerifyOptions {
  readonly invariants: readonly Property[]
  /** By default, no steps. */
  readonly plan?: readonly PlanStep[] | undefined
  /**
   * How long the invariants are still checked after the last step and the end of the last fault.
   * @defaultValue '30s'
   */
  readonly observe?: Duration | undefined
}

export interface Verification {
  /** The cluster at the end of the run. */
  readonly cluster: Cluster
  /** The descriptions of the properties that had something to judge, and of the situations that were reached. */
  readonly exercised: readonly string[]
  /** The descriptions of the others. */
  readonly notExercised: readonly string[]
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

function begin(world: World, properties: readonly Property[]): MonitoredRun {
  const judged = properties.map((property) => ({ property, ...judgementOf(property, world) }))
  return {
    ...startMonitoring(world),
    seen: new Set(judged.flatMap(({ property, isExercised }) => (isExercised ? [property.description] : []))),
    broken: judged.flatMap(({ property: { description: sentence, because }, violations = [] }) =>
      violations.map((violation) => ({ ...violation, sentence, because, at: world.now })),
    ),
  }
}

interface Progress {
  readonly run: MonitoredRun
  readonly timeline: readonly (readonly [at: Millis, text: string])[]
  /** When the last fault ends. */
  readonly faultsEnd: Millis
}

function takeStep(index: PropertyIndex, progress: Progress, step: PlanStep, position: number): Progress {
  if (progress.run.broken.length > 0) return progress
  const call = `verify: plan[${position}]`
  requireType(call, step, OBJECT)
  const { after = 0, ...action } = step
  const run = runMonitored(index, progress.run, progress.run.world.now + millisOf(`${call}: field "after"`, after))
  if (run.broken.length > 0) return { ...progress, run }
  const { now } = run.world
  if ('run' in action) {
    requireFields(call, 'field', action, { run: NAME })
    const entered = actMonitored(index, run, { type: 'line/entered', terminal: 'main', line: action.run })
    return { ...progress, run: entered, timeline: [...progress.timeline, [now, `$ ${action.run}`]] }
  }
  const fault = resolveFault(call, run.world, action)
  if (!fault) return { ...progress, run }
  const injected = injectionFacts(run.world, fault).reduce((next, fact) => actMonitored(index, next, fact), run)
  return {
    run: { ...injected, world: scheduleRecovery(injected.world, fault) },
    timeline: [...progress.timeline, [now, faultText(fault)]],
    faultsEnd: Math.max(progress.faultsEnd, now + fault.duration),
  }
}

/** Recovery is judged when the faults end, and again after `observe`, because the effect of the last step may be late. */
function finish(index: PropertyIndex, { run, faultsEnd }: Progress, observe: Millis): MonitoredRun {
  if (run.broken.length > 0) return run
  const calm = runMonitored(index, run, Math.max(faultsEnd, run.world.now))
  if (calm.broken.length > 0) return calm
  const recovered = runPlan(index, calm.world, [])
  const merged = { ...recovered, seen: new Set([...calm.seen, ...recovered.seen]) }
  if (merged.broken.length > 0) return merged
  const observed = runMonitored(index, merged, calm.world.now + observe)
  if (observed.broken.length > 0) return observed
  const last = runPlan(index, observed.world, [], [])
  return { ...last, seen: new Set([...observed.seen, ...last.seen]) }
}

function violationText(start: Millis, { timeline }: Progress, violation: PropertyViolation): string {
  const { sentence, because, object, says, at } = violation
  const rows = [...timeline, [at, `${object}: ${says}`] as const].map(
    ([time, text]) => `  ${`+${formatDuration(time - start)}`.padEnd(12)} ${text}`,
  )
  return [`Property violated: ${sentence}`, ...rows, ...(because ? [`Why it matters: ${because}`] : [])].join('\n')
}

const OPTIONS = { invariants: ARRAY, plan: optional(ARRAY), observe: optional(DURATION) }

const CLUSTER = type('a result of cluster()', (value) => isRecord(value) && typeof value.world === 'function')

/**
 * Runs a plan on a fork of the cluster, ends all faults, and waits for recovery. Throws with a timeline at the first
 * violation of a property.
 * @example verify(base, { invariants, plan: [{ after: '5s', fault: 'NodeCrash', target: 'node-1', duration: '1m' }] })
 */
export function verify(cluster: Cluster, options: VerifyOptions): Verification {
  requireType('verify: the first argument', cluster, CLUSTER)
  requireFields('verify', 'option', options, OPTIONS)
  const { invariants: properties, plan = [], observe = '30s' } = options
  requireProperties('verify', properties)
  const [index, world] = [indexProperties(properties), cluster.world()]
  const progress = plan.reduce<Progress>((before, step, position) => takeStep(index, before, step, position), {
    run: begin(world, properties),
    timeline: [],
    faultsEnd: world.now,
  })
  const last = finish(index, progress, millisOf('verify', observe))
  if (last.broken[0]) fail(violationText(world.now, progress, last.broken[0]))
  const descriptions = properties.map(descriptionOfProperty)
  return {
    cluster: clusterFrom(last.world),
    exercised: descriptions.filter((one) => last.seen.has(one)),
    notExercised: descriptions.filter((one) => !last.seen.has(one)),
  }
}
