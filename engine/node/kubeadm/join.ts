/**
 * `kubeadm join` finds the cluster with a token or a file. A bootstrap token verifies the signature of the cluster-info
 * ConfigMap, and the CA certificate hash pins the cluster's CA. A discovery file contains the CA itself.
 *
 * Upstream: cmd/kubeadm/app/cmd/join.go, cmd/kubeadm/app/discovery
 * Left out: URL discovery, single phases. A control plane kubelet gets its certificate before its local API
 * server is up.
 */

import type { ConfigMap, Node } from '../../api/types.generated.ts'
import { JWS_KEY_PREFIX, signDetached } from '../../kinds/core/secret/bootstrap-token.ts'
import { textOfBase64 } from '../../std/base64.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import { klogLine } from '../../std/klog.ts'
import { raiseRefusal } from '../../std/notice.ts'
import { EPOCH, minutes, seconds } from '../../std/time.ts'
import { parseYaml } from '../../std/yaml.ts'
import { type Connection, parseConnection } from '../host/api-client.ts'
import { BOOTSTRAP_KUBECONFIG, CA_CERT_PATH, KUBECONFIG } from '../host/files.ts'
import { stringAt } from './config/cluster-configuration.ts'
import { joinErrors, loadJoinConfiguration } from './config/load.ts'
import { nodeConfigurationOf } from './configuration.ts'
import { localApiServerUrl } from './control-plane.ts'
import { chooseCriSocket } from './cri-socket.ts'
import { discoveryFileOf, readDiscoveryFile } from './discovery-file.ts'
import { resolveEndpoint, validateIgnoredChecks } from './init-options.ts'
import {
  CONTROL_PLANE_JOIN_STEPS,
  CONTROL_PLANE_JOINED,
  controlPlanePrepareSteps,
  ETCD_JOIN_STEPS,
  isControlPlaneJoin,
} from './join-control-plane.ts'
import { kubeletStartSteps, waitKubeletSteps } from './kubelet.ts'
import { type Endpoint, kubeconfigText } from './pki.ts'
import { joinChecks, preflightStep } from './preflight.ts'
import { caCertHash } from './tokens.ts'
import { validateCertificateKey } from './upload-certs.ts'
import {
  callAs,
  inPhase,
  type KubeadmContext,
  machineName,
  pathFrom,
  printStep,
  type Step,
  type StepResult,
  textAt,
  writeFiles,
} from './workflow.ts'

const tokenOf = ({ flags }: KubeadmContext): string => flags.text('discovery-token') || flags.text('token')

const tlsTokenOf = ({ flags }: KubeadmContext): string => flags.text('tls-bootstrap-token') || flags.text('token')

/** A token takes precedence over the credentials of a discovery file. */
function bootstrapKubeconfig(ctx: KubeadmContext): string {
  const { server = '', authority = '', discovered = '' } = ctx.workflowData
  const token = tlsTokenOf(ctx)
  return token ? kubeconfigText(server, authority, 'tls-bootstrap-token-user', { token }) : discovered
}

const connectionIn = (kubeconfig: string): Connection => parseConnection(kubeconfig, () => '')

const connectionOf = (ctx: KubeadmContext): Connection => connectionIn(bootstrapKubeconfig(ctx))

const endpointOf = (ctx: KubeadmContext): string =>
  ctx.args[0] ?? stringAt(nodeConfigurationOf(ctx), 'discovery.bootstrapToken.apiServerEndpoint')

const INVALID = 'Invalid value:'
const TOKEN = /^[a-z0-9]{6}\.[a-z0-9]{16}$/

const UNPINNED =
  'using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue'

const tokenErrors = (field: string, token: string): readonly string[] =>
  TOKEN.test(token) ? [] : [`discovery.${field}: ${INVALID} "${token}": the bootstrap token is invalid`]

function tokenDiscoveryErrors(ctx: KubeadmContext): readonly string[] {
  const { flags } = ctx
  if (endpointOf(ctx) === '') return [`discovery: ${INVALID} "": bootstrapToken or file must be set`]
  const isPinned =
    flags.list('discovery-token-ca-cert-hash').length > 0 || flags.on('discovery-token-unsafe-skip-ca-verification')
  return [
    ...(isPinned ? [] : [`discovery.bootstrapToken.caCertHashes: ${INVALID} "": ${UNPINNED}`]),
    ...tokenErrors('bootstrapToken.token', tokenOf(ctx)),
    ...tokenErrors('tlsBootstrapToken', tlsTokenOf(ctx)),
  ]
}

function fileDiscoveryErrors(ctx: KubeadmContext): readonly string[] {
  const path = discoveryFileOf(ctx)
  if (endpointOf(ctx) !== '')
    return [`discovery: ${INVALID} "": bootstrapToken and file cannot both be set`, ...tokenDiscoveryErrors(ctx)]
  if (path.startsWith('https://'))
    return [raiseRefusal('kubefold does not model discovery from a URL; copy the file to the node, and give its path')]
  const missing = `discovery.file.kubeConfigPath: ${INVALID} "${path}": not a valid HTTPS URL or a file on disk`
  return [
    ...(ctx.files.stat(pathFrom(ctx, path)) ? [] : [missing]),
    ...(tlsTokenOf(ctx) ? tokenErrors('tlsBootstrapToken', tlsTokenOf(ctx)) : []),
  ]
}

