/** Validates the options of `cluster()` and builds the initial state. */
import { machinesOf } from '../check/cluster/nodes.ts'
import type { NodePool } from '../check/config/config.ts'
import { bareMachines } from '../cluster/presets/bare-machines.ts'
import { bareCloudCluster } from '../cluster/presets/cloud.ts'
import { newCluster, nodes as numberedMachines } from '../cluster/presets/cluster.ts'
import { stackedCluster } from '../cluster/presets/kubeadm.ts'
import { act, settle } from '../cluster/run.ts'
import type { World } from '../cluster/world.ts'
import type { ImageRule } from '../images/registry/image-settings.ts'
import { ALL_SERIES, isSeries, LATEST, seriesOf } from '../images/registry/releases.ts'
import { minutes } from '../std/time.ts'
import { ARRAY, BOOLEAN, either, fail, integer, OBJECT, requireOptions, STRING, STRING_MAP, type } from './arguments.ts'
import { configOf } from './config.ts'
import { rulesOfImages } from './image/define-image.ts'
import type { ClusterOptions } from './types.ts'

export const MAX_NODES = 5000

const OPTIONS = {
  nodes: either(integer(0, MAX_NODES), { ...ARRAY, description: 'an array of node pools' }),
  images: ARRAY,
  config: either(OBJECT, STRING),
  controlPlanes: integer(0, MAX_NODES),
  version: type('a version such as "v1.35.7"', (value) => typeof value === 'string' && /^v?1\.\d+\.\d+$/.test(value)),
  bare: BOOLEAN,
  cloud: BOOLEAN,
  seed: type('an integer', Number.isInteger),
  files: STRING_MAP,
  controllers: ARRAY,
}

/** The options, with defaults and with the Config resolved. */
interface Plan {
  readonly nodes: number | readonly NodePool[]
  /** Undefined if unknown images fail to pull. */
  readonly images: readonly ImageRule[] | undefined
  readonly controlPlanes: number
  readonly version: string | undefined
  readonly bare: boolean
  readonly cloud: boolean
  readonly seed: number
  readonly files: Readonly<Record<string, string>>
}

function requireCompatible({ nodes, controlPlanes, version, bare, cloud }: Plan): void {
  const kubeadmOption = bare ? 'bare' : controlPlanes > 0 ? 'controlPlanes' : undefined
  if (kubeadmOption && cloud)
    fail(`cluster: the options "cloud" and "${kubeadmOption}" cannot be combined. Remove one.`)
  if (kubeadmOption && typeof nodes !== 'number')
    fail(`cluster: node pools cannot be combined with the option "${kubeadmOption}". Set "nodes" to a number.`)
  if (version === undefined || version === LATEST) return
  if (!isSeries(seriesOf(version)))
    fail(`cluster: the version ${version} is not modelled. Use a patch release of ${ALL_SERIES.join(', ')}.`)
  if (bare) fail(`cluster: the option "version" cannot be combined with "bare": the machines have kubeadm ${LATEST}.`)
  if (controlPlanes === 0)
    fail(`cluster: the option "version" requires "controlPlanes". Add controlPlanes: 1, or remove it to get ${LATEST}.`)
}

export function planOf(options: ClusterOptions): Plan {
  requireOptions('cluster', options, OPTIONS)
  const { nodes, images, controlPlanes = 0, version, bare = false, cloud = false, seed = 1, files = {} } = options
  const config = options.config === undefined ? undefined : configOf('cluster', options.config)
  if (config?.existing?.length)
    fail('cluster: "cluster.existing" of the Config applies only to check(). Remove it, and apply() those manifests.')
  const plan: Plan = {
    nodes:
      typeof nodes === 'object' ? configOf('cluster', { cluster: { nodes } }).nodes! : (nodes ?? config?.nodes ?? 3),
    images: images ? [...rulesOfImages('cluster', images), ...(config?.images ?? [])] : config?.images,
    version: version?.replace(/^v?/, 'v'),
    ...{ controlPlanes, bare, cloud, seed, files },
  }
  requireCompatible(plan)
  return plan
}

function startNodes({ nodes, controlPlanes, version, bare, cloud, seed, files }: Plan): World {
  const machines = typeof nodes === 'number' ? numberedMachines(nodes) : machinesOf(nodes)
  const workers = machines.length
  if (bare) return bareMachines({ seed, files, workers, ...(controlPlanes && { controlPlanes }) })
  if (controlPlanes) return stackedCluster({ seed, files, controlPlanes, workers, ...(version && { version }) })
  return settle((cloud ? bareCloudCluster : newCluster)({ seed, files, machines }), minutes(5))
}

export function initialWorld(plan: Plan): World {
  const [world, rules] = [startNodes(plan), plan.images]
  return rules ? act(world, { type: 'images/configured', settings: { unknownImages: 'stand-in', rules } }) : world
}
