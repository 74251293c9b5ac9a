/** Turns what the API server answered to a manifest into findings at the fields that it names. */

import type { ServedKind } from '../../../api/schema.ts'
import type { Status } from '../../../api/status.ts'
import { suggestField } from '../../../diagnosis/manifests/field-suggestion.ts'
import { apiWarningRule } from '../../findings/manifests/api-warning.ts'
import { type InvalidManifestCause, invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { unknownFieldRule } from '../../findings/manifests/unknown-field.ts'
import { createFinding } from '../../findings/rule.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, isBuiltIn, locationIn, locationOfKey, nameOf } from '../../model/objects/identity.ts'
import { fieldPath, type Manifest, PRINTER_OF_FIELD } from '../../model/objects/manifest.ts'
import { undecodableFields } from './decode-error.ts'
import { groupByMistake, writtenField } from './definition-errors.ts'
import { parseRejection, parseWarning } from './parse-api-error.ts'
import { overriddenEntryOf } from './repeated-variables.ts'

/** The line of a Helm template that prints the value of a field, if that value comes from another file. */
function templateLineOf(manifest: Manifest, path: FieldPath): string | undefined {
  const { file, line } = manifest.placeOf(path.map(String), PRINTER_OF_FIELD)
  return file === locationIn(manifest, path).place.file ? undefined : `${file}:${line}`
}

export function rejectionFindings(manifest: Manifest, served: ServedKind, status: Status): readonly Finding[] {
  const invalidAt = (path: FieldPath, cause: InvalidManifestCause): Finding =>
    createFinding(invalidManifestRule, locationIn(manifest, path), cause)

  // The API server reports only the first value that it cannot decode, and not where it is.
  const undecodable = undecodableFields(manifest.object, served)
  if (undecodable.length > 0)
    return undecodable.map(({ path, error, type, value }) =>
      invalidAt(path, {
        type: 'undecodable',
        error,
        expected: type,
        isCollection: typeof value === 'object',
        printedAt: templateLineOf(manifest, path),
      }),
    )

  const rejection = parseRejection(status)
  if ('error' in rejection) {
    const { stage, error } = rejection
    return stage === 'decoding'
      ? [invalidAt(fieldPath(error.field), { type: 'wrong-type', error })]
      : [invalidAt(['metadata'], { type: 'rejected', error })]
  }
  return fieldErrorFindings(manifest, served, rejection.errors)
}

/** The findings for unknown and invalid fields. */
export function fieldErrorFindings(
  manifest: Manifest,
  served: ServedKind,
  all: readonly ApiError[],
): readonly Finding[] {
  const isCrd = isBuiltIn(manifest, 'CustomResourceDefinition')
  // The API server copies the name of a Namespace into a label, and then rejects it there too.
  const isCopiedName = ({ field, invalidString }: ApiError): boolean =>
    isBuiltIn(manifest, 'Namespace') && field === 'metadata.labels' && invalidString === nameOf(manifest)
  const errors = all.filter((error) => !isCopiedName(error))
  const mistakes = isCrd ? groupByMistake(errors) : errors.map((error) => ({ error, related: [] }))
  return mistakes.map(({ error, related }) => {
    const field = isCrd ? writtenField(error.field) : error.field
    const suggestion = error.type === 'unknown-field' ? suggestField(served, fieldPath(error.field)) : undefined
    const locate = error.type === 'unknown-field' ? locationOfKey : locationIn
    return createFinding(invalidManifestRule, locate(manifest, fieldPath(field)), {
      type: 'rejected',
      error,
      related,
      suggestion,
    })
  })
}

/** A finding for a `Warning` header. */
export function warningFinding(manifest: Manifest, served: ServedKind, header: string): Finding {
  const warning = parseWarning(header)
  const { field } = warning
  const locate = warning.type === 'unknown-field' ? locationOfKey : locationIn
  const location = locate(manifest, fieldPath(field))
  const overriddenEntry = overriddenEntryOf(manifest, fieldPath(field))
  return warning.type === 'unknown-field'
    ? createFinding(unknownFieldRule, location, {
        type: 'dropped',
        field,
        suggestion: suggestField(served, fieldPath(field)),
      })
    : createFinding(apiWarningRule, location, {
        type: 'warning',
        error: warning,
        ...(overriddenEntry && { overriddenEntry }),
      })
}
