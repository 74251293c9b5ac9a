/**
 * Reconstructs node heartbeats, which were not recorded. While a kubelet runs, its Lease has no renewTime. When the
 * kubelet is killed, renewTime is inferred from when the node controller noticed.
 */
import { type KubeObject, keyFor } from '../../../engine/api/object.ts'
import { EPOCH, type Millis, seconds, unixTimestamp } from '../../../engine/std/time.ts'
import { presetObjects } from './preset.ts'
import type { Line, Preset, WriteLine } from './recording.ts'

const LEASES = 'leases.coordination.k8s.io'

/** The node monitor grace period, and the interval at which a kubelet renews its Lease. */
const GRACE_PERIOD = seconds(50)
const RENEW_INTERVAL = seconds(10)

type Lease = KubeObject & { readonly spec?: Readonly<Record<string, unknown>> }

function withRenewTime(lease: Lease, renewTime: string | undefined): Lease {
  const { renewTime: _, ...spec } = lease.spec ?? {}
  return { ...lease, spec: renewTime === undefined ? spec : { ...spec, renewTime } }
}

const marksNodeUnknown = (line: Line, node: string): boolean =>
  line.is === 'write' && line.call === `update nodes/status ${node}` && line.who === 'node-controller'

/** The time of the last heartbeat of a kubelet that was killed at `killed`. */
function lastRenewal(lines: readonly Line[], from: number, node: string, killed: Millis): Millis {
  const noticed = lines.slice(from).find((line) => marksNodeUnknown(line, node))
  const latest = noticed === undefined ? killed : Math.min(killed, noticed.at - GRACE_PERIOD)
  return Math.max(latest, killed - RENEW_INTERVAL)
}

interface Command {
  readonly op?: string
  readonly node?: string
}

function write(lease: Lease, at: Millis): WriteLine {
  const { namespace, name } = lease.metadata
  return {
    is: 'write',
    at,
    who: '',
    call: '',
    resource: LEASES,
    key: keyFor(namespace, name),
    after: lease,
    last: lease,
  }
}

export function withLeases(lines: readonly Line[], preset: Preset): readonly Line[] {
  const leases = new Map<string, Lease>()
  for (const [resource, object] of presetObjects(preset))
    if (resource === LEASES) leases.set(object.metadata.name, object)
  return lines.flatMap((line, index): readonly Line[] => {
    if (line.is === 'write' && line.resource === LEASES) {
      const lease = withRenewTime(line.last, undefined)
      leases.set(lease.metadata.name, lease)
      return [{ ...line, after: line.after && lease, last: lease }]
    }
    const { op, node = '' } = (line.is === 'step' ? ((line.does.fakelet as Command | undefined) ?? {}) : {}) as Command
    const lease = leases.get(node)
    if (!lease || (op !== 'kill' && op !== 'revive')) return [line]
    const renewedAt = op === 'kill' ? unixTimestamp(EPOCH + lastRenewal(lines, index, node, line.at)) : undefined
    return [line, write(withRenewTime(lease, renewedAt), line.at)]
  })
}
