/** Turns the API server's refusal of a write by kubectl, Helm, Flux or Argo CD during an upgrade into failures, each with its finding. */

import type { Status } from '../../../api/status.ts'
import { HELM_HOOK_DELETE_POLICY_ANNOTATION } from '../../../api/well-known-names.ts'
import type { HttpResponse } from '../../../apiserver/http/message.ts'
import { type JsonObject, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import {
  asInvalidUpdate,
  asKeptFieldRejection,
  type UpgradeRejectedCause,
  upgradeRejectedRule,
} from '../../findings/changes/upgrade-rejected.ts'
import { rejectedFieldOf } from '../../findings/manifests/api-errors.ts'
import { createFinding } from '../../findings/rule.ts'
import type { DeliveryFailure } from '../../model/applications/delivered.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, locationIn } from '../../model/objects/identity.ts'
import { fieldPath, type Manifest } from '../../model/objects/manifest.ts'
import { isRejection } from '../apply/apply.ts'
import { undecodableFields } from '../apply/decode-error.ts'
import { unknownFieldsIn } from '../apply/hidden-errors.ts'
import { rejectionFindings } from '../apply/rejection.ts'
import { withoutField } from '../apply/unreadable-fields.ts'
import { immutableFieldCause } from './immutable-fields.ts'
import { hasTooLargeAnnotations, immutableFieldErrors, responseStatusOf } from './parse-update-error.ts'
import { dryRunCreate, type ObjectWrite, sendWrite } from './requests.ts'
import type { DeliveryRun } from './run.ts'

/** A failure with an `upgrade-rejected` finding at a field of the manifest. */
export const failureAt = (
  category: DeliveryFailure['cause'],
  manifest: Manifest,
  path: FieldPath,
  cause: UpgradeRejectedCause,
): DeliveryFailure => ({
  cause: category,
  manifest,
  finding: createFinding(upgradeRejectedRule, locationIn(manifest, path), cause),
})

function conflictFailure(manifest: Manifest, status: Status): DeliveryFailure {
  const first = status.details?.causes?.[0]
  // Server-side apply writes fields with a leading dot: `.spec.replicas`.
  const field = first?.field ?? ''
  return failureAt('conflict', manifest, fieldPath(field), {
    type: 'field-conflict',
    field: field.replace(/^\./, ''),
    conflict: first?.message ?? status.message ?? '',
  })
}

const isAboutRollingUpdate = (finding: Finding): boolean =>
  rejectedFieldOf(finding)?.startsWith('spec.strategy.rollingUpdate') === true

/** For a write that the API server refuses only because of fields that others have set on the real object. */
export function keptFieldFailures(
  { tool }: DeliveryRun,
  { manifest, served }: ObjectWrite,
  response: HttpResponse,
): readonly DeliveryFailure[] {
  const status = responseStatusOf(response)
  if (status.reason === 'Conflict') return [conflictFailure(manifest, status)]
  return rejectionFindings(manifest, served, status).map((finding) => ({
    cause: 'invalid',
    manifest,
    finding: asKeptFieldRejection(finding, tool),
  }))
}

/**
 * The change of an immutable field in a manifest that the API server cannot read, as `status` says. Only a value that the manifest
 * spells out counts, because a misspelt field seems to be removed.
 */
function hiddenImmutableFailures(
  run: DeliveryRun,
  write: ObjectWrite,
  live: JsonObject | undefined,
  status: Status,
): readonly DeliveryFailure[] {
  const { manifest, served, method, previous } = write
  const unreadable = [...undecodableFields(manifest.object, served), ...unknownFieldsIn(status, served)]
  if (!live || !previous || method.recreates || unreadable.length === 0) return []
  const object = unreadable.reduce(withoutField, manifest.object)
  const readable = { ...write, manifest: { ...manifest, object } }
  const immutable = immutableFieldErrors(sendWrite(run, readable, object, live, true))
  if (immutable.length === 0) return []
  const cause = immutableFieldCause(run, readable, live, immutable)
  const value = jsonAtPath(object, ...cause.path)
  const isSpelledOut = value !== undefined && jsonEquals(value, jsonAtPath(manifest.object, ...cause.path))
  const isChanged = isSpelledOut && !jsonEquals(value, jsonAtPath(previous.object, ...cause.path))
  return isChanged ? [failureAt('immutable', manifest, cause.path, cause)] : []
}

/** @param live The object as the cluster has it, if it exists. */
export function rejectedWriteFailures(
  run: DeliveryRun,
  write: ObjectWrite,
  live: JsonObject | undefined,
  response: HttpResponse,
): readonly DeliveryFailure[] {
  const { manifest, served } = write
  const status = responseStatusOf(response)
  const immutable = immutableFieldErrors(response)
  if (live && immutable.length > 0) {
    const cause = immutableFieldCause(run, write, live, immutable)
    return [failureAt('immutable', manifest, cause.path, cause)]
  }
  if (status.reason === 'Conflict') return [conflictFailure(manifest, status)]
  // A Helm hook that is created instead of applied collides with one that an earlier release left in the cluster.
  if (status.reason === 'AlreadyExists')
    return [
      failureAt('hook', manifest, ['metadata', 'annotations', HELM_HOOK_DELETE_POLICY_ANNOTATION], {
        type: 'hook-exists',
      }),
    ]

  const asFailure = (finding: Finding): DeliveryFailure => ({ cause: 'invalid', manifest, finding })
  // Creating the object gives the same words as a check without a base, and names the field more precisely than a patch.
  const created = dryRunCreate(run, write, run.session.substitutes?.get(manifest)?.object ?? manifest.object)
  if (isRejection(created) && ['Invalid', 'BadRequest'].includes(responseStatusOf(created).reason ?? ''))
    return [
      ...rejectionFindings(manifest, served, responseStatusOf(created)).map(asFailure),
      ...hiddenImmutableFailures(run, write, live, responseStatusOf(created)),
    ]
  if (hasTooLargeAnnotations(response))
    return [failureAt('invalid', manifest, ['metadata'], { type: 'too-large-for-client-side-apply' })]

  // The dry run did not find the manifest invalid, so an `Invalid` here comes from merging it with the live object.
  const findings = rejectionFindings(manifest, served, status)
  if (!live || status.reason !== 'Invalid') return findings.map(asFailure)
  return findings.map((finding) => asFailure(asInvalidUpdate(finding, run.tool, isAboutRollingUpdate(finding))))
}
