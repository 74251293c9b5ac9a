/** What the stages that set up a cluster know about an object that the input lacks, whatever its kind. */

import type { AbsenceProof } from '../../findings/cluster/absence-proof.ts'
import { isKnownToExist, isListedAsAbsent, pipelineCreatorOf } from '../../load/absence/presence.ts'
import { targetTitle } from '../../load/references/edge.ts'
import type { ObjectName } from '../../model/cluster-listing.ts'
import type { ClusterSetup } from '../../model/cluster-setup.ts'
import type { FieldPath } from '../../model/identity.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { ObjectQueries } from '../../model/object-queries.ts'
import type { OtherObjects } from './intended-objects.ts'
import { addAssumption } from './planning.ts'

export interface AbsenceOptions extends OtherObjects {
  /** Part of the input could not be read. That error is the root cause of whatever is missing. */
  readonly isIncomplete?: boolean | undefined
  /** With `--base`, the objects of the application and of its neighbours before the change. */
  readonly baseObjects?: readonly ObjectQueries[] | undefined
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

/** A chart creates the objects that it names after its release. */
export const isNamedAfterRelease = ({ releaseName }: AbsenceOptions, name: string): boolean =>
  releaseName !== undefined && `${name}-`.startsWith(`${releaseName}-`)

/** An environment of Flux or Argo CD that defines some objects of a kind in a namespace is taken to define all of them. */
export function environmentDefinesAll({ peers }: AbsenceOptions, kind: string, namespace: string): boolean {
  if (!peers?.isEnvironment()) return false
  const { hasSelected, namesInNamespace } = peers.inventory
  return kind === 'Pod' ? hasSelected(namespace, {}) : namesInNamespace(kind, namespace).length > 0
}

export const isRemovedByChange = ({ baseObjects = [] }: AbsenceOptions, target: Required<ObjectName>): boolean =>
  baseObjects.some(({ has }) => has(target.kind, target.namespace, target.name))

/** The evidence that a finding cites, because its message does not show it. */
export function proofOfAbsence(
  setup: ClusterSetup,
  target: Required<ObjectName>,
  options: AbsenceOptions,
): AbsenceProof {
  const { listing } = setup
  return {
    ...(listing && isListedAsAbsent({ listing }, target) && { absentFrom: listing.source }),
    ...(isRemovedByChange(options, target) && { isInBase: true }),
  }
}
