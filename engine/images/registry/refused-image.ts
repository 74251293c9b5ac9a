/**
 * Image pull errors, with the messages of containerd and Docker Hub.
 *
 * Upstream: containerd's resolver and puller (messages of 2.4)
 */
import type { ImageReference } from './image-reference.ts'
import type { Credentials, Fetched } from './registry.ts'

const KNOWN_REGISTRIES: ReadonlySet<string> = new Set([
  'docker.io',
  'registry.k8s.io',
  'k8s.gcr.io',
  'gcr.io',
  'us.gcr.io',
  'us-docker.pkg.dev',
  'quay.io',
  'ghcr.io',
  'mcr.microsoft.com',
  'public.ecr.aws',
])

const failedTo = (reference: ImageReference, problem: string): Fetched => ({
  problem: `failed to pull and unpack image "${reference.name}": failed to resolve image: ${problem}`,
})

export const notFound = (reference: ImageReference): Fetched => ({
  problem: `rpc error: code = NotFound desc = failed to pull and unpack image "${reference.name}": failed to resolve image: ${reference.name}: not found`,
})

const denied =
  'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed'

const IP_WITH_PORT = /^\d+\.\d+\.\d+\.\d+:\d+$/

/** The host is not a registry: the connection is refused or the name does not resolve. */
function noRegistry(reference: ImageReference, nameserver: string): Fetched {
  const { registry, path, tag, digest } = reference
  const asked = `failed to do request: Head "https://${registry}/v2/${path}/manifests/${digest ?? tag}"`
  if (IP_WITH_PORT.test(registry))
    return failedTo(reference, `${asked}: dial tcp ${registry}: connect: connection refused`)
  const host = registry.split(':', 1)[0]
  return failedTo(reference, `${asked}: dial tcp: lookup ${host} on ${nameserver}:53: no such host`)
}

/** The error for a private repository with missing or wrong credentials. */
export function refusal(reference: ImageReference, credentials: Credentials | undefined): Fetched {
  if (!credentials) return failedTo(reference, denied)
  const token = 'https://auth.docker.io/token'
  const scope = `repository%3A${encodeURIComponent(reference.path)}%3Apull`
  return failedTo(
    reference,
    `failed to authorize: failed to fetch oauth token: unexpected status from GET request to ${token}?scope=${scope}&service=registry.docker.io: 401 Unauthorized`,
  )
}

/** The error for a repository that does not exist. */
export function unknown(reference: ImageReference, nameserver: string): Fetched {
  if (!KNOWN_REGISTRIES.has(reference.registry)) return noRegistry(reference, nameserver)
  return reference.registry === 'docker.io' ? failedTo(reference, denied) : notFound(reference)
}
