/** Lists the fields of a Flux Kustomization that kubefold does not model, or models only in part, as assumptions. */
import { jsonAtPath } from '../../../std/json-value.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { referencesAt } from './objects.ts'

const UNMODELLED_KUSTOMIZATION_FIELDS = [
  { path: ['spec', 'ignore'], treatment: 'is not modelled: all fields were applied' },
  { path: ['spec', 'healthCheckExprs'], treatment: 'is not modelled: custom resources were not waited for' },
  {
    path: ['spec', 'serviceAccountName'],
    treatment: 'is modelled in part: only the permission to apply was checked, and only for an account in the input',
  },
]

export function unmodelledKustomizationAssumptions(kustomization: Manifest): readonly Assumption[] {
  const readyExpressions = referencesAt(kustomization, ['spec', 'dependsOn']).map(({ path }) => ({
    path: [...path, 'readyExpr'],
    treatment: 'is not modelled: the expression was assumed to be true',
  }))
  return [...UNMODELLED_KUSTOMIZATION_FIELDS, ...readyExpressions]
    .filter(({ path }) => jsonAtPath(kustomization.object, ...path))
    .map(({ path, treatment }) => ({
      topic: 'behavior',
      subject: titleOf(kustomization),
      message: `sets ${path.at(-1)}, which ${treatment}`,
      place: kustomization.placeOf(path.map(String)),
    }))
}
