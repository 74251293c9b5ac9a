/**
 * The API server stops at the first stage that fails: the decoding of values, the search for unknown fields, or validation. This asks
 * the later stages too, so that one run reports all mistakes of an object.
 */

import type { ServedKind } from '../../../api/schema.ts'
import type { Status } from '../../../api/status.ts'
import { suggestField } from '../../../diagnosis/manifests/field-suggestion.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import { fieldPath } from '../../model/objects/manifest.ts'
import { undecodableFields } from './decode-error.ts'
import { parseRejection } from './parse-api-error.ts'
import { ownMistakeTest, type UnreadableField, withoutField } from './unreadable-fields.ts'

/** Tries to create the object. Undefined if the API server accepts it. */
export type DryRun = (object: JsonObject, fieldValidation: 'Strict' | 'Ignore') => Status | undefined

function errorsOfStage(status: Status | undefined, stage: 'strict-decoding' | 'validation'): readonly ApiError[] {
  const rejection = status && parseRejection(status)
  return rejection && 'errors' in rejection && rejection.stage === stage ? rejection.errors : []
}

/** The unknown fields that an answer of the API server names. */
export const unknownFieldsIn = (status: Status | undefined, served: ServedKind): readonly UnreadableField[] =>
  errorsOfStage(status, 'strict-decoding').map(({ field }) => ({
    path: fieldPath(field),
    suggestion: suggestField(served, fieldPath(field)),
  }))

/** The errors of the stages after the one that answered with `status`. */
export function hiddenErrors(
  object: JsonObject,
  served: ServedKind,
  status: Status,
  dryRun: DryRun,
): readonly ApiError[] {
  const undecodable = undecodableFields(object, served)
  const decodable = undecodable.reduce(withoutField, object)
  const strict = undecodable.length > 0 ? dryRun(decodable, 'Strict') : status
  const unreadable = [...undecodable, ...unknownFieldsIn(strict, served)]
  if (unreadable.length === 0) return []

  const validate = (candidate: JsonObject): readonly ApiError[] | undefined => {
    const answer = dryRun(candidate, 'Ignore')
    return answer?.reason === 'BadRequest' ? undefined : errorsOfStage(answer, 'validation')
  }
  const unknown = strict === status ? [] : errorsOfStage(strict, 'strict-decoding')
  const invalid = validate(decodable) ?? []
  return invalid.length === 0 ? unknown : [...unknown, ...invalid.filter(ownMistakeTest(object, unreadable, validate))]
}
