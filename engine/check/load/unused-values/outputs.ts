/**
 * Renders and caches the candidates of `kubefold check --search-values`. Equal objects from different renders become
 * the same `Manifest` instance, so later stages can cache by identity.
 */
import { boundedCache, weakCache } from '../../../std/cache.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { type JsonObject, jsonEquals } from '../../../std/json-value.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { ChartRenderer, RenderedCandidate } from '../../model/applications/values-renderer.ts'
import type { Candidate } from '../../model/findings/values-candidate.ts'
import { isCrd } from '../../model/objects/kinds.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { prepare } from '../prepare/prepare.ts'

export interface RenderResult {
  readonly rendered: RenderedCandidate
  /** What `helm install` applies. */
  readonly manifests: readonly Manifest[]
  /** The chart refused the values, or a template failed. */
  readonly hasFailed: boolean
}

export type RenderCandidate = (candidate: Candidate) => RenderResult

const MAX_OBJECTS = 2000
const MAX_OUTPUTS = 64

export const candidateKey = ({ overrides, releaseName, apiVersions, onlyTemplates }: Candidate): string =>
  stringifyJson([
    overrides.map(({ path, value }) => [path, value]),
    releaseName ?? '',
    apiVersions ?? [],
    onlyTemplates ?? '',
  ])

export function cachingRenderer(renderer: ChartRenderer, namespace: string): RenderCandidate {
  const byIdentity = weakCache<JsonObject, Manifest>()
  const byText = boundedCache<string, Manifest>(MAX_OBJECTS)
  const outputs = boundedCache<string, RenderResult>(MAX_OUTPUTS)
  const intern = (manifest: Manifest): Manifest => {
    const known = byIdentity.get(manifest.object)
    if (known) return known
    // CRDs are too large to compare by their text.
    const text = isCrd(manifest) ? undefined : stringifyJson(manifest.object)
    const first = (text !== undefined && byText.get(text)) || manifest
    if (text !== undefined) byText.set(text, first)
    byIdentity.set(manifest.object, first)
    return first
  }
  return (candidate) => {
    const key = candidateKey(candidate)
    const known = outputs.get(key)
    if (known) return known
    const rendered = renderer.render(candidate)
    const manifests = prepare(rendered, { namespace, variables: undefined }).manifests.map(intern)
    const hasFailed = rendered.rejection !== undefined || (manifests.length === 0 && rendered.findings.length > 0)
    const output = { rendered, manifests, hasFailed }
    outputs.set(key, output)
    return output
  }
}

/** Whether two renders produce equal objects, including the hooks that do not run on installation. */
export const haveSameObjects = (first: SourceLoadResult, second: SourceLoadResult): boolean =>
  first.manifests.length === second.manifests.length &&
  first.manifests.every(({ object }, index) => jsonEquals(object, second.manifests[index]!.object))

export const isSameOutput = (first: RenderResult, second: RenderResult): boolean =>
  haveSameObjects(first.rendered, second.rendered)
