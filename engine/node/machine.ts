/**
 * The reducer of a machine, and the kubelet's sync loop. It dispatches each fact to its handler and returns the new
 * state and the effects: API requests, Events and timers.
 *
 * Upstream: pkg/kubelet/kubelet.go (syncLoop)
 */

import type { AtClient, ClientFact, Component } from '../client/component.ts'
import type { MachineFact } from './fact.ts'
import { host } from './host-part.ts'
import { signalContainer } from './kubelet/container-process.ts'
import { onDiskMeasured } from './kubelet/disk-limits.ts'
import { onSandboxStopped } from './kubelet/end-pod.ts'
import { onHookFinished } from './kubelet/hook-result.ts'
import { type PodRecord, withWorker } from './kubelet/pod-record.ts'
import { onPodChange } from './kubelet/pod-watch.ts'
import { onDue, onRelisted, wake } from './kubelet/pod-worker.ts'
import { onProbeAnswered, onProbeDue } from './kubelet/probes.ts'
import { onProcessWoke } from './kubelet/process-finished.ts'
import { onImagePulled, onPullFailed } from './kubelet/pull-result.ts'
import { onVolumesRefreshed, refreshVolumes } from './kubelet/refresh-volumes.ts'
import { onResizeRetried } from './kubelet/resize.ts'
import { onContainerStarted } from './kubelet/start-containers.ts'
import { mirrorAnswered, mirrored, onForgotten } from './kubelet/static-pods.ts'
import { onGraceEnded } from './kubelet/stop-container.ts'
import { mount, onSandboxCreated } from './kubelet/sync-pod.ts'
import { statusAnswered, tellAgain } from './kubelet/tell-status.ts'
import { newTurn } from './new-turn.ts'
import { kubeletStarted, kubeletStopped, NODE_CREATED, nodeAnswered, onNodeChange, tellNode } from './node.ts'
import { containerById } from './runtime/runtime.ts'
import { onContainerTyped, onSessionClosed, onSessionOpened, onSessionTyped } from './session.ts'
import type { Machine } from './slice.ts'
import { forgetRecord, keepRecord, recordOf, type Turn } from './turn.ts'

export type { Machine } from './slice.ts'
export { newMachine } from './slice.ts'

type PodFact = Extract<MachineFact, { readonly pod: string }>

type OnPod = {
  [Type in PodFact['type']]: (turn: Turn, record: PodRecord, fact: Extract<PodFact, { type: Type }>) => PodRecord
}

const withContainerOf =
  <Fact extends { readonly container: string }>(
    react: (
      turn: Turn,
      record: PodRecord,
      container: NonNullable<ReturnType<typeof containerById>>,
      fact: Fact,
    ) => PodRecord,
  ) =>
  (turn: Turn, record: PodRecord, fact: Fact): PodRecord => {
    const container = containerById(record.runtime, fact.container)
    return container ? react(turn, record, container, fact) : record
  }

const ON_POD: OnPod = {
  'pod/due': (turn, record, { at }) => onDue(turn, record, at),
  'pod/relisted': onRelisted,
  'pod/forgotten': (_turn, record) => record,
  'mirror/missed': (turn, record) => mirrored(turn, record),
  'resize/retried': (turn, record) => wake(turn, onResizeRetried(turn, record)),
  'status/retried': tellAgain,
  'volumes/refreshed': (turn, record) => onVolumesRefreshed(turn, record),
  'deadline/passed': (turn, record) => (record.worker.phase === 'syncing' ? wake(turn, record) : record),
  'disk/measured': (turn, record) => onDiskMeasured(turn, record),
  'mount/retried': (turn, record, { at }) => {
    const { step } = record.worker
    return step?.is === 'mounting' && step.retryAt === at
      ? mount(turn, withWorker(record, { step: null }), step.tries + 1)
      : record
  },
  'sandbox/created': onSandboxCreated,
  'sandbox/stopped': onSandboxStopped,
  'container/started': withContainerOf(onContainerStarted),
  'process/woke': (turn, record, { process, at }) => onProcessWoke(turn, record, process, at),
  'grace/ended': withContainerOf(onGraceEnded),
  'process/killed': withContainerOf((turn, record, container, { signal = 'SIGKILL' }) =>
    signalContainer(turn, record, container, signal),
  ),
  'container/typed': (turn, record, { container, text }) => onContainerTyped(turn, record, container, text),
  'session/opened': (turn, record, fact) => onSessionOpened(turn, record, fact),
  'session/typed': (turn, record, { session, text }) => onSessionTyped(turn, record, session, text),
  'session/closed': (_turn, record, { session }) => onSessionClosed(record, session),
  'hook/finished': withContainerOf((turn, record, container, { hook, problem }) =>
    onHookFinished(turn, record, container, hook, problem),
  ),
  'probe/due': (turn, record, { container, probe, at }) => onProbeDue(turn, record, container, probe, at),
  'probe/answered': (turn, record, { container, probe, askedAt, answer }) =>
    onProbeAnswered(turn, record, container, probe, askedAt, answer),
}

