/** Downloads one commit of a git repository. Its files are read from the object store: nothing is checked out. */
import type { GitSource } from '../../engine/check/model/files/remote-source.ts'
import { withTemporaryFolder } from '../disk/temporary.ts'
import type { Contents, Copy } from './cache.ts'
import type { Network } from './connect.ts'
import { type FetchFailure, notFound, unavailable } from './failure.ts'
import { type Git, runGit } from './git-process.ts'
import { type FetchedCommit, listSubmodules, withSubmodules } from './git-submodules.ts'
import { withRemote } from './git-transport.ts'
import { requireUnpackable } from './limits.ts'
import { selectVersion } from './versions.ts'

const COMMIT = /^[\da-f]{7,40}$/i
const TAGS = 'refs/tags/'
const SYMBOLIC_LINK = '120000'

/** The commit of each reference. An annotated tag is followed by the commit that it points to. */
async function listReferences(
  git: Git,
  address: string,
  patterns: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  const text = String(await runGit(git, ['ls-remote', '--', address, ...patterns]))
  return new Map(
    [...text.matchAll(/^([\da-f]{40,64})\t(\S+?)(?:\^\{\})?$/gm)].map(([, commit, name]) => [name!, commit!]),
  )
}

interface Target {
  /** A full reference name. Undefined if `commit` was asked for, which may be abbreviated. */
  readonly name?: string
  readonly commit: string
}

async function resolveTarget(
  git: Git,
  address: string,
  { ref, isForFlux, semver, tagPrefix = '' }: GitSource,
): Promise<Target> {
  if (semver) {
    const tags = await listReferences(git, address, [`${TAGS}*`])
    const prefix = TAGS + tagPrefix
    const versions = [...tags.keys()].filter((tag) => tag.startsWith(prefix)).map((tag) => tag.slice(prefix.length))
    const name = prefix + selectVersion(versions, semver, 'the repository', { isForFlux })
    return { name, commit: tags.get(name)! }
  }
  const requestedRef = ref || 'HEAD'
  // Git would read such a name as a flag, a refspec, a pattern or a range.
  if (/^[-+]|[\s\p{Cc}~^:?*[\\]|\.\./u.test(requestedRef))
    throw notFound(`"${requestedRef}" is not a valid name for a git reference`)
  if (COMMIT.test(requestedRef) && requestedRef.length === 40) return { commit: requestedRef.toLowerCase() }
  const references = await listReferences(git, address, [requestedRef, `${requestedRef}^{}`])
  const name = ['', 'refs/', TAGS, 'refs/heads/']
    .map((prefix) => prefix + requestedRef)
    .find((one) => references.has(one))
  if (name) return { name, commit: references.get(name)! }
  if (COMMIT.test(requestedRef)) return { commit: requestedRef.toLowerCase() }
  throw notFound(ref ? `the repository has no branch or tag "${ref}"` : 'the repository has no default branch')
}

/** Returns the full commit. */
async function download(git: Git, address: string, { name, commit }: Target): Promise<string> {
  const fetch = (flags: readonly string[], refspecs: readonly string[]): Promise<Buffer> =>
    runGit(git, ['fetch', '--quiet', '--no-tags', '--no-recurse-submodules', ...flags, '--', address, ...refspecs])
  const fetchHistory = (): Promise<Buffer> =>
    fetch([], name ? [name] : ['+refs/heads/*:refs/heads/*', `+${TAGS}*:${TAGS}*`])
  if (!name && commit.length < 40) await fetchHistory()
  else
    await fetch(['--depth=1'], [name ?? commit]).catch((error: FetchFailure) => {
      // Not every server sends a shallow history, or a commit that no reference points to.
      if (!/shallow|not our ref|unadvertised|remote error|find remote ref/.test(error.message)) throw error
      return fetchHistory()
    })
  const found = await runGit(git, ['rev-parse', '--verify', `${name ? 'FETCH_HEAD' : commit}^{commit}`]).catch(() => {
    throw notFound(`the repository has no commit ${commit}`)
  })
  return String(found).trim()
}

async function readTree(git: Git, commit: string): Promise<Contents> {
  const listing = String(await runGit(git, ['ls-tree', '-r', '-z', '--long', commit]))
  const blobs = listing.split('\0').flatMap((line) => {
    const [, mode, id, size, path] = /^(\d+) blob (\w+) +(\d+)\t(.+)$/s.exec(line) ?? []
    return path ? [{ mode, id, size: Number(size), path }] : []
  })
  if (blobs.some(({ path }) => /(^|\/)(\.\.|\.git)(\/|$)/i.test(path)))
    throw unavailable('the commit has a path that git would not check out')
  requireUnpackable(
    'the commit',
    blobs.length,
    blobs.reduce((sum, { size }) => sum + size, 0),
  )
  const output = await runGit(git, ['cat-file', '--batch'], blobs.map(({ id }) => `${id}\n`).join(''))
  const contents = new Map<string, Uint8Array | string>()
  let offset = 0
  // Git prints a header line, the contents and a newline for each blob.
  for (const { mode, size, path } of blobs) {
    const start = output.indexOf('\n', offset) + 1
    const bytes = output.subarray(start, start + size)
    contents.set(path, mode === SYMBOLIC_LINK ? String(bytes) : bytes)
    offset = start + size + 1
  }
  return contents
}

function fetchCommit(network: Network, source: GitSource, cached?: Copy): Promise<FetchedCommit> {
  return withTemporaryFolder(async ({ path, writers }) => {
    const local: Git = { network, folder: path, processes: writers, settings: [], env: {} }
    await runGit(local, ['init', '--quiet', '--bare', '--template='])
    return await withRemote(local, source.url, async (git, address) => {
      const target = await resolveTarget(git, address, source)
      const tag = target.name?.startsWith(TAGS) ? target.name.slice(TAGS.length) : undefined
      const version = tag ?? target.commit.slice(0, 12)
      if (cached?.revision.startsWith(target.commit) && cached.version === version && !cached.missingSubmodules)
        return { copy: cached, submodules: [] }
      const revision = await download(git, address, target)
      const contents = await readTree(local, revision)
      const needsSubmodules = source.includesSubmodules && contents.has('.gitmodules')
      const submodules = needsSubmodules ? await listSubmodules(local, revision, source.url) : []
      return { copy: { version, revision, contents }, submodules }
    })
  })
}

export const fetchGit = async (network: Network, source: GitSource, cached: Copy | undefined): Promise<Copy> =>
  withSubmodules(await fetchCommit(network, source, cached), (submodule) => fetchCommit(network, submodule))
