/**
 * Makes `kubefold check --search-values` post-process each render of a chart as it did the first one, for example by
 * setting the namespace as Flux or Argo CD would. `SourceLoadResult` holds the manifests and findings of one render.
 */
import { boundedCache } from '../../../std/cache.ts'
import { type JsonObject, jsonEquals } from '../../../std/json-value.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import type { ChartRenderer } from '../../model/applications/values-renderer.ts'
import { objectLinkKey } from '../files/links.ts'
import { withObject } from '../files/positions.ts'

/** `interning` remembers this many objects, and for each of them `MAX_VERSIONS` different contents. */
const MAX_IDENTITIES = 2000
const MAX_VERSIONS = 8

/** Returns a function that replaces an object by an equal one that it was recently given, so that later stages can cache by identity. */
function interning(): (object: JsonObject) => JsonObject {
  const known = boundedCache<string, readonly JsonObject[]>(MAX_IDENTITIES)
  return (object) => {
    const identity = objectLinkKey(object) ?? ''
    const versions = known.get(identity) ?? []
    const found = versions.find((version) => jsonEquals(version, object)) ?? object
    if (found !== versions[0])
      known.set(identity, [found, ...versions.filter((version) => version !== found)].slice(0, MAX_VERSIONS))
    return found
  }
}

function postProcessingRenderer(
  renderer: ChartRenderer,
  postProcess: (loaded: SourceLoadResult) => SourceLoadResult,
): ChartRenderer {
  const intern = interning()
  const render: ChartRenderer['render'] = (candidate) => {
    const rendered = renderer.render(candidate)
    const { manifests, findings, assumptions } = postProcess(rendered)
    const unchanged = new Set(rendered.manifests.map(({ object }) => object))
    const stable = manifests.map((manifest) =>
      unchanged.has(manifest.object) ? manifest : withObject(manifest, intern(manifest.object)),
    )
    return { ...rendered, manifests: stable, findings, assumptions }
  }
  return { ...renderer, render }
}

export const withPostProcessing = (
  release: RenderedRelease,
  postProcess: (loaded: SourceLoadResult) => SourceLoadResult,
): RenderedRelease => ({
  ...release,
  renderer: () => postProcessingRenderer(release.renderer(), postProcess),
})
