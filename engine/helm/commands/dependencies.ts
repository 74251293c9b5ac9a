/**
 * `helm dependency`: lists a chart's dependencies and downloads them as archives into `charts/`.
 *
 * Upstream: helm.sh/helm/v4/pkg/downloader/manager.go, internal/resolver/resolver.go, pkg/action/dependency.go
 */
import { joinPath } from '../../kubectl/paths.ts'
import { writeStdout } from '../../kubectl/session.ts'
import { fail } from '../../lang/go-template/errors.ts'
import { sha256 } from '../../std/digests.ts'
import { goQuote } from '../../std/go-text.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { isList, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import { packageName, packChart } from '../archive.ts'
import type { Chart, Dependency } from '../chart/chart.ts'
import { parseConstraint, parseSemver, satisfies } from '../chart/semver.ts'
import { currentTimestamp, type HelmCommand, type HelmContext } from '../context.ts'
import {
  fetchIndex,
  findChartVersion,
  folderOf,
  loadChartDirectory,
  type Repository,
  refreshRepositories,
  repositoriesOf,
} from '../locate.ts'
import { tableText } from '../table.ts'

const chartPathOf = ({ args }: HelmContext): string => (args[0] ?? '.').replace(/(.)\/+$/, '$1')

function folderOfArgument(ctx: HelmContext, context = ''): string {
  const path = chartPathOf(ctx)
  return folderOf(ctx, path) ?? fail(`${context}stat ${path}: no such file or directory`)
}

const packagesIn = (ctx: HelmContext, folder: string): readonly string[] =>
  (ctx.session.client.files.list(`${folder}/charts`) ?? []).filter((name) => name.endsWith('.tgz'))

function dependencyStatus(
  ctx: HelmContext,
  folder: string,
  { subcharts }: Chart,
  { name, version }: Dependency,
): string {
  const part = subcharts.find(({ metadata }) => metadata.name === name)
  if (!part) return 'missing'
  const constraint = parseConstraint(version || '*')
  if (!constraint) return 'invalid version'
  if (!satisfies(constraint, parseSemver(part.metadata.version)!)) return 'wrong version'
  return packagesIn(ctx, folder).some((file) => file.startsWith(`${name}-`)) ? 'ok' : 'unpacked'
}

function listDependencies(ctx: HelmContext): void {
  const folder = folderOfArgument(ctx)
  const chart = loadChartDirectory(ctx, folder)
  const { dependencies } = chart.metadata
  if (!dependencies)
    return writeStdout(ctx.session, `WARNING: no dependencies at ${joinPath(chartPathOf(ctx), 'charts')}\n`)
  const rows = dependencies.map((part) => [
    part.name,
    part.version ?? '',
    part.repository ?? '',
    dependencyStatus(ctx, folder, chart, part),
  ])
  writeStdout(ctx.session, `${tableText([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], 80)}\n`)
}

const requireChartFolder = (ctx: HelmContext): string => folderOfArgument(ctx, `could not find ${chartPathOf(ctx)}: `)

const isLocal = ({ repository = '' }: Dependency): boolean => repository === '' || repository.startsWith('file://')

const aliasIn = (repository: string): string | undefined => /^(?:@|alias:)(.+)$/.exec(repository)?.[1]

function repositoryUrlOf(ctx: HelmContext, { name, repository = '' }: Dependency): string {
  const alias = aliasIn(repository)
  const url = alias ? repositoriesOf(ctx).find((entry) => entry.name === alias)?.url : repository
  return url || fail(`no repository definition for ${repository || name}`)
}

/** Resolves a dependency to a chart, from a repository or a `file://` path. */
function resolveDependency(ctx: HelmContext, folder: string, part: Dependency): Chart {
  const { name, version = '', repository = '' } = part
  if (!repository.startsWith('file://')) {
    const url = repositoryUrlOf(ctx, part)
    return findChartVersion(fetchIndex(url), name, version, url)
  }
  const path = folderOf(ctx, joinPath(folder, repository.slice('file://'.length)))
  return path === undefined ? fail(`directory ${repository.slice(7)} not found`) : loadChartDirectory(ctx, path)
}

/** Serializes dependencies as Go does before hashing them. */
const serializeDependencies = (parts: readonly Dependency[]): JsonValue =>
  parts.map(({ name, version, repository = '', ...more }) => ({
    name,
    ...(version && { version }),
    repository,
    ...more,
  }))

/** The Chart.lock digest, which detects changes to the declared dependencies. */
const digestOf = (declared: readonly Dependency[], locked: readonly Dependency[]): string =>
  `sha256:${sha256(goJsonOf([serializeDependencies(declared), serializeDependencies(locked)], { keepOrder: true }))}`

const hasKnownRepository = (ctx: HelmContext, part: Dependency): boolean =>
  isLocal(part) ||
  aliasIn(part.repository!) !== undefined ||
  repositoriesOf(ctx).some(({ url }) => url.replace(/\/+$/, '') === part.repository!.replace(/\/+$/, ''))

