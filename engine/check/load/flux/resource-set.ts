/**
 * Renders a ResourceSet of the Flux Operator into the objects that it applies.
 *
 * This imitation follows the operator's source code, and has not been compared with a running operator.
 *
 * Upstream: github.com/controlplaneio-fluxcd/flux-operator/internal/controller
 * Left out: the labels that name the ResourceSet, and what `unmodelledSettings` lists.
 */
import { jsonAtPath } from '../../../std/json-value.ts'
import { notGeneratedRule } from '../../findings/gitops/not-generated.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { builtInKindOf, groupOf, isBuiltIn, kindOf, locationIn, nameOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { lazyManifest, withObject } from '../files/positions.ts'
import type { GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { prepare } from '../prepare/prepare.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { type FluxAppliedManifest, findDeployed, isReachedFromClusterRoot, optionalTextAt } from './objects.ts'
import { buildResourceSet, operatorAnnotation, type ResourceSetStep } from './resource-set-build.ts'
import { resourceSetInputs } from './resource-set-inputs.ts'
import { resourceSetFinding } from './resource-set-problems.ts'
import { resourceSetDelivery } from './resource-set-steps.ts'
import { renderedApplicationOf, withCommonMetadata } from './targets.ts'
import { unfollowedInputPaths } from './unfollowed.ts'

const COPIED_FIELDS: readonly string[] = ['data', 'binaryData', 'stringData', 'type']

/** Fills a ConfigMap or Secret that has the annotation `copyFrom`. If its data is not known, it is left out, with a finding. */
function withCopiedData(
  resourceSet: GitOpsObject,
  manifest: Manifest,
  scope: RenderScope,
  { findings }: FluxDiagnostics,
): Manifest | undefined {
  const original = operatorAnnotation(manifest, 'copyFrom')
  if (original === undefined || !(isBuiltIn(manifest, 'ConfigMap') || isBuiltIn(manifest, 'Secret'))) return manifest
  const [namespace, name, ...rest] = original.split('/')
  if (!namespace || !name || rest.length > 0) {
    findings.push(resourceSetFinding(resourceSet, ['spec'], { type: 'invalid-copy-source', object: titleOf(manifest) }))
    return undefined
  }
  const source = findDeployed(scope, { from: manifest, path: [], kind: kindOf(manifest), namespace, name })
  if (!source) {
    findings.push(createFinding(notGeneratedRule, locationIn(manifest), { type: 'no-copy-source', original }))
    return undefined
  }
  const copied = Object.fromEntries(Object.entries(source.object).filter(([field]) => COPIED_FIELDS.includes(field)))
  const { type } = manifest.object
  return withObject(manifest, { ...manifest.object, ...copied, ...(type !== undefined && { type }) })
}

function namespaceFindings(resourceSet: GitOpsObject, { path, manifests }: ResourceSetStep): readonly Finding[] {
  const isNamespaced = (manifest: Manifest): boolean =>
    builtInKindOf(manifest)?.namespaced ?? groupOf(manifest).endsWith('.fluxcd.io')
  const first = manifests.find(
    (manifest) => isNamespaced(manifest) && !optionalTextAt(manifest, 'metadata', 'namespace'),
  )
  return first
    ? [resourceSetFinding(resourceSet, path, { type: 'no-namespace', object: `${kindOf(first)} ${nameOf(first)}` })]
    : []
}

function unmodelledSettings(resourceSet: GitOpsObject, manifests: readonly Manifest[]): readonly Assumption[] {
  const fields = ['dependsOn', 'serviceAccountName'].filter((field) => jsonAtPath(resourceSet.object, 'spec', field))
  const isUsed = (name: string): boolean =>
    manifests.some(
      (manifest) =>
        operatorAnnotation(manifest, name) ??
        optionalTextAt(manifest, 'spec', 'template', 'metadata', 'annotations', `fluxcd.controlplane.io/${name}`),
    )
  const annotations = ['checksumFrom', 'convertKubeConfigFrom', 'recreateOnFailure'].filter(isUsed)
  return [...fields, ...annotations].map((setting) => ({
    topic: 'behavior',
    subject: titleOf(resourceSet),
    message: `uses ${setting}, which is not modelled`,
    place: resourceSet.placeOf(['spec', setting]),
  }))
}

export function renderResourceSet(resourceSet: FluxAppliedManifest, scope: RenderScope): RenderedApplication {
  const diagnostics: FluxDiagnostics = { findings: [], assumptions: [], doubts: [] }
  const steps = buildResourceSet(resourceSet, resourceSetInputs(resourceSet, scope, diagnostics))
  if ('problem' in steps) {
    const findings = [resourceSetFinding(resourceSet, steps.path, steps.problem)]
    return renderedApplicationOf(resourceSet, diagnostics, { type: 'manifests', findings })
  }
  const built = steps
    .flatMap((step) => step.manifests)
    .flatMap(
      (manifest) => withCopiedData(resourceSet, withCommonMetadata(resourceSet, manifest), scope, diagnostics) ?? [],
    )
  const loaded = {
    manifests: built,
    findings: steps.flatMap((step) => namespaceFindings(resourceSet, step)),
    assumptions: unmodelledSettings(resourceSet, built),
  }
  const isReached = isReachedFromClusterRoot(resourceSet)
  // A Kustomization outside the input may fill in `${NAME}`.
  const prepared = prepare(loaded, {
    namespace: undefined,
    variables: isReached ? undefined : scope.context.config.variables,
  })
  const origin = { isReachedFromClusterRoot: isReached, hasMadeUpValues: resourceSet.hasMadeUpValues === true }
  return renderedApplicationOf(resourceSet, diagnostics, {
    ...prepared,
    type: 'manifests',
    manifests: prepared.manifests.map(({ object, placeOf }) => Object.assign(lazyManifest(object, placeOf), origin)),
    unfollowedPaths: unfollowedInputPaths(resourceSet, diagnostics),
    delivery: resourceSetDelivery(resourceSet, steps),
  })
}
