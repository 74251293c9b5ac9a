/**
 * Returns the source and the Kustomization that the Flux Operator creates from `spec.sync` of a FluxInstance, with its patches applied.
 *
 * Upstream: github.com/controlplaneio-fluxcd/flux-operator/internal/builder
 * Left out: Flux's own controllers, and the labels and annotations that mark the objects as the operator's.
 */
import { type JsonObject, jsonAtPath, jsonTextAt } from '../../../std/json-value.ts'
import { parseYaml } from '../../../std/yaml.ts'
import { kindOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { lazyManifest } from '../files/positions.ts'
import type { GitOpsObject, RenderedApplication, RenderScope } from '../gitops/tool.ts'
import { toolVersion } from '../gitops/tool-version.ts'
import { loadOverlay } from '../kustomize/overlay.ts'
import { optionalTextAt } from './objects.ts'
import { overlayOf, type Setting, settingsAt } from './overlays.ts'
import { renderedApplicationOf, withCommonMetadata } from './targets.ts'

const KUSTOMIZE_PATH: readonly string[] = ['spec', 'kustomize']

function syncObjects(fluxInstance: GitOpsObject, scope: RenderScope): readonly Manifest[] {
  const syncField = (field: string): string | undefined => optionalTextAt(fluxInstance, 'spec', 'sync', field)
  const kind = syncField('kind')
  const url = syncField('url')
  if (!url || (kind !== 'GitRepository' && kind !== 'OCIRepository')) return []
  const namespace = namespaceOf(fluxInstance)
  const name = syncField('name') ?? namespace
  // A finding about `spec.url` of a created object points at `spec.sync.url`, and so on.
  const created = (apiVersion: string, kind: string, spec: JsonObject): Manifest =>
    lazyManifest({ apiVersion, kind, metadata: { name, namespace }, spec }, (field) =>
      fluxInstance.placeOf(['spec', 'sync', ...field.slice(1, 2)]),
    )
  const ref = syncField('ref') ?? ''
  const pullSecret = syncField('pullSecret')
  const provider = syncField('provider')
  const isBeta = kind === 'OCIRepository' && !toolVersion(scope, 'flux', fluxInstance).isAtLeast('2.6')
  const isMultitenant = jsonAtPath(fluxInstance.object, 'spec', 'cluster', 'multitenant') === true
  return [
    created(`source.toolkit.fluxcd.io/${isBeta ? 'v1beta2' : 'v1'}`, kind, {
      interval: syncField('interval') ?? '1m0s',
      url,
      ref: kind === 'GitRepository' ? { name: ref } : { tag: ref },
      ...(pullSecret && { secretRef: { name: pullSecret } }),
      ...(provider && { provider }),
    }),
    created('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', {
      interval: '10m0s',
      path: syncField('path') ?? '.',
      prune: true,
      sourceRef: { kind, name },
      ...(isMultitenant && { serviceAccountName: 'kustomize-controller' }),
    }),
  ]
}

/**
 * Whether to apply a patch. One without `target` fails if its object is missing, and Flux's controllers are not rendered here, so a patch
 * for them is left out. One with `target` may select nothing.
 */
function mayPatch({ value }: Setting, manifests: readonly Manifest[]): boolean {
  if (jsonAtPath(value, 'target')) return true
  const patch = parseYaml(jsonTextAt(value, 'patch'))
  return !patch.ok || manifests.some((manifest) => kindOf(manifest) === jsonTextAt(patch.value, 'kind'))
}

export function renderFluxInstance(fluxInstance: GitOpsObject, scope: RenderScope): readonly RenderedApplication[] {
  const created = syncObjects(fluxInstance, scope)
  if (created.length === 0) return []
  const patches = settingsAt(fluxInstance, KUSTOMIZE_PATH, 'patches').filter((patch) => mayPatch(patch, created))
  const overlay = overlayOf(created, patches, () => fluxInstance.placeOf(KUSTOMIZE_PATH))
  const patched = patches.length > 0 ? loadOverlay(scope.context.files, overlay) : { manifests: created }
  const manifests = patched.manifests.map((manifest) => withCommonMetadata(fluxInstance, manifest))
  return [
    renderedApplicationOf(
      fluxInstance,
      { findings: [], assumptions: [], doubts: [] },
      { ...patched, type: 'manifests', manifests },
    ),
  ]
}
