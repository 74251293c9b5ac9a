/**
 * Builds the plan that `kubefold check --base` prints: changed objects, restarts, resource requests, connections and permissions. It
 * compares the manifests of the old and the new revision, so it is complete even if the deployment tool failed half-way.
 */
import { jsonEquals } from '../../../std/json-value.ts'
import { secretsOf } from '../../load/secrets/secrets.ts'
import type { AppliedChange } from '../../model/applications/applied-change.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { isDeletedAfterInstall } from '../../model/objects/hooks.ts'
import { kindOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import type { ChangePlan, FieldChange, ObjectChange } from '../../model/results/change-result.ts'
import { closedCalls, withClosedCalls } from './calls.ts'
import { inOrderOfImportance } from './connection-order.ts'
import { policyChanges } from './connections.ts'
import { exposureChanges } from './exposure.ts'
import { type PlannedObjectChange, plannedObjects } from './objects.ts'
import { permissionChanges } from './permissions.ts'
import { totalRequests } from './requests.ts'
import { plannedRestarts } from './restarts.ts'
import { byKey, desiredStateOf, type ObjectsAndHooks, plannedObjectKey, splitObjectsAndHooks } from './revision.ts'

const MAX_FIELDS_PER_OBJECT = 50
const MAX_SCHEMA_FIELDS = 5

const isInSchema = ({ path }: { readonly path: string }): boolean => path.includes('.schema.openAPIV3Schema')

/** `schema.openAPIV3Schema.properties.spec.properties.size.type` becomes `schema.spec.size.type`. */
const withShortPath = (field: FieldChange): FieldChange => ({
  ...field,
  path: field.path.replace('.openAPIV3Schema', '').replace(/\.properties(\.[\w-]+|\[[^\]]*\])/g, '$1'),
})

/** Of the schema of a CRD, a few fields are enough. Those that it loses matter most, and descriptions least. */
function toObjectChange({ manifest, ...change }: PlannedObjectChange): ObjectChange {
  const schema = kindOf(manifest) === 'CustomResourceDefinition' ? change.fields.filter(isInSchema) : []
  const significant = schema.filter(({ path }) => !/\.description(?: line \d+)?$/.test(path))
  const ranked = [
    ...significant.filter((field) => field.change !== 'added'),
    ...significant.filter((field) => field.change === 'added'),
  ]
  const shown = new Set(ranked.length > 0 ? ranked.slice(0, MAX_SCHEMA_FIELDS) : schema.slice(0, 1))
  const fields = change.fields
    .filter((field) => schema.length === 0 || !isInSchema(field) || shown.has(field))
    .slice(0, MAX_FIELDS_PER_OBJECT)
    .map((field) => (shown.has(field) ? withShortPath(field) : field))
  const omittedFields = change.fields.length - fields.length
  return { ...change, fields, ...(omittedFields > 0 && { omittedFields }) }
}

function deliveryStepsFor({ before, after, delivery }: AppliedChange): readonly DeliveryStep[] {
  if (after.manifests.length === 0) return delivery.removalSteps(before.manifests)
  return delivery.steps(before.manifests.length === 0 ? 'install' : 'upgrade', before.manifests, after.manifests)
}

const hookManifests = ({ hooks }: ObjectsAndHooks): readonly Manifest[] => hooks.map(({ manifest }) => manifest)

const rbacObjects = (manifests: readonly Manifest[]) =>
  manifests.filter((manifest) => /^(?:Cluster)?Role(?:Binding)?$/.test(kindOf(manifest))).map(({ object }) => object)

export interface PlannedChange {
  readonly plan: ChangePlan
  /** Warnings about the connections that it closes although they are in use. */
  readonly findings: readonly Finding[]
}

/** @param known The Secrets of the whole input. Values of a HelmRelease may go into the Secret of another application. */
export function plannedChange(appliedChange: AppliedChange, known?: Secrets): PlannedChange {
  const { before, after, delivery, otherClusterObjects } = appliedChange
  const manifests = [...before.manifests, ...after.manifests, ...(known ? [] : otherClusterObjects)]
  const secrets = secretsOf({ manifests }, known)
  const steps = deliveryStepsFor(appliedChange)
  // An upgrade of the base to itself shows which of its manifests the tool treats as hooks.
  const old = splitObjectsAndHooks(before.manifests, delivery.steps('upgrade', before.manifests, before.manifests))
  const next = splitObjectsAndHooks(after.manifests, steps)
  const objects = plannedObjects({ appliedChange, before: old, after: next, steps, secrets })
  const untouchedObjects = objects.flatMap(({ action, isSkipped, manifest }) =>
    action === 'leave' || isSkipped ? (old.objects.get(plannedObjectKey(manifest)) ?? []) : [],
  )
  // A hook that no longer runs was deleted after its last run, or else it stays.
  const runningHooks = byKey(hookManifests(next))
  const stoppedHooks = hookManifests(old).filter((hook) => !runningHooks.has(plannedObjectKey(hook)))
  const deletedHooks = new Set(stoppedHooks.filter(({ object }) => isDeletedAfterInstall(object)))
  const hooksLeftBehind = objects.flatMap(({ action, hook, manifest }) => (action === 'leave' && hook ? manifest : []))
  const oldHooks = hookManifests(old).filter((hook) => !deletedHooks.has(hook))
  const from = desiredStateOf([...old.objects.values()], [...otherClusterObjects, ...oldHooks], before.world)
  const to = desiredStateOf(
    [...byKey([...next.objects.values(), ...untouchedObjects]).values()],
    [...otherClusterObjects, ...hooksLeftBehind, ...hookManifests(next)],
    after.world,
  )
  const calls = closedCalls(from, to)
  const exposures = exposureChanges(from, to)
  const changesAccess = !jsonEquals(rbacObjects(before.manifests), rbacObjects(after.manifests))
  const plan = {
    objects: objects.map(toObjectChange),
    restarts: plannedRestarts(appliedChange, objects, from, to),
    requests: { before: totalRequests(from), after: totalRequests(to, from) },
    connections: inOrderOfImportance(withClosedCalls([...exposures, ...policyChanges(from, to)], calls), exposures),
    permissions: changesAccess ? permissionChanges(from, to) : [],
  }
  return { plan, findings: calls.map(({ finding }) => finding) }
}
