/**
 * Decides by their text which charts and kustomizations can be deferred: read, but not rendered until it is known that the change
 * under `--base` affects them. An outline is a load that lists all applications, but lacks the objects of its deferred sources (see
 * `model/files/outline.ts`). Any doubt means that the source is rendered.
 *
 * A deferred source keeps two things in place of its objects. `texts` are searched for objects that it may define (`outlines.ts`).
 * `inputs` are compared between the two revisions, to tell whether it has changed.
 */
import type { ValueMap } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { Release } from '../../model/applications/helm-release.ts'
import { type FileTree, isFile } from '../../model/files/file-tree.ts'
import type { Deferral, DeferredSource } from '../../model/files/outline.ts'
import { join } from '../../model/files/paths.ts'
import type { ReadChart } from '../charts/chart-cache.ts'
import type { ChartFiles } from '../charts/chart-files.ts'
import { filesOfRelease, textOfValues } from '../charts/release-inputs.ts'
import { type KustomizationReference, mayHaveUnlistedReferences } from '../files/kustomize-references.ts'
import { KUSTOMIZATION_FILES } from '../files/source-folders.ts'
import { fileText } from '../files/text.ts'
import { type DeferredRender, mayWriteSecret, renderSecrets } from './deferred-secrets.ts'
import { keysIn, mayPassValues } from './passed-values.ts'

/** Patterns for the objects, settings and installations of Flux and Argo CD, which decide what applications exist and how they render. */
const GITOPS_SIGNS: readonly RegExp[] = [
  /(kustomize|helm|source)\.\w+\.fluxcd\.io\/(v\d|v?[{$])|fluxcd\.controlplane\.io\/(v\d|v?[{$])/,
  /(kustomize|helm|source)-controller|part-of\W+flux\b/,
  /kind\W+(Application|ApplicationSet|AppProject)\b/,
  /argocd-cm|applicationsetcontroller\.|ConfigManagementPlugin|argoproj\.io\/secret-type|\/argocd\b(?![.-])/,
]

export const mayAffectGitOps = (text: string): boolean => GITOPS_SIGNS.some((sign) => sign.test(text))

/** A text that may write a Secret is not deferred either, because the Secret's values are masked in the results of all applications. */
const mustBeRendered = (text: string): boolean => mayAffectGitOps(text) || mayWriteSecret(text)

/** The kustomization file of a folder. Undefined if there is none, or if there are several, which kustomize refuses. */
function onlyKustomizationFile(files: FileTree, folder: string): string | undefined {
  const present = KUSTOMIZATION_FILES.map((name) => join(folder, name)).filter((path) => files.stat(path))
  return present.length === 1 && isFile(files, present[0]!) ? present[0] : undefined
}

/** Defers a kustomization, or returns undefined if it must be built. Reads the files that a build would, so that they count as deployed. */
export function deferredKustomization(
  files: FileTree,
  root: string,
  references: readonly KustomizationReference[],
): DeferredSource | undefined {
  if (references.some(({ state }) => state !== 'present' && state !== 'fetched')) return undefined
  const texts: string[] = []
  const inputs: unknown[] = []
  for (const path of [root, ...references.map((reference) => reference.path)]) {
    const file = isFile(files, path) ? path : onlyKustomizationFile(files, path)
    if (file === undefined) return undefined
    const text = fileText(files, file)
    const isKustomizationFile = file !== path
    if (mustBeRendered(text) || (isKustomizationFile && mayHaveUnlistedReferences(text))) return undefined
    texts.push(text)
    inputs.push([file, files.read(file)])
  }
  return mayPassValues(keysIn(texts)) ? undefined : { texts, inputs }
}

/** The part of a deferred chart that its releases share. Undefined if the files may affect Flux or Argo CD. */
const deferredChartFiles = memoize((files: ChartFiles): DeferredSource | undefined => {
  const texts = [...files].filter(([name]) => !name.endsWith('.md')).map(([, { text }]) => text)
  return texts.some(mayAffectGitOps) ? undefined : { texts, inputs: [...files] }
})

const keysOfChart = memoize(({ texts }: DeferredSource) => keysIn(texts))

/**
 * The values as JSON, with line breaks and quotes unescaped. A value may be a manifest as a string, in which the escapes would hide
 * `kind: "Secret"` at the start of a line.
 */
const searchableTextOf = (values: ValueMap): string =>
  textOfValues(values)
    .replace(/\\[nrt]/g, '\n')
    .replaceAll('\\"', '"')

/**
 * Defers a release of a chart, or returns undefined if it must be rendered. A chart with a template of a Secret can still be deferred:
 * `render` is called when the secret values are needed.
 */
export function deferredChart(
  read: ReadChart,
  values: ValueMap,
  release: Release,
  render: DeferredRender,
): DeferredSource | undefined {
  const ofFiles = deferredChartFiles(filesOfRelease(read, values))
  const valuesText = searchableTextOf(values)
  if (!ofFiles || mustBeRendered(valuesText)) return undefined
  if (mayPassValues(keysOfChart(ofFiles), keysIn([valuesText]))) return undefined
  // The inputs omit the layers, whose contents are in `values`, and the place of the release, which affects no object.
  const { layers: _layers, place: _place, ...settings } = release
  return {
    texts: [...ofFiles.texts, valuesText],
    inputs: [ofFiles.inputs, values, settings],
    renderSecrets: () => renderSecrets(read, values, render),
  }
}

/** Notes that a source is put off, or that it cannot be (`undefined`). Either way, it gives no objects and no findings. */
export function putOff(deferral: Deferral, source: DeferredSource | undefined): SourceLoadResult {
  if (source) deferral.deferred.push(source)
  else deferral.isRefused = true
  return failedLoad([])
}
