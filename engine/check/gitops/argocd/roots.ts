/**
 * Finds the entry points of a repository, including the special cases of Argo CD: app-of-apps charts, which render Applications, and
 * files that define the same root Application for different clusters. An entry point is a root of the repository, such as
 * `clusters/prod`, whose deployers no other deployer deploys. A deployer is a Flux or Argo CD object that deploys other objects, such as
 * a HelmRelease.
 */
import { groupBy } from '../../../std/group-by.ts'
import { kindOf, titleOf } from '../../manifests/identity.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import type { Context } from '../../sources/context.ts'
import { join, nameOf, parentOf } from '../../sources/paths.ts'
import { type Discovered, type EntryPoint, followEntryPoints, repositoryRoot } from '../entry-points.ts'
import type { Followed } from '../follow.ts'
import { hasInlineValues, installationsOf, isAppOfAppsChart } from './app-of-apps.ts'
import { type Field, fieldOf, itemsAt, textAt } from './field.ts'
import { isArgoDeployer, sourcesOf } from './repositories.ts'

const readsFile = ({ files }: Context, { used }: EntryPoint, file: string): boolean => used.has(files.realPath(file))

/** Files in one folder that define the same Application, such as `bootstrap/prod.yaml` and `bootstrap/staging.yaml`. */
function alternativeFiles(all: readonly Discovered[]): readonly Discovered[] {
  const definitions = all
    .filter(({ path, file }) => path === file)
    .flatMap((source) =>
      [...new Set(source.manifests.filter(isArgoDeployer).map(titleOf))].map((title) => ({ source, title })),
    )
  const groups = groupBy(definitions, ({ source, title }) => `${parentOf(source.file)} ${title}`)
  return [...new Set([...groups.values()].flatMap((same) => (same.length > 1 ? same.map(({ source }) => source) : [])))]
}

/** Handles a chart that renders an Application which deploys that same chart with its default values, as when Argo CD manages itself. */
function followSelfManaged(context: Context, plain: readonly Discovered[], chart: Discovered): readonly EntryPoint[] {
  const isChart = (source: Field): boolean =>
    nameOf(join(textAt(source, 'path'), '.')) === nameOf(context.files.realPath(chart.path))
  const mayDeployChart = (one: Manifest): boolean =>
    kindOf(one) === 'ApplicationSet' || sourcesOf(fieldOf(one)).some(isChart)
  if (!chart.manifests.filter(isArgoDeployer).some(mayDeployChart)) return []
  const hasDefaults = ({ deployer, targets }: Followed): boolean =>
    targets.some(({ path }) => path === chart.path) &&
    sourcesOf(fieldOf(deployer)).every((source) =>
      itemsAt(source, 'helm', 'valueFiles').every((one) => textAt(one) === 'values.yaml'),
    )
  return followEntryPoints(context, plain, [chart]).filter(({ followed }) => followed.some(hasDefaults))
}

/** One entry point for each environment that a chart has a values file for. */
function followInstallations(
  context: Context,
  plain: readonly Discovered[],
  charts: readonly Discovered[],
  chart: Discovered,
): readonly EntryPoint[] {
  const others = charts.filter((one) => one !== chart).flatMap(({ manifests }) => manifests)
  return installationsOf(context, repositoryRoot(context.files, chart.path), chart, others).flatMap(
    ({ environment, deployer }) =>
      followEntryPoints(context, plain, [{ ...chart, manifests: [deployer] }]).map((entry) => ({
        ...entry,
        environment,
      })),
  )
}

/**
 * For a chart rendered with its default values: drops the results that are deployed elsewhere with real values, and marks those that
 * depend on the defaults.
 */
function fromDefaults(entry: EntryPoint, deployedPaths: ReadonlySet<string>): EntryPoint {
  const followed = entry.followed.map(({ deployer, targets, ...rest }): Followed => {
    const left = targets.filter(({ path }) => !deployedPaths.has(path))
    const isFromChart = /(^|\/)templates\//.test(deployer.place.file)
    const restsOnDefaults = (hasObjects: boolean): boolean => isFromChart && (!hasObjects || hasInlineValues(deployer))
    return {
      ...rest,
      deployer,
      targets: left.map((one) =>
        restsOnDefaults(one.manifests.length > 0) ? { ...one, defaultsOf: entry.label } : one,
      ),
    }
  })
  return { ...entry, followed: followed.filter(({ targets }) => targets.length > 0) }
}

export function followAllEntryPoints(context: Context, all: readonly Discovered[]): readonly EntryPoint[] {
  const charts = all.filter((one) => isAppOfAppsChart(context, one))
  const alternatives = alternativeFiles(all)
  const plain = all.filter((one) => !charts.includes(one) && !alternatives.includes(one))
  let entries = followEntryPoints(context, plain)
  const isDeployed = ({ file }: Discovered): boolean => entries.some((entry) => readsFile(context, entry, file))
  const add = (added: readonly EntryPoint[]): void => {
    const isCovered = ({ file }: Discovered): boolean => added.some((entry) => readsFile(context, entry, file))
    entries = [...entries.filter(({ sources }) => !sources.every(isCovered)), ...added]
  }
  for (const source of alternatives)
    if (!isDeployed(source))
      add(
        followEntryPoints(context, plain, [source]).map((entry) => ({
          ...entry,
          label: source.file.replace(/\.\w+$/, ''),
        })),
      )
  for (const chart of charts) if (!isDeployed(chart)) add(followSelfManaged(context, plain, chart))
  for (const chart of charts) if (!isDeployed(chart)) add(followInstallations(context, plain, charts, chart))
  const paths = new Set(
    entries.flatMap(({ followed }) => followed.flatMap(({ targets }) => targets.map(({ path }) => path))),
  )
  const left = charts.filter((chart) => !isDeployed(chart))
  return [
    ...entries,
    ...followEntryPoints(context, [...plain, ...left], left).map((entry) => fromDefaults(entry, paths)),
  ]
}
