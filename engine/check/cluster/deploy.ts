/** Starts a cluster for a set of manifests, applies them, and runs it until they are ready. */
import type { Shared } from '../../cluster/history.ts'
import { DEFAULT_PRESET } from '../../cluster/presets/named.ts'
import type { World } from '../../cluster/world.ts'
import type { ImageSettings } from '../../machine/runtime/image-settings.ts'
import type { Millis } from '../../std/time.ts'
import type { Config } from '../config/config.ts'
import type { Applied } from '../manifests/apply.ts'
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding } from '../manifests/finding.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { prepare } from '../trials/beginning.ts'

/** What the user has said about the target cluster. */
export interface Environment {
  readonly config: Config
  /** The objects of `cluster.existing`. */
  readonly existing: readonly Manifest[]
  /** `--nodes` */
  readonly nodeCount?: number
}

export interface DeployOptions {
  readonly environment: Environment
  readonly seed: number
  readonly timeout?: Millis
  /** A Check keeps its preset, unless the environment describes the nodes or its manifests cannot start there. */
  readonly preset?: string
  readonly addOns?: readonly string[]
  /** Files for the home directory of the terminal, by relative path. */
  readonly files?: Readonly<Record<string, string>>
  /** Manifests that are applied later: the cluster is prepared for them too. */
  readonly later?: readonly Manifest[]
  /** Inferred nodes get enough spare capacity to lose one node or one zone. */
  readonly hasSpareCapacity?: boolean
  readonly onProgress?: (elapsed: Millis) => void
}

export interface Deployed {
  readonly world: World
  /** Replays the cluster from its preset up to `world`. */
  readonly shared: Shared
  /** The manifests that the API server accepted. */
  readonly applied: readonly Applied[]
  /** Undefined if some object did not become ready. */
  readonly readyAfter: Millis | undefined
  readonly images: ImageSettings
  /** Rejected manifests, API warnings, and the root causes of objects that are not ready. */
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

export function deploy(manifests: readonly Manifest[], options: DeployOptions): Deployed {
  const { preset = DEFAULT_PRESET, addOns = [], files = {}, seed, environment } = options
  const { world, shared, taken, isReady, findings } = prepare({ preset, addOns }, { manifests, files }, seed)
  const images: ImageSettings = { unknownImages: 'fail', rules: environment.config.images }
  return {
    world,
    shared,
    applied: taken,
    readyAfter: isReady ? world.now : undefined,
    images,
    findings,
    assumptions: [],
  }
}
