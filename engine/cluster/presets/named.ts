/**
 * Clusters that have a name, so that a link, a command line or a lesson can ask for one: each with its machines ready and a home
 * directory with something in it to begin with. The same name and the same seed give the same world.
 */

import { part } from '../../std/part.ts'
import { type Millis, minutes } from '../../std/time.ts'
import { settle } from '../run.ts'
import type { World } from '../world.ts'
import { ADD_ONS } from './add-ons.ts'
import { newCluster, nodes } from './cluster.ts'
import { GUESTBOOK, HELLO, WEB } from './home-files.ts'
import { cloudCluster } from './in-cloud.ts'

const controlPlane = part<typeof import('../control-plane/index.ts')>('control-plane')

export interface Preset {
  readonly nodes: number
  /** Machines on which the control plane runs; it runs beside all machines when there are none. */
  readonly controlPlanes?: number
  /** Below the home directory. */
  readonly files: Readonly<Record<string, string>>
  /** No cluster yet: kubeadm makes one of them. */
  readonly bare?: true
  /** On rented machines, with a cloud-controller-manager. */
  readonly inCloud?: true
}

/** What lies in everyone's home directory. */
export const HOME_FILES: Readonly<Record<string, string>> = {
  ...ADD_ONS,
  'guestbook.yaml': GUESTBOOK,
  'hello.yaml': HELLO,
  'web.yaml': WEB,
}

export const PRESETS: Readonly<Record<string, Preset>> = {
  'no-nodes': { nodes: 0, files: HOME_FILES },
  'one-node': { nodes: 1, files: HOME_FILES },
  'two-nodes': { nodes: 2, files: HOME_FILES },
  'three-nodes': { nodes: 3, files: HOME_FILES },
  'six-nodes': { nodes: 6, files: HOME_FILES },
  cloud: { nodes: 3, files: HOME_FILES, inCloud: true },
  'control-plane': { nodes: 2, controlPlanes: 1, files: HOME_FILES },
  'three-control-planes': { nodes: 2, controlPlanes: 3, files: HOME_FILES },
  'bare-machines': { nodes: 2, files: HOME_FILES, bare: true },
  'six-bare-machines': { nodes: 3, controlPlanes: 3, files: HOME_FILES, bare: true },
}

/** As `kubefold` and the page begin when nothing else is said. */
export const DEFAULT_PRESET = 'three-nodes'

/** The world a preset begins with, at `now` or when all worlds begin; undefined when there is none of that name. */
export function presetWorld(name: string, seed: number, now: Millis = 0): World | undefined {
  const preset = Object.hasOwn(PRESETS, name) ? PRESETS[name] : undefined
  if (!preset) return undefined
  const { nodes: workers, controlPlanes, files, inCloud, bare } = preset
  if (bare) return controlPlane().bareMachines({ seed, workers, files, now, ...(controlPlanes && { controlPlanes }) })
  if (controlPlanes) return controlPlane().stackedCluster({ seed, controlPlanes, workers, files, now })
  const shape = { seed, machines: nodes(workers), files, now }
  return inCloud ? cloudCluster(shape) : settle(newCluster(shape), now + minutes(5))
}