const validateJoinFlags: Step = (ctx) => {
  const fatalError = joinErrors(discoveryFileOf(ctx) ? fileDiscoveryErrors(ctx) : tokenDiscoveryErrors(ctx))
  return fatalError ? { fatalError } : {}
}

const DISCOVERY_TIMEOUT = minutes(5)

const DISCOVERY_FAILED = "error execution phase preflight: couldn't validate the identity of the API Server: "

/** Retries for five minutes, because a new token may not have signed cluster-info yet. */
const retryDiscovery = (ctx: KubeadmContext, cause: string): StepResult =>
  ctx.now - ctx.since < DISCOVERY_TIMEOUT
    ? { duration: seconds(5), retry: true }
    : { fatalError: `${DISCOVERY_FAILED}${cause}` }

/** Returns an error if the cluster's CA matches none of the pinned hashes. */
function caPinError({ flags }: KubeadmContext, authority: string): string | undefined {
  const pinned = flags.list('discovery-token-ca-cert-hash')
  const hash = caCertHash(authority)
  if (flags.on('discovery-token-unsafe-skip-ca-verification') || pinned.includes(hash)) return undefined
  return `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hash}" are pinned`
}

const CLUSTER_INFO = '/api/v1/namespaces/kube-public/configmaps/cluster-info'

const discoverWithToken: Step = (ctx) => {
  const server = `https://${resolveEndpoint(ctx, endpointOf(ctx))}`
  const { code, body, message } = callAs(ctx, { server }, ['GET', CLUSTER_INFO])
  if (code !== 200)
    return retryDiscovery(
      ctx,
      `failed to request the cluster-info ConfigMap: Get "${server}${CLUSTER_INFO}?timeout=10s": ${message}`,
    )
  const { data = {} }: Partial<ConfigMap> = body
  const [id = '', secret = ''] = tokenOf(ctx).split('.')
  const text = data.kubeconfig ?? ''
  const signature = data[`${JWS_KEY_PREFIX}${id}`]
  if (!signature)
    return retryDiscovery(ctx, `could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`)
  if (signature !== signDetached(text, { id, secret }))
    return retryDiscovery(
      ctx,
      "failed to verify JWS signature of received cluster info object, can't trust this API Server",
    )
  return acceptClusterInfo(ctx, text)
}

function parseClusterInfo(text: string): Endpoint {
  const parsed = parseYaml(text)
  const cluster = (field: string) =>
    String((parsed.ok && jsonAtPath(parsed.value, 'clusters', 0, 'cluster', field)) || '')
  return { server: cluster('server'), authority: textOfBase64(cluster('certificate-authority-data')) }
}

function acceptClusterInfo(ctx: KubeadmContext, text: string): StepResult {
  const { server, authority } = parseClusterInfo(text)
  const errors = caPinError(ctx, authority)
  return errors ? { fatalError: `${DISCOVERY_FAILED}${errors}` } : { workflowDataPatch: { server, authority } }
}

const UNTRUSTED = 'tls: failed to verify certificate: x509: certificate signed by unknown authority'

const NO_CREDENTIALS =
  'error execution phase preflight: could not find authentication credentials for the TLS bootstrap process. Please use Token discovery, a discovery file with embedded authentication credentials or a discovery file without authentication credentials but with the TLSBootstrapToken flag'

/** The request only tests the connection, so it may be forbidden. The CA in cluster-info stands in for the TLS handshake. */
function connectionError(ctx: KubeadmContext, connection: Connection, authority: string): string | undefined {
  const { code, body, message } = callAs(ctx, connection, ['GET', CLUSTER_INFO])
  const request = `Get "${connection.server}${CLUSTER_INFO}?timeout=10s"`
  if (code === 403) return undefined
  if (code !== 200) return code === 0 ? `${request}: ${message}` : message
  const published = parseClusterInfo(stringAt(body, 'data.kubeconfig'))
  return authority.includes(published.authority.trim()) ? undefined : `${request}: ${UNTRUSTED}`
}

const discoverWithFile: Step = (ctx) => {
  const file = readDiscoveryFile(ctx)
  if (typeof file === 'string') return { fatalError: `${DISCOVERY_FAILED}${file}` }
  const { authority, credentials } = file
  const server = `https://${resolveEndpoint(ctx, file.server.replace('https://', ''))}`
  const discovered = kubeconfigText(server, authority, 'discovery-user', credentials)
  const error = connectionError(ctx, connectionIn(discovered), authority)
  if (error) return retryDiscovery(ctx, `Abort reading the cluster-info ConfigMap after timeout of 5m0s: ${error}`)
  if (!tlsTokenOf(ctx) && Object.keys(credentials).length === 0) return { fatalError: NO_CREDENTIALS }
  return { workflowDataPatch: { server, authority, discovered } }
}

const discover: Step = (ctx) => (discoveryFileOf(ctx) ? discoverWithFile(ctx) : discoverWithToken(ctx))

