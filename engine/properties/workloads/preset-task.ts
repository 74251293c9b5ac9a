/**
 * Configures the random fault search of `kubefold explore` for a preset, which is a predefined simulated cluster. It uses swarm testing:
 * each long run deploys up to three sample workloads, so that its few commands and faults hit the same controllers. Some begin with a fault
 * that is aimed at one write (aimed-faults.ts). `world` is the seed of an initial cluster, and `focus` is a random number that picks the
 * component to disturb. Short runs have one workload.
 */
import fc from 'fast-check'
import type { Fact } from '../../cluster/fact.ts'
import { ALL_PROPERTIES } from '../all.ts'
import {
  type ActionTargets,
  actionTargetsOf,
  cloudFaults,
  faultsFor,
  faultsOfComponent,
  healAllFaults,
} from '../arbitraries.ts'
import { controlPlaneActions } from '../control-plane/actions.ts'
import { hasControlPlane } from '../control-plane/scope.ts'
import { withControlPlaneRuns } from '../control-plane/swarm.ts'
import type { Swarm } from '../random-plans.ts'
import type { SearchTask } from '../search.ts'
import { aimedFaults } from './aimed-faults.ts'
import { aimedRuns } from './aimed-runs.ts'
import { bursts } from './bursts.ts'
import { NODE_COMMANDS, WORKLOADS } from './catalog.ts'
import { commandsFrom } from './commands.ts'
import { singleCommands } from './single-commands.ts'
import type { SampleWorkload } from './workload.ts'
import { CLUSTER_SEEDS, initialHistory, workloadsOf, worldSeed } from './worlds.ts'

const MAX_WORKLOADS = 3
/** A random fault has an effect only if later actions give its component work, so a long run needs many. */
const MIN_ACTIONS = 8
const MAX_ACTIONS = 12
const HALF_OF_FOCUS_RANGE = 2 ** 31

/** These act on every workload. */
const GENERIC_CONTROLLERS = ['generic-garbage-collector', 'namespace-controller']

/**
 * The faults of the one component that a run concentrates on. Spread over all components, most faults would hit an idle
 * one, and two faults would hardly ever hit the same.
 */
function focusedFaults(
  workloads: readonly SampleWorkload[],
  targets: ActionTargets,
  focus: number,
): fc.Arbitrary<Fact> {
  const { machines, inCloud } = targets
  const usesCloud = inCloud && workloads.some(({ cloudCommands }) => cloudCommands)
  if (usesCloud && focus >= HALF_OF_FOCUS_RANGE) return cloudFaults(targets)
  const clients = [
    ...workloads.flatMap(({ controllers }) => controllers),
    'kube-scheduler',
    'generic-garbage-collector',
  ]
  const client = clients[focus % (clients.length + Math.min(machines.length, 1))]
  return client === undefined ? faultsOfComponent(machines, 'kubelets') : faultsOfComponent([client], client)
}

function actionsOn(
  workloads: readonly SampleWorkload[],
  targets: ActionTargets,
  focus: number,
  faults?: fc.Arbitrary<Fact>,
): fc.Arbitrary<Fact> {
  const commands = workloads.map(({ commands, cloudCommands = [] }) =>
    commandsFrom(targets.inCloud ? [...commands, ...cloudCommands] : commands, targets),
  )
  const controllers = [...workloads.flatMap((workload) => workload.controllers), ...GENERIC_CONTROLLERS]
  return fc.oneof(
    { weight: 10, arbitrary: fc.oneof(...commands) },
    { weight: 2, arbitrary: commandsFrom(NODE_COMMANDS, targets) },
    { weight: 6, arbitrary: focusedFaults(workloads, targets, focus) },
    { weight: 3, arbitrary: faultsFor({ ...targets, controllers }) },
    { weight: 3, arbitrary: faultsFor(targets) },
    ...(faults ? [{ weight: 10, arbitrary: faults }] : []),
  )
}

export interface PresetOptions {
  /** The workloads to choose from. The default is all of them. */
  readonly workloads?: readonly SampleWorkload[]
  /** Further faults, which make up about a third of the actions. By default those of a control plane on machines. */
  readonly faults?: fc.Arbitrary<Fact>
}

function swarmOf(targets: ActionTargets, { workloads = WORKLOADS, faults }: PresetOptions): Swarm {
  const enabled = fc.subarray([...workloads], { minLength: 1, maxLength: Math.min(MAX_WORKLOADS, workloads.length) })
  // Short runs have no faults of a cloud or a control plane, and would delay the runs that do.
  const hasOwnFaults = faults !== undefined || targets.inCloud
  const shortRuns = {
    single: singleCommands(workloads, targets.terminal),
    aimed: aimedRuns(workloads, targets.terminal),
    burst: bursts(workloads, targets),
  }
  return {
    ...(!hasOwnFaults && { shortRuns }),
    worlds: fc.tuple(fc.nat(CLUSTER_SEEDS - 1), enabled).map(([seed, chosen]) => worldSeed(seed, chosen)),
    actionsIn: (world, focus = 0) => actionsOn(workloadsOf(world), targets, focus, faults),
    aimedIn: (world) => aimedFaults(workloadsOf(world), targets.terminal),
    simpler: (world) => workloadsOf(world).map((workload) => world - worldSeed(0, [workload])),
  }
}

/** Everything of a search but its seed and its number of runs. */
export function presetTask(preset: string, options: PresetOptions = {}): Omit<SearchTask, 'runs' | 'seed'> {
  const { world } = initialHistory(preset, 0)
  const targets = actionTargetsOf(world, [])
  const faults = hasControlPlane(world) ? controlPlaneActions(world) : undefined
  const swarm = faults
    ? withControlPlaneRuns(swarmOf(targets, { faults, ...options }), faults)
    : swarmOf(targets, options)
  return {
    begin: (seed) => initialHistory(preset, seed).world,
    properties: ALL_PROPERTIES,
    swarm,
    actions: swarm.actionsIn(worldSeed(0, options.workloads ?? WORKLOADS)),
    recovery: healAllFaults(targets),
    minActions: MIN_ACTIONS,
    maxActions: MAX_ACTIONS,
  }
}
