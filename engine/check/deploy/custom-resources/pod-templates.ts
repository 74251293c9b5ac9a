/**
 * Validates the Pod template of a custom workload as the API server validates that of a built-in one. The schema of a CRD cannot say that a
 * mount needs a volume, so the cluster may accept the workload, and then refuse every Pod of it.
 */

import { decode } from '../../../api/decode.ts'
import type { FieldError } from '../../../api/field-error.ts'
import { kindOfObject } from '../../../api/schema-table.ts'
import type { PodTemplateSpec } from '../../../api/types.generated.ts'
import { suggestField } from '../../../diagnosis/manifests/field-suggestion.ts'
import { defaultPodTemplate } from '../../../kinds/core/pod/defaults.ts'
import { validatePodTemplate } from '../../../kinds/core/pod/validate.ts'
import { unknownFieldOf } from '../../findings/manifests/api-errors.ts'
import { invalidManifestRule } from '../../findings/manifests/invalid-manifest.ts'
import { unknownFieldRule } from '../../findings/manifests/unknown-field.ts'
import { createFinding } from '../../findings/rule.ts'
import { type CustomWorkload, customWorkloadOf } from '../../load/references/custom-workloads.ts'
import type { ApiError } from '../../model/findings/api-error.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { locationIn, locationOfKey, titleOf } from '../../model/objects/identity.ts'
import { fieldPath, type Manifest } from '../../model/objects/manifest.ts'
import { undecodableFields } from '../apply/decode-error.ts'
import { parseApiError, parseFieldError, parseUnknownField } from '../apply/parse-api-error.ts'
import { ownMistakeTest } from '../apply/unreadable-fields.ts'

/** The built-in kind that holds nothing but a Pod template, in its field `template`. */
const podTemplateKind = () => kindOfObject('v1', 'PodTemplate')!

/** Turns a field of that kind into the field of the workload. */
const fieldIn = ({ templatePath }: CustomWorkload, field: string): string =>
  [...templatePath.slice(0, -1), field].join('.')

const errorIn = (workload: CustomWorkload, { field, text }: ApiError): ApiError =>
  parseApiError(fieldIn(workload, field), fieldIn(workload, text))

function typeFindings(manifest: Manifest, workload: CustomWorkload): readonly Finding[] {
  return undecodableFields({ template: workload.written }, podTemplateKind()).map(({ path, error, type, value }) =>
    createFinding(invalidManifestRule, locationIn(manifest, [...workload.templatePath, ...path.slice(1)]), {
      type: 'undecodable',
      error: errorIn(workload, error),
      expected: type,
      isCollection: typeof value === 'object',
    }),
  )
}

function unknownFieldFindings(manifest: Manifest, workload: CustomWorkload): readonly Finding[] {
  const { strictErrors } = decode({ template: workload.written }, podTemplateKind().type, 'Warn')
  return strictErrors
    .flatMap((text) => parseUnknownField(text) ?? [])
    .filter((field) => !workload.addedFields?.some((added) => field === `template.spec.${added}`))
    .map((field) =>
      createFinding(unknownFieldRule, locationOfKey(manifest, fieldPath(fieldIn(workload, field))), {
        type: 'not-in-pod-template',
        field: fieldIn(workload, field),
        suggestion: suggestField(podTemplateKind(), fieldPath(field)),
      }),
    )
}

/** The claims come last, so that the other volumes keep their indexes. */
function withClaims({ template, claimNames }: CustomWorkload): PodTemplateSpec {
  const { volumes = [] } = template.spec!
  const claimed = claimNames
    .filter((name) => !volumes.some((volume) => volume.name === name))
    .map((name) => ({ name, persistentVolumeClaim: { claimName: name } }))
  return { ...template, spec: { ...template.spec!, volumes: [...volumes, ...claimed] } }
}

function validationFindings(
  manifest: Manifest,
  workload: CustomWorkload,
  bySchema: readonly Finding[],
): readonly Finding[] {
  const unknown = bySchema
    .filter(({ object, severity }) => object === titleOf(manifest) && severity === 'error')
    .flatMap((finding) => unknownFieldOf(finding) ?? [])
    .map((field) => ({ path: fieldPath(field) }))
  const { templatePath, filledInFields = [] } = workload
  const isFilledIn = ({ field }: FieldError): boolean =>
    filledInFields.some((end) => field.replace(/\[\d+\]/g, '').endsWith(`.${end}`))
  return validatePodTemplate(defaultPodTemplate(withClaims(workload)), templatePath.join('.'))
    .filter((error) => !isFilledIn(error))
    .map(parseFieldError)
    .filter(ownMistakeTest(manifest.object, unknown))
    .map((error) =>
      createFinding(invalidManifestRule, locationIn(manifest, fieldPath(error.field)), { type: 'rejected', error }),
    )
}

const rejectsValue = (finding: Finding): boolean =>
  finding.severity === 'error' && unknownFieldOf(finding) === undefined

/**
 * Validates the Pod templates of the kinds in `knowledge/custom-workloads.ts`, such as Argo Rollouts.
 *
 * @param known What a schema has found. A workload with a value that it rejects, and a field that it reports, get no
 * second finding.
 */
export function podTemplateFindings(manifests: readonly Manifest[], known: readonly Finding[]): readonly Finding[] {
  const bySchema = known.filter(({ rule }) => rule === invalidManifestRule.name || rule === unknownFieldRule.name)
  const isKnown = ({ object, place }: Finding): boolean =>
    bySchema.some((one) => one.object === object && (rejectsValue(one) || placeText(one.place) === placeText(place)))
  return manifests
    .flatMap((manifest) => {
      const workload = customWorkloadOf(manifest)
      if (!workload) return []
      const wrongTypes = typeFindings(manifest, workload)
      if (wrongTypes.length > 0) return wrongTypes
      return [...unknownFieldFindings(manifest, workload), ...validationFindings(manifest, workload, bySchema)]
    })
    .filter((finding) => !isKnown(finding))
}
