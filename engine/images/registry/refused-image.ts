/**
 * Why an image cannot be had, in the words of containerd and of the public hub.
 *
 * Upstream: containerd's resolver and puller (texts of 2.4)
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

/** A host that is no registry: nothing listens there, or nobody has that name. */
function noRegistry(reference: ImageReference, nameserver: string): Fetched {
  const { registry, path, tag, digest } = reference
  const asked = `failed to do request: Head "https://${registry}/v2/${path}/manifests/${digest ?? tag}"`
  if (IP_WITH_PORT.test(registry))
    return failedTo(reference, `${asked}: dial tcp ${registry}: connect: connection refused`)
  const host = registry.split(':', 1)[0]
  return failedTo(reference, `${asked}: dial tcp: lookup ${host} on ${nameserver}:53: no such host`)
}

/** What an account that is wrong, or none, is told about a private repository. */
export function refusal(reference: ImageReference, credentials: Credentials | undefined): Fetched {
  if (!credentials) return failedTo(reference, denied)
  const token = 'https://auth.docker.io/token'
  const scope = `repository%3A${encodeURIComponent(reference.path)}%3Apull`
  return failedTo(
    reference,
    `failed to authorize: failed to fetch oauth token: unexpected status from GET request to ${token}?scope=${scope}&service=registry.docker.io: 401 Unauthorized`,
  )
}

/** Of nobody's repository. */
export function unknown(reference: ImageReference, nameserver: string): Fetched {
  if (!KNOWN_REGISTRIES.has(reference.registry)) return noRegistry(reference, nameserver)
  return reference.registry === 'docker.io' ? failedTo(reference, denied) : notFound(reference)
}