/** Facts that the container runtime handles even while the kubelet is down. */
const OF_RUNTIME: ReadonlySet<string> = new Set([
  'process/woke',
  'process/killed',
  'grace/ended',
  'session/typed',
  'session/closed',
])

/** Whether both the kubelet and the container runtime are up. */
const isWatching = ({ machine }: Turn): boolean => machine.kubelet.running && machine.runtimeUp

function onPodFact(turn: Turn, fact: PodFact): void {
  const record = recordOf(turn, fact.pod)
  if (!record || (!isWatching(turn) && !OF_RUNTIME.has(fact.type))) return
  if (fact.type === 'pod/forgotten') {
    forgetRecord(turn, fact.pod)
    if (turn.machine.manifests) onForgotten(turn, record.pod)
    return
  }
  const react = ON_POD[fact.type] as (turn: Turn, record: PodRecord, fact: PodFact) => PodRecord
  const next = react(turn, record, fact)
  if (next !== record) keepRecord(turn, next)
}

function onDelivered(turn: Turn, { changes }: Extract<ClientFact, { type: 'changes/delivered' }>): void {
  for (const change of changes) {
    if (change.resource === 'nodes') onNodeChange(turn, change)
    if (!isWatching(turn)) continue
    if (change.resource === 'pods') onPodChange(turn, change)
    if (change.resource === 'configmaps' || change.resource === 'secrets') refreshVolumes(turn, change)
  }
}

/** Routes an API response by its tag: a Pod's UID, the Node's creation, or a mirror Pod. */
function onResponse(turn: Turn, fact: Extract<ClientFact, { type: 'response/arrived' }>): void {
  const record = recordOf(turn, fact.tag)
  if (record) keepRecord(turn, statusAnswered(turn, record, fact))
  else if (fact.tag === NODE_CREATED) nodeAnswered(turn, fact)
  else if (turn.machine.manifests) mirrorAnswered(turn, fact)
}

function happen(turn: Turn, fact: MachineFact | ClientFact): void {
  switch (fact.type) {
    case 'changes/delivered':
      onDelivered(turn, fact)
      break
    case 'response/arrived':
      onResponse(turn, fact)
      break
    case 'kubelet/started':
      kubeletStarted(turn)
      break
    case 'kubelet/stopped':
      kubeletStopped(turn)
      break
    case 'node/statusDue':
      tellNode(turn)
      break
    case 'files/changed':
    case 'login/opened':
    case 'service/asked':
    case 'node/judged':
      host().onHostFact(turn, fact)
      break
    case 'image/pulled':
      onImagePulled(turn, fact.image)
      break
    case 'image/pullFailed':
      onPullFailed(turn, fact.image, fact.message)
      break
    default:
      onPodFact(turn, fact)
  }
}

export const machine: Component<Machine, MachineFact> = (slice, fact, at: AtClient) => {
  const turn = newTurn(slice, at)
  happen(turn, fact)
  return [turn.machine, turn.orders]
}
