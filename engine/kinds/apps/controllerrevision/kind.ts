/**
 * The ControllerRevision kind: an immutable snapshot of a StatefulSet's or DaemonSet's template, used for rollbacks.
 *
 * Upstream: pkg/registry/apps/controllerrevision, pkg/apis/apps/validation/validation.go
 */

import type { FieldError } from '../../../api/field-error.ts'
import { defineKind } from '../../../api/kind.ts'
import { isMap } from '../../../api/merge-patch.ts'
import { controllerOf } from '../../../api/object.ts'
import type { ControllerRevision } from '../../../api/types.generated.ts'
import { NO_ERRORS, notNegative } from '../../../api/validate/check.ts'
import { required } from '../../../api/validate/field-errors.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { AGE, age, NAME, NONE, text } from '../../columns.ts'

function validateData(data: unknown): readonly FieldError[] {
  if (data === undefined || data === null) return [required('data', 'data is mandatory')]
  return isMap(data) ? NO_ERRORS : [required('data', 'data must be a valid JSON object')]
}

const validateRevision = ({ revision }: ControllerRevision): readonly FieldError[] =>
  notNegative(revision ?? 0, 'revision')

/** `deployment.apps/web` */
function ownerText(object: ControllerRevision): string {
  const owner = controllerOf(object)
  if (!owner) return NONE
  const group = owner.apiVersion.includes('/') ? `.${owner.apiVersion.split('/')[0]}` : ''
  return `${owner.kind.toLowerCase()}${group}/${owner.name}`
}

export const controllerRevisionKind = defineKind<ControllerRevision>({
  resource: 'controllerrevisions.apps',
  validate: (object) => [...validateData(object.data), ...validateRevision(object)],
  validateUpdate: (object, old) => [
    ...validateRevision(object),
    ...validateImmutableField('data', object.data, old.data),
  ],
  columns: [NAME, text('Controller'), text('Revision'), AGE],
  row: (object, nowUnix) => [
    object.metadata.name,
    ownerText(object),
    object.revision ?? 0,
    age(object.metadata.creationTimestamp, nowUnix),
  ],
})
