/**
 * Validates CreateOptions, UpdateOptions and PatchOptions.
 *
 * Upstream: staging/src/k8s.io/apimachinery/pkg/apis/meta/v1/validation/validation.go
 */

import type { FieldError } from '../../api/field-error.ts'
import { validateFieldManager } from '../../api/meta-validation.ts'
import { forbidden, required } from '../../api/validate/field-errors.ts'
import type { Verb } from '../request.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { invalid } from '../status-errors.ts'

const OPTIONS: Readonly<Partial<Record<Verb, string>>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
}

function validatePatchOptions({ request }: RequestContext): readonly FieldError[] {
  const { options, patchType } = request
  if (request.verb !== 'patch') return []
  if (patchType === 'apply')
    return options?.fieldManager ? [] : [required('fieldManager', 'is required for apply patch')]
  return options?.force !== undefined ? [forbidden('force', 'may not be specified for non-apply patch')] : []
}

export const checkOptions: Stage = (ctx) => {
  const { options, patchType } = ctx.request
  if (!options && patchType !== 'apply') return ctx
  const errors = [...validatePatchOptions(ctx), ...validateFieldManager(options?.fieldManager ?? '', 'fieldManager')]
  if (errors.length === 0) return ctx
  return invalid({ group: 'meta.k8s.io', kind: OPTIONS[ctx.request.verb] ?? '' }, '', errors)
}
