/**
 * Collects the variables of a Flux Kustomization. Later ones win: `spec.postBuild.substituteFrom` in order, then `substitute`, then the
 * `variables` of kubefold.yaml.
 *
 * Upstream: github.com/fluxcd/pkg/kustomize
 */

import { lazy } from '../../../std/cache.ts'
import { jsonMapAt } from '../../../std/json-value.ts'
import { fluxSubstitutionRule } from '../../findings/gitops/flux-substitution.ts'
import { createFinding } from '../../findings/rule.ts'
import { locationIn, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsObject, RenderScope } from '../gitops/tool.ts'
import { type SubstitutionMode, substitutionMode } from './controller-flags.ts'
import { type DecodedData, decodedDataOf, type FluxDiagnostics, findData } from './data-objects.ts'
import { type FluxAppliedManifest, isReachedFromClusterRoot, optionalTextAt, referencesAt } from './objects.ts'

export interface PostBuildVariables {
  /** A variable that is set, but whose value is encrypted or otherwise unknown, has the value undefined. */
  readonly values: DecodedData
  /** Some variables come from outside the input, so one without a value here may still have one. */
  readonly mayHaveUnknownVariables: boolean
  /** The variables that the user must supply for the value of this one to be known. */
  readonly unknownsBehind: (name: string) => readonly string[]
  readonly mode: () => SubstitutionMode
}

const FLUX_VARIABLE_NAME = /^[A-Za-z_]\w*$/

const SUBSTITUTE_PATH: readonly string[] = ['spec', 'postBuild', 'substitute']

/** Undefined if Flux substitutes nothing. */
export function postBuildVariablesOf(
  kustomization: GitOpsObject,
  scope: RenderScope,
  diagnostics: FluxDiagnostics,
): PostBuildVariables | undefined {
  const values = new Map<string, string | undefined>()
  const origins = new Map<string, FluxAppliedManifest>()
  const define = (variable: string, value: string | undefined, from: Manifest, path: readonly string[]): void => {
    if (FLUX_VARIABLE_NAME.test(variable)) {
      origins.set(variable, from)
      values.set(variable, value?.replaceAll('\n', ''))
      return
    }
    const cause = { type: 'invalid-variable-name', kustomization: titleOf(kustomization), variable } as const
    diagnostics.findings.push(createFinding(fluxSubstitutionRule, locationIn(from, [...path, variable]), cause))
  }

  const references = referencesAt(kustomization, ['spec', 'postBuild', 'substituteFrom'])
  // The ConfigMaps and Secrets that are in the input.
  const dataObjects = references
    .map((reference) => findData(scope, reference, diagnostics))
    .filter((found) => found !== 'absent' && found !== 'unknown')
  for (const dataObject of dataObjects)
    for (const [name, value] of decodedDataOf(dataObject)) define(name, value, dataObject, ['data'])
  for (const [name, value] of Object.entries(jsonMapAt(kustomization.object, ...SUBSTITUTE_PATH))) {
    // An expression that is still here is a variable of a parent Kustomization, whose value is not known.
    const isKnown = !String(value).includes('${')
    define(name, isKnown ? String(value ?? '') : undefined, kustomization, SUBSTITUTE_PATH)
  }

  const lacksDataObject = dataObjects.length < references.length
  const alwaysSubstitutes = optionalTextAt(kustomization, 'spec', 'postBuild', 'substituteStrategy') === 'Always'
  if (values.size === 0 && !lacksDataObject && !alwaysSubstitutes) return undefined
  for (const [name, value] of Object.entries(scope.context.config.variables)) {
    values.set(name, value)
    origins.delete(name)
  }
  // An empty object is usually filled in the cluster, as by emberstack/reflector.
  const hasEmptyObject = dataObjects.some((dataObject) => decodedDataOf(dataObject).size === 0)
  // A Kustomization that is not reached from a cluster's root folder, such as `clusters/prod`, may be patched by one outside the input.
  const mayHaveUnknownVariables = lacksDataObject || hasEmptyObject || !isReachedFromClusterRoot(kustomization)
  const unknownsBehind = (name: string): readonly string[] => {
    if (values.get(name) !== undefined) return origins.get(name)?.unknownVariables ?? []
    return values.has(name) || lacksDataObject || hasEmptyObject ? [name] : []
  }
  return { values, mayHaveUnknownVariables, unknownsBehind, mode: lazy(() => substitutionMode(scope, kustomization)) }
}
