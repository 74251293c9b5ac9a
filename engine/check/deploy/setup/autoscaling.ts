/** Configures the node autoscaler for the pools that have `autoscale`, and reports what it assumes. */
import type { Fact } from '../../../cluster/fact.ts'
import { AUTOSCALE_DEFAULTS, type AutoscaledPool, type AutoscaleTuning } from '../../../cluster/node-pools/state.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { NodePool } from '../../model/applications/config.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { machinesOf } from './nodes.ts'

const poolName = (index: number): string => `pool-${index + 1}`

/**
 * The fact (a recorded input of the simulation) that starts the autoscaler, or none if no pool autoscales. The cluster
 * must have the machines of `machinesOf(pools)`.
 */
export function autoscalerFacts(pools: readonly NodePool[], { scalesDown = true } = {}): readonly Fact[] {
  const autoscaled = pools.flatMap((pool, index): readonly AutoscaledPool[] => {
    if (!pool.autoscale) return []
    // The machines are listed pool by pool, so those of this pool are the last ones.
    const machines = machinesOf(pools.slice(0, index + 1))
    const initialMachines = machines.slice(machines.length - pool.count).map(({ name }) => name)
    const onePerZone = machinesOf([{ ...pool, count: Math.max(1, pool.zones.length) }])
    // A template describes the nodes that the autoscaler adds in one zone. Each gets its own name and address.
    const templates = onePerZone.map(({ name: _name, address: _address, ...template }) => template)
    return [{ name: poolName(index), ...AUTOSCALE_DEFAULTS, ...pool.autoscale, templates, initialMachines }]
  })
  return autoscaled.length > 0 ? [{ type: 'autoscaler/configured', pools: autoscaled, scalesDown }] : []
}

function defaultText(field: keyof AutoscaleTuning): string {
  const value = AUTOSCALE_DEFAULTS[field]
  return `${field}: ${field === 'utilizationThreshold' ? value : formatDuration(value)}`
}

const OTHER_FLAGS =
  'Its flags that "autoscale" does not set have their defaults. It scans every 10s, and gives a Pod at most 10m to terminate.'
const SCALE_DOWN_ORDER =
  'Empty nodes go first, and then the node with the largest share of some workload. A real autoscaler may choose another.'
const COREDNS_BUDGET =
  'Assumed to have a PodDisruptionBudget, so its node can be removed while another replica is ready.'
const GROUP_PER_ZONE =
  'Assumed to be one node group for each zone, with --balance-similar-node-groups. A single group may add a node in the wrong zone.'
const ONLY_SCALES_UP = 'It has its default flags, but only adds nodes. Write a Check to see its scale-downs.'

export function autoscalingAssumptions(
  pools: readonly NodePool[],
  scalesDown: boolean,
  place: Place,
): readonly Assumption[] {
  if (!pools.some(({ autoscale }) => autoscale)) return []
  // The other settings only concern scale-downs.
  const fields = (scalesDown ? Object.keys(AUTOSCALE_DEFAULTS) : ['startup']) as readonly (keyof AutoscaleTuning)[]
  const assume = (subject: string, message: string): Assumption => ({ topic: 'nodes', subject, message, place })
  const ofPools = pools.flatMap(({ autoscale, zones }, index): readonly Assumption[] => {
    if (!autoscale) return []
    const defaults = fields.filter((field) => autoscale[field] === undefined).map(defaultText)
    return [
      ...(defaults.length > 0
        ? [`Assumed to autoscale with ${defaults.join(', ')}. Set yours under "autoscale".`]
        : []),
      ...(zones.length > 1 ? [GROUP_PER_ZONE] : []),
    ].map((message) => assume(poolName(index), message))
  })
  if (!scalesDown) return [...ofPools, assume('Cluster Autoscaler', ONLY_SCALES_UP)]
  return [
    ...ofPools,
    assume('Cluster Autoscaler', OTHER_FLAGS),
    assume('Scale-down', SCALE_DOWN_ORDER),
    assume('CoreDNS', COREDNS_BUDGET),
  ]
}
