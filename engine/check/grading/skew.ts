/**
 * Checks the version skew policy: a kubelet must never be newer than the API server.
 *
 * Upstream: the version skew policy
 */
import type { Node, Pod } from '../../api/types.generated.ts'
import type { LoggedChange } from '../../etcd/store.ts'
import { minorOf } from '../../images/registry/releases.ts'
import type { Unmet } from './grade.ts'

const kubeletOf = (node: unknown): string => (node as Node | undefined)?.status?.nodeInfo?.kubeletVersion ?? ''

/** The version of a kube-apiserver mirror Pod. Empty for other objects. */
function serverOf(pod: unknown): string {
  const { metadata, spec } = (pod ?? {}) as Partial<Pod>
  if (metadata?.labels?.component !== 'kube-apiserver') return ''
  return /:(v\d+\.\d+\.\d+)$/.exec(spec?.containers[0]?.image ?? '')?.[1] ?? ''
}

/**
 * The API server version after `count` changes, from the last write before that point or else the first one after it.
 */
function serversAt(changes: readonly LoggedChange[], count: number): string {
  const last = changes.slice(0, count).findLast(({ after }) => serverOf(after))
  return serverOf(last?.after) || serverOf(changes.slice(count).find(({ before }) => serverOf(before))?.before)
}

export function unmetSkew(changes: readonly LoggedChange[]): Unmet | undefined {
  for (const [at, { resource, before, after }] of changes.entries()) {
    const kubelet = resource === 'nodes' ? kubeletOf(after) : ''
    if (kubelet === '' || kubelet === kubeletOf(before)) continue
    const server = serversAt(changes, at)
    if (server !== '' && minorOf(kubelet) > minorOf(server))
      return { says: 'too-new', facts: { object: after!.metadata.name, kubelet, server } }
  }
  return undefined
}
