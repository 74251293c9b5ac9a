/**
 * Locates and loads charts from directories, archives and added repositories. Only kubefold's built-in repository is
 * reachable.
 *
 * Upstream: helm.sh/helm/v4/pkg/action/install.go (LocateChart), pkg/downloader, pkg/repo/v1
 * Left out: OCI registries and repositories on the internet.
 */
import { absolutePath, joinPath } from '../kubectl/paths.ts'
import { say } from '../kubectl/session.ts'
import { fail, isFault, orFault } from '../lang/go-template/fault.ts'
import { goQuote } from '../std/go-text.ts'
import { isList, type Tree, treeAt } from '../std/tree.ts'
import { formatYaml, parseYaml } from '../std/yaml.ts'
import { type Chart, chartOf, type Files, ignoring } from './chart/chart.ts'
import { compareVersions, readConstraint, readVersion, satisfies } from './chart/versions.ts'
import { chartFiles, unpacked } from './package.ts'
import { ADDRESS, PUBLISHED } from './repository/index.ts'
import type { Work } from './work.ts'

export interface Repository {
  readonly name: string
  readonly url: string
}

const configPath = ({ session }: Work): string =>
  session.client.env.HELM_REPOSITORY_CONFIG ?? `${session.client.env.HOME ?? ''}/.config/helm/repositories.yaml`

export function repositoriesOf(work: Work): readonly Repository[] {
  const text = work.session.client.files.read(configPath(work))
  const read = typeof text === 'string' ? parseYaml(text) : undefined
  const list = read?.ok ? treeAt(read.value, 'repositories') : undefined
  return isList(list) ? (list as unknown as readonly Repository[]) : []
}

export function keepRepositories(work: Work, repositories: readonly Repository[]): void {
  const { files } = work.session.client
  const path = configPath(work)
  files.makeDirectory(path.slice(0, path.lastIndexOf('/')))
  const content = { apiVersion: '', generated: '0001-01-01T00:00:00Z', repositories: repositories as unknown as Tree }
  files.write(path, formatYaml(content))
}

const sameAddress = (a: string, b: string): boolean => a.replace(/\/+$/, '') === b.replace(/\/+$/, '')

/** The charts in a repository. Throws a fault if it is unreachable. */
export function publishedAt(url: string): readonly Chart[] {
  if (sameAddress(url, ADDRESS)) return published()
  const host = /^https?:\/\/([^/:]+)/.exec(url)?.[1]
  if (host === undefined) return fail(`could not find protocol handler for: ${/^(\w+):/.exec(url)?.[1] ?? ''}`)
  return fail(
    `Get "${url.replace(/\/+$/, '')}/index.yaml": dial tcp: lookup ${host}: no such host (the simulation has no internet; there is ${ADDRESS})`,
  )
}

/** Refreshes the indexes of repositories. */
export function refreshed({ session }: Work, repositories: readonly Repository[]): void {
  say(session, 'Hang tight while we grab the latest from your chart repositories...\n')
  for (const { name, url } of repositories) {
    if (isFault(orFault(() => publishedAt(url)))) fail(`failed to update the following repositories: [${url}]`)
    say(session, `...Successfully got an update from the ${goQuote(name)} chart repository\n`)
  }
  say(session, 'Update Complete. ⎈Happy Helming!⎈\n')
}

let known: readonly Chart[] | undefined

/** The built-in repository's charts, by name and newest first. They never change, so they are loaded once. */
function published(): readonly Chart[] {
  known ??= PUBLISHED.map(chartOf).toSorted((a, b) => {
    const [left, right] = [a.metadata, b.metadata]
    if (left.name !== right.name) return left.name < right.name ? -1 : 1
    return -compareVersions(readVersion(left.version)!, readVersion(right.version)!)
  })
  return known
}

/** The newest chart with this name that satisfies the version constraint. */
export function chosen(charts: readonly Chart[], name: string, version: string, where: string): Chart {
  const named = charts.filter(({ metadata }) => metadata.name === name)
  const constraint = readConstraint(version || '*')
  if (!constraint) return fail(`improper constraint: ${goQuote(version)}`)
  const found = named.find(({ metadata }) => satisfies(constraint, readVersion(metadata.version)!))
  if (found) return found
  const why = named.length === 0 ? 'no chart name found' : `no chart version found for ${name}-${version}`
  return fail(
    `chart ${goQuote(name)} matching ${version} not found in ${where} index. (try 'helm repo update'): ${why}`,
  )
}

/** Reads a chart directory, applying `.helmignore` and unpacking archives in `charts/`. */
function filesBelow(work: Work, folder: string): Files {
  const { files } = work.session.client
  const ignores = ignoring(String(files.read(`${folder}/.helmignore`) ?? ''))
  const found: Record<string, string> = {}
  const visit = (inner: string): void => {
    for (const name of files.list(`${folder}${inner && `/${inner}`}`) ?? []) {
      const path = inner ? `${inner}/${name}` : name
      const isFolder = files.list(`${folder}/${path}`) !== undefined
      if (ignores(path, isFolder)) continue
      if (isFolder) visit(path)
      else Object.assign(found, chartFiles(path, files.read(`${folder}/${path}`) ?? ''))
    }
  }
  visit('')
  return found
}

export const folderOf = ({ session }: Work, path: string): string | undefined => {
  const folder = absolutePath(session.client, path)
  return session.client.files.list(folder) === undefined ? undefined : folder
}

export const chartIn = (work: Work, folder: string): Chart => chartOf(filesBelow(work, folder))

/** Writes a chart's files, creating directories as needed. */
export function writeChart(work: Work, folder: string, files: Files): void {
  const { client } = work.session
  for (const [name, text] of Object.entries(files)) {
    const path = joinPath(folder, name)
    client.files.makeDirectory(path.slice(0, path.lastIndexOf('/')))
    client.files.write(path, text)
  }
}

/** Loads a chart archive. Undefined if the file does not exist. */
export function packedAt({ session }: Work, reference: string): Chart | undefined {
  const path = absolutePath(session.client, reference)
  const content = session.client.files.read(path)
  return content === undefined ? undefined : chartOf(unpacked(path, content).files)
}

/** Resolves a chart reference: `./web`, `kubefold/web`, or `web` with --repo. */
export function locate(work: Work, reference: string): Chart {
  const { flags } = work
  const version = flags.text('version') || (flags.on('devel') ? '>0.0.0-0' : '')
  if (flags.text('repo')) return chosen(publishedAt(flags.text('repo')), reference, version, flags.text('repo'))
  const folder = folderOf(work, reference)
  if (folder !== undefined) return chartIn(work, folder)
  const packed = packedAt(work, reference)
  if (packed) return packed
  if (/^[./]/.test(reference)) return fail(`path ${goQuote(reference)} not found`)
  if (reference.startsWith('oci://')) return fail(`${reference}: OCI registries are not modelled`)
  const [repository = '', ...rest] = reference.split('/')
  if (rest.length === 0)
    return fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`)
  const entry = repositoriesOf(work).find(({ name }) => name === repository)
  if (!entry) return fail(`repo ${repository} not found`)
  return chosen(publishedAt(entry.url), rest.join('/'), version, repository)
}
