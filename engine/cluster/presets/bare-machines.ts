/**
 * Machines before `kubeadm init`: the container runtime runs, kubeadm is installed, and the kubelet is in a restart
 * loop because it has no configuration.
 *
 * Upstream: the packages of pkgs.k8s.io
 */
import { deleteSorted } from '../../std/sorted.ts'
import { minutes } from '../../std/time.ts'
import { NO_CONTROL_PLANE } from '../control-plane/initial-state.ts'
import { LEADER_CLIENTS } from '../control-plane/leaders.ts'
import { killComponent } from '../faults/component-faults.ts'
import { run } from '../run.ts'
import { HOME } from '../terminal/terminal.ts'
import { scheduleFact, terminalOf, type World, withTerminal } from '../world.ts'
import { FLANNEL } from './add-ons.ts'
import { type ClusterOptions, emptyWorld } from './cluster.ts'
import { machineSpecsFor } from './kubeadm.ts'

export interface BareMachineOptions extends Omit<ClusterOptions, 'machines'> {
  /** The number of worker machines. */
  readonly workers: number
  /** Defaults to 1. Several control plane machines get an external load balancer. */
  readonly controlPlanes?: number
}

/** There is no kubeconfig until the cluster exists. */
function withoutKubeconfig(world: World): World {
  const terminal = terminalOf(world, 'main')
  return withTerminal(world, 'main', { ...terminal, files: deleteSorted(terminal.files, `${HOME}/.kube/config`) })
}

export function bareMachines({ workers, controlPlanes = 1, files, ...options }: BareMachineOptions): World {
  const controlPlaneNames = Array.from({ length: controlPlanes }, (_, at) => `cp-${at + 1}`)
  const machines = machineSpecsFor(controlPlaneNames, workers).map((machine) => ({ ...machine, bare: true as const }))
  const empty = emptyWorld({ ...options, machines, files: { ...files, 'add-ons/kube-flannel.yaml': FLANNEL } })
  const withoutControllers = Object.values(LEADER_CLIENTS).flat().reduce(killComponent, empty)
  const starting = machines.reduce<World>(
    (world, { name }) => scheduleFact(world, 0, { type: 'kubelet/started', machine: name }),
    withoutKubeconfig({ ...withoutControllers, controlPlane: NO_CONTROL_PLANE }),
  )
  return run(starting, empty.now + minutes(1))
}
