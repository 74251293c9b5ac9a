/** Finds the Pods whose containers started before a ConfigMap or a Secret that they read got its current data. No object shows this. */

import { isDeleting, type KubeObject, keyOf } from '../../../engine/api/object.ts'
import { allContainers } from '../../../engine/api/pod-template.ts'
import type { ContainerStatus, Pod } from '../../../engine/api/types.generated.ts'
import { POD_TEMPLATE_HASH_LABEL } from '../../../engine/api/well-known-names.ts'
import { containerUses, storedDataOf } from '../../../engine/check/rules/effects/config-data.ts'
import { storeOf, type World } from '../../../engine/cluster/world.ts'
import { statusesOf } from '../../../engine/diagnosis/readiness/pod-problems.ts'
import { getObject, listObjects, type Store } from '../../../engine/etcd/store.ts'
import type { Comparison, Problem } from '../../../engine/library/explore/end-state.ts'
import { isGenerated } from '../../../engine/library/explore/normalize.ts'
import { stringifyJson } from '../../../engine/std/int64.ts'
import { unique } from '../../../engine/std/lists.ts'
import type { StepRecord } from './run-state.ts'

type Steps = readonly StepRecord[]

/** A container that uses keys of a ConfigMap or a Secret (`source`) that have changed since it started. */
interface OldUse {
  /** The same in every run. */
  readonly id: string
  readonly pod: Pod
  readonly container: string
  readonly source: KubeObject
  readonly keys: readonly string[]
  /** The kubelet updates a mounted file, and the program may read it again. */
  readonly isUpdated: boolean
}

const startId = ({ metadata }: Pod, { name, restartCount }: ContainerStatus): string =>
  `${metadata.uid} ${name} ${restartCount}`

const startedContainers = (pod: Pod): readonly ContainerStatus[] =>
  statusesOf(pod).filter(({ state }) => state?.running || state?.terminated)

export function noteContainerStarts(step: StepRecord, pod: Pod, store: Store): void {
  step.containerStarts ??= new Map()
  for (const id of startedContainers(pod).map((status) => startId(pod, status)))
    if (!step.containerStarts.has(id)) step.containerStarts.set(id, store)
}

/** Without the parts that differ between runs. */
function podTitle({ metadata }: Pod): string {
  const prefix = metadata.generateName?.replace(`${metadata.labels?.[POD_TEMPLATE_HASH_LABEL]}-`, '')
  return `Pod ${metadata.namespace}/${isGenerated(metadata) ? `${prefix}*` : metadata.name}`
}

function changedKeys(before: KubeObject | undefined, after: KubeObject): readonly string[] {
  if (before === after) return []
  const old = storedDataOf(before)
  const current = storedDataOf(after)
  return unique([...current.keys(), ...old.keys()]).filter((key) => old.get(key) !== current.get(key))
}

function oldUsesOf(pod: Pod, status: ContainerStatus, atStart: Store, current: Store): readonly OldUse[] {
  const container = allContainers(pod).find(({ name }) => name === status.name)
  if (!container) return []
  return (['configmaps', 'secrets'] as const).flatMap((resource) => {
    const sources: readonly KubeObject[] = listObjects(current, resource)
    return sources.flatMap((source) => {
      if (source.metadata.namespace !== pod.metadata.namespace) return []
      const changed = changedKeys(getObject(atStart, resource, keyOf(source)), source)
      const entry = { kind: source.kind, name: source.metadata.name }
      const uses = containerUses(pod, container, { entry, keys: changed }).filter(({ keys }) => keys.length > 0)
      if (uses.length === 0) return []
      return {
        id: `${podTitle(pod)} ${container.name} ${entry.kind} ${entry.name}`,
        pod,
        container: container.name,
        source,
        keys: unique(uses.flatMap(({ keys }) => keys)),
        isUpdated: uses.every(({ type }) => type === 'file'),
      }
    })
  })
}

/** Compares what the running Pods of `world` started with to the data in `current`. */
function oldUses(steps: Steps, world: World, current = world): readonly OldUse[] {
  const running = listObjects(storeOf(world), 'pods').filter(
    (pod) => pod.status?.phase === 'Running' && !isDeleting(pod),
  )
  return running.flatMap((pod) =>
    startedContainers(pod).flatMap((status) => {
      const atStart = steps.map((step) => step.containerStarts?.get(startId(pod, status))).find(Boolean)
      return atStart ? oldUsesOf(pod, status, atStart, storeOf(current)) : []
    }),
  )
}

const describeUse = ({ pod, container, source, keys }: OldUse): string =>
  `${podTitle(pod)} runs on old configuration: container "${container}" started before ${source.kind} ${keyOf(source)} changed (${keys.join(', ')}), and was not restarted`

const isCompared = ({ pod, source }: OldUse, mask: Comparison['mask']): boolean =>
  [pod, source].every((object) => mask?.(JSON.parse(stringifyJson(object))) !== false)

/** `faultFree` has the same steps of each fault-free run. A file counts only if those restart the container when it changes. */
export function podsOnOldConfiguration(
  world: World,
  steps: Steps,
  faultFree: readonly Steps[],
  { mask }: Comparison,
): readonly Problem[] {
  const found = oldUses(steps, world).filter((use) => isCompared(use, mask))
  if (found.length === 0) return []
  // The old uses that remain at the end of a fault-free run, which the fault did not cause.
  const usual = faultFree.flatMap((run) => oldUses(run, run.at(-1)!.end!))
  // The containers whose configuration a step of a fault-free run changed.
  const restarted = faultFree.flatMap((run) => run.flatMap(({ start, end }) => oldUses(run, start, end)))
  const problems = new Map<string, Problem>()
  for (const use of found) {
    const isSame = ({ id }: OldUse): boolean => id === use.id
    const usualKeys = usual.filter(isSame).flatMap(({ keys }) => keys)
    const keys = use.keys.filter((key) => !usualKeys.includes(key))
    if (keys.length === 0 || (use.isUpdated && (usualKeys.length > 0 || !restarted.some(isSame)))) continue
    const text = `${describeUse({ ...use, keys })}. It has the current data in the fault-free run.`
    problems.set(use.id, { text, symptom: 'Pod on old configuration', detail: use.id })
  }
  return [...problems.values()]
}

/** An operator may leave the restart to its user, so without a fault this is no failure. */
export const oldConfigurationNotes = (steps: Steps, mask: Comparison['mask']): readonly string[] =>
  steps
    .flatMap(({ end }) => (end ? oldUses(steps, end) : []))
    .filter((use) => !use.isUpdated && isCompared(use, mask))
    .map((use) => `Even without a fault, ${describeUse(use)}.`)
