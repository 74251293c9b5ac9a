/**
 * Validation of RuntimeClasses. The handler is immutable.
 *
 * Upstream: pkg/apis/node/validation/validation.go
 */
import { equalJson } from '../../../api/equal.ts'
import type { FieldError } from '../../../api/field-error.ts'
import type { RuntimeClass, Scheduling, Toleration } from '../../../api/types.generated.ts'
import { all, type Check, ifSet, matchesFormat, NO_ERRORS, requiredField } from '../../../api/validate/check.ts'
import { duplicate } from '../../../api/validate/field-errors.ts'
import { dnsLabel } from '../../../api/validate/formats.ts'
import { validateImmutableField } from '../../../api/validate/immutable.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { labels } from '../../../api/validate/selectors.ts'
import { tolerations } from '../../core/pod/validate-affinity.ts'
import { overhead } from '../../core/pod/validate-resources.ts'

const noDuplicates: Check<readonly Toleration[]> = (list, path) =>
  list.flatMap((toleration, index) =>
    list.findIndex((other) => equalJson(other, toleration)) < index
      ? [duplicate(`${path}[${index}]`, internalForm('Toleration', toleration))]
      : NO_ERRORS,
  )

const scheduling = all<Scheduling>(ifSet('nodeSelector', labels), ifSet('tolerations', all(tolerations, noDuplicates)))

const runtimeClass = all<RuntimeClass>(
  requiredField('handler', matchesFormat(dnsLabel)),
  ifSet('overhead', ({ podFixed = {} }, path) => overhead(podFixed, path)),
  ifSet('scheduling', scheduling),
)

export const validateRuntimeClass = (object: RuntimeClass): readonly FieldError[] => runtimeClass(object, '')

export const validateRuntimeClassUpdate = (object: RuntimeClass, old: RuntimeClass): readonly FieldError[] => [
  ...validateRuntimeClass(object),
  ...validateImmutableField('handler', object.handler, old.handler),
]
