/**
 * Looks up the faults that can be injected into a simulated cluster, such as `NodeCrash`, for tests, exercises, the
 * library and `kubefold ctl`. A search repeats a test with generated faults.
 */
import type { Pod } from '../../api/types.generated.ts'
import type { Fact } from '../../cluster/fact.ts'
import { scheduleFact, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { isPodActive } from '../../kinds/core/pod/pod-state.ts'
import { sortedKeys } from '../../std/sorted.ts'
import { FAULT_DEFINITIONS } from './definitions.ts'
import type { Fault, FaultKind, TargetType } from './fault.ts'

export type { Fault, FaultKind, TargetType }

export const FAULT_KINDS = Object.keys(FAULT_DEFINITIONS) as readonly FaultKind[]

export const isFaultKind = (name: unknown): name is FaultKind => FAULT_KINDS.includes(name as FaultKind)

/** The faults that a search injects if the user names none. */
export const DEFAULT_FAULT_KINDS: readonly FaultKind[] = FAULT_KINDS.filter((kind) => !FAULT_DEFINITIONS[kind].isOptIn)

/** The current name for each earlier name that Check files accept. */
export const FAULT_ALIASES: Readonly<Record<string, FaultKind>> = Object.fromEntries(
  FAULT_KINDS.flatMap((kind) => (FAULT_DEFINITIONS[kind].aliases ?? []).map((alias) => [alias, kind])),
)

export const describeFault = (kind: FaultKind): string => FAULT_DEFINITIONS[kind].description

export const targetTypeOf = (kind: FaultKind): TargetType => FAULT_DEFINITIONS[kind].targetType

export const interruptsWrites = (kind: FaultKind): boolean => FAULT_DEFINITIONS[kind].interruptsWrites === true

export const hasDuration = (kind: FaultKind): boolean => !FAULT_DEFINITIONS[kind].isInstant

/** The types of fault point at which `explore` tries this fault on a controller under test. */
export const explorePointsOf = (kind: FaultKind): readonly string[] => FAULT_DEFINITIONS[kind].explorePoints ?? []

const TARGETS: Readonly<Record<TargetType, (world: World) => readonly string[]>> = {
  node: ({ machines }) => sortedKeys(machines),
  'pair of nodes': ({ machines }) =>
    sortedKeys(machines).flatMap((one, index, all) => all.slice(index + 1).map((other) => `${one} ${other}`)),
  Pod: ({ server }) =>
    (listObjects(server.store, 'pods') as readonly Pod[])
      .filter((pod) => pod.metadata.namespace !== 'kube-system' && isPodActive(pod))
      .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
  controller: ({ controllers }) => [...sortedKeys(controllers), 'kube-scheduler'],
  'control plane component': ({ controlPlane }) =>
    controlPlane ? ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] : [],
  'cloud provider': ({ cloud }) => (cloud ? ['cloud'] : []),
  'cloud instance': ({ cloud }) => (cloud ? sortedKeys(cloud.machines) : []),
}

/** The targets that a search chooses from. Pods in kube-system are not among them. */
export function targetsOf(world: World, kind: FaultKind): readonly string[] {
  const { targetType, excludedTarget } = FAULT_DEFINITIONS[kind]
  return TARGETS[targetType](world).filter((target) => target !== excludedTarget)
}

/** The facts that start a fault in this world. Its target must be resolved: see `findTarget`. */
export const injectionFacts = (world: World, fault: Fault): readonly Fact[] =>
  FAULT_DEFINITIONS[fault.fault].inject(fault, world)

/** The facts that end a fault. The caller applies them when its duration has passed. */
export const recoveryFacts = (fault: Fault): readonly Fact[] => FAULT_DEFINITIONS[fault.fault].recover?.(fault) ?? []

/** Schedules the end of a fault that starts now. */
export const scheduleRecovery = (world: World, fault: Fault): World =>
  recoveryFacts(fault).reduce((next, fact) => scheduleFact(next, fault.duration, fact), world)
