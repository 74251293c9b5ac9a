/** Puts the words of a promise's author into a run, in place of the labels that the recording derives from the conditions. */
import type { MeasuredValue, PropertyState, PropertyTrack, RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { measureOf } from '#engine/check/model/runs/run-measure.ts'
import type { PromiseChart } from '#exercises/promises/task.ts'

const withValues = (
  property: PropertyTrack,
  valuesIn: (state: PropertyState) => readonly MeasuredValue[],
): PropertyTrack => ({
  ...property,
  changes: property.changes.map(({ frame, state }) => ({ frame, state: { ...state, values: valuesIn(state) } })),
})

function labelled(promise: PropertyTrack, { label, good, bad }: PromiseChart): PropertyTrack {
  if (good && bad)
    return withValues(promise, ({ type }) =>
      type === 'idle' ? [] : [{ label, text: String(type === 'holds'), answers: { yes: good, no: bad } }],
    )
  const measured = measureOf(promise)?.label.en
  return withValues(promise, ({ values }) =>
    values.filter((value) => value.label.en === measured).map((value) => ({ ...value, label })),
  )
}

/** A guard is charted by its title and its state, because a number such as `expectedPods` means nothing without its condition. */
export function withLabels(run: RecordedRun, chart: PromiseChart | undefined): RecordedRun {
  const [promise, ...guards] = run.properties
  if (!promise) return run
  const measured = chart?.good ? undefined : measureOf(promise)?.label.en
  // The drawing has a part for each number in the conditions. Only the charted one has a label by the author, and the others would
  // show raw field names, so they are dropped.
  const parts = run.frames.parts.flatMap((part) => {
    const shown = part.changes.find(({ state }) => state)?.state
    if (shown?.kind !== 'Measure') return [part]
    if (shown.caption?.en !== measured) return []
    const changes = part.changes.map((change) =>
      change.state && chart ? { ...change, state: { ...change.state, caption: chart.label } } : change,
    )
    return [{ ...part, changes }]
  })
  // A link needs both of its ends.
  const dropped = run.frames.parts.filter(({ label }) => parts.every((part) => part.label !== label))
  const links = run.frames.links.filter(({ changes }) =>
    changes.every(({ state }) => dropped.every(({ label }) => label !== state?.from && label !== state?.to)),
  )
  return {
    ...run,
    frames: { ...run.frames, parts, links },
    properties: [
      chart ? labelled(promise, chart) : promise,
      ...guards.map((guard) => (guard.isWatch ? guard : withValues(guard, () => []))),
    ],
  }
}
