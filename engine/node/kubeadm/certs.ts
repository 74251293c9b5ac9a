/**
 * `kubeadm certs check-expiration` and `kubeadm certs renew`. CA certificates are never renewed.
 *
 * Upstream: cmd/kubeadm/app/cmd/certs.go, cmd/kubeadm/app/phases/certs/renewal
 */
import { readCertificate } from '../../std/certificate.ts'
import { humanDuration } from '../../std/human-duration.ts'
import { MONTHS } from '../../std/months.ts'
import { alignRows } from '../../std/table.ts'
import { instantOf } from '../../std/time.ts'
import { treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { connectionIn } from '../host/api-client.ts'
import { kubeconfigFor, PKI, pairFor, wishesFor } from './certificates.ts'
import { askAsAdmin, type Desk, machineName, type Step, textAt, turnOf, write } from './workflow.ts'

interface Renewed {
  readonly name: string
  /** Relative to /etc/kubernetes. */
  readonly path: string
  readonly authority: string
  readonly title: string
}

const inKubeconfig = (name: string, whose: string): Renewed => ({
  name: `${name}.conf`,
  path: `${name}.conf`,
  authority: 'ca',
  title: `certificate embedded in the kubeconfig file for ${whose}`,
})

const inFile = (path: string, authority: string, title: string): Renewed => ({
  name: path.replace('/', '-'),
  path: `pki/${path}.crt`,
  authority,
  title: `certificate ${title}`,
})

const ALL: readonly Renewed[] = [
  inKubeconfig('admin', 'the admin to use and for kubeadm itself'),
  inFile('apiserver', 'ca', 'for serving the Kubernetes API'),
  inFile('apiserver-etcd-client', 'etcd-ca', 'the apiserver uses to access etcd'),
  inFile('apiserver-kubelet-client', 'ca', 'for the API server to connect to kubelet'),
  inKubeconfig('controller-manager', 'the controller manager to use'),
  inFile('etcd/healthcheck-client', 'etcd-ca', 'for liveness probes to healthcheck etcd'),
  inFile('etcd/peer', 'etcd-ca', 'for etcd nodes to communicate with each other'),
  inFile('etcd/server', 'etcd-ca', 'for serving etcd'),
  inFile('front-proxy-client', 'front-proxy-ca', 'for the front proxy client'),
  inKubeconfig('scheduler', 'the scheduler manager to use'),
  inKubeconfig('super-admin', 'the super-admin'),
]

const AUTHORITIES: readonly (readonly [name: string, path: string])[] = [
  ['ca', 'ca'],
  ['etcd-ca', 'etcd/ca'],
  ['front-proxy-ca', 'front-proxy-ca'],
]

const MAP = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config'

/** Reads the cluster configuration. If that fails, kubeadm uses its defaults. */
const reading =
  (phase: string): Step =>
  (desk) => {
    const out = [
      `[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
      `[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
      '',
      '',
    ].join('\n')
    askAsAdmin(desk, ['GET', MAP])
    return { out }
  }

/** Reads a certificate from a PEM file or a kubeconfig. */
function certificateAt(desk: Desk, path: string): string {
  const text = textAt(desk, `/etc/kubernetes/${path}`) ?? ''
  return path.endsWith('.conf') ? (connectionIn(text, (file) => textAt(desk, file) ?? '').certificate ?? '') : text
}

/** `Dec 24, 2027 06:01 UTC` */
const dateText = (until: string): string =>
  `${MONTHS[Number(until.slice(5, 7)) - 1]} ${until.slice(8, 10)}, ${until.slice(0, 4)} ${until.slice(11, 16)} UTC`

function rowFor(desk: Desk, name: string, path: string, authority: readonly string[]): readonly string[] {
  const found = readCertificate(certificateAt(desk, path))
  if (!found) return [`!MISSING! ${name}`, '', '', ...authority.map(() => ''), '']
  const left = (instantOf(found.until) ?? desk.now) - desk.now
  return [name, dateText(found.until), left > 0 ? humanDuration(left) : '<invalid>', ...authority, 'no', '']
}

const check: Step = (desk) => {
  const rows = ALL.map(({ name, path, authority }) => rowFor(desk, name, path, [authority]))
  const authorities = AUTHORITIES.map(([name, path]) => rowFor(desk, name, `pki/${path}.crt`, []))
  const heads = ['EXPIRES', 'RESIDUAL TIME']
  const own = alignRows([['CERTIFICATE', ...heads, 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'], ...rows])
  return { out: `${own}\n${alignRows([['CERTIFICATE AUTHORITY', ...heads, 'EXTERNALLY MANAGED'], ...authorities])}` }
}

function renew(desk: Desk, { path }: Renewed): void {
  const place = { name: machineName(desk), address: turnOf(desk).machine.identity.address }
  const wish = wishesFor(place).find((one) => path === `pki/${one.path}.crt`)
  if (wish) return write(desk, pairFor(wish, desk.now))
  const parsed = parseYaml(textAt(desk, `/etc/kubernetes/${path}`) ?? '')
  const server = String((parsed.ok && treeAt(parsed.value, 'clusters', 0, 'cluster', 'server')) || '')
  const authority = textAt(desk, `${PKI}/ca.crt`) ?? ''
  const text = kubeconfigFor(path.replace('.conf', ''), place.name, { server, authority }, desk.now)
  write(desk, { [`/etc/kubernetes/${path}`]: text })
}

/** Renews a certificate by the name that `certs check-expiration` lists. */
export function renewNamed(desk: Desk, wanted: string): void {
  for (const one of ALL) if (one.name === wanted) renew(desk, one)
}

const renewing: Step = (desk) => {
  const [wanted = ''] = desk.words
  const chosen = wanted === 'all' ? ALL : ALL.filter(({ name }) => name === wanted)
  if (chosen.length === 0) return { fails: `unknown command "${wanted}" for "kubeadm certs renew"` }
  for (const one of chosen) renew(desk, one)
  const out = chosen.map(({ title }) => `${title} renewed\n`).join('')
  const advice =
    '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n'
  return { out: wanted === 'all' ? out + advice : out }
}

const isAuthority: Step = (desk) =>
  textAt(desk, `${PKI}/ca.key`)
    ? {}
    : { fails: `kubefold can renew certificates only on a node with the cluster CA key: ${PKI}/ca.key not found` }

export const CHECK_STEPS: readonly Step[] = [reading('check-expiration'), check]
export const RENEW_STEPS: readonly Step[] = [isAuthority, reading('renew'), renewing]
