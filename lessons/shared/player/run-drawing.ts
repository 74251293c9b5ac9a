/** Translates one frame of a run to a drawing. Whatever the run ever has keeps its place in every frame. */
import type { RecordedRun, Sentence } from '#engine/check/model/recorded-run.ts'
import { type PartState, stateAt, type Track } from '#engine/check/model/run-frames.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { type Box, type Drawing, itemsOf, type Link } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import { type DrawnFrame, partitionLinks, targetBoxes } from './drawn-faults.ts'
import { nodeAreas } from './drawn-nodes.ts'
import { withShortNames } from './short-names.ts'

export { partIdOf } from './drawn-faults.ts'

const MAX_SIDE_BY_SIDE = 2

const plainText = ({ run, language }: DrawnFrame, sentence: Sentence | undefined): string | undefined =>
  sentence && withShortNames(sentence[language], run)

/** The parts from which a link ever leads to this one. Pods are left out, because they come and go. */
const sourcesOf = ({ frames: { links, parts } }: RecordedRun, id: string): readonly string[] =>
  links
    .map(({ changes }) => changes[0]!.state!)
    .filter(({ from, to }) => to === id && parts.some(({ label }) => label === from))
    .map(({ from }) => from)

function partBox(at: DrawnFrame, track: Track<PartState>): Box {
  const states = track.changes.flatMap(({ state }) => state ?? [])
  const current = stateAt(track, at.frame)
  const { kind, title, caption, note } = current ?? states[0]!
  const roomFor = (field: 'caption' | 'text'): string | undefined =>
    states.some((state) => state[field]) ? '' : undefined
  return {
    id: track.label,
    kind,
    name: plainText(at, title)!,
    caption: plainText(at, caption) ?? roomFor('caption'),
    status: plainText(at, current?.text) ?? roomFor('text'),
    tone: current ? current.status : 'idle',
    lines: note && [{ text: plainText(at, note)! }],
    under: sourcesOf(at.run, track.label),
    emphasis: at.frame < track.changes[0]!.frame ? 'hidden' : undefined,
  }
}

function omissionBoxes({ run, language }: DrawnFrame): readonly Box[] {
  const { pods, nodes, frames } = run.frames.omitted
  const { notShown, objects, changes } = DRAWING_STRINGS[language]
  const status = [pods + nodes > 0 && objects(pods + nodes), frames > 0 && changes(frames)].filter(Boolean).join(' · ')
  return status ? [{ id: 'Omitted objects', kind: 'Note', name: notShown, status, tone: 'gone' }] : []
}

const recordedLinks = (at: DrawnFrame): readonly Link[] =>
  at.run.frames.links.flatMap((track) => {
    const state = stateAt(track, at.frame)
    if (!state) return []
    const { from, to, type, text, status } = state
    return { id: track.label, from, to, type, label: plainText(at, text), tone: status }
  })

export function drawingOf(run: RecordedRun, frame: number, language: Language): Drawing {
  const at = { run, frame, language }
  const partsIn = (row: PartState['row']): readonly Box[] =>
    run.frames.parts.filter(({ changes }) => changes[0]!.state!.row === row).map((track) => partBox(at, track))
  const top = [...partsIn('top'), ...targetBoxes(at)]
  const middle = partsIn('middle')
  const fitsOneRow = top.length + middle.length <= MAX_SIDE_BY_SIDE && middle.every(({ under }) => under!.length === 0)
  const rows = [
    ...(fitsOneRow ? [[...top, ...middle]] : [top, middle]),
    partsIn('lower'),
    nodeAreas(at),
    [...partsIn('bottom'), ...omissionBoxes(at)],
  ].filter((row) => row.length > 0)
  const ids = new Set<string | undefined>(itemsOf({ rows, links: [] }).map(({ id }) => id))
  return {
    rows,
    links: [...recordedLinks(at), ...partitionLinks(at)].filter(({ from, to }) => ids.has(from) && ids.has(to)),
  }
}
