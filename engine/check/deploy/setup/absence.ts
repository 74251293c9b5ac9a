/** What the stages that set up a cluster know about an object that the input lacks, whatever its kind. */

import type { ChangedObjects } from '../../load/absence/link-change.ts'
import { isKnownToExist, pipelineCreatorOf } from '../../load/absence/presence.ts'
import { slippedTarget } from '../../load/absence/slipped-target.ts'
import { type ReferenceByName, targetTitle } from '../../load/references/edge.ts'
import {
  mayTakeOver,
  permittedWorkload,
  possibleCreator,
  relatedOperator,
  type SoughtObject,
} from '../../load/references/operators.ts'
import type { ObjectName } from '../../model/applications/cluster-listing.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { certainObjects, type OtherObjects } from './intended-objects.ts'
import { addAssumption } from './planning.ts'

export interface AbsenceOptions extends OtherObjects {
  /** The names of missing objects that the unread input does not define. */
  readonly unexplainedNames?: readonly string[] | undefined
  /** Present with `--base`. */
  readonly changedObjects?: ChangedObjects | undefined
}

export interface MissingObjectOptions extends AbsenceOptions {
  /** A key that an object lacks is not made up, because no error will report it. */
  readonly keepsKeysMissing?: boolean
}

/** Whether the user, a live cluster or the pipeline says that the object exists. The last is listed as an assumption. */
export function acceptsAsPresent(
  setup: ClusterSetup,
  target: Required<ObjectName>,
  from: Manifest,
  path: FieldPath,
): boolean {
  if (isKnownToExist(setup, target)) return true
  const place = pipelineCreatorOf(setup, target)?.place
  if (!place) return false
  const message = `These objects are not in the input; the command at ${place.file}:${place.line} was assumed to create them.`
  addAssumption(setup, from, path, { topic: 'objects', subject: targetTitle(target), message })
  return true
}

export const mayBeInUnreadInput = ({ isIncomplete, unexplainedNames }: AbsenceOptions, ...names: string[]): boolean =>
  isIncomplete === true && !names.some((name) => unexplainedNames?.includes(name))

/** A chart creates the objects that it names after its release. */
export const isNamedAfterRelease = ({ releaseName }: AbsenceOptions, name: string): boolean =>
  releaseName !== undefined && `${name}-`.startsWith(`${releaseName}-`)

/** An environment of Flux or Argo CD that defines some objects of a kind in a namespace is taken to define all of them. */
export function environmentDefinesAll({ peers }: AbsenceOptions, kind: string, namespace: string): boolean {
  if (!peers?.isEnvironment()) return false
  const { hasSelected, namesInNamespace } = peers.inventory
  return kind === 'Pod' ? hasSelected(namespace, {}) : namesInNamespace(kind, namespace).length > 0
}

/** The object that the link misses by a slip. There is none if another application, or input that was not read, may have the target. */
export function slipIn(
  setup: ClusterSetup,
  link: Pick<ReferenceByName, 'from' | 'target' | 'purpose'>,
  options: AbsenceOptions,
):
  | { readonly type: 'similar-name'; readonly name: string }
  | { readonly type: 'other-namespace'; readonly namespace: string }
  | undefined {
  const { kind, namespace, name } = link.target
  if (mayBeInUnreadInput(options, name) || options.neighbours?.has(kind, namespace, name)) return undefined
  if (namespace === '' && options.peers?.unrendered().size) return undefined
  const meant = slippedTarget(link, {
    application: setup.input,
    isRelease: options.releaseName !== undefined,
    others: certainObjects(setup, options),
  })
  if (!meant) return undefined
  return meant.name === name
    ? { type: 'other-namespace', namespace: meant.namespace }
    : { type: 'similar-name', name: meant.name }
}

/** Names what may create the object in another application of the cluster, and has to do with it or was not rendered. */
function relatedPeer(sought: SoughtObject, { peers }: AbsenceOptions): string | undefined {
  const { namespace, resource } = sought
  if (!peers) return undefined
  if (peers.unrenderedDeployersIn(namespace).length > 0) return peers.possibleCreatorIn(namespace, resource)
  return relatedOperator(peers.inventory.customResourcesIn(namespace), sought)
}

/** Names what may create the object in the application. If the user has listed everything, an unrelated custom resource is no excuse. */
export const ownCreatorOf = ({ input, isClosed }: ClusterSetup, sought: SoughtObject): string | undefined =>
  isClosed
    ? (relatedOperator(input.manifests, sought) ?? permittedWorkload(input, sought.resource))
    : possibleCreator(input, sought.resource)

/** The same for the other applications of the cluster. */
export const peerCreatorOf = (
  { isClosed }: ClusterSetup,
  sought: SoughtObject,
  options: AbsenceOptions,
): string | undefined =>
  isClosed ? relatedPeer(sought, options) : options.peers?.possibleCreatorIn(sought.namespace, sought.resource)

export const mayHaveNewOwner = ({ input }: ClusterSetup, sought: SoughtObject, options: AbsenceOptions): boolean =>
  mayBeInUnreadInput(options, ...sought.names) ||
  mayTakeOver(input, sought) ||
  relatedPeer(sought, options) !== undefined
