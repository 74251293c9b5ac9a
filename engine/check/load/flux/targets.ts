/** Applies the fields that Flux Kustomizations and HelmReleases have in common: `commonMetadata`, `kubeConfig` and `suspend`. */
import { type JsonObject, jsonAtPath, jsonMapAt, withJsonAtPath } from '../../../std/json-value.ts'
import { hasOwn } from '../../../std/own.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withDoubts } from '../../model/findings/grade.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { lazyManifest } from '../files/positions.ts'
import type { GitOpsObject, RenderedApplication } from '../gitops/tool.ts'
import type { FluxDiagnostics } from './data-objects.ts'
import { isResourceSet, optionalTextAt } from './objects.ts'

/** Adds the labels and annotations of `spec.commonMetadata`. A finding about one of them points at the Flux object. */
export function withCommonMetadata(fluxObject: GitOpsObject, manifest: Manifest): Manifest {
  const common = (field: string): JsonObject => jsonMapAt(fluxObject.object, 'spec', 'commonMetadata', field)
  const fields = ['labels', 'annotations'].filter((field) => Object.keys(common(field)).length > 0)
  if (fields.length === 0) return manifest
  const merge = (object: JsonObject, field: string): JsonObject =>
    withJsonAtPath(object, ['metadata', field], {
      ...jsonMapAt(manifest.object, 'metadata', field),
      ...common(field),
    }) as JsonObject
  return lazyManifest(fields.reduce(merge, manifest.object), (path, word) => {
    const [top, field = '', key = word ?? ''] = path
    const isCommon = top === 'metadata' && hasOwn(common(field), key)
    return isCommon ? fluxObject.placeOf(['spec', 'commonMetadata', field, key]) : manifest.placeOf(path, word)
  })
}

export const isSuspended = (fluxObject: GitOpsObject): boolean =>
  jsonAtPath(fluxObject.object, 'spec', 'suspend') === true ||
  (isResourceSet(fluxObject) &&
    optionalTextAt(fluxObject, 'metadata', 'annotations', 'fluxcd.controlplane.io/reconcile') === 'disabled')

/** Flux does not reconcile a suspended object, so its errors may never happen. */
export function downgradeIfSuspended(fluxObject: GitOpsObject, finding: Finding): Finding {
  if (!isSuspended(fluxObject) || finding.severity !== 'error') return finding
  const title = titleOf(fluxObject)
  const place = fluxObject.placeOf(['spec', 'suspend'])
  return withDoubts(finding, [{ about: 'use', reason: `${title} is suspended`, place, hasEvidence: true }])
}

type Content = Pick<RenderedApplication, 'type'> & Partial<RenderedApplication>

/** Completes what a Flux object renders with its name, its destination and the collected `diagnostics`. */
export function renderedApplicationOf(
  fluxObject: GitOpsObject,
  diagnostics: FluxDiagnostics,
  content: Content,
): RenderedApplication {
  const kubeConfig = (field: string): string | undefined =>
    optionalTextAt(fluxObject, 'spec', 'kubeConfig', field, 'name')
  const assumptions = [...diagnostics.assumptions, ...(content.assumptions ?? [])]
  if (isSuspended(fluxObject)) {
    const message = 'is suspended, and was checked as if it were resumed'
    assumptions.push({
      topic: 'input',
      subject: titleOf(fluxObject),
      message,
      place: fluxObject.placeOf(['spec', 'suspend']),
    })
  }
  return {
    name: titleOf(fluxObject),
    path: fluxObject.place.file,
    manifests: [],
    skipped: [],
    destination: kubeConfig('secretRef') ?? kubeConfig('configMapRef'),
    ...content,
    findings: [...diagnostics.findings, ...(content.findings ?? [])].map((finding) =>
      downgradeIfSuspended(fluxObject, finding),
    ),
    assumptions,
    doubts: diagnostics.doubts,
  }
}
