/**
 * Remote bases on GitHub, such as `github.com/kubernetes-sigs/gateway-api/config/crd?ref=v1.4.0`. Upstream clones the
 * repository; kubefold fetches only the needed files from raw.githubusercontent.com.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/git/repospec.go, cloner.go
 * Left out: other hosts, SSH, submodules and the `timeout` parameter.
 */
import type { Client } from '../client.ts'
import { type KubectlError, kubectlError } from '../errors.ts'
import type { Session } from '../session.ts'
import { httpGet } from '../url-source.ts'

const REPOSITORY =
  /^(?:git::)?(?:https:\/\/)?(?:www\.)?github\.com\/([^/?]+\/[^/?]+?)(?:\.git)?(?:\/{1,2}([^?]*?))?\/?(?:\?(.*))?$/

const ONE_FILE = /\.(?:ya?ml|json)(?:\?|$)/

export const isRepository = (address: string): boolean => REPOSITORY.test(address) && !ONE_FILE.test(address)

const FIRST = 'kustomization.yaml'
const OTHERS = /\/(?:kustomization\.yml|Kustomization)$/

interface RemoteCheckout {
  readonly session: Session
  readonly directory: string
}

/**
 * Overlays the repository's files on the local file system. They are cached, because a fetched response can be read
 * only once.
 */
function withRemoteFiles(client: Client, root: string, fetchFile: (path: string) => string | undefined): Client {
  const { files } = client
  const cache = new Map<string, string | undefined>()
  const read = (path: string): string | undefined => {
    if (!cache.has(path)) cache.set(path, fetchFile(path))
    return cache.get(path)
  }
  const isRemote = (path: string): boolean => path.startsWith(`${root}/`)
  const first = (directory: string) => read(`${directory}/${FIRST}`)
  const readOne = (path: string) =>
    OTHERS.test(path) && first(path.replace(OTHERS, '')) !== undefined ? undefined : read(path)
  const list = (path: string) => (!ONE_FILE.test(path) && first(path) !== undefined ? [FIRST] : undefined)
  return {
    ...client,
    files: {
      ...files,
      read: (path) => (isRemote(path) ? readOne(path) : files.read(path)),
      list: (path) => (isRemote(path) ? list(path) : files.list(path)),
    },
  }
}

/** Returns the directory of the simulated clone and a session that can read it. */
export function cloneRepository(session: Session, address: string): RemoteCheckout | KubectlError {
  const { client } = session
  const [, repository = '', path = '', query = ''] = REPOSITORY.exec(address) ?? []
  const revision = /(?:^|&)(?:ref|version)=([^&]+)/.exec(query)?.[1] ?? 'HEAD'
  const root = `/tmp/kustomize-${Math.floor(client.draw('kustomize', address) * 1e9)}`
  let networkError = ''
  const fetchFile = (file: string): string | undefined => {
    const raw = `https://raw.githubusercontent.com/${repository}/${revision}${file.slice(root.length)}`
    const { code, body } = httpGet(client, raw)
    if (code === 0) networkError = String(body)
    return code === 200 ? String(body) : undefined
  }
  const directory = path ? `${root}/${path}` : root
  const found = withRemoteFiles(client, root, fetchFile)
  found.files.read(`${directory}/${FIRST}`)
  const origin = `https://github.com/${repository}`
  const reason = networkError.replace(/^.*no such host/, 'Could not resolve host: github.com')
  return networkError
    ? kubectlError(
        `failed to run '/usr/bin/git fetch --depth=1 ${origin} ${revision}': fatal: unable to access '${origin}/': ${reason}: exit status 128`,
      )
    : { session: { ...session, client: found }, directory }
}
