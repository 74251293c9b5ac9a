/**
 * Finds the submodules of a commit, and adds their files to its copy. Each is downloaded like any other git source,
 * under the same guard.
 *
 * Submodules are fetched if Argo CD deploys from the repository, or if its Flux GitRepository sets `recurseSubmodules`.
 */
import type { GitSource } from '../../engine/check/model/files/remote-source.ts'
import { type Copy, sizeOf } from './cache.ts'
import { FetchFailure } from './failure.ts'
import { type Git, runGit } from './git-process.ts'
import { LIMITS } from './limits.ts'

export interface Submodule {
  readonly path: string
  readonly source: GitSource
}

export interface FetchedCommit {
  readonly copy: Copy
  readonly submodules: readonly Submodule[]
}

/** A URL such as `../base.git` is relative to that of the parent, which may have the form `git@host:path`. */
function submoduleUrl(parentUrl: string, written: string): string {
  if (!/^\.\.?\//.test(written)) return written
  const [, server = '', path = ''] = /^([\w+]+:\/\/[^/]*\/|[^/:]*:\/?)(.*)$/s.exec(parentUrl) ?? []
  const segments = path.split('/').filter(Boolean)
  for (const segment of written.split('/')) {
    if (segment === '..') segments.pop()
    else if (segment !== '.') segments.push(segment)
  }
  return server + segments.join('/')
}

function undefinedOnFailure(error: unknown): undefined {
  if (!(error instanceof FetchFailure)) throw error
}

async function submoduleUrlsByPath(git: Git, commit: string): Promise<ReadonlyMap<string, string | undefined>> {
  const command = ['config', '--no-includes', '--null', '--list', '--blob', `${commit}:.gitmodules`]
  const listing = String((await runGit(git, command).catch(undefinedOnFailure)) ?? '')
  const paths = new Map<string, string>()
  const urls = new Map<string, string>()
  for (const entry of listing.split('\0')) {
    const [, name = '', field, value = ''] = /^submodule\.(.+)\.(path|url)\n(.+)$/.exec(entry) ?? []
    if (field === 'path') paths.set(name, value)
    if (field === 'url' && value.length <= LIMITS.addressLength) urls.set(name, value)
  }
  return new Map([...paths].map(([name, path]) => [path, urls.get(name)]))
}

export async function listSubmodules(git: Git, commit: string, parentUrl: string): Promise<readonly Submodule[]> {
  const urls = await submoduleUrlsByPath(git, commit)
  const listing = String(await runGit(git, ['ls-tree', '-r', '-z', commit]))
  return listing.split('\0').flatMap((line): readonly Submodule[] => {
    const [, ref, path = ''] = /^160000 commit (\w+)\t(.+)$/s.exec(line) ?? []
    const url = urls.get(path)
    if (url === undefined) return []
    return [{ path, source: { type: 'git', url: submoduleUrl(parentUrl, url), ref, includesSubmodules: true } }]
  })
}

/** A submodule that cannot be downloaded, or exceeds the limits of a source, is only noted, because the manifests may not need it. */
export async function withSubmodules(
  { copy, submodules }: FetchedCommit,
  fetchSubmodule: (source: GitSource) => Promise<FetchedCommit>,
): Promise<Copy> {
  if (submodules.length === 0) return copy
  const contents = new Map(copy.contents)
  const missingSubmodules: string[] = []
  const queue = [...submodules]
  let bytes = sizeOf(copy)
  let fileCount = contents.size
  const isWithinLimits = (): boolean => bytes <= LIMITS.unpackedBytes && fileCount <= LIMITS.files
  for (const [index, { path, source }] of queue.entries()) {
    const mayFetch = index < LIMITS.submodules && isWithinLimits()
    const fetched = mayFetch ? await fetchSubmodule(source).catch(undefinedOnFailure) : undefined
    bytes += fetched ? sizeOf(fetched.copy) : 0
    fileCount += fetched?.copy.contents.size ?? 0
    if (!fetched || !isWithinLimits()) {
      missingSubmodules.push(path)
      continue
    }
    for (const [name, data] of fetched.copy.contents) contents.set(`${path}/${name}`, data)
    for (const nested of fetched.submodules) queue.push({ ...nested, path: `${path}/${nested.path}` })
  }
  return { ...copy, contents, ...(missingSubmodules.length > 0 && { missingSubmodules }) }
}
