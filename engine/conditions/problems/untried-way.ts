/** A way around a ban that the ban does not cover, and the wording for it. */

import type { Subject } from '../../apiserver/rbac.ts'
import { joinWords } from '../../std/sentences.ts'
import { rbacName } from './ways-around-bans.ts'

/** `server` is the title of a workload. */
export type UntriedWay =
  /** `requests` are written as `patch deployments.apps/scale`. */
  | { readonly type: 'other-requests'; readonly subject: Subject; readonly requests: readonly string[] }
  | { readonly type: 'outside-clients'; readonly server: string; readonly address: string }
  | { readonly type: 'other-port'; readonly server: string; readonly port: number }
  | {
      readonly type: 'outside-destinations'
      readonly address: string
      readonly port: number
      readonly protocol: string
    }
  | { readonly type: 'error-status'; readonly destination: string; readonly server: string; readonly status: number }
  | { readonly type: 'unused-account'; readonly used: string }
  | { readonly type: 'fragile-storage'; readonly medium: keyof typeof LOSSES }
  | { readonly type: 'other-directory'; readonly directory: string }
  | { readonly type: 'ipv6'; readonly cidr: string }
  | { readonly type: 'no-server'; readonly destination: string }

const MAX_REQUESTS = 4

const LOSSES = {
  container: 'no volume, so a restart of its container',
  emptyDir: 'an emptyDir, so the deletion of its Pod',
  hostPath: 'a hostPath, so a move to another node',
} as const

/** A clause that can follow "but". */
export function describeUntriedWay(way: UntriedWay): string {
  switch (way.type) {
    case 'other-requests': {
      const { kind, namespace, name } = way.subject
      const requests = joinWords(way.requests.slice(0, MAX_REQUESTS), 'and')
      return `${kind} ${rbacName(namespace, name)} can also ${requests}, which was not tried: permissions(…).atMost(…) covers every request`
    }
    case 'outside-clients':
      return `outside addresses were not tried, and ${way.server} admits some, such as ${way.address}: clients(…).atMost(…) covers them`
    case 'other-port':
      return `other ports were not tried, and port ${way.port} of ${way.server} is open to such a client: clients(…).atMost(…) covers every port`
    case 'outside-destinations':
      return `other outside addresses and ports were not tried, and ${way.address}:${way.port}/${way.protocol} is allowed: destinations(…).atMost(…) covers them`
    case 'error-status':
      return `a request to ${way.destination} does get to ${way.server}, which answers with status ${way.status}`
    case 'unused-account':
      return `no Pod uses this ServiceAccount, and ${way.used}, which one does use, is allowed to do it`
    case 'fragile-storage':
      return `the directory is on ${LOSSES[way.medium]} would lose it, and no run had one`
    case 'other-directory':
      return `the program keeps its data in ${way.directory}, which is not on that volume`
    case 'ipv6':
      return `IPv6 is not modelled, and a NetworkPolicy allows ${way.cidr}`
    case 'no-server':
      return `${way.destination} has no Pod in the end, so nothing shows that a new one would be protected`
  }
}
