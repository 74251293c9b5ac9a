/**
 * Whether the controller manager or the scheduler can do its work with its kubeconfig.
 *
 * Upstream: cmd/kube-controller-manager/app, cmd/kube-scheduler/app
 * Left out: the permissions of another user beyond the first requests, and changes to them while the component runs.
 */
import { isAllowed } from '../../apiserver/authorizer.ts'
import { ANONYMOUS, type User, withAuthenticatedGroup } from '../../apiserver/request.ts'
import { userOfToken } from '../../apiserver/subresources/service-account-token.ts'
import { kubeconfigPathIn } from '../../images/scheduler-config.ts'
import {
  type ClientConfig,
  certifiedUser,
  handshakeFault,
  isKubeconfigFault,
  type KubeconfigFault,
  loadClientConfig,
  UNAUTHORIZED,
} from '../../node/host/client-config.ts'
import { CA_CERT_PATH, fileOn } from '../../node/host/files.ts'
import type { Machine } from '../../node/machine-state.ts'
import { simulationContextOf, storeOf, type World } from '../world.ts'
import { flagIn, podOf, readComponentFile, readFlagFile } from './apiserver-options.ts'
import { leaseDialError, leaseRequest } from './kubeconfig-server.ts'
import type { ElectedComponent } from './state.ts'

export interface ComponentKubeconfig {
  readonly path: string
  /** A fault here makes the component exit. */
  readonly config: ClientConfig | KubeconfigFault
}

/** Undefined if the component names no file that exists. With `--config`, the scheduler ignores `--kubeconfig`. */
export function kubeconfigOfComponent(machine: Machine, component: ElectedComponent): ComponentKubeconfig | undefined {
  const settings = component === 'kube-scheduler' ? readFlagFile(machine, 'config', component) : undefined
  const path = settings ? kubeconfigPathIn(settings) : flagIn(podOf(machine, component), 'kubeconfig')
  const read = (file: string) => readComponentFile(machine, component, file)
  const text = path ? read(path) : undefined
  return path && text !== undefined ? { path, config: loadClientConfig(path, text, read) } : undefined
}

function userOf(world: World, config: ClientConfig): User | undefined {
  const certified = certifiedUser(config)
  if (certified) return withAuthenticatedGroup(certified)
  if (config.token) return userOfToken(storeOf(world), config.token, simulationContextOf(world))
  return config.certificate ? undefined : ANONYMOUS
}

function denialOf(world: World, user: User, component: ElectedComponent): string | undefined {
  const can = (verb: string, group: string, resource: string, namespace = '', name = '', subresource = '') =>
    isAllowed(storeOf(world), { user, verb, group, resource, subresource, namespace, name })
  const forbidden = `is forbidden: User "${user.name}" cannot`
  const listError = (kind: string, resource: string) =>
    can('list', '', resource)
      ? undefined
      : `failed to list *v1.${kind}: ${resource} ${forbidden} list resource "${resource}" in API group "" at the cluster scope`
  const leaseError = can('get', 'coordination.k8s.io', 'leases', 'kube-system', component)
    ? undefined
    : `leases.coordination.k8s.io "${component}" ${forbidden} get resource "leases" in API group "coordination.k8s.io" in the namespace "kube-system"`
  if (component === 'kube-controller-manager') return leaseError ?? listError('Secret', 'secrets')
  const bindingError = can('create', '', 'pods', 'default', '', 'binding')
    ? undefined
    : `pods ${forbidden} create resource "pods/binding" in API group ""`
  // The scheduler fills its caches before it asks for its Lease.
  return listError('Node', 'nodes') ?? leaseError ?? bindingError
}

/** What is wrong with the kubeconfig that is on the machine now, apart from an expired certificate. */
export function kubeconfigFault(
  world: World,
  machine: Machine,
  component: ElectedComponent,
): KubeconfigFault | undefined {
  const config = kubeconfigOfComponent(machine, component)?.config
  if (!config || isKubeconfigFault(config)) return config
  const dialError = leaseDialError(world, config.server, component)
  if (dialError) return { mistake: 'wrong-server', error: dialError }
  const refused = handshakeFault(config, leaseRequest(config.server, component), fileOn(machine, CA_CERT_PATH)?.text)
  if (refused) return refused
  const user = userOf(world, config)
  if (!user) return UNAUTHORIZED
  // The component's own roles may not exist yet when kubeadm starts it.
  const error = user.name === `system:${component}` ? undefined : denialOf(world, user, component)
  return error === undefined ? undefined : { mistake: user === ANONYMOUS ? 'no-credentials' : 'other-user', error }
}
