/**
 * Finds all entry points of a repository, including the special cases of Argo CD: app-of-apps charts, which render Applications, and files
 * that define the same root Application for different clusters.
 */

import { groupBy } from '../../../std/group-by.ts'
import { pathArgument } from '../../../std/shell-word.ts'
import { baseName, join, parentOf } from '../../model/files/paths.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import { kindOf, titleOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type LocatedField, locatedItemsAt, locatedManifest, textOrEmptyAt } from '../argocd/field.ts'
import { isApplicationOrSet, sourcesOf } from '../argocd/repositories.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { startOf } from '../files/positions.ts'
import type { GitOpsObject, RenderedApplication, RenderedGitOpsObject } from '../gitops/tool.ts'
import { hasInlineValues, isAppOfAppsChart } from './app-of-apps.ts'
import type { DiscoveredSource } from './discovered-source.ts'
import { type EntryPoint, renderEntryPoints } from './entry-points.ts'
import { renderInstallations } from './installations.ts'

const readsFile = ({ files }: DiscoveryContext, { filesRead }: EntryPoint, file: string): boolean =>
  filesRead.has(files.realPath(file))

/** Files in one folder that define the same Application, such as `bootstrap/prod.yaml` and `bootstrap/staging.yaml`. */
function alternativeFiles(all: readonly DiscoveredSource[]): readonly DiscoveredSource[] {
  const isPlainFile = ({ path, file }: DiscoveredSource): boolean => path === file
  const definitions = all
    .filter(isPlainFile)
    .flatMap((source) =>
      [...new Set(source.manifests.filter(isApplicationOrSet).map(titleOf))].map((title) => ({ source, title })),
    )
  const groups = groupBy(definitions, ({ source, title }) => `${parentOf(source.file)} ${title}`)
  return [...new Set([...groups.values()].flatMap((same) => (same.length > 1 ? same.map(({ source }) => source) : [])))]
}

/** Handles a chart that renders an Application which deploys that same chart with its default values, as when Argo CD manages itself. */
function renderSelfManaged(
  context: DiscoveryContext,
  plain: readonly DiscoveredSource[],
  chart: DiscoveredSource,
): readonly EntryPoint[] {
  const isChart = (source: LocatedField): boolean =>
    baseName(join(textOrEmptyAt(source, 'path'), '.')) === baseName(context.files.realPath(chart.path))
  const mayDeployChart = (manifest: Manifest): boolean =>
    kindOf(manifest) === 'ApplicationSet' || sourcesOf(locatedManifest(manifest)).some(isChart)
  if (!chart.manifests.filter(isApplicationOrSet).some(mayDeployChart)) return []
  const hasDefaults = ({ gitOpsObject, applications }: RenderedGitOpsObject): boolean =>
    applications.some(({ path }) => path === chart.path) &&
    sourcesOf(locatedManifest(gitOpsObject)).every((source) =>
      locatedItemsAt(source, 'helm', 'valueFiles').every((valuesFile) => textOrEmptyAt(valuesFile) === 'values.yaml'),
    )
  return renderEntryPoints(context, plain, [chart]).filter(({ rendered }) => rendered.some(hasDefaults))
}

const FROM_DEFAULTS = 'the Applications of this chart were rendered with its default values'

/** For a chart rendered with its default values: drops the results that are deployed elsewhere with real values, and doubts the others. */
function fromDefaults(
  { files, options }: DiscoveryContext,
  entry: EntryPoint,
  deployedPaths: ReadonlySet<string>,
): EntryPoint {
  const { label } = entry
  const place = startOf(entry.sources[0]!.file)
  const assumption = { topic: 'input', subject: label, message: FROM_DEFAULTS, place } as const
  // An entry of `sources` is no answer, because it would end the discovery of everything else.
  const question = {
    text: `Is the chart ${label} installed with only its default values?`,
    command: `kubefold check ${pathArgument(label)} --values FILE`,
  }
  const doubt: Doubt = {
    about: 'content',
    reason: `it follows from the default values of ${label}`,
    place,
    question,
    guessedSubject: label,
    confirmedBy: label,
  }
  const isNamed = options.paths.some((path) => files.realPath(files.normalize(path)) === files.realPath(label))
  const doubted = (gitOpsObject: GitOpsObject, application: RenderedApplication): RenderedApplication => {
    // Even for a chart that the user named, the defaults can explain why nothing was rendered, or a mistake in values that they supplied.
    const isInDoubt = !isNamed || application.manifests.length === 0 || hasInlineValues(gitOpsObject)
    return {
      ...application,
      assumptions: [...application.assumptions, assumption],
      ...(isInDoubt && { doubts: [...(application.doubts ?? []), doubt] }),
    }
  }
  const rendered = entry.rendered.map((result) => ({
    ...result,
    applications: result.applications
      .filter(({ path }) => !deployedPaths.has(path))
      .map((application) => doubted(result.gitOpsObject, application)),
  }))
  return { ...entry, rendered: rendered.filter(({ applications }) => applications.length > 0) }
}

export function renderAllEntryPoints(
  context: DiscoveryContext,
  all: readonly DiscoveredSource[],
): readonly EntryPoint[] {
  const charts = all.filter((source) => isAppOfAppsChart(context, source))
  const alternatives = alternativeFiles(all)
  const plain = all.filter((source) => !charts.includes(source) && !alternatives.includes(source))
  let entries = renderEntryPoints(context, plain)
  const isDeployed = ({ file }: DiscoveredSource): boolean => entries.some((entry) => readsFile(context, entry, file))
  // An earlier entry point whose files the added ones deploy is not an entry point after all.
  const add = (added: readonly EntryPoint[]): void => {
    const isCovered = ({ file }: DiscoveredSource): boolean => added.some((entry) => readsFile(context, entry, file))
    entries = [...entries.filter(({ sources }) => !sources.every(isCovered)), ...added]
  }
  for (const source of alternatives) {
    if (isDeployed(source)) continue
    // The files share a folder, so each is labelled with its own name: bootstrap/prod.
    const label = source.file.replace(/\.\w+$/, '')
    add(renderEntryPoints(context, plain, [source]).map((entry) => ({ ...entry, label })))
  }
  for (const chart of charts) if (!isDeployed(chart)) add(renderSelfManaged(context, plain, chart))
  for (const chart of charts) if (!isDeployed(chart)) add(renderInstallations(context, plain, charts, chart))
  const paths = new Set(
    entries.flatMap(({ rendered }) => rendered.flatMap(({ applications }) => applications.map(({ path }) => path))),
  )
  // A chart that nothing deploys, and that has no values file for an environment, is rendered with its defaults.
  const left = charts.filter((chart) => !isDeployed(chart))
  return [
    ...entries,
    ...renderEntryPoints(context, [...plain, ...left], left).map((entry) => fromDefaults(context, entry, paths)),
  ]
}