const READING = [
  '[preflight] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...',
  "[preflight] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.",
]

const PROXY_ADVICE =
  'The recommended value for "bindAddress" in "KubeProxyConfiguration" is: ::; the provided value is: 0.0.0.0'

const readConfiguration: Step = (ctx) => {
  const path = '/api/v1/namespaces/kube-system/configmaps/kubeadm-config'
  const { code, body, message } = callAs(ctx, connectionOf(ctx), ['GET', path])
  const out = `${READING.join('\n')}\n`
  if (code !== 200)
    return {
      out,
      fatalError: `error execution phase preflight: unable to fetch the kubeadm-config ConfigMap: ${message}`,
    }
  const configuration = (body as Partial<ConfigMap>).data?.ClusterConfiguration ?? ''
  const shared = callAs(ctx, connectionOf(ctx), ['GET', path.replace('kubeadm-config', 'kubelet-config')]).body
  const workflowDataPatch = { configuration, kubelet: stringAt(shared, 'data.kubelet') }
  return { out, err: klogLine('W', EPOCH + ctx.now, 'utils.go:69', PROXY_ADVICE, 640), workflowDataPatch }
}

const isReady = ({ status }: Partial<Node>): boolean =>
  (status?.conditions ?? []).some((condition) => condition.type === 'Ready' && condition.status === 'True')

/** Rejects the join if a Ready Node already has this name. */
const checkNodeName: Step = (ctx) => {
  const name = machineName(ctx)
  const { code, body } = callAs(ctx, connectionOf(ctx), ['GET', `/api/v1/nodes/${name}`])
  if (code !== 200 || !isReady(body)) return {}
  return {
    fatalError: `error execution phase kubelet-start: a Node with name "${name}" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node`,
  }
}

const writeBootstrapKubeconfig: Step = (ctx) => {
  writeFiles(ctx, {
    [BOOTSTRAP_KUBECONFIG]: bootstrapKubeconfig(ctx),
    [CA_CERT_PATH]: ctx.workflowData.authority ?? '',
  })
  return {}
}

const NOT_BOOTSTRAPPED =
  'error execution phase kubelet-wait-bootstrap: failed while waiting for TLS bootstrap: context deadline exceeded'

const waitForTlsBootstrap: Step = (ctx) => {
  if (!ctx.files.stat(KUBECONFIG))
    return ctx.now - ctx.since < DISCOVERY_TIMEOUT
      ? { duration: seconds(0.5), retry: true }
      : { fatalError: NOT_BOOTSTRAPPED }
  ctx.files.remove(BOOTSTRAP_KUBECONFIG)
  if (isControlPlaneJoin(ctx)) useLocalApiServer(ctx)
  return {}
}

/** Points kubelet.conf at the local API server. */
const useLocalApiServer = (ctx: KubeadmContext): void =>
  writeFiles(ctx, { [KUBECONFIG]: textAt(ctx, KUBECONFIG)!.replace(ctx.workflowData.server!, localApiServerUrl(ctx)) })

const REGISTRATION_GRACE = seconds(2)

/**
 * Real kubeadm waits only for kubelet.conf, and the kubelet registers before anyone can type the next command. Here no
 * time passes between commands, so kubeadm lets it finish. As upstream, a kubelet that fails to register is no error.
 */
const finishJoin: Step = (ctx) => {
  const { code } = callAs(ctx, connectionOf(ctx), ['GET', `/api/v1/nodes/${machineName(ctx)}`])
  const waits = code === 404 && !ctx.host.nodeState().ctx.env.cluster!().isReplayingWith('unsynchronized-join')
  if (waits && ctx.now - ctx.since < REGISTRATION_GRACE) return { duration: seconds(0.01), retry: true }
  return { out: isControlPlaneJoin(ctx) ? CONTROL_PLANE_JOINED : JOINED }
}

const JOINED = `
This node has joined the cluster:
* Certificate signing request was sent to apiserver and a response was received.
* The Kubelet was informed of the new secure connection details.

Run 'kubectl get nodes' on the control-plane to see this node join the cluster.

`

export const JOIN_STEPS: readonly Step[] = [
  loadJoinConfiguration,
  chooseCriSocket,
  (ctx) => ({ ...validateCertificateKey(ctx), ...validateIgnoredChecks(ctx) }),
  validateJoinFlags,
  ...inPhase('preflight', printStep('[preflight] Running pre-flight checks'), (ctx) =>
    preflightStep(joinChecks(isControlPlaneJoin(ctx)))(ctx),
  ),
  discover,
  readConfiguration,
  ...controlPlanePrepareSteps((ctx, request) => callAs(ctx, connectionOf(ctx), request)),
  checkNodeName,
  writeBootstrapKubeconfig,
  ...kubeletStartSteps(true),
  ...ETCD_JOIN_STEPS,
  ...waitKubeletSteps('kubelet-wait-bootstrap'),
  printStep('[kubelet-start] Waiting for the kubelet to perform the TLS Bootstrap'),
  waitForTlsBootstrap,
  ...CONTROL_PLANE_JOIN_STEPS,
  finishJoin,
]
