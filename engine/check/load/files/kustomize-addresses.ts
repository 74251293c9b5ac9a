/**
 * Reads the address of a remote file or a git repository in a kustomization.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/git/repospec.go
 * Left out: `file://` repositories, and the parameters `submodules` and `timeout`.
 */
import type { RemoteSource } from '../../model/files/remote-source.ts'

export interface RemoteAddress {
  readonly source: RemoteSource
  /** The path within a repository. Empty for a file. */
  readonly inner: string
}

/** `https://example.com/`, `git@example.com:` or `github.com/` */
const HOST =
  /^(?:(?:https?|ssh):\/\/[^/]+\/|[a-z][\w.-]*@[^/:]+[:/]|(?:www\.)?(?:github\.com|gitlab\.com|bitbucket\.org)[/:])/i

/** The repository ends after Azure's `_git/NAME`, at `//`, after `.git`, or else after two segments. */
const REPOSITORY_ENDS: readonly RegExp[] = [
  /^(.*?_git\/[^/]+)\/*(.*)$/,
  /^(.*?)\/\/(.*)$/,
  /^(.*?\.git)(?:\/(.*))?$/,
  /^([^/]+\/[^/]+)\/?(.*)$/,
]

function repositoryAt(entry: string): RemoteAddress | undefined {
  const [address = '', query = ''] = entry.replace(/^git::/i, '').split('?')
  const host = HOST.exec(address)?.[0]
  if (host === undefined) return undefined
  const [, repository, inner = ''] =
    REPOSITORY_ENDS.map((end) => end.exec(address.slice(host.length))).find(Boolean) ?? []
  if (!repository) return undefined
  const parameter = (name: string): string | undefined =>
    query
      .split('&')
      .find((pair) => pair.startsWith(`${name}=`))
      ?.slice(name.length + 1) || undefined
  const ref = (parameter('ref') ?? parameter('version'))?.replace(/%([2-7][\da-f])/gi, decodeURIComponent)
  // `git@host/` is written as `git@host:`, and a bare host gets `https://`.
  const start = /:\/\/|@/.test(host) ? host.replace(/^([^/:]+@[^/:]+)\/$/, '$1:') : `https://${host.slice(0, -1)}/`
  return { source: { type: 'git', url: start + repository, ref }, inner }
}

/** A URL that is certainly a file: `…/install.yaml`, `…/raw/main/app`, `…/releases/download/v1/crds`. */
const FILE = /\.(ya?ml|json)$|\/raw(\/|$)|\/releases\/(latest\/)?download\//

/** A URL that is certainly a repository: it is on a known git host, or has `//`, `.git`, `/_git/` or `?ref=`. */
const REPOSITORY =
  /^https?:\/\/((www\.)?(github\.com|gitlab\.com|bitbucket\.org)\/|.*(\/\/|\.git(\/|\?|$)|\/_git\/|[?&](ref|version)=))/

/**
 * Returns the addresses that an entry may mean, in the order to try. kustomize requests a URL as a file first, and then clones it.
 * `mayBeFolder` says that the field of the entry accepts a folder, and so a repository.
 */
export function remoteAddressesOf(entry: string, mayBeFolder: boolean): readonly RemoteAddress[] {
  const file: readonly RemoteAddress[] = /^https?:\/\//.test(entry)
    ? [{ source: { type: 'url', url: entry }, inner: '' }]
    : []
  const repository = mayBeFolder ? repositoryAt(entry) : undefined
  if (!repository || (file.length > 0 && FILE.test(entry.split('?')[0]!))) return file
  return REPOSITORY.test(entry) ? [repository] : [...file, repository]
}
