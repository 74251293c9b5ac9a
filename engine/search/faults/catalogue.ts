/**
 * Looks up the faults that can be injected into a simulated cluster, such as `NodeCrash`, for tests, exercises, the
 * library and `kubefold ctl`. A search repeats a test with generated faults.
 */
import type { Fact } from '../../cluster/fact.ts'
import { scheduleFact, type World } from '../../cluster/world.ts'
import type { Millis } from '../../std/time.ts'
import { FAULT_DEFINITIONS, type Fault } from './definitions.ts'
import { FAULT_DEFAULTS, type FaultParameter, type TargetType } from './fault.ts'
import { FAULT_KINDS, type FaultKind } from './kinds.ts'
import { TARGETS } from './targets.ts'

export type { Fault, TargetType }

/** The faults that a search injects if the user names none. */
export const DEFAULT_FAULT_KINDS: readonly FaultKind[] = FAULT_KINDS.filter((kind) => !FAULT_DEFINITIONS[kind].isOptIn)

/** The current name for each earlier name that Check files accept. */
export const FAULT_ALIASES: Readonly<Record<string, FaultKind>> = Object.fromEntries(
  FAULT_KINDS.flatMap((kind) => (FAULT_DEFINITIONS[kind].aliases ?? []).map((alias) => [alias, kind])),
)

export const describeFault = (kind: FaultKind): string => FAULT_DEFINITIONS[kind].description

export const targetTypeOf = (kind: FaultKind): TargetType => FAULT_DEFINITIONS[kind].targetType

export const interruptsWrites = (kind: FaultKind): boolean => FAULT_DEFINITIONS[kind].interruptsWrites === true

/** The types of fault point at which `explore` tries this fault on a controller under test. */
export const explorePointsOf = (kind: FaultKind): readonly string[] => FAULT_DEFINITIONS[kind].explorePoints ?? []

const TYPES_WITH_LABELS: readonly TargetType[] = [
  'node',
  'pair of nodes',
  'Pod',
  'cloud instance',
  'Pod or node',
  'worker node',
]

export function parametersOf(kind: FaultKind): readonly FaultParameter[] {
  const { targetType, parameters = [] } = FAULT_DEFINITIONS[kind]
  return TYPES_WITH_LABELS.includes(targetType) ? ['all', ...parameters] : parameters
}

type ParameterValues = Pick<Fault, FaultParameter>

/** Those of the given parameters that apply to this kind. */
export const parametersFrom = (kind: FaultKind, given: ParameterValues = {}): ParameterValues =>
  Object.fromEntries(parametersOf(kind).flatMap((name) => (given[name] === undefined ? [] : [[name, given[name]]])))

export const defaultTargetOf = (kind: FaultKind): string | undefined => FAULT_DEFINITIONS[kind].defaultTarget

/** The time from the start of a fault to its end. */
export const totalDurationOf = ({ fault, duration, notice }: Pick<Fault, 'fault' | 'duration' | 'notice'>): Millis =>
  parametersOf(fault).includes('notice') ? (notice ?? FAULT_DEFAULTS.notice) + duration : duration

/** The targets that a search chooses from. Pods in kube-system are not among them. */
export function targetsOf(world: World, kind: FaultKind): readonly string[] {
  const { targetType, excludedTarget } = FAULT_DEFINITIONS[kind]
  return TARGETS[targetType](world).filter((target) => target !== excludedTarget)
}

/** Gives a fault the full name of its target, and lengthens it if that target cannot recover so soon. */
export function faultOnTarget<Settings extends Omit<Fault, 'target'>>(
  world: World,
  settings: Settings,
  target: string,
): Settings & Fault {
  const minDuration = FAULT_DEFINITIONS[settings.fault].minDuration?.(target, world) ?? 0
  return { ...settings, target, duration: Math.max(settings.duration, minDuration) }
}

/** Picks one of `targetsOf` by a number of any size. Empty if there is none. */
export function faultOnPickedTarget<Settings extends Omit<Fault, 'target'>>(
  world: World,
  settings: Settings,
  pick: number,
): readonly (Settings & Fault)[] {
  const targets = targetsOf(world, settings.fault)
  return targets.length === 0 ? [] : [faultOnTarget(world, settings, targets[pick % targets.length]!)]
}

/** The facts that start a fault in this world. Its target must be resolved: see `faultsOnTargets`. */
export const injectionFacts = (world: World, fault: Fault): readonly Fact[] =>
  FAULT_DEFINITIONS[fault.fault].inject(fault, world)

/** The facts that end a fault. The caller applies them when its duration has passed. */
export const recoveryFacts = (fault: Fault): readonly Fact[] => FAULT_DEFINITIONS[fault.fault].recover?.(fault) ?? []

/** Schedules the end of a fault that starts now. */
export const scheduleRecovery = (world: World, fault: Fault): World =>
  recoveryFacts(fault).reduce((next, fact) => scheduleFact(next, fault.duration, fact), world)

/** An idle cluster does not need its control plane or its cloud provider, so a scenario injects their faults into a rollout. */
export const coincidesWithRollout = (kind: FaultKind): boolean =>
  ['controller', 'control plane component', 'cloud provider'].includes(targetTypeOf(kind))
