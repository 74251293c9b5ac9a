/** Records the steps, faults and writes of a run with the worlds around them, and selects those that concern some objects. */

import { controllerOf, isDeleting, type KubeObject } from '../../../api/object.ts'
import { podTemplatePathOf } from '../../../api/pod-template.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import {
  isBootstrapped,
  isVisible,
  type Snapshot,
  shortTitle,
  visibleObjects,
  WORKLOAD_RESOURCES,
} from '../../../conditions/functions/objects.ts'
import { objectChangesSince } from '../../../etcd/store.ts'
import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { Millis } from '../../../std/time.ts'
import type { CheckRun, RunListener } from '../run/check-run.ts'
import { relatedTo } from '../run/related-objects.ts'
import { type RecordedEntry, writeRecorder } from '../verdicts/timeline/write-entries.ts'
import type { Past, PastAction, PastWrite, StepEdit } from './words/model.ts'

export interface PastWatch extends Required<Pick<RunListener, 'onStart' | 'onFact' | 'onStep' | 'onOverload'>> {
  readonly initial: Snapshot
  readonly latest: () => World
  /** The last recorded world up to this time, but none before `earliest`. */
  readonly worldAt: (time: Millis, earliest: World) => World
  readonly pastOf: (objects: readonly KubeObject[], world: World) => Past
}

function concerning(
  objects: readonly KubeObject[],
  initial: Snapshot,
  world: World,
  all: readonly PastWrite[],
): Pick<Past, 'workloads' | 'writes'> {
  const resources = ['pods', 'replicasets.apps', 'jobs.batch', 'cronjobs.batch', ...WORKLOAD_RESOURCES]
  const stored = [initial, { ...initial, world }].flatMap((view) =>
    resources.flatMap((resource) => visibleObjects(view, resource)),
  )
  const knownObjects = [...stored, ...all.map(({ object }) => object).filter((object) => isVisible(initial, object))]
  // A condition about nodes or traffic names no workload, so any may matter.
  const isOpen = objects.every(({ kind }) => kind === 'Node')
  // A step may have changed the selector of a Service.
  const earlier = visibleObjects(initial, 'services').filter(({ metadata }) =>
    objects.some((one) => one.metadata.uid === metadata.uid),
  )
  const isRelated = relatedTo([...objects, ...(isOpen ? knownObjects : earlier)], knownObjects)
  const tops = knownObjects.filter(
    (object) =>
      (object.kind === 'Pod' || podTemplatePathOf(object.kind)) &&
      !podTemplatePathOf(controllerOf(object)?.kind ?? '') &&
      isRelated(object),
  )
  return { workloads: distinctBy(tops, shortTitle), writes: all.filter(({ object }) => isRelated(object)) }
}

/** The API server and Helm keep their own books while they serve a command. */
const isBookkeeping = (object: KubeObject): boolean =>
  object.kind === 'IPAddress' || object.metadata.labels?.owner === 'helm' || isBootstrapped(object)

const withoutStatus = ({ metadata: { labels, annotations }, ...object }: KubeObject): JsonValue | undefined =>
  jsonAtPath({ ...object, metadata: { labels, annotations }, status: null })

const editsBetween = (earlier: World, world: World): readonly StepEdit[] =>
  (objectChangesSince(storeOf(world), storeOf(earlier).revision) ?? []).flatMap(({ before, after }): StepEdit | [] => {
    const object = (after ?? before)!
    if (isBookkeeping(object)) return []
    if (!before) return { type: 'created', object, world }
    if (!after || isDeleting(after)) return { type: 'deleted', object, world }
    return jsonEquals(withoutStatus(before), withoutStatus(after)) ? [] : { type: 'changed', object, world }
  })

/** Without a Check, call `onStep` before each step or fault, and `onFact` after each fact. */
export function watchPast(initial: Snapshot): PastWatch {
  const entries: RecordedEntry[] = []
  const recordWrites = writeRecorder(entries, initial.world.now)
  const transitions: Pick<PastWrite, 'before' | 'world'>[] = []
  const actions: PastAction[] = []
  const edits: StepEdit[] = []
  const starting: Pick<PastAction, 'step' | 'isOverload'>[] = []
  const instants = [initial.world]
  let run: CheckRun | undefined
  return {
    initial,
    latest: () => run?.world ?? instants.at(-1)!,
    worldAt: (time, earliest) =>
      instants.findLast(({ now, factCount }) => now <= time && factCount > earliest.factCount) ?? earliest,
    onStart(started) {
      run = started
    },
    onStep(step) {
      if (!('wait' in step)) starting.push({ step })
    },
    onOverload({ is, at, fault }) {
      if (is === 'crash') starting.push({ step: { ...fault, at }, isOverload: true })
    },
    onFact(before, world, fact) {
      if (instants.at(-1)!.now === world.now) instants.pop()
      instants.push(world)
      for (const action of starting.splice(0)) actions.push({ ...action, before, world })
      recordWrites(before, world, fact)
      if ('terminal' in fact) edits.push(...editsBetween(before, world))
      while (transitions.length < entries.length) transitions.push({ before, world })
    },
    pastOf(objects, world) {
      const hasHappened = (event: { readonly world: World }): boolean => event.world.factCount <= world.factCount
      const writes = entries.flatMap(({ actor, object, detail }, index) =>
        object && detail ? { actor, object, detail, ...transitions[index]! } : [],
      )
      return {
        start: initial.world,
        world,
        end: run?.world ?? world,
        images: run?.images ?? { rules: [] },
        actions: actions.filter(hasHappened),
        edits: edits.filter(hasHappened),
        ...concerning(objects, initial, world, writes.filter(hasHappened)),
      }
    },
  }
}
