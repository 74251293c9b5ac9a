/**
 * The `/metrics` endpoints of components that run in Pods: kube-controller-manager, kube-scheduler, etcd and CoreDNS.
 */
import type { KubeObject } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { controllerManagerMetrics, type Queued } from '../../metrics/exposition/controllers.ts'
import { corednsMetrics } from '../../metrics/exposition/coredns.ts'
import { leaderMetrics, processMetrics, programMetrics } from '../../metrics/exposition/program.ts'
import { podResourceMetrics, schedulerMetrics } from '../../metrics/exposition/scheduler.ts'
import type { Family } from '../../metrics/exposition/text.ts'
import { recordIn } from '../../node/kubelet/resting-pod.ts'
import { part } from '../../std/part.ts'
import { sortedEntries } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { machineOf, type World } from '../world.ts'
import { type Asked, metrics, type Pages, stored } from './asked.ts'

const controlPlane = part<typeof import('../control-plane/index.ts')>('control-plane')

function startedAt({ world, machine, pod }: Asked): Millis {
  const record = recordIn(machineOf(world, machine), pod)
  return record?.runtime.containers.find(({ state }) => state === 'running')?.startedAt ?? 0
}

const leads = ({ world, machine }: Asked, program: 'kube-controller-manager' | 'kube-scheduler'): boolean =>
  world.controlPlane?.leaders[program].holder?.machine === machine

/** Only the leader reports the component's own metrics. */
const ofElected = (asked: Asked, program: 'kube-controller-manager' | 'kube-scheduler', own: () => readonly Family[]) =>
  metrics([
    ...programMetrics(startedAt(asked)),
    leaderMetrics(program, leads(asked, program)),
    ...(leads(asked, program) ? own() : []),
  ])

const queuesOf = ({ controllers }: World): readonly Queued[] =>
  sortedEntries(controllers).map(([controller, { queue }]) => ({
    controller,
    added: queue.lastNumber,
    waiting: queue.line.size,
  }))

const SLIS = '/metrics/slis'

export const controllerManagerPage: Pages = (asked) => {
  if (asked.path === SLIS) return metrics([processMetrics(startedAt(asked))])
  if (asked.path !== '/metrics') return undefined
  const own = () => controllerManagerMetrics(stored(asked.world), queuesOf(asked.world))
  return ofElected(asked, 'kube-controller-manager', own)
}

export const schedulerPage: Pages = (asked) => {
  const { world, path } = asked
  if (path === SLIS) return metrics([processMetrics(startedAt(asked))])
  if (path === '/metrics/resources')
    return metrics(podResourceMetrics(stored(world)('pods') as readonly KubeObject[] as readonly Pod[]))
  return path === '/metrics' ? ofElected(asked, 'kube-scheduler', () => schedulerMetrics(world.scheduler)) : undefined
}

const ETCD_METRICS_PORT = 2381

export const etcdPage: Pages = ({ world, machine, port, path }) =>
  port === ETCD_METRICS_PORT && path === '/metrics' ? metrics(controlPlane().etcdMetrics(world, machine)) : undefined

const COREDNS_METRICS_PORT = 9153
const COREFILE = '/Corefile'

export const corednsPage: Pages = (asked) => {
  const { world, machine, pod, port, path } = asked
  if (port !== COREDNS_METRICS_PORT || path !== '/metrics') return undefined
  const volumes = Object.values(recordIn(machineOf(world, machine), pod)?.volumes ?? {})
  const texts = volumes.flatMap((files) => sortedEntries(files)).filter(([at]) => at.endsWith(COREFILE))
  const corefile = texts.find(([, node]) => node.kind === 'file')?.[1].text ?? ''
  return metrics([...corednsMetrics(corefile), processMetrics(startedAt(asked))])
}
