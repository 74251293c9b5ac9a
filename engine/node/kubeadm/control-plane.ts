/**
 * The steps shared by `init` and `join --control-plane`: certificates, kubeconfigs, health checks and marking the Node.
 *
 * Upstream: cmd/kubeadm/app/phases/{certs,kubeconfig,markcontrolplane}, cmd/kubeadm/app/util/apiclient/wait.go
 */
import { CONTROL_PLANE_NODE_ROLE, EXCLUDE_FROM_BALANCERS_LABEL } from '../../api/well-known-names.ts'
import { SERVER_PORT } from '../../apiserver/address.ts'
import { isFetchFailure } from '../../images/program.ts'
import { formatDuration } from '../../std/duration.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { clusterOptionsOf } from './configuration.ts'
import { configuredTaints } from './kubelet.ts'
import type { ControlPlaneNode } from './manifests.ts'
import { type CertSpec, generateCertAndKey, isAddress, kubeconfigFor, PKI } from './pki.ts'
import {
  callAsAdmin,
  type KubeadmContext,
  machineName,
  nodeContextOf,
  type Step,
  type StepResult,
  textAt,
  writeFiles,
} from './workflow.ts'

export const localNodeOf = (ctx: KubeadmContext): ControlPlaneNode => ({
  name: machineName(ctx),
  address: nodeContextOf(ctx).machine.identity.address,
})

export const KEY_GENERATION_TIME: Millis = 200

function formatGenerated({ path, names = [] }: CertSpec): string {
  const line = `[certs] Generating "${path}" certificate and key\n`
  if (names.length === 0) return line
  const addresses = [...names.filter(isAddress), ...(path === 'apiserver' ? [] : ['::1'])]
  const hosts = names.filter((name) => !isAddress(name))
  return `${line}[certs] ${path} serving cert is signed for DNS names [${hosts.join(' ')}] and IPs [${addresses.join(' ')}]\n`
}

export function generateCertificate(ctx: KubeadmContext, certSpec: CertSpec): StepResult {
  writeFiles(ctx, generateCertAndKey(certSpec, ctx.now, clusterOptionsOf(ctx)))
  return { out: formatGenerated(certSpec), duration: KEY_GENERATION_TIME }
}

export const caCertOf = (ctx: KubeadmContext): string => textAt(ctx, `${PKI}/ca.crt`) ?? ''

/** These components connect to the local API server instead of the control plane endpoint. */
const USES_LOCAL_ENDPOINT: ReadonlySet<string> = new Set(['controller-manager', 'scheduler'])

export const localApiServerUrl = (ctx: KubeadmContext): string => `https://${localNodeOf(ctx).address}:${SERVER_PORT}`

/** `server` is the control plane endpoint. */
export function writeKubeconfig(ctx: KubeadmContext, name: string, server: string): StepResult {
  const endpoint = { server: USES_LOCAL_ENDPOINT.has(name) ? localApiServerUrl(ctx) : server, authority: caCertOf(ctx) }
  writeFiles(ctx, {
    [`/etc/kubernetes/${name}.conf`]: kubeconfigFor(name, machineName(ctx), endpoint, ctx.now, clusterOptionsOf(ctx)),
  })
  return { out: `[kubeconfig] Writing "${name}.conf" kubeconfig file\n` }
}

export const MANIFESTS = '"/etc/kubernetes/manifests"'

export const COMPONENTS = ['apiserver', 'controller-manager', 'scheduler'] as const

export const USING_MANIFEST_FOLDER = `[control-plane] Using manifest folder ${MANIFESTS}`

export const creatingManifest = (component: string): string =>
  `[control-plane] Creating static Pod manifest for "kube-${component}"`

export const MANIFESTS_WRITTEN = [USING_MANIFEST_FOLDER, ...COMPONENTS.map(creatingManifest), ''].join('\n')

const HEALTH: Readonly<Record<string, (node: ControlPlaneNode) => string>> = {
  'kube-apiserver': ({ address }) => `https://${address}:6443/livez`,
  'kube-controller-manager': () => 'https://127.0.0.1:10257/healthz',
  'kube-scheduler': () => 'https://127.0.0.1:10259/livez',
}

function isHealthy({ host }: KubeadmContext, url: string): boolean {
  const [, address = '', port = '', path = ''] = /^https:\/\/([^:]+):(\d+)(.*)$/.exec(url) ?? []
  const local = `${address}:${port}`
  const response = host.fetch(address, Number(port), {
    method: 'GET',
    path,
    headers: [],
    body: '',
    remote: '127.0.0.1:40000',
    local,
    isSecure: true,
  })
  return !isFetchFailure(response) && response.code === 200
}

const waitForComponent =
  (component: string): Step =>
  (ctx) => {
    const waited = formatDuration(ctx.now - ctx.since + 7)
    if (!isHealthy(ctx, HEALTH[component]!(localNodeOf(ctx)))) return { duration: seconds(0.5), retry: true }
    return { out: `[control-plane-check] ${component} is healthy after ${waited}\n` }
  }

const beginChecks: Step = (ctx) => ({
  out: [
    '[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s',
    ...Object.entries(HEALTH).map(
      ([component, urlOf]) => `[control-plane-check] Checking ${component} at ${urlOf(localNodeOf(ctx))}`,
    ),
    '',
  ].join('\n'),
})

export const waitControlPlaneSteps: readonly Step[] = [
  beginChecks,
  ...['kube-scheduler', 'kube-controller-manager', 'kube-apiserver'].map(waitForComponent),
]

interface NodeLike {
  readonly spec?: { readonly taints?: readonly { readonly key: string }[] }
}

/** Labels and taints the Node, once the kubelet has registered it. */
export const markControlPlane: Step = (ctx): StepResult => {
  const path = `/api/v1/nodes/${machineName(ctx)}`
  const { code, body } = callAsAdmin(ctx, ['GET', path])
  if (code !== 200) return { duration: seconds(0.5), retry: true }
  const added = configuredTaints(ctx) ?? [{ key: CONTROL_PLANE_NODE_ROLE, effect: 'NoSchedule' }]
  const others = ((body as NodeLike).spec?.taints ?? []).filter(({ key }) => !added.some((taint) => taint.key === key))
  const taints = [...others, ...added]
  callAsAdmin(ctx, [
    'PATCH',
    path,
    { metadata: { labels: { [CONTROL_PLANE_NODE_ROLE]: '', [EXCLUDE_FROM_BALANCERS_LABEL]: '' } }, spec: { taints } },
  ])
  const marking = `[mark-control-plane] Marking the node ${machineName(ctx)} as control-plane by adding the`
  const texts = added.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)
  const tainted = texts.length > 0 ? `${marking} taints [${texts.join(' ')}]\n` : ''
  return { out: `${marking} labels: [${CONTROL_PLANE_NODE_ROLE} ${EXCLUDE_FROM_BALANCERS_LABEL}]\n${tainted}` }
}
