/**
 * Translates one frame of a recorded run to a drawing (`../drawing/model.ts`). A run has nodes, Pods and parts. A part is anything else
 * that the run is about, and it names its own row. From top to bottom, a typical drawing has:
 *
 *     top       The customer gets: No answer      and the targets of faults, such as the cluster's DNS
 *     middle    Service web: no ready Pod
 *     lower     further parts, if any
 *     nodes     node-1 [web A]   node-2 [web B]
 *     bottom    a disk                            and a note about what the recording has left out
 *
 * Whatever appears at any time in the run keeps its place in every frame, so that nothing moves when the reader steps through it.
 */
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

/** The top and the middle row become one if they have no more boxes than this together, and no link leads down to the middle one. */
const MAX_SIDE_BY_SIDE = 2

/** A drawing takes an unknown kind for an API object, and draws it as a card. These parts are not, so they get kinds that it knows. */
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
  // An empty text keeps the line free for a text that the part has in another frame.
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

/** A recording is limited in size. This box says how much it has left out, as in `3 more objects · 20 more acts`. */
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

/** The link that stands for several: one that fails if there is any, or else one that carries requests. */
const mostImportant = (links: readonly Link[]): Link =>
  links.find(({ type }) => type === 'failing') ?? links.find(({ type }) => type === 'flowing') ?? links[0]!

/** Where Pods are tiles, a line to each would hide them. So the links from one source to the Pods of a node become one link to that node. */
function bundled(links: readonly Link[], nodes: readonly Area[]): readonly Link[] {
  const nodeOfPod = new Map<string | undefined, string>()
  for (const node of nodes.filter(({ isDense }) => isDense))
    for (const pod of node.boxes) if (pod) nodeOfPod.set(pod.id, node.id)
  const toTiles = links.filter(({ to }) => nodeOfPod.has(to))
  const others = links.filter(({ to }) => !nodeOfPod.has(to))
  const bundles = [...groupBy(toTiles, ({ from, to }) => `${from} → ${nodeOfPod.get(to)}`)].map(([id, group]) => {
    const link = mostImportant(group)
    return { ...link, id, to: nodeOfPod.get(link.to) }
  })
  return [...others, ...bundles]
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
