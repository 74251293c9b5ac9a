/**
 * Validates a custom resource against a schema that is not from a CRD: one from a catalog, or one that kubefold ships.
 *
 * The bundled schemas of operators come from the npm packages `@kubernetes-models/*`. They check no patterns, and no
 * limits such as a minimum. An unknown field, value or API version is only a warning, unless the operator's CRDs are
 * under `cluster.crds`.
 *
 * The schemas of Flux and Argo CD are those of the release in `knowledge/gitops-schemas.generated.json` that is nearest
 * to the user's version. For Argo CD, that file has only one release. The Flux Operator has none. Conversion webhooks
 * never run.
 */

import { readCustom } from '../../../api/custom/coerce.ts'
import { validateListSetsAndMaps } from '../../../api/custom/invariants.ts'
import { blocksCelRules, withRules } from '../../../api/custom/strategy.ts'
import { validateAgainstSchema } from '../../../api/custom/validate-schema.ts'
import type { Decoded } from '../../../api/decode.ts'
import type { FieldError } from '../../../api/field-error.ts'
import { type Metadata, validateObjectMeta } from '../../../api/meta-validation.ts'
import type { CustomKind } from '../../../api/schema.ts'
import { dnsSubdomain } from '../../../api/validate/formats.ts'
import { suggestCustomField } from '../../../diagnosis/manifests/field-suggestion.ts'
import { type JsonObject, toPlainJson } from '../../../std/json-value.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { unknownFieldRule } from '../../findings/manifests/unknown-field.ts'
import { unknownValueRule } from '../../findings/manifests/unknown-value.ts'
import { createFinding } from '../../findings/rule.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { locationIn, locationOfKey } from '../../model/objects/identity.ts'
import { fieldPath, type Manifest } from '../../model/objects/manifest.ts'
import type { KindSchema } from '../../model/versions/kind-schema.ts'
import { parseApiError, parseFieldError, parseUnknownField } from '../apply/parse-api-error.ts'
import { ownMistakeTest } from '../apply/unreadable-fields.ts'

export interface Strictness {
  /** The operator may be newer than the schema, and then knows more fields and values. */
  readonly mayBeOutdated: boolean
  readonly ignoresUnknownFields: boolean
  /** The schema has the form that a CRD requires, so its CEL rules and list types apply. That of a catalog may not. */
  readonly isStructural?: boolean
}

function unknownFieldFinding(manifest: Manifest, text: string, known: KindSchema, strictness: Strictness): Finding {
  const field = parseUnknownField(text) ?? ''
  const location = locationOfKey(manifest, fieldPath(field))
  const suggestion = suggestCustomField(known.schema(), fieldPath(field))
  const cause = { type: 'not-in-schema', error: parseApiError(field, text), origin: known.origin, suggestion } as const
  // The fields of `metadata` do not depend on the version of the operator.
  const mayBeOutdated = strictness.mayBeOutdated && !field.startsWith('metadata.')
  return mayBeOutdated || strictness.ignoresUnknownFields
    ? createFinding(unknownFieldRule, location, { ...cause, mayBeOutdated })
    : createFinding(invalidManifestRule, location, cause)
}

function violationFinding(
  manifest: Manifest,
  violation: FieldError,
  { origin }: KindSchema,
  strictness: Strictness,
): Finding {
  const location = locationIn(manifest, fieldPath(violation.field))
  const error = parseFieldError(violation)
  return strictness.mayBeOutdated && violation.type === 'FieldValueNotSupported'
    ? createFinding(unknownValueRule, location, { type: 'not-in-enum', error, origin })
    : createFinding(invalidManifestRule, location, { type: 'schema-violation', error, origin })
}

/** A schema does not say whether its kind is namespaced, so the namespace is not checked. `x` stands for a generated suffix. */
const metadataErrors = ({ namespace: _, ...metadata }: Metadata): readonly FieldError[] =>
  validateObjectMeta(
    { ...metadata, ...(!metadata.name && metadata.generateName && { name: `${metadata.generateName}x` }) },
    { namespaced: false, name: dnsSubdomain, plainFinalizers: true },
  )

/** A value of the wrong type is in no enumeration either, and a newer operator would not accept it. */
function withoutConsequences(violations: readonly FieldError[]): readonly FieldError[] {
  const mistyped = new Set(violations.filter(({ type }) => type === 'FieldValueTypeInvalid').map(({ field }) => field))
  return violations.filter(({ type, field }) => type !== 'FieldValueNotSupported' || !mistyped.has(field))
}

function violationsOf(object: Decoded['object'], known: KindSchema, strictness: Strictness): readonly FieldError[] {
  const violations = validateAgainstSchema(object, known.schema())
  const runsRules = strictness.isStructural && !violations.some(blocksCelRules)
  const ruleErrors = runsRules ? withRules(validateListSetsAndMaps(object, known.schema()), known.schema(), object) : []
  return [
    ...metadataErrors(object.metadata as Metadata),
    ...(strictness.mayBeOutdated ? withoutConsequences(violations) : violations),
    ...ruleErrors,
  ]
}

export function schemaFindings(manifest: Manifest, known: KindSchema, strictness: Strictness): readonly Finding[] {
  const kind = { schema: { openAPIV3Schema: known.schema() } } as CustomKind
  const { status: _, ...written } = manifest.object
  const { object, strictErrors, error } = readCustom(toPlainJson(written), kind, 'Warn')
  if (error !== undefined)
    return [
      createFinding(invalidManifestRule, locationIn(manifest, ['metadata']), {
        type: 'wrong-type',
        error: parseApiError('', error),
      }),
    ]
  const unknown = strictErrors.map((text) => unknownFieldFinding(manifest, text, known, strictness))
  // An unknown field that is only a warning does not fail the check, so the errors that follow from it must.
  const rejected = strictErrors
    .filter((_text, index) => unknown[index]!.severity === 'error')
    .map((text) => fieldPath(parseUnknownField(text) ?? ''))
    .map((path) => ({ path, suggestion: suggestCustomField(known.schema(), path) }))
  const validate = (corrected: JsonObject): readonly ApiError[] | undefined => {
    const read = readCustom(toPlainJson(corrected), kind, 'Ignore')
    return read.error === undefined ? violationsOf(read.object, known, strictness).map(parseFieldError) : undefined
  }
  const isOwnMistake = ownMistakeTest(written, rejected, validate)
  const errors = violationsOf(object, known, strictness).filter((one) => isOwnMistake(parseFieldError(one)))
  return [...unknown, ...errors.map((violation) => violationFinding(manifest, violation, known, strictness))]
}
