/**
 * Runs the stages that prepare a simulated cluster for a set of manifests, before any of them is applied. A Planning collects the
 * findings, assumptions and extra objects for the simulated cluster. A Check is a user's test of cluster behaviour, written in YAML.
 */
import { keyFor } from '../../api/object.ts'
import { allServed, resourceNameOf } from '../../api/schema-table.ts'
import type { World } from '../../cluster/world.ts'
import { getObject } from '../../etcd/store.ts'
import type { Delivery } from '../delivery/delivery.ts'
import { inventoryOf } from '../manifests/inventory.ts'
import type { Manifest } from '../manifests/manifest.ts'
import type { BuiltImage } from '../sources/built-images.ts'
import { planBundledCrds } from './bundled-crds.ts'
import type { Environment } from './environment.ts'
import { planExternalComponents } from './external-components.ts'
import { type MissingObjectOptions, planMissingObjects } from './missing-objects.ts'
import type { Planning } from './planning.ts'
import { planSelectors } from './selectors.ts'
import { sharedObjects } from './shared-objects.ts'
import { planStandInDriver, planStorage } from './storage.ts'

export interface PlanOptions extends MissingObjectOptions {
  readonly environment: Environment
  /** Manifests that are applied later: the cluster is prepared for them too. */
  readonly later?: readonly Manifest[]
  /** By default, whether `environment` describes the cluster. */
  readonly isClosed?: boolean | undefined
  /** The manifests are what a chart renders. */
  readonly isRelease?: boolean | undefined
  readonly ignoresUnknownFields?: boolean | undefined
  /** Its hooks and waves decide the order of the installation. By default, `kubectl apply`. */
  readonly delivery?: Delivery | undefined
  /** An upgrade follows, so objects need the tool's field manager, last-applied annotation or release metadata. */
  readonly writesAsTool?: boolean | undefined
  readonly builtImages?: readonly BuiltImage[] | undefined
}

function existsIn({ server }: World, kind: string, namespace: string, name: string): boolean {
  const served = allServed().find((one) => one.kind === kind)!
  return getObject(server.store, resourceNameOf(served), keyFor(namespace || undefined, name)) !== undefined
}

/** CRDs alone say nothing about the Secrets, classes and namespaces that the cluster has. */
export const describesCluster = ({ config, existing }: Environment): boolean =>
  config.existing !== undefined &&
  (existing.length === 0 || existing.some(({ object }) => object.kind !== 'CustomResourceDefinition'))

/** What later manifests lack is assumed too. Their errors show when they are applied. */
function planLater(planning: Planning, later: readonly Manifest[], options: PlanOptions, world: World): void {
  const known = inventoryOf([...planning.known.manifests, ...planning.placeholders])
  const forLater = { ...planning, input: inventoryOf(later), known, findings: [], placeholders: [] }
  planMissingObjects(forLater, options, ({ kind, namespace, name }) => existsIn(world, kind, namespace, name))
  const isAssumed = ({ object }: Manifest): boolean => !planning.isClosed && object.kind !== 'ConfigMap'
  planning.placeholders.push(...(forLater.placeholders as Manifest[]).filter(isAssumed))
}

/**
 * @param world The cluster before anything is applied.
 * @param isPreset The cluster is a preset with its own add-ons, so manifests are applied exactly as written.
 */
export function planCluster(
  manifests: readonly Manifest[],
  options: PlanOptions,
  world: World,
  isPreset: boolean,
): Planning {
  const { environment, later = [] } = options
  const input = inventoryOf(manifests)
  const declared = inventoryOf([...manifests, ...environment.existing, ...later])
  const shared = options.peers ? sharedObjects(input, declared, options.peers.inventory) : []
  const planning: Planning = {
    input,
    known: shared.length > 0 ? inventoryOf([...declared.manifests, ...shared]) : declared,
    isClosed: options.isClosed ?? describesCluster(environment),
    ignoresUnknownFields: options.ignoresUnknownFields,
    delivery: options.delivery,
    writesAsTool: options.writesAsTool,
    target: environment.config.target,
    findings: [],
    assumptions: [],
    placeholders: [...shared],
    substitutes: new Map(),
    failing: new Set(),
    skipped: new Set(),
    usingPlaceholders: new Set(),
  }
  planning.target?.plan(planning, environment.existing, later)
  planMissingObjects(planning, options, ({ kind, namespace, name }) => existsIn(world, kind, namespace, name))
  if (later.length > 0) planLater(planning, later, options, world)
  planSelectors(planning, options)
  planBundledCrds(planning, (name) => existsIn(world, 'CustomResourceDefinition', '', name))
  if (isPreset) planStandInDriver(planning)
  else {
    planStorage(planning)
    planExternalComponents(planning)
  }
  return planning
}
