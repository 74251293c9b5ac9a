/**
 * The RestartAllContainers rule action. The kubelet kills and removes all containers and starts again from the init
 * containers, keeping the sandbox, IP address and volumes.
 *
 * Upstream: pkg/kubelet/status/generate.go (GenerateAllContainersRestartingCondition), pkg/kubelet/container/helpers.go
 */

import type { Container, ContainerStatus, Pod, PodCondition } from '../../api/types.generated.ts'
import { timestamp } from '../../std/time.ts'
import { latestContainer } from '../runtime/runtime.ts'
import type { Turn } from '../turn.ts'
import { containersOf, initContainersOf, RESTARTING_ALL } from './container-kind.ts'
import { withoutContainers } from './disk-limits.ts'
import { phaseOf } from './phase.ts'
import { type ConditionDraft, conditionOf, mergedCondition } from './pod-conditions.ts'
import { type PodRecord, withWorker } from './pod-record.ts'
import type { Generated } from './pod-status.ts'
import { finished, relistNow } from './pod-worker.ts'
import { type RestartRule, ruleFor, rulesOf } from './restart-rules.ts'
import { stopContainers } from './stop-container.ts'

const TYPE = 'AllContainersRestarting'

const allOf = (pod: Pod): readonly Container[] => [...initContainersOf(pod), ...containersOf(pod)]

const restartsAll = (rule: RestartRule | undefined): boolean => rule?.action === 'RestartAllContainers'

const isUnderWay = ({ status }: PodRecord): boolean => conditionOf(status.conditions ?? [], TYPE)?.status === 'True'

/** Whether a restart of all containers was just triggered or is in progress. */
const isWanted = (record: PodRecord): boolean =>
  isUnderWay(record) ||
  allOf(record.pod).some((container) => {
    const latest = latestContainer(record.seen, container.name)
    return latest?.state === 'exited' && restartsAll(ruleFor(container, latest.exitCode))
  })

const ENDS: Readonly<Record<string, string>> = { Succeeded: 'PodCompleted', Failed: 'PodFailed' }

function draftOf(record: PodRecord, phase: string): ConditionDraft {
  const reason = ENDS[phase]
  if (reason) return { type: TYPE, status: 'False', reason }
  if (!isWanted(record) || record.seen.containers.length === 0) return { type: TYPE, status: 'False' }
  const message = 'container exited with restart policy rule'
  return { type: TYPE, status: 'True', reason: 'RestartAllContainersStarted', message }
}

const WHY = { reason: RESTARTING_ALL, message: 'The container is removed because RestartAllContainers in place' }

const REMOVED = { terminated: { exitCode: 137, ...WHY, startedAt: null, finishedAt: null } } as never

/** The status of a removed container. One that had already terminated keeps its last status fields. */
function removed(status: ContainerStatus, old: ContainerStatus | undefined): ContainerStatus {
  if (!old || old.state?.waiting) return status
  const kept = old.state?.terminated ? old : status
  const restartCount = old.restartCount + 1
  return { ...kept, state: { waiting: WHY }, lastState: REMOVED, ready: false, started: false, restartCount }
}

type Statuses = readonly ContainerStatus[] | undefined

const allRemoved = (statuses: Statuses, old: Statuses): Statuses =>
  statuses?.map((status) =>
    removed(
      status,
      old?.find(({ name }) => name === status.name),
    ),
  )

function withRemoved(record: PodRecord, { status }: Generated): Generated {
  const { pod, status: old } = record
  const initContainerStatuses = allRemoved(status.initContainerStatuses, old.initContainerStatuses)
  const containerStatuses = allRemoved(status.containerStatuses, old.containerStatuses)!
  const phase = phaseOf(pod, initContainerStatuses ?? [], containerStatuses, false)
  const told = { ...status, phase, containerStatuses, ...(initContainerStatuses && { initContainerStatuses }) }
  return { status: told, phase }
}

/** Adds the AllContainersRestarting condition, which is always present on Pods with such a rule. */
export function withRestartOfAll(turn: Turn, record: PodRecord, generated: Generated): Generated {
  if (!allOf(record.pod).some((container) => rulesOf(container).some(restartsAll))) return generated
  const isCleared = isUnderWay(record) && record.seen.containers.length === 0
  const { status, phase } = isCleared ? withRemoved(record, generated) : generated
  const old = conditionOf(record.status.conditions ?? [], TYPE)
  const made = mergedCondition(old, draftOf(record, phase), undefined, timestamp(turn.at.now))
  return { status: { ...status, conditions: withLast(status.conditions ?? [], made) }, phase }
}

const withLast = (conditions: readonly PodCondition[], last: PodCondition): readonly PodCondition[] =>
  conditions.at(-1) === last ? conditions : [...conditions.filter(({ type }) => type !== last.type), last]

/**
 * Kills the running containers one by one without a grace period, then removes them all. Returns undefined if no
 * restart is in progress.
 */
export function restartAll(turn: Turn, record: PodRecord): PodRecord | undefined {
  if (!isUnderWay(record)) return undefined
  const running = record.runtime.containers.filter(({ state }) => state === 'running')
  const container = running.find(({ kind }) => kind === 'regular') ?? running[0]
  if (!container) return relistNow(turn, finished(turn, withWorker(withoutSeen(record), { graceSeconds: null })))
  const hasty = withWorker(record, { step: { is: 'restarting' }, graceSeconds: 0 })
  return stopContainers(turn, hasty, [{ container, message: 'killing' }])
}

/** Keeps the observed state, so that the next relist detects the removal. */
const withoutSeen = (record: PodRecord): PodRecord => ({ ...withoutContainers(record), seen: record.seen })
