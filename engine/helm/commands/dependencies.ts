/**
 * `helm dependency`: lists a chart's dependencies and downloads them as archives into `charts/`.
 *
 * Upstream: helm.sh/helm/v4/pkg/downloader/manager.go, internal/resolver/resolver.go, pkg/action/dependency.go
 */
import { joinPath } from '../../kubectl/paths.ts'
import { say } from '../../kubectl/session.ts'
import { fail } from '../../lang/go-template/fault.ts'
import { sha256 } from '../../std/digests.ts'
import { goQuote } from '../../std/go-text.ts'
import { goJsonOf } from '../../std/go-value.ts'
import { isList, type Tree, treeAt } from '../../std/tree.ts'
import { formatYaml, parseYaml } from '../../std/yaml.ts'
import type { Chart, Dependency } from '../chart/chart.ts'
import { readConstraint, readVersion, satisfies } from '../chart/versions.ts'
import { chartIn, chosen, folderOf, publishedAt, type Repository, refreshed, repositoriesOf } from '../locate.ts'
import { packageName, packed } from '../package.ts'
import { tableText } from '../table.ts'
import { type HelmCommand, instantText, type Work } from '../work.ts'

const partFolder = ({ args }: Work): string => (args[0] ?? '.').replace(/(.)\/+$/, '$1')

function folderOfArgument(work: Work, context = ''): string {
  const path = partFolder(work)
  return folderOf(work, path) ?? fail(`${context}stat ${path}: no such file or directory`)
}

const packagesIn = (work: Work, folder: string): readonly string[] =>
  (work.session.client.files.list(`${folder}/charts`) ?? []).filter((name) => name.endsWith('.tgz'))

function partStatus(work: Work, folder: string, { parts }: Chart, { name, version }: Dependency): string {
  const part = parts.find(({ metadata }) => metadata.name === name)
  if (!part) return 'missing'
  const constraint = readConstraint(version || '*')
  if (!constraint) return 'invalid version'
  if (!satisfies(constraint, readVersion(part.metadata.version)!)) return 'wrong version'
  return packagesIn(work, folder).some((file) => file.startsWith(`${name}-`)) ? 'ok' : 'unpacked'
}

function listParts(work: Work): void {
  const folder = folderOfArgument(work)
  const chart = chartIn(work, folder)
  const { dependencies } = chart.metadata
  if (!dependencies) return say(work.session, `WARNING: no dependencies at ${joinPath(partFolder(work), 'charts')}\n`)
  const rows = dependencies.map((part) => [
    part.name,
    part.version ?? '',
    part.repository ?? '',
    partStatus(work, folder, chart, part),
  ])
  say(work.session, `${tableText([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], 80)}\n`)
}

const folderToFill = (work: Work): string => folderOfArgument(work, `could not find ${partFolder(work)}: `)

const isLocal = ({ repository = '' }: Dependency): boolean => repository === '' || repository.startsWith('file://')

const aliasIn = (repository: string): string | undefined => /^(?:@|alias:)(.+)$/.exec(repository)?.[1]

function addressOf(work: Work, { name, repository = '' }: Dependency): string {
  const alias = aliasIn(repository)
  const url = alias ? repositoriesOf(work).find((entry) => entry.name === alias)?.url : repository
  return url || fail(`no repository definition for ${repository || name}`)
}

/** Resolves a dependency to a chart, from a repository or a `file://` path. */
function found(work: Work, folder: string, part: Dependency): Chart {
  const { name, version = '', repository = '' } = part
  if (!repository.startsWith('file://')) {
    const url = addressOf(work, part)
    return chosen(publishedAt(url), name, version, url)
  }
  const path = folderOf(work, joinPath(folder, repository.slice('file://'.length)))
  return path === undefined ? fail(`directory ${repository.slice(7)} not found`) : chartIn(work, path)
}

/** Serializes dependencies as Go does before hashing them. */
const listed = (parts: readonly Dependency[]): Tree =>
  parts.map(({ name, version, repository = '', ...more }) => ({
    name,
    ...(version && { version }),
    repository,
    ...more,
  }))

/** The Chart.lock digest, which detects changes to the declared dependencies. */
const digestOf = (wished: readonly Dependency[], locked: readonly Dependency[]): string =>
  `sha256:${sha256(goJsonOf([listed(wished), listed(locked)], { keepOrder: true }))}`

const isKnown = (work: Work, part: Dependency): boolean =>
  isLocal(part) ||
  aliasIn(part.repository!) !== undefined ||
  repositoriesOf(work).some(({ url }) => url.replace(/\/+$/, '') === part.repository!.replace(/\/+$/, ''))

