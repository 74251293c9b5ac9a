/** Puts the number of the step that is being played on the objects that it concerns. */
import type { JSX } from 'preact'
import type { Subject } from '#engine/cluster/acts/act.ts'
import { unique } from '#engine/std/lists.ts'
import type { ActStep } from '#shared/drawing/acts/steps.ts'
import type { Layout } from '#shared/drawing/layout.ts'
import type { Place } from '#shared/drawing/routes.ts'
import { objectId, podsOf } from '../model.ts'
import type { MapContext } from '../view/context.ts'

/** More marks would hide the objects, so their workload gets one. */
const MAX_MARKS = 6

/** An object that is not drawn, such as a ReplicaSet, is marked on its workload. */
function placeOf(
  { workloads }: MapContext,
  { places }: Layout,
  subject: Subject,
  isOneOfMany: boolean,
): readonly Place[] {
  const own = [...places.values()].find(({ item }) => item.kind === subject.kind && item.id.endsWith(` ${subject.key}`))
  const workload = workloads.find((one) =>
    [...podsOf(one), ...one.groups.map(({ owner }) => owner)].some((part) => part?.key === subject.key),
  )
  const place = (!isOneOfMany && own) || (workload && places.get(objectId(workload)))
  return place ? [place] : []
}

interface StepMarksProps {
  readonly context: MapContext
  readonly layout: Layout
  readonly step: ActStep
}

export function StepMarks({ context, layout, step: { number, acts } }: StepMarksProps): JSX.Element {
  const marked = unique(acts.flatMap(({ subject }) => placeOf(context, layout, subject, acts.length > MAX_MARKS)))
  const marks = marked.slice(0, MAX_MARKS).map(({ item, x, y, width, height }) => (
    <span
      key={item.id}
      class="step-mark"
      aria-hidden="true"
      style={{ left: `${x}px`, top: `${y}px`, width: `${width}px`, height: `${height}px` }}
    >
      <b>{number}</b>
    </span>
  ))
  return <>{marks}</>
}
