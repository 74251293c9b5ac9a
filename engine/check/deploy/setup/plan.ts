/**
 * Runs the stages that prepare a simulated cluster for a set of manifests, before any of them is applied. The results
 * are added to the `ClusterSetup`.
 */

import type { World } from '../../../cluster/world.ts'
import { minorOf } from '../../../std/kubernetes-version.ts'
import { objectNotInInput } from '../../findings/cluster/missing-object.ts'
import { mainNamespaceOf } from '../../load/absence/main-namespace.ts'
import { knownPresenceIn } from '../../load/absence/presence.ts'
import type { BuiltImage } from '../../model/applications/application.ts'
import type { KnownPresence } from '../../model/applications/cluster-listing.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { DeliveryTool } from '../../model/applications/delivery.ts'
import type { Environment } from '../../model/applications/environment.ts'
import type { DummyValueField } from '../../model/objects/assumption.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { UnknownFieldPolicy } from '../../model/objects/unknown-fields.ts'
import type { MissingObjectOptions } from './absence.ts'
import { planBundledCrds } from './bundled-crds.ts'
import { existsIn } from './exists-in.ts'
import { planExternalComponents } from './external-components.ts'
import { planLiveCluster } from './live-cluster.ts'
import { planMissingObjects } from './missing-objects.ts'
import { planSelectors } from './selectors.ts'
import { sharedObjects } from './shared-objects.ts'
import { bindMadeUpStorageAtOnce, planStandInDriver, planStorage } from './storage.ts'
import { planWebhooks } from './webhooks.ts'

export interface PlanOptions extends MissingObjectOptions, Pick<KnownPresence, 'createdByPipeline'> {
  readonly environment: Environment
  /** A preset gets the stand-in CSI driver in place of every provisioner, as other clusters always do. */
  readonly replacesProvisioners?: boolean
  /** Manifests that are applied later: the cluster is prepared for them too. */
  readonly laterManifests?: readonly Manifest[]
  /** The user has listed what the cluster already has, so anything else is missing. By default, `describesCluster(environment)`. */
  readonly isClosed?: boolean | undefined
  /** The namespace that the command which installs the manifests names. */
  readonly installNamespace?: string | undefined
  /** The fields of the manifests whose values are made up. */
  readonly standInFields?: readonly DummyValueField[] | undefined
  /** The manifests are what a chart renders. */
  readonly isRelease?: boolean | undefined
  /** A program such as `envsubst` edits the manifests before they are applied. */
  readonly isEditedByPipeline?: boolean | undefined
  /** The tool that deploys the manifests does not reject unknown fields. */
  readonly ignoresUnknownFields?: UnknownFieldPolicy | undefined
  /** Its hooks and waves decide the order of the installation. By default, `kubectl apply`. */
  readonly delivery?: DeliveryTool | undefined
  /** An upgrade follows, so objects need the tool's field manager, last-applied annotation or release metadata. */
  readonly writesAsTool?: boolean | undefined
  /** The images that the repository builds itself. */
  readonly builtImages?: readonly BuiltImage[] | undefined
}

/** What is known, for these options, about the objects that the input does not define. */
export function knownPresenceOf(options: PlanOptions, manifests: readonly Manifest[]): KnownPresence {
  const { environment, isClosed, createdByPipeline, installNamespace, delivery } = options
  const presence = { ...knownPresenceIn(environment, isClosed), createdByPipeline }
  if (!presence.isSelfContained || presence.isDescribed) return presence
  const candidates = [installNamespace, delivery?.release?.namespace, mainNamespaceOf(manifests.map(titleOf))]
  const installNamespaces = candidates.filter(
    (name): name is string => name !== undefined && name !== delivery?.uncreatedNamespace,
  )
  return { ...presence, installNamespaces }
}

/** What later manifests lack is assumed too, unless that would be reported. Then it stays missing, so that their failure shows when they are applied. */
function planLaterManifests(
  setup: ClusterSetup,
  later: readonly Manifest[],
  options: MissingObjectOptions,
  world: World,
): void {
  const knownObjects = indexManifests([...setup.knownObjects.manifests, ...setup.placeholders])
  const input = indexManifests(later)
  const forLater: ClusterSetup = { ...setup, input, knownObjects, findings: [], assumptions: [], placeholders: [] }
  planMissingObjects(forLater, { ...options, keepsKeysMissing: true }, (reference) => existsIn(world, reference))
  const reported = new Set(forLater.findings.map(objectNotInInput))
  setup.placeholders.push(...forLater.placeholders.filter((placeholder) => !reported.has(titleOf(placeholder))))
  setup.assumptions.push(...forLater.assumptions.filter(({ subject }) => !reported.has(subject)))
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
): ClusterSetup {
  const { environment, laterManifests = [] } = options
  const input = indexManifests(manifests)
  const declared = indexManifests([...manifests, ...environment.existing, ...laterManifests])
  const shared = options.peers ? sharedObjects(input, declared, options.peers.inventory) : []
  const setup: ClusterSetup = {
    input,
    knownObjects: shared.length > 0 ? indexManifests([...declared.manifests, ...shared]) : declared,
    ...knownPresenceOf(options, manifests),
    ignoresUnknownFields: options.ignoresUnknownFields,
    delivery: options.delivery,
    writesAsTool: options.writesAsTool,
    target: environment.config.target,
    findings: [],
    assumptions: [],
    placeholders: [...shared],
    substitutes: new Map(),
    leftOutFields: [],
    assumedWebhooks: [],
    expectedToFail: new Set(),
    lacking: new Map(),
    withUnknownReadiness: new Set(),
    usingPlaceholders: new Set(),
  }
  // The target is the Kubernetes version of the user's cluster.
  setup.target?.plan(setup, environment.existing, laterManifests)
  planMissingObjects(setup, options, (reference) => existsIn(world, reference))
  if (laterManifests.length > 0) planLaterManifests(setup, laterManifests, options, world)
  planSelectors(setup, options)
  planBundledCrds(setup, (name) => existsIn(world, { kind: 'CustomResourceDefinition', namespace: '', name }))
  planWebhooks(setup, isPreset)
  if (isPreset && !options.replacesProvisioners) planStandInDriver(setup)
  else planStorage(setup, options)
  if (environment.bindsClaimsAtOnce) bindMadeUpStorageAtOnce(setup)
  if (!isPreset) planExternalComponents(setup, minorOf(world.kubernetesVersion))
  if (environment.liveCluster) planLiveCluster(setup, environment.liveCluster)
  return setup
}
