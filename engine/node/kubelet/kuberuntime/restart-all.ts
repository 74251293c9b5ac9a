/**
 * The RestartAllContainers rule action. The kubelet kills and removes all containers and starts again from the init containers, keeping the
 * sandbox, IP address and volumes.
 *
 * Upstream: pkg/kubelet/status/generate.go (GenerateAllContainersRestartingCondition), pkg/kubelet/container/helpers.go
 */

import type { Container, ContainerStatus, Pod, PodCondition } from '../../../api/types.generated.ts'
import { timestamp } from '../../../std/time.ts'
import type { NodeContext } from '../../node-context.ts'
import { latestContainer } from '../../runtime/cri.ts'
import { withoutContainers } from '../eviction/local-storage.ts'
import { type PodRecord, withWorker } from '../pod-record.ts'
import { completeAndRelist } from '../pod-worker.ts'
import { killedState } from '../status/killed-state.ts'
import type { GeneratedStatus } from '../status/phase.ts'
import { phaseOf } from '../status/phase.ts'
import { type ConditionDraft, conditionOf, mergedCondition } from '../status/pod-conditions.ts'
import { containersOf, initContainersOf, RESTARTING_ALL } from './container-kind.ts'
import { matchingRestartRule, type RestartRule, rulesOf } from './restart-rules.ts'
import { stopContainers } from './stop-container.ts'

const TYPE = 'AllContainersRestarting'

const allOf = (pod: Pod): readonly Container[] => [...initContainersOf(pod), ...containersOf(pod)]

const restartsAll = (rule: RestartRule | undefined): boolean => rule?.action === 'RestartAllContainers'

const isInProgress = ({ status }: PodRecord): boolean => conditionOf(status.conditions ?? [], TYPE)?.status === 'True'

/** Whether a restart of all containers was just triggered or is in progress. */
const isTriggered = (record: PodRecord): boolean =>
  isInProgress(record) ||
  allOf(record.pod).some((container) => {
    const latest = latestContainer(record.observed, container.name)
    return latest?.state === 'exited' && restartsAll(matchingRestartRule(container, latest.exitCode))
  })

const TERMINAL_REASONS: Readonly<Record<string, string>> = { Succeeded: 'PodCompleted', Failed: 'PodFailed' }

function draftOf(record: PodRecord, phase: string): ConditionDraft {
  const reason = TERMINAL_REASONS[phase]
  if (reason) return { type: TYPE, status: 'False', reason }
  if (!isTriggered(record) || record.observed.containers.length === 0) return { type: TYPE, status: 'False' }
  const message = 'container exited with restart policy rule'
  return { type: TYPE, status: 'True', reason: 'RestartAllContainersStarted', message }
}

const REMOVAL_REASON = {
  reason: RESTARTING_ALL,
  message: 'The container is removed because RestartAllContainers in place',
}

const REMOVED = killedState(REMOVAL_REASON)

/** The status of a removed container. One that had already terminated keeps its last status fields. */
function removedStatus(status: ContainerStatus, old: ContainerStatus | undefined): ContainerStatus {
  if (!old || old.state?.waiting) return status
  const base = old.state?.terminated ? old : status
  const restartCount = old.restartCount + 1
  return { ...base, state: { waiting: REMOVAL_REASON }, lastState: REMOVED, ready: false, started: false, restartCount }
}

type Statuses = readonly ContainerStatus[] | undefined

const allRemoved = (statuses: Statuses, old: Statuses): Statuses =>
  statuses?.map((status) =>
    removedStatus(
      status,
      old?.find(({ name }) => name === status.name),
    ),
  )

function withRemoved(record: PodRecord, { status }: GeneratedStatus): GeneratedStatus {
  const { pod, status: old } = record
  const initContainerStatuses = allRemoved(status.initContainerStatuses, old.initContainerStatuses)
  const containerStatuses = allRemoved(status.containerStatuses, old.containerStatuses)!
  const phase = phaseOf(pod, initContainerStatuses ?? [], containerStatuses, false)
  const updated = { ...status, phase, containerStatuses, ...(initContainerStatuses && { initContainerStatuses }) }
  return { status: updated, phase }
}

/** Adds the AllContainersRestarting condition, which is always present on Pods with such a rule. */
export function withRestartAllCondition(
  ctx: NodeContext,
  record: PodRecord,
  generated: GeneratedStatus,
): GeneratedStatus {
  if (!allOf(record.pod).some((container) => rulesOf(container).some(restartsAll))) return generated
  const isCleared = isInProgress(record) && record.observed.containers.length === 0
  const { status, phase } = isCleared ? withRemoved(record, generated) : generated
  const old = conditionOf(record.status.conditions ?? [], TYPE)
  const condition = mergedCondition(old, draftOf(record, phase), undefined, timestamp(ctx.env.now))
  return { status: { ...status, conditions: withLast(status.conditions ?? [], condition) }, phase }
}

const withLast = (conditions: readonly PodCondition[], last: PodCondition): readonly PodCondition[] =>
  conditions.at(-1) === last ? conditions : [...conditions.filter(({ type }) => type !== last.type), last]

/**
 * Kills the running containers one by one without a grace period, then removes them all. Returns undefined if no
 * restart is in progress.
 */
export function restartAll(ctx: NodeContext, record: PodRecord): PodRecord | undefined {
  if (!isInProgress(record)) return undefined
  const container = [...containersOf(record.pod), ...initContainersOf(record.pod)]
    .map(({ name }) => latestContainer(record.runtime, name))
    .find((latest) => latest?.state === 'running')
  if (!container) return completeAndRelist(ctx, removeContainers(record))
  return stopContainers(ctx, withWorker(record, { step: { kind: 'restartingAll' } }), [
    { container, message: 'killing' },
  ])
}

/** Keeps the observed state, so that the next relist detects the removal. */
const removeContainers = (record: PodRecord): PodRecord => ({ ...withoutContainers(record), observed: record.observed })
