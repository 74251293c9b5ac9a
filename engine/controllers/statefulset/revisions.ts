/**
 * The ControllerRevisions of a StatefulSet. During a rollout, Pods move from the current revision to the update
 * revision.
 *
 * Upstream: pkg/controller/statefulset/stateful_set_control.go (getStatefulSetRevisions),
 * pkg/controller/history/controller_history.go
 */

import { keyFor } from '../../api/object.ts'
import { matchesSelector } from '../../api/selector.ts'
import type { ControllerRevision, Pod, PodTemplateSpec, StatefulSet } from '../../api/types.generated.ts'
import { CONTROLLER_HASH_LABEL, REVISION_HASH_LABEL } from '../../api/well-known-names.ts'
import type { Command, View } from '../../client/controller.ts'
import { utf8Bytes } from '../../std/base64.ts'
import { goJson } from '../../std/go-text.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { safeEncodeString } from '../deployment/hash.ts'
import { newControllerRevision, REVISIONS, revisionPatchOf, revisionWithTemplate } from '../history/revision.ts'
import { claimObjects } from '../replicaset/controller-ref.ts'
import { create, remove, update } from '../requests.ts'

export interface Revisions {
  readonly all: readonly ControllerRevision[]
  readonly current: ControllerRevision
  readonly update: ControllerRevision
}

/** FNV-1 of the revision data and the collision count. */
export function revisionHash(data: object, collisions: number): string {
  let hash = 0x811c9dc5
  for (const byte of utf8Bytes(`${goJson(data)}${collisions}`)) hash = Math.imul(hash, 0x01000193) ^ byte
  return safeEncodeString(String(hash >>> 0))
}

function newRevision(view: View, set: StatefulSet, revision: number): Record<string, unknown> {
  const { name, namespace } = set.metadata
  const data = revisionPatchOf(set)
  let collisions = set.status?.collisionCount ?? 0
  while (view.get(REVISIONS, keyFor(namespace, `${name}-${revisionHash(data, collisions)}`))) collisions++
  return newControllerRevision(set, CONTROLLER_HASH_LABEL, revisionHash(data, collisions), revision)
}

function unlistedRevision(view: View, set: StatefulSet): ControllerRevision | undefined {
  const hash = revisionHash(revisionPatchOf(set), set.status?.collisionCount ?? 0)
  return revisionWithTemplate(view, set, `${set.metadata.name}-${hash}`)
}

/** Lists the set's revisions, adopting orphans. One that no longer matches the selector is not released. */
export const historyOf = (view: View, set: StatefulSet) =>
  claimObjects<ControllerRevision>(view, REVISIONS, set, set.spec.selector, ({ metadata }) =>
    matchesSelector(set.spec.selector, metadata.labels),
  )

export const hasOrphanRevisions = (view: View, { metadata, spec }: StatefulSet): boolean =>
  view
    .byIndex(REVISIONS, 'orphan', metadata.namespace ?? '')
    .some((revision) => matchesSelector(spec.selector, revision.metadata.labels))

/** Returns the current and update revisions, or the writes that must happen first. */
export function getStatefulSetRevisions(
  view: View,
  set: StatefulSet,
  history: readonly ControllerRevision[],
): Revisions | readonly Command[] {
  const all = [...history].sort((a, b) => a.revision - b.revision)
  const newest = all.at(-1)
  const next = (newest?.revision ?? 0) + 1
  const templatePatch = revisionPatchOf(set)
  const listed = all.findLast(({ data }) => jsonEquals(data, templatePatch))
  const matching = listed ?? unlistedRevision(view, set)
  if (!matching) return [create(REVISIONS, set.metadata.namespace, newRevision(view, set, next))]
  if (listed && listed !== newest) return [update(REVISIONS, { ...matching, revision: next } as ControllerRevision)]
  return {
    all,
    update: matching,
    current: all.find(({ metadata }) => metadata.name === set.status?.currentRevision) ?? matching,
  }
}

export const templateIn = ({ data }: ControllerRevision): PodTemplateSpec => {
  const { $patch: _, ...template } = (data as { spec: { template: PodTemplateSpec & { $patch?: string } } }).spec
    .template
  return template
}

export const revisionOf = ({ metadata }: Pod): string | undefined => metadata.labels?.[REVISION_HASH_LABEL]

/** Deletes the oldest unused revisions, down to `revisionHistoryLimit`. */
export function truncateHistory(set: StatefulSet, revisions: Revisions, pods: readonly Pod[]): readonly Command[] {
  const live = new Set([revisions.current.metadata.name, revisions.update.metadata.name, ...pods.map(revisionOf)])
  const unused = revisions.all.filter(({ metadata }) => !live.has(metadata.name))
  const excess = Math.max(0, unused.length - (set.spec.revisionHistoryLimit ?? 10))
  return unused.slice(0, excess).map((revision) => remove(REVISIONS, revision))
}
