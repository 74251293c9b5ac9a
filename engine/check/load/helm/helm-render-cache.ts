/**
 * Caches the first render of each Helm release, and the manifests that are parsed from its documents and its `crds/` files. With
 * `--base`, the earlier revision renders most releases with the same
 * chart and values.
 */

import type { Chart } from '../../../helm/chart/chart.ts'
import type { Rendered } from '../../../helm/render-release.ts'
import { weakCache } from '../../../std/cache.ts'
import { FIRST_REVISION, type RenderState } from '../../model/applications/helm-revision.ts'
import type { QueryStore } from '../../model/files/query-store.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { ask } from '../../queries/store.ts'
import type { ChartOrigin } from '../charts/helm-findings.ts'
import { type ParsedManifests, readManifests } from '../files/read-manifests.ts'
import type { ChartOutput } from './template-lines.ts'

type MappedRender = Rendered & Pick<ChartOutput, 'sourceMaps'>

/** All that a render depends on. */
interface RenderKey {
  /** The namespace and the name. */
  readonly release: string
  readonly chart: Chart
  readonly settings: readonly unknown[]
}

const chartTokens = weakCache<Chart, symbol>()

/** A unique symbol for each parsed chart. Keys are compared by their content, so the symbol saves comparing whole charts. */
function tokenOf(chart: Chart): symbol {
  const token = chartTokens.get(chart) ?? Symbol('chart')
  chartTokens.set(chart, token)
  return token
}

/** A cached render runs no template, so this copies what the templates asked for: random values, the time, APIs and `lookup` calls. */
function repeatObservations(from: RenderState, to: RenderState): void {
  for (const input of from.observed.inputs) to.observed.inputs.add(input)
  for (const api of from.missedApiVersions) to.missedApiVersions.add(api)
  to.observed.lookups.push(...from.observed.lookups)
}

export function cachedRender(
  store: QueryStore | undefined,
  { release, chart, settings }: RenderKey,
  rendering: RenderState,
  render: () => MappedRender,
): MappedRender {
  // Any other revision of the release may have its own seed or `lookup` results, which are not part of the key.
  if (rendering.revision !== FIRST_REVISION) return render()
  const compute = () => ({ result: render(), rendering })
  const query = { name: 'render', subjectOf: () => release, compute, isShared: true } as const
  const first = ask(store, query, {}, [tokenOf(chart), settings])
  if (first.rendering !== rendering) repeatObservations(first.rendering, rendering)
  return first.result
}

export interface ReadDocument {
  /** Their places are positions in the text of the document. */
  readonly manifests: readonly Manifest[]
  readonly hasDuplicateKeys: boolean
}

const documentCache = weakCache<object, ReadDocument>()

/** Reads the text of `document`, which is a manifest or a hook of a render. */
export function readDocument(document: { readonly path: string }, text: string): ReadDocument {
  const known = documentCache.get(document)
  if (known) return known
  const { manifests, findings } = readManifests(text, document.path)
  const hasDuplicateKeys = findings.some(({ rule }) => rule === 'duplicate-key')
  const read = { manifests, hasDuplicateKeys }
  documentCache.set(document, read)
  return read
}

interface CrdFile {
  readonly file: string
  readonly read: ParsedManifests
}

/** The cached CRDs are indexed by the files of a chart, and then by the text of one file. */
const crdFiles = weakCache<object, Map<string, CrdFile>>()

/** The objects in a file of a `crds/` folder. */
export function readCrdFile({ files }: ChartOrigin, file: string, text: string): ParsedManifests {
  const byText = crdFiles.get(files) ?? new Map<string, CrdFile>()
  crdFiles.set(files, byText)
  if (byText.get(text)?.file !== file) byText.set(text, { file, read: readManifests(text, file) })
  return byText.get(text)!.read
}
