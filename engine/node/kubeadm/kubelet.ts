/**
 * The kubelet-start phase: writes the kubelet's configuration, restarts it, and waits until it is healthy.
 *
 * Upstream: cmd/kubeadm/app/phases/kubelet
 */
import { formatDuration } from '../../std/duration.ts'
import { minutes, seconds } from '../../std/time.ts'
import { KUBELET_SETTINGS } from '../host/files.ts'
import { isUp, servicesOf } from '../host/unit-state.ts'
import { scheduleAfter } from '../node-context.ts'
import { nodeContextOf, printStep, type Step, writeFiles } from './workflow.ts'

const FLAGS = '[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"'

const CONFIGURATION = [
  '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/instance-config.yaml"',
  '[patches] Applied patch of type "application/strategic-merge-patch+json" to target "kubeletconfiguration"',
  '[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"',
]

const start: Step = (ctx) => {
  writeFiles(ctx, KUBELET_SETTINGS)
  scheduleAfter(nodeContextOf(ctx), 0, { type: 'service/asked', service: 'kubelet', verb: 'restart' })
  return { out: '[kubelet-start] Starting the kubelet\n', takes: seconds(0.5) }
}

/** `join` writes the flags file last; `init` writes it first. */
export const kubeletStartSteps = (isJoin: boolean): readonly Step[] => [
  printStep(...(isJoin ? [...CONFIGURATION, FLAGS] : [FLAGS, ...CONFIGURATION])),
  start,
]

const HEALTHZ_URL = 'http://127.0.0.1:10248/healthz'
const HEALTH_TIMEOUT = minutes(4)

const unhealthy = (phase: string): string =>
  `error execution phase ${phase}: failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL ${HEALTHZ_URL}' returned error: Get "${HEALTHZ_URL}": dial tcp 127.0.0.1:10248: connect: connection refused`

export const waitKubeletSteps = (phase: string): readonly Step[] => [
  printStep(`[kubelet-check] Waiting for a healthy kubelet at ${HEALTHZ_URL}. This can take up to 4m0s`),
  (ctx) => {
    const waited = ctx.now - ctx.since + 1
    if (isUp(servicesOf(nodeContextOf(ctx).machine).kubelet))
      return { out: `[kubelet-check] The kubelet is healthy after ${formatDuration(waited)}\n` }
    return waited > HEALTH_TIMEOUT ? { fails: unhealthy(phase) } : { takes: seconds(0.5), again: true }
  },
]
