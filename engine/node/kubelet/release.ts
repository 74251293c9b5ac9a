/**
 * The messages, status fields and behaviours that differ between releases of the kubelet. A node reports those of its own kubelet's
 * version, so they change when it is upgraded.
 */
import { minorOf, seriesOf } from '../../std/kubernetes-version.ts'
import type { Machine } from '../machine-state.ts'

const SINCE_MINOR = {
  /** A PodReadyToStartContainers condition that is false has a reason and a message. */
  'explained-sandbox-condition': 37,
  /** A failed type check of a hostPath says what the path is instead. */
  'actual-host-path-type': 37,
  /** An unknown port name of a probe or a hook is no longer parsed as a number. */
  'port-name-not-found': 37,
  /** Missing pull secrets are reported after a failed pull, and no longer at every sync. */
  'pull-secrets-after-failure': 37,
  /** The status of a running Pod follows a resize of its memory request. */
  'resized-memory-request': 37,
  /** Exec probes go on while a Pod terminates. Earlier kubelets cancel them, so that their result is unknown. */
  'exec-probes-during-termination': 37,
  /** The kubelet's main loops record their Events about the Node under its UID. */
  'node-uid-in-events': 37,
} as const

const versionOf = ({ kubelet, kubernetesVersion }: Machine): string => kubelet.version ?? kubernetesVersion

/** The User-Agent of probes and hooks, such as `kube-probe/1.37`. */
export const userAgentOf = (machine: Machine, client: 'probe' | 'lifecycle'): string =>
  `kube-${client}/${seriesOf(versionOf(machine))}`

export const kubeletHas = (machine: Machine, change: keyof typeof SINCE_MINOR): boolean =>
  minorOf(versionOf(machine)) >= SINCE_MINOR[change]

export const unknownPortError = (machine: Machine, port: string | number): string =>
  kubeletHas(machine, 'port-name-not-found')
    ? `port "${port}" not found`
    : `strconv.Atoi: parsing "${port}": invalid syntax`
