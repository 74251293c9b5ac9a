/** Why a component of the control plane does not work. Without the API server, the evidence is read over ssh. */

import type { Component, ElectedComponent } from '../../cluster/control-plane/state.ts'
import { machineOf, type World } from '../../cluster/world.ts'
import { isKubeconfigFault } from '../../node/host/client-config.ts'
import type { Machine } from '../../node/machine-state.ts'
import { lazyPart } from '../../std/part.ts'
import { hasSorted, sortedKeys } from '../../std/sorted.ts'
import type { Chain, Evidence, Inquiry, Link } from '../model/chain.ts'
import { kubeconfigLink, machineLinks, nodeLink, sshShows } from './machine.ts'
import { componentFlag, staticPodLink } from './static-pod.ts'

const controlPlane = lazyPart<typeof import('../../cluster/control-plane/index.ts')>('control-plane')

const COMPONENTS: readonly Component[] = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']
const CERTIFICATE_FLAGS = ['client-ca-file', 'tls-cert-file', 'etcd-certfile', 'kubelet-client-certificate']

const controlPlaneMachines = (world: World): readonly Machine[] =>
  world.controlPlane
    ? sortedKeys(world.controlPlane.etcd)
        .filter((name) => hasSorted(world.machines, name))
        .map((name) => machineOf(world, name))
    : []

const isRunningOn = (world: World, { name }: Machine, component: Component): boolean =>
  controlPlane().instanceIdOf(world, name, component) !== undefined

/** Whether kubectl gets answers. */
export const isApiServerUp = (world: World): boolean =>
  !world.controlPlane ||
  (controlPlane().healthFor(world, { user: { name: '', groups: [] } }) === 'well' &&
    !controlPlane().servingCertificateError(world))

export const withoutUnusableEvidence = (world: World, chain: Chain): Chain =>
  isApiServerUp(world)
    ? chain
    : chain.map((link) => ({ ...link, evidence: link.evidence.filter(({ command }) => command[0] !== 'kubectl') }))

const expiredLink = (node: string, file: string): Link =>
  nodeLink(
    node,
    { type: 'control-plane-certificate-expired', node, file },
    sshShows(node, ['kubeadm', 'certs', 'check-expiration'], '<invalid>'),
  )

function credentialLinks(world: World, machine: Machine, component: Component): readonly Link[] {
  const node = machine.name
  if (component === 'etcd') return []
  if (component === 'kube-apiserver') {
    const flag = CERTIFICATE_FLAGS.find((name) => controlPlane().flagExpiry(machine, name) < world.now)
    return flag ? [expiredLink(node, componentFlag(machine, component, flag) ?? '')] : []
  }
  const { path: file = '', config } = controlPlane().kubeconfigOfComponent(machine, component) ?? {}
  if (!isRunningOn(world, machine, component))
    return config && isKubeconfigFault(config) ? [kubeconfigLink(node, component, file, config)] : []
  if (controlPlane().canAuthenticate(world, node, component)) return []
  if (controlPlane().componentExpiry(machine, component) < world.now) return [expiredLink(node, file)]
  const fault = controlPlane().kubeconfigFault(world, machine, component)
  if (fault && fault.mistake !== 'wrong-server') return [kubeconfigLink(node, component, file, fault)]
  const cause = { type: 'component-kubeconfig-unusable', component, node, file } as const
  return [nodeLink(node, cause, sshShows(node, ['grep', 'server:', file], 'server:'))]
}

function instanceChain(world: World, machine: Machine, component: Component): Chain | undefined {
  const credentials = credentialLinks(world, machine, component)
  if (isRunningOn(world, machine, component)) return credentials.length > 0 ? credentials : undefined
  const down = nodeLink(machine.name, { type: 'component-down', component, node: machine.name })
  const [fault] = [...machineLinks(world, machine), ...credentials]
  if (fault) return [down, fault]
  const own = staticPodLink(world, machine, component)
  // The API server exits without etcd, and the others exit when they lose their Lease without the API server.
  const needed = component === 'kube-apiserver' ? 'etcd' : 'kube-apiserver'
  const mayBeConsequence = component !== 'etcd' && ['component-fails', 'component-starting'].includes(own.cause.type)
  const ofNeeded = mayBeConsequence && !isRunningOn(world, machine, needed) && instanceChain(world, machine, needed)
  return [down, ...(ofNeeded || [own])]
}

const ETCD_PKI = '/etc/kubernetes/pki/etcd'
const ETCD_CREDENTIALS = [
  '--cacert',
  `${ETCD_PKI}/ca.crt`,
  '--cert',
  `${ETCD_PKI}/server.crt`,
  '--key',
  `${ETCD_PKI}/server.key`,
]

function etcdChains(world: World, machines: readonly Machine[]): readonly Chain[] {
  const member = machines.find((machine) => isRunningOn(world, machine, 'etcd'))
  const etcdctlShows = (args: readonly string[], shows: string): readonly Evidence[] =>
    member ? [sshShows(member.name, ['etcdctl', ...ETCD_CREDENTIALS, ...args], shows)] : []
  const alarm = world.controlPlane?.space?.alarm
  if (alarm !== undefined)
    return [[nodeLink(alarm, { type: 'etcd-out-of-space' }, ...etcdctlShows(['alarm', 'list'], 'NOSPACE'))]]
  const stopped = machines.filter((machine) => !isRunningOn(world, machine, 'etcd'))
  const members = machines.length
  const running = members - stopped.length
  const evidence = etcdctlShows(['endpoint', 'health'], 'is unhealthy')
  const quorum: Link = { cause: { type: 'etcd-without-quorum', running, members }, evidence }
  if (members > 1 && running * 2 <= members)
    return stopped.map((machine) => [quorum, ...instanceChain(world, machine, 'etcd')!])
  const isSplit =
    world.faults.cutLinks.size > 0 && machines.every(({ name }) => controlPlane().healthOf(world, name) === 'silent')
  return isSplit ? [[quorum]] : []
}

/** None while an instance of the component does its work. */
export function stoppedComponentChains({ world }: Inquiry, component: ElectedComponent): readonly Chain[] {
  if (!world.controlPlane) {
    const isStopped = component === 'kube-scheduler' && hasSorted(world.faults.down, component)
    return isStopped ? [[{ cause: { type: 'component-down', component, node: undefined }, evidence: [] }]] : []
  }
  const chains = controlPlaneMachines(world).map((machine) => instanceChain(world, machine, component))
  return chains.every((chain) => chain !== undefined) ? chains : []
}

/** One chain for each root cause, beginning with the component on which the others depend. */
export function controlPlaneChains(inquiry: Inquiry): readonly Chain[] {
  const { world } = inquiry
  if (!world.controlPlane) return stoppedComponentChains(inquiry, 'kube-scheduler')
  const machines = controlPlaneMachines(world)
  const ofInstances = COMPONENTS.flatMap((component) =>
    machines.flatMap((machine) => {
      const chain = instanceChain(world, machine, component)
      return chain ? [chain] : []
    }),
  )
  const byRoot = new Map<string, Chain>()
  for (const chain of [...etcdChains(world, machines), ...ofInstances]) {
    const root = JSON.stringify(chain.at(-1))
    if (!byRoot.has(root)) byRoot.set(root, chain)
  }
  return [...byRoot.values()]
}
