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

const plainText = ({ run, language }: DrawnFrame, sentence: Sentence | undefined): string | undefined =>
  sentence && withShortNames(sentence[language], run)

function partBox(at: DrawnFrame, track: Track<PartState>): Box {
  const states = track.changes.flatMap(({ state }) => state ?? [])
  const current = stateAt(track, at.frame)
  const { kind, title, caption } = current ?? states[0]!
  const roomFor = (field: 'caption' | 'text'): string | undefined =>
    states.some((state) => state[field]) ? '' : undefined
  return {
    id: track.label,
    kind,
    name: plainText(at, title)!,
    caption: plainText(at, caption) ?? roomFor('caption'),
    status: plainText(at, current?.text) ?? roomFor('text'),
    tone: current ? current.status : 'idle',
    emphasis: at.frame < track.changes[0]!.frame ? 'hidden' : undefined,
  }
}

function omissionBoxes({ run, language }: DrawnFrame): readonly Box[] {
  const { pods, nodes } = run.frames.omitted
  const name = DRAWING_STRINGS[language].omitted(pods, nodes)
  return pods + nodes > 0 ? [{ id: 'Omitted objects', kind: 'Note', name, tone: 'gone' }] : []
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
  const rows = [
    [...partsIn('top'), ...targetBoxes(at)],
    partsIn('middle'),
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
