/**
 * The kubelet-start phase: writes the kubelet's configuration, restarts it, and waits until it is healthy.
 *
 * Upstream: cmd/kubeadm/app/phases/kubelet
 */
import { formatDuration } from '../../std/duration.ts'
import { minutes, seconds } from '../../std/time.ts'
import { KUBELET_SETTINGS } from '../host/files.ts'
import { isUp, servicesOf } from '../host/service.ts'
import { after } from '../turn.ts'
import { type Step, saying, turnOf, write } from './workflow.ts'

const FLAGS = '[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"'

const CONFIGURATION = [
  '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/instance-config.yaml"',
  '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"',
  '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"',
]

const start: Step = (desk) => {
  write(desk, KUBELET_SETTINGS)
  after(turnOf(desk), 0, { type: 'service/asked', service: 'kubelet', verb: 'restart' })
  return { out: '[kubelet-start] Starting the kubelet\n', takes: seconds(0.5) }
}

/** `join` writes the flags file last; `init` writes it first. */
export const startingKubelet = (joins: boolean): readonly Step[] => [
  saying(...(joins ? [...CONFIGURATION, FLAGS] : [FLAGS, ...CONFIGURATION])),
  start,
]

const ADDRESS = 'http://127.0.0.1:10248/healthz'
const PATIENCE = minutes(4)

const unhealthy = (phase: string): string =>
  `error execution phase ${phase}: failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL ${ADDRESS}' returned error: Get "${ADDRESS}": dial tcp 127.0.0.1:10248: connect: connection refused`

export const waitingForKubelet = (phase: string): readonly Step[] => [
  saying(`[kubelet-check] Waiting for a healthy kubelet at ${ADDRESS}. This can take up to 4m0s`),
  (desk) => {
    const waited = desk.now - desk.since + 1
    if (isUp(servicesOf(turnOf(desk).machine).kubelet))
      return { out: `[kubelet-check] The kubelet is healthy after ${formatDuration(waited)}\n` }
    return waited > PATIENCE ? { fails: unhealthy(phase) } : { takes: seconds(0.5), again: true }
  },
]
