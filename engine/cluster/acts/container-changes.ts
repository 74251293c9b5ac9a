/**
 * Lists what happened to the containers of a Pod, by comparing the kubelet's own record of the Pod before and after a fact. Events would
 * not do: they arrive late, are rate-limited, and are lost while the node is cut off.
 */
import { recordFrom } from '../../node/kubelet/compact-pod.ts'
import type { PodRecord } from '../../node/kubelet/pod-record.ts'
import { PROBE_KINDS, type ProbeKind, probeKey } from '../../node/kubelet/prober/worker.ts'
import type { ContainerRecord } from '../../node/runtime/cri.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { Millis } from '../../std/time.ts'
import type { Transition } from '../replay-steps.ts'

export interface RecordChange {
  readonly node: string
  /** Undefined if the kubelet has just learnt of the Pod. */
  readonly before: PodRecord | undefined
  readonly after: PodRecord
}

/** The records of Pods that a fact has added or changed on any node. */
export function recordChangesIn({ before, after }: Transition): readonly RecordChange[] {
  const changes: RecordChange[] = []
  visitDifferences(before.machines, after.machines, (node, earlierMachine, laterMachine) => {
    if (!earlierMachine || !laterMachine) return
    visitDifferences(earlierMachine.pods, laterMachine.pods, (_uid, earlier, later) => {
      if (later) changes.push({ node, before: earlier && recordFrom(earlier), after: recordFrom(later) })
    })
  })
  return changes
}

export interface ProbeChange {
  readonly container: string
  readonly probe: ProbeKind
  readonly hasPassed: boolean
}

/** Each failure of a probe, and the first success in a row. The engine skips a probe that would pass again. */
export const probeChanges = (before: PodRecord, after: PodRecord): readonly ProbeChange[] =>
  after.pod.spec.containers.flatMap(({ name: container }) =>
    PROBE_KINDS.flatMap((probe) => {
      const earlier = before.probes[probeKey(probe, container)]
      const later = after.probes[probeKey(probe, container)]
      if (!earlier || !later || later.lastSucceeded === null) return []
      const hasCounted = earlier.resultRun !== later.resultRun || (later.onHold && !earlier.onHold)
      const isNew = earlier.lastSucceeded !== later.lastSucceeded || (!later.lastSucceeded && hasCounted)
      return isNew ? { container, probe, hasPassed: later.lastSucceeded } : []
    }),
  )

export interface ContainerChange {
  /** A kill at the end of the grace period is no `exit`. */
  readonly type: 'start' | 'pre-stop' | 'sigterm' | 'sigkill' | 'exit'
  readonly container: ContainerRecord
}

/** The exit code of a process that got SIGKILL. */
const KILLED = 137

export const stateIn = ({ containers }: PodRecord['runtime'], id: string): ContainerRecord['state'] =>
  containers.find((container) => container.id === id)?.state ?? 'created'

export const containerChanges = (before: PodRecord, after: PodRecord, now: Millis): readonly ContainerChange[] =>
  after.runtime.containers.flatMap((container) => {
    const { id, state, exitCode } = container
    const types: ContainerChange['type'][] = []
    const earlierState = stateIn(before.runtime, id)
    if (earlierState === 'created' && state !== 'created') types.push('start')

    const stopping = before.stopping[id]
    const stage = after.stopping[id]?.stage
    if (stage !== stopping?.stage && stage === 'hook') types.push('pre-stop')
    if (stage !== stopping?.stage && stage === 'signalled') types.push('sigterm')

    const wasKilled = exitCode === KILLED && stopping && stopping.deadline <= now
    if (earlierState !== 'exited' && state === 'exited') types.push(wasKilled ? 'sigkill' : 'exit')
    return types.map((type) => ({ type, container }))
  })
