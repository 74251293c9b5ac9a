/**
 * A cluster as `kubeadm init` and `kubeadm join --control-plane` build it: static control plane Pods with stacked etcd.
 * Several control plane nodes get an external load balancer.
 *
 * Upstream: cmd/kubeadm/app/phases
 * Left out: the bootstrap token, the nodes' CertificateSigningRequests, the CSINodes and the anti-affinity of CoreDNS,
 * which a real kubeadm cluster has.
 */

import type { Draft } from '../../api/object.ts'
import { isFailure } from '../../api/status.ts'
import { CONTROL_PLANE_NODE_ROLE, EXCLUDE_FROM_BALANCERS_LABEL } from '../../api/well-known-names.ts'
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import { installedTexts } from '../../node/host/packages.ts'
import { kubeProxy } from '../../node/kubeadm/add-ons.ts'
import { parseMap, stringAt } from '../../node/kubeadm/config/cluster-configuration.ts'
import { manifestsFor } from '../../node/kubeadm/manifests.ts'
import { type KubeadmObject, kubeadmObjects } from '../../node/kubeadm/objects.ts'
import { PKI, pkiFor } from '../../node/kubeadm/pki.ts'
import type { MachineSpecification } from '../../node/machine-state.ts'
import { KUBERNETES_VERSION } from '../../std/kubernetes-version.ts'
import { sortedValues } from '../../std/sorted.ts'
import { minutes, seconds } from '../../std/time.ts'
import { splitYaml } from '../../std/yaml.ts'
import { settle } from '../run.ts'
import { send } from '../send.ts'
import { dispatchWatchEvents } from '../watch-dispatch.ts'
import { scheduleFact, type World, withMachine } from '../world.ts'
import { FLANNEL } from './add-ons.ts'
import { type ClusterOptions, newCluster, nodes } from './cluster.ts'

const POD_SUBNET = '10.244.0.0/16'
const LABELS = { [CONTROL_PLANE_NODE_ROLE]: '', [EXCLUDE_FROM_BALANCERS_LABEL]: '' }

/**
 * The control plane machines, then the workers. A single control plane node has the API server's address; with several,
 * the load balancer has it.
 */
export function machineSpecsFor(
  controlPlaneNodes: readonly string[],
  workers: number,
): readonly [MachineSpecification, ...MachineSpecification[]] {
  const isSingle = controlPlaneNodes.length === 1
  const plain = nodes(isSingle ? workers : controlPlaneNodes.length + workers)
  const [first, ...rest] = isSingle ? [{ ...plain[0]!, address: SERVER_HOST }, ...plain] : plain
  const named = (machine: MachineSpecification, at: number): MachineSpecification => ({
    ...machine,
    name: controlPlaneNodes[at] ?? `node-${at - controlPlaneNodes.length + 1}`,
  })
  return [named(first!, 0), ...rest.map((machine, at) => named(machine, at + 1))]
}

const controlPlaneNames = (count: number): readonly string[] =>
  count === 1 ? ['control-plane'] : Array.from({ length: count }, (_, at) => `control-plane-${at + 1}`)

/** Sets the version of all kubelets before they start. */
const withKubelets = (world: World, version: string): World =>
  sortedValues(world.machines).reduce(
    (next, machine) => withMachine(next, machine.name, { ...machine, kubelet: { ...machine.kubelet, version } }),
    world,
  )

const create = (world: World, object: Draft, resource: string, namespace?: string): World => {
  const [next, { body }] = send(world, {
    verb: 'create',
    resource,
    ...(namespace !== undefined && { namespace }),
    body: object,
    user: { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins', 'system:masters', 'system:authenticated'] },
    userAgent: 'kubeadm',
  })
  if (isFailure(body)) throw new Error(`kubeadm could not finish: ${body.message}`)
  return next
}

const flannelObjects = (): readonly KubeadmObject[] =>
  splitYaml(FLANNEL).map(({ text }) => {
    const object = parseMap(text)
    const group = stringAt(object, 'apiVersion').split('/').slice(0, -1)
    const resource = [`${stringAt(object, 'kind').toLowerCase()}s`, ...group].join('.')
    const namespace = stringAt(object, 'metadata.namespace')
    return { object, resource, ...(namespace && { namespace }) }
  })

/** The time that the kubelets need to start the static Pods. */
const STARTUP_TIME = seconds(45)

export interface StackedClusterOptions extends Omit<ClusterOptions, 'machines'> {
  readonly controlPlanes: number
  readonly workers: number
  /** The release that kubeadm has installed, such as `v1.35.7`. Defaults to `kubernetesVersion`, to which it can be upgraded. */
  readonly version?: string
  /**
   * Flannel is built into each machine instead of running as a DaemonSet, and so is kube-proxy unless a version is
   * specified. Exercises set this, because their stored sessions replay on such a cluster.
   */
  readonly hasBuiltInNetwork?: true
}

/** A cluster with ready nodes and a running control plane. */
export const stackedCluster = (stacked: StackedClusterOptions): World =>
  settle(initialWorld(stacked), (stacked.now ?? 0) + minutes(5), minutes(1))

function initialWorld({
  controlPlanes,
  workers,
  version,
  hasBuiltInNetwork,
  ...options
}: StackedClusterOptions): World {
  const specs = machineSpecsFor(controlPlaneNames(controlPlanes), workers).map((machineSpec) => ({
    ...machineSpec,
    ...(version && { files: installedTexts(version) }),
  }))
  const controlPlaneNodes = specs.slice(0, controlPlanes)
  const endpoint = `${SERVER_HOST}:${SERVER_PORT}`
  const installed = version ?? options.kubernetesVersion ?? KUBERNETES_VERSION
  const config = { podSubnet: POD_SUBNET, version: installed, ...(controlPlanes > 1 && { endpoint }) }
  const machines = specs.map((machineSpec, i) =>
    i < controlPlanes
      ? {
          ...machineSpec,
          labels: LABELS,
          taints: [{ key: CONTROL_PLANE_NODE_ROLE, effect: 'NoSchedule' }],
          files: {
            ...machineSpec.files,
            ...manifestsFor(machineSpec, controlPlaneNodes.slice(0, i), config),
            ...pkiFor(machineSpec, options.now ?? 0),
          },
        }
      : machineSpec,
  )
  const cluster = newCluster({ ...options, machines, installedVersion: installed })
  const empty = version ? withKubelets({ ...cluster, controllerManagerVersion: version }, version) : cluster
  const authority = pkiFor(controlPlaneNodes[0]!, options.now ?? 0)[`${PKI}/ca.crt`]!
  const objects = [
    ...kubeadmObjects(config, { server: `https://${endpoint}`, authority }),
    ...(version || !hasBuiltInNetwork ? kubeProxy(config, `https://${endpoint}`) : []),
    ...(hasBuiltInNetwork ? [] : flannelObjects()),
  ]
  const withObjects = objects.reduce(
    (world, { object, resource, namespace }) => create(world, object, resource, namespace),
    empty,
  )
  const event = { type: 'kubeadm/finished', machines: controlPlaneNodes.map(({ name }) => name) } as const
  return scheduleFact(dispatchWatchEvents(empty, withObjects), STARTUP_TIME, { type: 'control-plane/event', event })
}