/** Refreshes the repository indexes, both the configured ones and those that only the chart names. */
function refreshIndexes(ctx: HelmContext, parts: readonly Dependency[]): void {
  const unmanaged = [
    ...new Set(parts.filter((part) => !hasKnownRepository(ctx, part)).map(({ repository }) => repository!)),
  ]
  if (unmanaged.length > 0) writeStdout(ctx.session, 'Getting updates for unmanaged Helm repositories...\n')
  for (const url of unmanaged) {
    fetchIndex(url)
    writeStdout(ctx.session, `...Successfully got an update from the ${goQuote(url)} chart repository\n`)
  }
  const configured: readonly Repository[] = repositoriesOf(ctx)
  if (configured.length > 0 && !ctx.flags.on('skip-refresh')) refreshRepositories(ctx, configured)
}

/** Writes the archives into `charts/` and deletes outdated ones. */
function downloadAll(
  ctx: HelmContext,
  folder: string,
  parts: readonly Dependency[],
  isQuiet: boolean,
): readonly Dependency[] {
  const { client } = ctx.session
  const report = (text: string): void => (isQuiet ? undefined : writeStdout(ctx.session, text))
  const charts = parts.map((part) => ({ part, chart: resolveDependency(ctx, folder, part) }))
  report(`Saving ${charts.length} charts\n`)
  for (const part of parts.filter((one) => !isLocal(one)))
    report(`Downloading ${part.name} from repo ${part.repository}\n`)
  report('Deleting outdated charts\n')
  client.files.makeDirectory(`${folder}/charts`)
  for (const { chart } of charts)
    client.files.write(`${folder}/charts/${packageName(chart.metadata)}`, packChart(chart))
  const names = charts.map(({ chart }) => packageName(chart.metadata))
  for (const old of packagesIn(ctx, folder)) if (!names.includes(old)) client.files.remove(`${folder}/charts/${old}`)
  return charts.map(({ part: { name, repository = '' }, chart }) => ({
    name,
    repository,
    version: chart.metadata.version,
  }))
}

/** Downloads the newest matching versions and records them in Chart.lock. */
export function updateDependencies(ctx: HelmContext, folder: string, isQuiet = false): void {
  const parts = loadChartDirectory(ctx, folder).metadata.dependencies ?? []
  if (parts.length === 0) return
  if (!isQuiet) refreshIndexes(ctx, parts)
  const locked = downloadAll(ctx, folder, parts, isQuiet)
  const lock = { dependencies: locked, digest: digestOf(parts, locked), generated: currentTimestamp(ctx) }
  ctx.session.client.files.write(`${folder}/Chart.lock`, formatYaml(lock, { keepOrder: true }))
}

/** Downloads the versions recorded in Chart.lock. */
function build(ctx: HelmContext): void {
  const folder = requireChartFolder(ctx)
  const text = ctx.session.client.files.read(`${folder}/Chart.lock`)
  const read = typeof text === 'string' ? parseYaml(text) : undefined
  const locked = read?.ok ? jsonAtPath(read.value, 'dependencies') : undefined
  if (!read?.ok || !isList(locked)) return updateDependencies(ctx, folder)
  const declared = loadChartDirectory(ctx, folder).metadata.dependencies ?? []
  const parts = (locked as readonly Dependency[]).map(({ name, version, repository }) => ({
    name,
    ...(version && { version }),
    ...(repository !== undefined && { repository }),
  }))
  if (jsonAtPath(read.value, 'digest') !== digestOf(declared, parts))
    fail(
      "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
    )
  const unmanaged = declared.filter((part) => !hasKnownRepository(ctx, part)).map(({ repository }) => repository)
  if (unmanaged.length > 0)
    fail(`no repository definition for ${unmanaged.join(', ')}. Please add the missing repos via 'helm repo add'`)
  refreshIndexes(ctx, parts)
  downloadAll(ctx, folder, parts, false)
}

const SKIP_REFRESH_FLAG: HelmCommand['flags'] = {
  'skip-refresh': { kind: 'bool', help: 'do not refresh the repository indexes' },
}

export const DEPENDENCY_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'build',
    usage: 'CHART',
    short: 'rebuild the charts/ directory based on the Chart.lock file',
    argCount: [0, 1],
    flags: SKIP_REFRESH_FLAG,
    run: build,
  },
  {
    name: 'list',
    aliases: ['ls'],
    usage: 'CHART',
    short: 'list the dependencies for the given chart',
    argCount: [0, 1],
    flags: {},
    run: listDependencies,
  },
  {
    name: 'update',
    aliases: ['up'],
    usage: 'CHART',
    short: 'update charts/ based on the contents of Chart.yaml',
    argCount: [0, 1],
    flags: SKIP_REFRESH_FLAG,
    run: (ctx) => updateDependencies(ctx, requireChartFolder(ctx)),
  },
]
