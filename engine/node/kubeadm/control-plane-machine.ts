/**
 * The steps shared by `init` and `join --control-plane`: certificates, kubeconfigs, health checks and marking the Node.
 *
 * Upstream: cmd/kubeadm/app/phases/{certs,kubeconfig,markcontrolplane}, cmd/kubeadm/app/util/apiclient/wait.go
 */
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { isFetchFailure } from '../../images/program.ts'
import { formatDuration } from '../../std/duration.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { kubeconfigFor, PKI, pairFor, type Wish } from './certificates.ts'
import type { Place } from './manifests.ts'
import { askAsAdmin, type Desk, machineName, type Step, type Told, textAt, turnOf, write } from './workflow.ts'

export const placeOf = (desk: Desk): Place => ({
  name: machineName(desk),
  address: turnOf(desk).machine.identity.address,
})

/** The IP SANs of the serving certificates. The API server's include the load balancer address. */
const BESIDE: Readonly<Record<string, (place: Place) => readonly string[]>> = {
  apiserver: ({ address }) => [...new Set(['10.96.0.1', address, SERVER_HOST])],
  'etcd/server': ({ address }) => [address, '127.0.0.1', '::1'],
  'etcd/peer': ({ address }) => [address, '127.0.0.1', '::1'],
}

export const MAKING_KEYS: Millis = 200

function certificateMade({ path, names = [] }: Wish, place: Place): string {
  const made = `[certs] Generating "${path}" certificate and key\n`
  const addresses = BESIDE[path]?.(place)
  return addresses
    ? `${made}[certs] ${path} serving cert is signed for DNS names [${names.join(' ')}] and IPs [${addresses.join(' ')}]\n`
    : made
}

export function makeCertificate(desk: Desk, wish: Wish): Told {
  write(desk, pairFor(wish, desk.now))
  return { out: certificateMade(wish, placeOf(desk)), takes: MAKING_KEYS }
}

export const authorityOf = (desk: Desk): string => textAt(desk, `${PKI}/ca.crt`) ?? ''

/** These components connect to the local API server instead of the control plane endpoint. */
const STAYS_HERE: ReadonlySet<string> = new Set(['controller-manager', 'scheduler'])

export const ownServer = (desk: Desk): string => `https://${placeOf(desk).address}:${SERVER_PORT}`

/** `server` is the control plane endpoint. */
export function writeKubeconfig(desk: Desk, name: string, server: string): Told {
  const endpoint = { server: STAYS_HERE.has(name) ? ownServer(desk) : server, authority: authorityOf(desk) }
  write(desk, { [`/etc/kubernetes/${name}.conf`]: kubeconfigFor(name, machineName(desk), endpoint, desk.now) })
  return { out: `[kubeconfig] Writing "${name}.conf" kubeconfig file\n` }
}

export const MANIFESTS = '"/etc/kubernetes/manifests"'

export const MANIFESTS_WRITTEN = [
  `[control-plane] Using manifest folder ${MANIFESTS}`,
  ...['apiserver', 'controller-manager', 'scheduler'].map(
    (name) => `[control-plane] Creating static Pod manifest for "kube-${name}"`,
  ),
  '',
].join('\n')

const HEALTH: Readonly<Record<string, (place: Place) => string>> = {
  'kube-apiserver': ({ address }) => `https://${address}:6443/livez`,
  'kube-controller-manager': () => 'https://127.0.0.1:10257/healthz',
  'kube-scheduler': () => 'https://127.0.0.1:10259/livez',
}

function isWell({ host }: Desk, url: string): boolean {
  const [, address = '', port = '', path = ''] = /^https:\/\/([^:]+):(\d+)(.*)$/.exec(url) ?? []
  const local = `${address}:${port}`
  const answer = host.fetch(address, Number(port), {
    method: 'GET',
    path,
    headers: [],
    body: '',
    remote: '127.0.0.1:40000',
    local,
    isSecure: true,
  })
  return !isFetchFailure(answer) && answer.code === 200
}

const healthy =
  (component: string): Step =>
  (desk) => {
    const waited = formatDuration(desk.now - desk.since + 7)
    if (!isWell(desk, HEALTH[component]!(placeOf(desk)))) return { takes: seconds(0.5), again: true }
    return { out: `[control-plane-check] ${component} is healthy after ${waited}\n` }
  }

const beginChecks: Step = (desk) => ({
  out: [
    '[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s',
    ...Object.entries(HEALTH).map(
      ([component, urlOf]) => `[control-plane-check] Checking ${component} at ${urlOf(placeOf(desk))}`,
    ),
    '',
  ].join('\n'),
})

export const waitingForControlPlane: readonly Step[] = [
  beginChecks,
  ...['kube-scheduler', 'kube-controller-manager', 'kube-apiserver'].map(healthy),
]

const ROLE = 'node-role.kubernetes.io/control-plane'
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers'

interface NodeLike {
  readonly spec?: { readonly taints?: readonly { readonly key: string }[] }
}

/** Labels and taints the Node, once the kubelet has registered it. */
export const markControlPlane: Step = (desk): Told => {
  const path = `/api/v1/nodes/${machineName(desk)}`
  const { code, body } = askAsAdmin(desk, ['GET', path])
  if (code !== 200) return { takes: seconds(0.5), again: true }
  const others = ((body as NodeLike).spec?.taints ?? []).filter(({ key }) => key !== ROLE)
  const taints = [...others, { key: ROLE, effect: 'NoSchedule' }]
  askAsAdmin(desk, ['PATCH', path, { metadata: { labels: { [ROLE]: '', [EXCLUDED]: '' } }, spec: { taints } }])
  const marking = `[mark-control-plane] Marking the node ${machineName(desk)} as control-plane by adding the`
  return { out: `${marking} labels: [${ROLE} ${EXCLUDED}]\n${marking} taints [${ROLE}:NoSchedule]\n` }
}
