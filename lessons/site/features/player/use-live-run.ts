/** The run that a live player shows: the given one, with the reader's edits, the fix and further conditions. */
import { useMemo, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { FaultEdit, RunView } from '#engine/check/model/runs/run-link.ts'
import type { RunPlan } from '#engine/check/model/runs/run-plan.ts'
import { lastFrameOf, openingFrame } from '#shared/player/run.ts'
import type { Fix } from './answers.ts'
import { type Ask, type Connection, useAnswer } from './connection.ts'
import type { LivePlayerProps } from './LivePlayer.tsx'

/** A run with everything that belongs to it, so that no part of the player shows another one. */
export interface Shown {
  readonly run: RecordedRun
  readonly ask: Ask
  /** The edited plan, for the files without the fix. */
  readonly plan: RunPlan
  readonly before?: RecordedRun
  readonly fix?: Fix | undefined
}

export interface LiveRun {
  /** It is the previous run while `isJudging`, and undefined after an error. */
  readonly shown: Shown | undefined
  readonly isJudging: boolean
  readonly error: string | undefined
  readonly view: RunView
  readonly change: (changes: Partial<RunView>) => void
  readonly editFault: (index: number, edit: Omit<FaultEdit, 'index'>) => void
}

const UNCHANGED: RunView = { edits: [], conditions: [], showsFix: false }

export const editedPlan = (plan: RunPlan, edits: readonly FaultEdit[]): RunPlan => ({
  ...plan,
  faults: plan.faults.map((fault, index) => {
    const edit = edits.find((one) => one.index === index)
    return edit ? { ...fault, at: edit.at ?? fault.at, isOff: edit.isOff ?? fault.isOff ?? false } : fault
  }),
})

/** An edit that puts a fault back where it was is dropped. */
function withEdit({ faults }: RunPlan, edits: readonly FaultEdit[], edit: FaultEdit): readonly FaultEdit[] {
  const { at, isOff = false } = faults[edit.index]!
  const merged = { at, isOff, ...edits.find(({ index }) => index === edit.index), ...edit }
  const others = edits.filter(({ index }) => index !== edit.index)
  return merged.at === at && merged.isOff === isOff ? others : [...others, merged]
}

async function play({ about }: Connection, props: LivePlayerProps, { edits, showsFix }: RunView): Promise<Shown> {
  const { source, fixedSource } = props
  const plan = editedPlan(props.plan, edits)
  const ask = about({ source, plan })
  const run = (edits.length === 0 && props.run) || (await ask('run'))
  if (!showsFix) return { run, ask, plan }
  // The fix of the original run comes first, so that the reader can try other faults against the same fix.
  const fix = (await about({ source, plan: props.plan })('fix', fixedSource)) ?? (await ask('fix', undefined))
  if (!fix) return { run, ask, plan }
  const askFixed = about({ source: fix.source, plan: editedPlan(fix.plan, edits) })
  return { run: await askFixed('run'), ask: askFixed, plan, before: { ...run, cure: fix.cure }, fix }
}

/** Each run opens with a new cursor, and the first one at the frame of a link. */
export function useFrame(
  { run, before }: Shown,
  linked: number | undefined,
): readonly [number, (frame: number) => void] {
  const opening = useMemo(() => ({ frame: openingFrame(run, before) }), [run.frames])
  const [chosen, choose] = useState({ opening, frame: Math.min(linked ?? opening.frame, lastFrameOf(run)) })
  return [chosen.opening === opening ? chosen.frame : opening.frame, (frame) => choose({ opening, frame })]
}

/**
 * A search reports its first counterexample at once, and later sends a copy of it with a cure. Only the cure is taken from that copy,
 * because other frames would count as a new run, which stops playing and moves the cursor.
 */
function useFirstRecording(key: string, run: RecordedRun | undefined): RecordedRun | undefined {
  const first = useMemo(() => run, [key, run === undefined])
  const cure = run?.cure
  return useMemo(() => (first && cure ? { ...first, cure } : first), [first, cure === undefined])
}

export function useLiveRun(connection: Connection, props: LivePlayerProps): LiveRun {
  const { source, plan } = props
  // A caller may build equal props again on each render.
  const key = useMemo(() => JSON.stringify([source, plan]), [source, plan])
  const run = useFirstRecording(key, props.run)
  const original = useMemo(() => run && { run, plan, ask: connection.about({ source, plan }) }, [key, run])
  const epoch = useMemo(() => ({}), [key])
  const [state, setState] = useState({ epoch, view: props.view ?? UNCHANGED })
  const viewOf = (stored: typeof state): RunView =>
    stored.epoch === epoch ? stored.view : { ...UNCHANGED, conditions: stored.view.conditions }
  const view = viewOf(state)
  // A condition is added when the worker has answered, and must not undo what the reader has changed meanwhile.
  const change = (changes: Partial<RunView>): void =>
    setState((latest) => ({ epoch, view: { ...viewOf(latest), ...changes } }))
  const given = view.edits.length === 0 && !view.showsFix ? original : undefined
  const answer = useAnswer(async () => given ?? play(connection, props, view), [key, view.edits, view.showsFix])
  const shown: Shown | undefined = given ?? answer.value
  const isJudging = !given && answer.isPending
  const editFault: LiveRun['editFault'] = (index, edit) => {
    if (index < plan.faults.length) change({ edits: withEdit(plan, view.edits, { ...edit, index }) })
  }
  return { shown, isJudging, error: answer.error, view, change, editFault }
}
