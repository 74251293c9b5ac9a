/**
 * Turns Helm's output for a HelmRelease into what Flux applies. Flux passes every release through kustomize, even without `postRenderers`.
 *
 * Upstream: github.com/fluxcd/helm-controller/internal/postrender
 * Left out: the labels that name the HelmRelease. The strategy `separate` is treated as `combined`.
 */

import { jsonAtPath, jsonListAt } from '../../../std/json-value.ts'
import { duplicateKeyRule } from '../../findings/manifests/duplicate-key.ts'
import { causeUnder } from '../../findings/rule.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { withImpact } from '../../model/findings/grade.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { GitOpsObject } from '../gitops/tool.ts'
import { loadOverlay } from '../kustomize/overlay.ts'
import { prepare } from '../prepare/prepare.ts'
import { isHelmHook } from '../steps/helm-steps.ts'
import type { HelmControllerDefaults } from './helm-defaults.ts'
import { optionalTextAt } from './objects.ts'
import { overlayOf, patchSettings } from './overlays.ts'
import { withCommonMetadata } from './targets.ts'

export interface PostRenderContext {
  readonly files: FileTree
  readonly helmRelease: GitOpsObject
  readonly defaults: HelmControllerDefaults
  /** The objects of `crds/`, as `KIND NAME`. */
  readonly definitions: ReadonlySet<string> | undefined
}

export const releaseNamespaceOf = (helmRelease: GitOpsObject): string =>
  optionalTextAt(helmRelease, 'spec', 'targetNamespace') ?? namespaceOf(helmRelease)

const isFromCrdsFolder = ({ definitions }: PostRenderContext, manifest: Manifest): boolean =>
  definitions?.has(`${kindOf(manifest)} ${nameOf(manifest)}`) === true

function isPostRendered(context: PostRenderContext, manifest: Manifest): boolean {
  if (!isHelmHook(manifest)) return !isFromCrdsFolder(context, manifest)
  const strategy = optionalTextAt(context.helmRelease, 'spec', 'postRenderStrategy')
  return strategy === undefined ? context.defaults.postRendersHooks : strategy !== 'nohooks'
}

/** Hooks that repeat an object of the release, or another hook. A kustomization holds each object only once. */
function hooksThatRepeatAnObject(manifests: readonly Manifest[]): ReadonlySet<Manifest> {
  const seenTitles = new Set(manifests.filter((manifest) => !isHelmHook(manifest)).map(titleOf))
  const repeating = new Set<Manifest>()
  for (const hook of manifests.filter(isHelmHook)) {
    if (seenTitles.has(titleOf(hook))) repeating.add(hook)
    seenTitles.add(titleOf(hook))
  }
  return repeating
}

/** Runs the kustomize post-renderer with this index in `spec.postRenderers`. */
function postRendered(context: PostRenderContext, loaded: SourceLoadResult, index: number): SourceLoadResult {
  const { files, helmRelease } = context
  const path = ['spec', 'postRenderers', index, 'kustomize']
  const settings = patchSettings(helmRelease, path)
  const repeated = hooksThatRepeatAnObject(loaded.manifests)
  const bypassesKustomize = (manifest: Manifest): boolean =>
    repeated.has(manifest) || !isPostRendered(context, manifest)
  const patched = loaded.manifests.filter((manifest) => !bypassesKustomize(manifest))
  if (settings.length === 0 || patched.length === 0) return loaded
  const built = loadOverlay(
    files,
    overlayOf(patched, settings, () => helmRelease.placeOf(path.map(String))),
  )
  return {
    manifests: built.findings.length > 0 ? [] : [...loaded.manifests.filter(bypassesKustomize), ...built.manifests],
    findings: [...loaded.findings, ...built.findings],
    assumptions: loaded.assumptions,
  }
}

/** kustomize fails on a duplicate key, which Helm accepts. In a hook it stays a warning, because not every Flux post-renders hooks. */
export function withDuplicateKeysAsErrors(
  findings: readonly Finding[],
  rendered: readonly Manifest[],
): readonly Finding[] {
  const hookTitles = new Set(rendered.filter(isHelmHook).map(titleOf))
  return findings.map((finding) => {
    const cause = causeUnder(duplicateKeyRule, finding)
    const stopsFlux = cause && cause.type !== 'in-file' && !hookTitles.has(finding.object ?? '')
    return stopsFlux ? withImpact(finding, 'error') : finding
  })
}

function hookStrategyAssumptions(
  { helmRelease, defaults }: PostRenderContext,
  manifests: readonly Manifest[],
): readonly Assumption[] {
  const isSet = (field: string): boolean => jsonAtPath(helmRelease.object, 'spec', field) !== undefined
  const mayChangeHook = (isSet('postRenderers') || isSet('commonMetadata')) && manifests.some(isHelmHook)
  return mayChangeHook && !isSet('postRenderStrategy') ? defaults.versionAssumptions : []
}

/** Runs the post-renderers, then sets the namespace and `commonMetadata`. */
export function prepareRelease(
  context: PostRenderContext,
  rendered: SourceLoadResult,
  { keepsAllHooks }: { readonly keepsAllHooks: boolean },
): ReturnType<typeof prepare> {
  const { helmRelease, defaults } = context
  const isIgnored = (manifest: Manifest): boolean =>
    defaults.appliesOnlyCrds && isFromCrdsFolder(context, manifest) && kindOf(manifest) !== 'CustomResourceDefinition'
  const ignored = rendered.manifests.filter(isIgnored).map((manifest) => ({
    file: manifest.place.file,
    reason: `${titleOf(manifest)} is in crds/, from which Flux applies only CRDs`,
  }))
  const applied = rendered.manifests.filter((manifest) => !isIgnored(manifest))
  const preparation = { namespace: undefined, variables: undefined, keepsAllHooks }
  const { skipped, ...selected } = prepare({ ...rendered, manifests: applied }, preparation)
  const patched = jsonListAt(helmRelease.object, 'spec', 'postRenderers').reduce<SourceLoadResult>(
    (loaded, _, index) => postRendered(context, loaded, index),
    selected,
  )
  const { manifests, findings, assumptions } = prepare(patched, {
    ...preparation,
    namespace: releaseNamespaceOf(helmRelease),
  })
  return {
    manifests: manifests.map((manifest) =>
      isPostRendered(context, manifest) ? withCommonMetadata(helmRelease, manifest) : manifest,
    ),
    findings,
    assumptions: [...assumptions, ...hookStrategyAssumptions(context, manifests)],
    skipped: [...skipped, ...ignored],
  }
}
