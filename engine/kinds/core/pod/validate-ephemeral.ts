/**
 * Validation of the ephemeralcontainers subresource: containers can be added, but not changed or removed.
 *
 * Upstream: pkg/apis/core/validation/validation.go (ValidatePodEphemeralContainersUpdate)
 */

import type { FieldError } from '../../../api/field-error.ts'
import type { EphemeralContainer, Pod } from '../../../api/types.generated.ts'
import { NO_ERRORS } from '../../../api/validate/check.ts'
import { forbidden } from '../../../api/validate/field-errors.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { MIRROR_POD_ANNOTATION } from '../../../api/well-known-names.ts'
import { goJson, goQuote } from '../../../std/go-text.ts'
import { jsonEquals } from '../../../std/json-value.ts'
import { unifiedDiff } from '../../../std/unified-diff.ts'
import { validatePodMetadataAndSpec } from './validate.ts'

const PATH = 'spec.ephemeralContainers'

const text = (container: EphemeralContainer): string => goJson(internalForm('EphemeralContainer', container), ' ')

function validateUnchanged(old: EphemeralContainer, list: readonly EphemeralContainer[]): readonly FieldError[] {
  const after = list.find(({ name }) => name === old.name)
  const prefix = `existing ephemeral containers ${goQuote(old.name)}`
  if (!after) return [forbidden(PATH, `${prefix} may not be removed\n`)]
  return jsonEquals(after, old)
    ? NO_ERRORS
    : [forbidden(PATH, `${prefix} may not be changed\n${unifiedDiff(text(old), text(after))}`)]
}

export function validateEphemeralContainers(pod: Pod, old: Pod): readonly FieldError[] {
  if (old.metadata.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) {
    return [forbidden('', 'static pods do not support ephemeral containers')]
  }
  const list = pod.spec?.ephemeralContainers ?? []
  return [
    ...validatePodMetadataAndSpec(pod),
    ...(old.spec?.ephemeralContainers ?? []).flatMap((container) => validateUnchanged(container, list)),
  ]
}
