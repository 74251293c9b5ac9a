/**
 * `kubeadm join` with token-based discovery. The bootstrap token verifies the signature of the cluster-info ConfigMap,
 * and the CA certificate hash pins the cluster's CA.
 *
 * Upstream: cmd/kubeadm/app/cmd/join.go, cmd/kubeadm/app/discovery/token
 * Left out: file and URL discovery, single phases. A control plane kubelet gets its certificate before its local API
 * server is up.
 */
import type { ConfigMap, Node } from '../../api/types.generated.ts'
import { SIGNED, signed } from '../../kinds/core/secret/bootstrap-token.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { klogLine } from '../../std/klog.ts'
import { EPOCH, minutes, seconds } from '../../std/time.ts'
import { treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import type { Connection } from '../host/api-client.ts'
import { AUTHORITY, BOOTSTRAP_KUBECONFIG, KUBECONFIG } from '../host/files.ts'
import { kubeconfigText } from './certificates.ts'
import { ownServer } from './control-plane-machine.ts'
import { isLeading, JOINING_ETCD, LEADS, preparing, TAKING_PART } from './join-control-plane.ts'
import { startingKubelet, waitingForKubelet } from './kubelet.ts'
import { checking, joiningMachine } from './preflight.ts'
import { hashOfAuthority } from './tokens.ts'
import { keyMakesSense } from './upload-certs.ts'
import { mayIgnore } from './wishes.ts'
import { askAs, type Desk, machineName, type Step, saying, type Told, textAt, write } from './workflow.ts'

const tokenOf = ({ flags }: Desk): string => flags.text('discovery-token') || flags.text('token')

const connectionOf = (desk: Desk): Connection => ({
  server: desk.notes.server ?? '',
  token: desk.flags.text('tls-bootstrap-token') || desk.flags.text('token'),
})

const INVALID = 'Invalid value:'
const TOKEN = /^[a-z0-9]{6}\.[a-z0-9]{16}$/

const UNPINNED =
  'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue'

const understood: Step = (desk) => {
  const { flags, words } = desk
  if (words.length === 0) return { fails: `discovery: ${INVALID} "": bootstrapToken or file must be set` }
  const isPinned =
    flags.list('discovery-token-ca-cert-hash').length > 0 || flags.on('discovery-token-unsafe-skip-ca-verification')
  const wrong = [
    ...(isPinned ? [] : [`discovery.bootstrapToken.caCertHashes: ${INVALID} "": ${UNPINNED}`]),
    ...[
      ['discovery.bootstrapToken.token', tokenOf(desk)],
      ['discovery.tlsBootstrapToken', connectionOf(desk).token],
    ].flatMap(([field, token = '']) =>
      TOKEN.test(token) ? [] : [`${field}: ${INVALID} "${token}": the bootstrap token is invalid`],
    ),
  ]
  if (wrong.length === 0) return {}
  return { fails: wrong.length === 1 ? wrong[0]! : `[${wrong.join(', ')}]` }
}

const PATIENCE = minutes(5)

const UNKNOWN = "error execution phase preflight: couldn't validate the identity of the API Server: "

/** Retries for five minutes, because a new token may not have signed cluster-info yet. */
const notYet = (desk: Desk, why: string): Told =>
  desk.now - desk.since < PATIENCE ? { takes: seconds(5), again: true } : { fails: `${UNKNOWN}${why}` }

/** Returns an error if the cluster's CA matches none of the pinned hashes. */
function mistrust({ flags }: Desk, authority: string): string | undefined {
  const pinned = flags.list('discovery-token-ca-cert-hash')
  const hash = hashOfAuthority(authority)
  if (flags.on('discovery-token-unsafe-skip-ca-verification') || pinned.includes(hash)) return undefined
  return `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hash}" are pinned`
}

const discover: Step = (desk) => {
  const server = `https://${desk.words[0]}`
  const path = '/api/v1/namespaces/kube-public/configmaps/cluster-info'
  const { code, body, message } = askAs(desk, { server }, ['GET', path])
  if (code !== 200)
    return notYet(desk, `failed to request the cluster-info ConfigMap: Get "${server}${path}?timeout=10s": ${message}`)
  const { data = {} } = body as unknown as ConfigMap
  const [id = '', secret = ''] = tokenOf(desk).split('.')
  const [text, signature] = [data.kubeconfig ?? '', data[`${SIGNED}${id}`]]
  if (!signature)
    return notYet(desk, `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`)
  if (signature !== signed(text, { id, secret }))
    return notYet(desk, "failed to verify JWS signature of received cluster info object, can't trust this API Server")
  return known(desk, text)
}

function known(desk: Desk, text: string): Told {
  const parsed = parseYaml(text)
  const cluster = (field: string) => String((parsed.ok && treeAt(parsed.value, 'clusters', 0, 'cluster', field)) || '')
  const authority = textOfBase64(cluster('certificate-authority-data'))
  const wrong = mistrust(desk, authority)
  return wrong ? { fails: `${UNKNOWN}${wrong}` } : { keeps: { server: cluster('server'), authority } }
}

const READING = [
  '[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...',
  "[preflight] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
]

const PROXY_ADVICE =
  'The recommended value for "bindAddress" in "KubeProxyConfiguration" is: ::; the provided value is: 0.0.0.0'

const readConfiguration: Step = (desk) => {
  const path = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config'
  const { code, body, message } = askAs(desk, connectionOf(desk), ['GET', path])
  const out = `${READING.join('\n')}\n`
  if (code !== 200)
    return { out, fails: `error execution phase preflight: unable to fetch the kubeadm-config ConfigMap: ${message}` }
  const configuration = (body as unknown as ConfigMap).data?.ClusterConfiguration ?? ''
  return { out, err: klogLine('W', EPOCH + desk.now, 'utils.go:69', PROXY_ADVICE, 640), keeps: { configuration } }
}

const isReady = ({ status }: Node): boolean =>
  (status?.conditions ?? []).some((condition) => condition.type === 'Ready' && condition.status === 'True')

/** Rejects the join if a Ready Node already has this name. */
const mayHaveName: Step = (desk) => {
  const name = machineName(desk)
  const { code, body } = askAs(desk, connectionOf(desk), ['GET', `/api/v1/nodes/${name}`])
  if (code !== 200 || !isReady(body as unknown as Node)) return {}
  return {
    fails: `error execution phase kubelet-start: a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
  }
}

const introduce: Step = (desk) => {
  const { server = '', authority = '' } = desk.notes
  const { token = '' } = connectionOf(desk)
  write(desk, {
    [BOOTSTRAP_KUBECONFIG]: kubeconfigText(server, authority, 'tls-bootstrap-token-user', { token }),
    [AUTHORITY]: authority,
  })
  return {}
}

const NOT_BOOTSTRAPPED =
  'error execution phase kubelet-wait-bootstrap: failed while waiting for TLS bootstrap: context deadline exceeded'

const bootstrapped: Step = (desk) => {
  if (!desk.files.stat(KUBECONFIG))
    return desk.now - desk.since < PATIENCE ? { takes: seconds(0.5), again: true } : { fails: NOT_BOOTSTRAPPED }
  desk.files.remove(BOOTSTRAP_KUBECONFIG)
  if (isLeading(desk)) askOwnServer(desk)
  return {}
}

/** Points kubelet.conf at the local API server. */
const askOwnServer = (desk: Desk): void =>
  write(desk, { [KUBECONFIG]: textAt(desk, KUBECONFIG)!.replace(desk.notes.server!, ownServer(desk)) })

const JOINED = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`

export const JOIN_STEPS: readonly Step[] = [
  mayIgnore,
  keyMakesSense,
  understood,
  saying('[preflight] Running pre-flight checks'),
  (desk) => checking(joiningMachine(isLeading(desk)))(desk),
  discover,
  readConfiguration,
  ...preparing((desk, ask) => askAs(desk, connectionOf(desk), ask)),
  mayHaveName,
  introduce,
  ...startingKubelet(true),
  ...JOINING_ETCD,
  ...waitingForKubelet('kubelet-wait-bootstrap'),
  saying('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap'),
  bootstrapped,
  ...TAKING_PART,
  (desk) => ({ out: isLeading(desk) ? LEADS : JOINED }),
]
