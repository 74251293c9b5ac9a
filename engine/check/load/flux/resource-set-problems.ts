/** Creates the findings about a ResourceSet that cannot be built. */
import { jsonAtPath } from '../../../std/json-value.ts'
import { invalidResourceSetRule, type ResourceSetProblem } from '../../findings/gitops/invalid-resource-set.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { type FieldPath, locationIn, pathText } from '../../model/objects/identity.ts'
import { type FluxAppliedManifest, isReachedFromClusterRoot } from './objects.ts'

export function resourceSetFinding(
  resourceSet: FluxAppliedManifest,
  path: FieldPath,
  problem: ResourceSetProblem,
): Finding {
  // A base often has only the templates, and each overlay adds the inputs.
  const hasInputs = ['inputs', 'inputsFrom'].some((field) => jsonAtPath(resourceSet.object, 'spec', field))
  const mayGetInputs = !hasInputs && !isReachedFromClusterRoot(resourceSet)
  const dependsOnValues = problem.type === 'template-error' || problem.type === 'output-not-yaml'
  return createFinding(invalidResourceSetRule, locationIn(resourceSet, path), {
    ...problem,
    field: pathText(path),
    mayBeIncomplete: dependsOnValues && (mayGetInputs || resourceSet.hasMadeUpValues === true),
  })
}