/** Refreshes the repository indexes, both the configured ones and those that only the chart names. */
function refresh(work: Work, parts: readonly Dependency[]): void {
  const strange = [...new Set(parts.filter((part) => !isKnown(work, part)).map(({ repository }) => repository!))]
  if (strange.length > 0) say(work.session, 'Getting updates for unmanaged Helm repositories...\n')
  for (const url of strange) {
    publishedAt(url)
    say(work.session, `...Successfully got an update from the ${goQuote(url)} chart repository\n`)
  }
  const known: readonly Repository[] = repositoriesOf(work)
  if (known.length > 0 && !work.flags.on('skip-refresh')) refreshed(work, known)
}

/** Writes the archives into `charts/` and deletes outdated ones. */
function fetched(work: Work, folder: string, parts: readonly Dependency[], isQuiet: boolean): readonly Dependency[] {
  const { client } = work.session
  const tell = (text: string): void => (isQuiet ? undefined : say(work.session, text))
  const charts = parts.map((part) => ({ part, chart: found(work, folder, part) }))
  tell(`Saving ${charts.length} charts\n`)
  for (const part of parts.filter((one) => !isLocal(one)))
    tell(`Downloading ${part.name} from repo ${part.repository}\n`)
  tell('Deleting outdated charts\n')
  client.files.makeDirectory(`${folder}/charts`)
  for (const { chart } of charts) client.files.write(`${folder}/charts/${packageName(chart.metadata)}`, packed(chart))
  const names = charts.map(({ chart }) => packageName(chart.metadata))
  for (const old of packagesIn(work, folder)) if (!names.includes(old)) client.files.remove(`${folder}/charts/${old}`)
  return charts.map(({ part: { name, repository = '' }, chart }) => ({
    name,
    repository,
    version: chart.metadata.version,
  }))
}

/** Downloads the newest matching versions and records them in Chart.lock. */
export function updateParts(work: Work, folder: string, isQuiet = false): void {
  const parts = chartIn(work, folder).metadata.dependencies ?? []
  if (parts.length === 0) return
  if (!isQuiet) refresh(work, parts)
  const locked = fetched(work, folder, parts, isQuiet)
  const lock = { dependencies: locked, digest: digestOf(parts, locked), generated: instantText(work) }
  work.session.client.files.write(`${folder}/Chart.lock`, formatYaml(lock as unknown as Tree, { keepOrder: true }))
}

/** Downloads the versions recorded in Chart.lock. */
function build(work: Work): void {
  const folder = folderToFill(work)
  const text = work.session.client.files.read(`${folder}/Chart.lock`)
  const read = typeof text === 'string' ? parseYaml(text) : undefined
  const locked = read?.ok ? treeAt(read.value, 'dependencies') : undefined
  if (!read?.ok || !isList(locked)) return updateParts(work, folder)
  const wished = chartIn(work, folder).metadata.dependencies ?? []
  const parts = (locked as unknown as readonly Dependency[]).map(({ name, version, repository }) => ({
    name,
    ...(version && { version }),
    ...(repository !== undefined && { repository }),
  }))
  if (treeAt(read.value, 'digest') !== digestOf(wished, parts))
    fail(
      "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
    )
  const strange = wished.filter((part) => !isKnown(work, part)).map(({ repository }) => repository)
  if (strange.length > 0)
    fail(`no repository definition for ${strange.join(', ')}. Please add the missing repos via 'helm repo add'`)
  refresh(work, parts)
  fetched(work, folder, parts, false)
}

const SKIP: HelmCommand['flags'] = { 'skip-refresh': { kind: 'bool', help: 'do not refresh the repository indexes' } }

export const DEPENDENCY_COMMANDS: readonly HelmCommand[] = [
  {
    name: 'build',
    usage: 'CHART',
    short: 'rebuild the charts/ directory based on the Chart.lock file',
    takes: [0, 1],
    flags: SKIP,
    run: build,
  },
  {
    name: 'list',
    aliases: ['ls'],
    usage: 'CHART',
    short: 'list the dependencies for the given chart',
    takes: [0, 1],
    flags: {},
    run: listParts,
  },
  {
    name: 'update',
    aliases: ['up'],
    usage: 'CHART',
    short: 'update charts/ based on the contents of Chart.yaml',
    takes: [0, 1],
    flags: SKIP,
    run: (work) => updateParts(work, folderToFill(work)),
  },
]
