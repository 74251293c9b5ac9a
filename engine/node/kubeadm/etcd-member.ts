/**
 * Adds a node to the stacked etcd cluster, and removes it. A new member joins as a learner and is promoted to a voter
 * once it has caught up.
 *
 * Upstream: cmd/kubeadm/app/phases/etcd/local.go, cmd/kubeadm/app/util/etcd
 */

import type { Pod } from '../../api/types.generated.ts'
import { ETCD_CLIENT_URLS_ANNOTATION } from '../../api/well-known-names.ts'
import { isFetchFailure } from '../../images/program.ts'
import { minutes, seconds } from '../../std/time.ts'
import { localNodeOf } from './control-plane.ts'
import type { ControlPlaneNode } from './manifests.ts'
import { PKI } from './pki.ts'
import { componentPods } from './upgrade/versions.ts'
import { type KubeadmContext, nodeContextOf, type Step, type StepResult, textAt } from './workflow.ts'

interface EtcdMember {
  readonly ID: string
  readonly name: string
  readonly peerURLs: readonly string[]
  readonly isLearner?: boolean
}

interface MemberResponse {
  readonly members?: readonly EtcdMember[]
  readonly error?: string
}

/** `https://172.18.0.3:2379` */
const endpointsOf = (pods: readonly Pod[]): readonly string[] =>
  pods.flatMap(({ metadata }) => metadata.annotations?.[ETCD_CLIENT_URLS_ANNOTATION] ?? [])

function callEndpoint(ctx: KubeadmContext, endpoint: string, path: string, body: object): MemberResponse | undefined {
  const authority = endpoint.replace('https://', '')
  const [address = '', port = ''] = authority.split(':')
  const response = ctx.host.fetch(address, Number(port), {
    method: 'POST',
    path: `/v3/cluster/member/${path}`,
    headers: [],
    body: JSON.stringify(body),
    remote: '127.0.0.1:40000',
    local: authority,
    isSecure: true,
    certificate: textAt(ctx, `${PKI}/etcd/healthcheck-client.crt`) ?? '',
  })
  if (isFetchFailure(response) || response.code === 0) return undefined
  return JSON.parse(response.body) as MemberResponse
}

const TIMED_OUT: MemberResponse = { error: 'context deadline exceeded' }

/** Tries each etcd endpoint and returns the first response. */
function callEtcd(ctx: KubeadmContext, path: 'add' | 'list' | 'promote' | 'remove', body: object = {}): MemberResponse {
  for (const endpoint of endpointsOf(componentPods(ctx, 'etcd'))) {
    const response = callEndpoint(ctx, endpoint, path, body)
    if (response) return response
  }
  return TIMED_OUT
}

const peerUrlOf = ({ address }: ControlPlaneNode): string => `https://${address}:2380`

const localMemberOf = (ctx: KubeadmContext, { members = [] }: MemberResponse): EtcdMember | undefined =>
  members.find(({ peerURLs }) => peerURLs.includes(peerUrlOf(localNodeOf(ctx))))

const DISCOVERY_TIMEOUT = minutes(1)

/** The endpoints come from etcd's mirror Pods, which a new cluster may not have yet. */
function awaitsEndpoints(ctx: KubeadmContext): boolean {
  if (nodeContextOf(ctx).env.cluster!().isReplayingWith('unsynchronized-join')) return false
  return componentPods(ctx, 'etcd').length === 0 && ctx.now - ctx.since < DISCOVERY_TIMEOUT
}

export const checkEtcd: Step = (ctx) => {
  if (awaitsEndpoints(ctx)) return { duration: seconds(0.5), retry: true }
  const out = '[check-etcd] Checking that the etcd cluster is healthy\n'
  const { error } = callEtcd(ctx, 'list')
  return error
    ? { out, fatalError: `error execution phase check-etcd: etcd cluster is not healthy: ${error}` }
    : { out }
}

/** Adds this node as a learner. Returns the existing members, for --initial-cluster, or an error message. */
export function addLearner(ctx: KubeadmContext): readonly ControlPlaneNode[] | string {
  const response = callEtcd(ctx, 'add', { peerURLs: [peerUrlOf(localNodeOf(ctx))], isLearner: true })
  if (response.error) return response.error
  const localMember = localMemberOf(ctx, response)
  return (response.members ?? [])
    .filter((member) => member !== localMember)
    .map(({ name, peerURLs: [url = ''] }) => ({ name, address: url.replace(/^https:\/\/|:\d+$/g, '') }))
}

const PROMOTE_TIMEOUT = minutes(2)

const FAILED = 'error execution phase etcd-join: error creating local etcd static pod manifest file:'

export const etcdJoinError = (cause: string): string => `${FAILED} ${cause}`

/** Promotes the learner, retrying until it has started and caught up. */
export const promoteLearner: Step = (ctx): StepResult => {
  const localMember = localMemberOf(ctx, callEtcd(ctx, 'list'))
  const { error } = localMember?.isLearner ? callEtcd(ctx, 'promote', { ID: localMember.ID }) : {}
  if (localMember && !error)
    return { out: '[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n' }
  if (ctx.now - ctx.since < PROMOTE_TIMEOUT) return { duration: seconds(0.5), retry: true }
  return { fatalError: etcdJoinError(error ?? 'the etcd member is not started') }
}

/** Removes this node's member, unless it is the last one. */
export function removeEtcdMember(ctx: KubeadmContext): void {
  const response = callEtcd(ctx, 'list')
  const localMember = localMemberOf(ctx, response)
  if (localMember && response.members!.length > 1) callEtcd(ctx, 'remove', { ID: localMember.ID })
}
