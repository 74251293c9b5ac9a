/**
 * The programs of Kubernetes that run on a machine itself and not in a Pod, and where they listen: some only for their own machine.
 *
 * Upstream: staging/src/k8s.io/cluster-bootstrap, pkg/cluster/ports
 */
import type { Machine } from './slice.ts'

export type Daemon = 'kubelet' | 'kube-proxy'

interface Open {
  readonly daemon: Daemon
  readonly address: '127.0.0.1' | '::'
  readonly port: number
}

const OPEN: readonly Open[] = [
  { daemon: 'kubelet', address: '127.0.0.1', port: 10_248 },
  { daemon: 'kube-proxy', address: '127.0.0.1', port: 10_249 },
  { daemon: 'kubelet', address: '::', port: 10_250 },
  { daemon: 'kube-proxy', address: '::', port: 10_256 },
]

/** Where somebody made the cluster with kubeadm, kube-proxy is a Pod. */
export const openOn = ({ kubelet, bare }: Machine): readonly Open[] =>
  kubelet.running ? OPEN.filter(({ daemon }) => daemon === 'kubelet' || !bare) : []

/** Who answers at a port of the machine, to somebody who asks for this address. */
export const daemonAt = (machine: Machine, asked: string, port: number): Daemon | undefined =>
  openOn(machine).find((one) => one.port === port && (one.address === '::' || asked.startsWith('127.')))?.daemon

export const isDaemon = (name: string): name is Daemon => name === 'kubelet' || name === 'kube-proxy'
