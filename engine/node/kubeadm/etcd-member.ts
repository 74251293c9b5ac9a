/**
 * Adds a node to the stacked etcd cluster, and removes it. A new member joins as a learner and is promoted to a voter
 * once it has caught up.
 *
 * Upstream: cmd/kubeadm/app/phases/etcd/local.go, cmd/kubeadm/app/util/etcd
 */
import type { Pod } from '../../api/types.generated.ts'
import { isFetchFailure } from '../../images/program.ts'
import { minutes, seconds } from '../../std/time.ts'
import { PKI } from './certificates.ts'
import { placeOf } from './control-plane-machine.ts'
import type { Place } from './manifests.ts'
import { componentPods } from './upgrade/running.ts'
import { type Desk, type Step, type Told, textAt } from './workflow.ts'

interface EtcdMember {
  readonly ID: string
  readonly name: string
  readonly peerURLs: readonly string[]
  readonly isLearner?: boolean
}

interface Answer {
  readonly members?: readonly EtcdMember[]
  readonly error?: string
}

const URLS = 'kubeadm.kubernetes.io/etcd.advertise-client-urls'

/** `https://172.18.0.3:2379` */
const endpointsOf = (pods: readonly Pod[]): readonly string[] =>
  pods.flatMap(({ metadata }) => metadata.annotations?.[URLS] ?? [])

function askAt(desk: Desk, endpoint: string, path: string, body: object): Answer | undefined {
  const place = endpoint.replace('https://', '')
  const [address = '', port = ''] = place.split(':')
  const answer = desk.host.fetch(address, Number(port), {
    method: 'POST',
    path: `/v3/cluster/member/${path}`,
    headers: [],
    body: JSON.stringify(body),
    remote: '127.0.0.1:40000',
    local: place,
    isSecure: true,
    certificate: textAt(desk, `${PKI}/etcd/healthcheck-client.crt`) ?? '',
  })
  if (isFetchFailure(answer) || answer.code === 0) return undefined
  return JSON.parse(answer.body) as Answer
}

const NOBODY: Answer = { error: 'context deadline exceeded' }

/** Tries each etcd endpoint and returns the first response. */
function askEtcd(desk: Desk, path: 'add' | 'list' | 'promote' | 'remove', body: object = {}): Answer {
  for (const endpoint of endpointsOf(componentPods(desk, 'etcd'))) {
    const answer = askAt(desk, endpoint, path, body)
    if (answer) return answer
  }
  return NOBODY
}

const peerUrlOf = ({ address }: Place): string => `https://${address}:2380`

const ownIn = (desk: Desk, { members = [] }: Answer): EtcdMember | undefined =>
  members.find(({ peerURLs }) => peerURLs.includes(peerUrlOf(placeOf(desk))))

export const checkEtcd: Step = (desk) => {
  const out = '[check-etcd] Checking that the etcd cluster is healthy\n'
  const { error } = askEtcd(desk, 'list')
  return error ? { out, fails: `error execution phase check-etcd: etcd cluster is not healthy: ${error}` } : { out }
}

/** Adds this node as a learner. Returns the existing members, for --initial-cluster, or an error message. */
export function announced(desk: Desk): readonly Place[] | string {
  const answer = askEtcd(desk, 'add', { peerURLs: [peerUrlOf(placeOf(desk))], isLearner: true })
  if (answer.error) return answer.error
  const own = ownIn(desk, answer)
  return (answer.members ?? [])
    .filter((member) => member !== own)
    .map(({ name, peerURLs: [url = ''] }) => ({ name, address: url.replace(/^https:\/\/|:\d+$/g, '') }))
}

const PATIENCE = minutes(2)

const FAILED = 'error execution phase etcd-join: error creating local etcd static pod manifest file:'

export const joiningFailed = (why: string): string => `${FAILED} ${why}`

/** Promotes the learner, retrying until it has started and caught up. */
export const promote: Step = (desk): Told => {
  const own = ownIn(desk, askEtcd(desk, 'list'))
  const { error } = own?.isLearner ? askEtcd(desk, 'promote', { ID: own.ID }) : {}
  if (own && !error)
    return { out: '[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n' }
  if (desk.now - desk.since < PATIENCE) return { takes: seconds(0.5), again: true }
  return { fails: joiningFailed(error ?? 'the etcd member is not started') }
}

/** Removes this node's member, unless it is the last one. */
export function leaveEtcd(desk: Desk): void {
  const answer = askEtcd(desk, 'list')
  const own = ownIn(desk, answer)
  if (own && answer.members!.length > 1) askEtcd(desk, 'remove', { ID: own.ID })
}
