/** Translates one frame of a run to a drawing. Whatever the run ever has keeps its place in every frame. */
import type { RecordedRun, Sentence } from '#engine/check/model/runs/recorded-run.ts'
import { type PartState, stateAt, type Track } from '#engine/check/model/runs/run-frames.ts'
import type { Language } from '#engine/diagnosis/text/cause-text.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { type Area, type Box, type Drawing, itemsOf, type Link } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import { type DrawnFrame, partitionLinks, targetBoxes } from './drawn-faults.ts'
import { nodeAreas } from './drawn-nodes.ts'
import { withShortNames } from './short-names.ts'

export { partIdOf } from './drawn-faults.ts'

const MAX_SIDE_BY_SIDE = 2

/** These parts are no records in the API server, so they must not be drawn as cards. */
const DRAWN_KINDS = new Map([
  ['Host', 'Component'],
  ['Measure', 'Note'],
])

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
    kind: DRAWN_KINDS.get(kind) ?? kind,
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
  const { notShown, objects, changes, acts } = DRAWING_STRINGS[language]
  const omittedActs = run.activity?.omitted ?? 0
  const status = [
    pods + nodes > 0 && objects(pods + nodes),
    frames > 0 && changes(frames),
    omittedActs > 0 && acts(omittedActs),
  ]
    .filter(Boolean)
    .join(' · ')
  return status ? [{ id: 'Omitted objects', kind: 'Note', name: notShown, status, tone: 'gone' }] : []
}

const recordedLinks = (at: DrawnFrame): readonly Link[] =>
  at.run.frames.links.flatMap((track) => {
    const state = stateAt(track, at.frame)
    if (!state) return []
    const { from, to, type, text, status } = state
    return { id: track.label, from, to, type, label: plainText(at, text), tone: status }
  })

/** Lines to a hundred tiles would hide them. Such a node gets one line from each source, which fails if any of its Pods does. */
function bundled(links: readonly Link[], nodes: readonly Area[]): readonly Link[] {
  const nodeOfTile = new Map<string | undefined, string>(
    nodes.flatMap(({ id, boxes, isDense }) =>
      isDense ? boxes.flatMap((box) => (box ? [[box.id, id] as const] : [])) : [],
    ),
  )
  const toTiles = links.filter(({ to }) => nodeOfTile.has(to))
  const bundles = [...groupBy(toTiles, ({ from, to }) => `${from} → ${nodeOfTile.get(to)}`)].map(([id, group]) => {
    const shown =
      group.find(({ type }) => type === 'failing') ?? group.find(({ type }) => type === 'flowing') ?? group[0]!
    return { ...shown, id, to: nodeOfTile.get(shown.to) }
  })
  return [...links.filter(({ to }) => !nodeOfTile.has(to)), ...bundles]
}

export function drawingOf(run: RecordedRun, frame: number, language: Language): Drawing {
  const at = { run, frame, language }
  const partsIn = (row: PartState['row']): readonly Box[] =>
    run.frames.parts.filter(({ changes }) => changes[0]!.state!.row === row).map((track) => partBox(at, track))
  const top = [...partsIn('top'), ...targetBoxes(at)]
  const middle = partsIn('middle')
  const fitsOneRow = top.length + middle.length <= MAX_SIDE_BY_SIDE && middle.every(({ under }) => under!.length === 0)
  const nodes = nodeAreas(at)
  const rows = [
    ...(fitsOneRow ? [[...top, ...middle]] : [top, middle]),
    partsIn('lower'),
    nodes,
    [...partsIn('bottom'), ...omissionBoxes(at)],
  ].filter((row) => row.length > 0)
  const ids = new Set<string | undefined>(itemsOf({ rows, links: [] }).map(({ id }) => id))
  const links = [...recordedLinks(at), ...partitionLinks(at)].filter(({ from, to }) => ids.has(from) && ids.has(to))
  return { rows, links: bundled(links, nodes) }
}
