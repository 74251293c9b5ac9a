/**
 * What the kubelet makes of its kubeconfig. One that it cannot load, or that has no client certificate, sends it back to TLS
 * bootstrapping. With the wrong CA or the wrong certificate, it runs and cannot register its Node.
 *
 * Upstream: pkg/kubelet/certificate/bootstrap, plugin/pkg/admission/noderestriction
 */

import { jsonAtPath } from '../../std/json-value.ts'
import { HOST, type Machine } from '../machine-state.ts'
import type { NodeContext } from '../node-context.ts'
import { callApi } from './api-client.ts'
import {
  type ClientConfig,
  certifiedUser,
  handshakeFault,
  isKubeconfigFault,
  type KubeconfigFault,
  loadClientConfig,
  UNAUTHORIZED,
} from './client-config.ts'
import { CA_CERT_PATH, fileOn, KUBECONFIG } from './files.ts'

const NO_CERTIFICATE: KubeconfigFault = {
  mistake: 'no-credentials',
  error: 'data does not contain any valid RSA or ECDSA certificates',
}

/** Undefined if there is no such file. */
function loadKubeconfig(machine: Machine): ClientConfig | KubeconfigFault | undefined {
  const read = (path: string) => fileOn(machine, path)?.text
  const text = read(KUBECONFIG)
  const config = text === undefined ? undefined : loadClientConfig(KUBECONFIG, text, read)
  return !config || isKubeconfigFault(config) || config.certificate ? config : NO_CERTIFICATE
}

/** Why the kubelet cannot use a kubeconfig that exists. */
export function kubeletKubeconfigFault(machine: Machine): KubeconfigFault | undefined {
  const config = loadKubeconfig(machine)
  return config && isKubeconfigFault(config) ? config : undefined
}

export function needsBootstrap(machine: Machine): boolean {
  const config = loadKubeconfig(machine)
  return !config || isKubeconfigFault(config)
}

const ACCESS_REVIEWS = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'

function isDeniedNodes(ctx: NodeContext, { server, certificate }: ClientConfig): boolean {
  const from = { machine: ctx.machine.name, pod: HOST }
  const spec = { resourceAttributes: { verb: 'create', resource: 'nodes' } }
  const { body } = callApi(
    (host, port, request) => ctx.env.cluster!().dial(from, host, port, request, ctx),
    { server, certificate },
    ['POST', ACCESS_REVIEWS, { apiVersion: 'authorization.k8s.io/v1', kind: 'SelfSubjectAccessReview', spec }],
  )
  return jsonAtPath(body, 'status', 'allowed') === false
}

const NODE_USER = 'system:node:'

/** Why the API server does not let a kubelet that has reached it register. */
export function registrationError(ctx: NodeContext): string | undefined {
  const { machine } = ctx
  const config = loadKubeconfig(machine)
  if (!config || isKubeconfigFault(config)) return undefined
  const refused = handshakeFault(config, `Post "${config.server}/api/v1/nodes"`, fileOn(machine, CA_CERT_PATH)?.text)
  if (refused) return refused.error
  const user = certifiedUser(config)
  if (!user) return UNAUTHORIZED.error
  if (user.name.startsWith(NODE_USER) && user.groups.includes('system:nodes')) {
    const node = user.name.slice(NODE_USER.length)
    if (node === machine.name) return undefined
    return `nodes "${machine.name}" is forbidden: node "${node}" is not allowed to modify node "${machine.name}"`
  }
  return isDeniedNodes(ctx, config)
    ? `nodes is forbidden: User "${user.name}" cannot create resource "nodes" in API group "" at the cluster scope`
    : undefined
}
