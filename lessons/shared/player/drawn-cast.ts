/**
 * Adds the components of Kubernetes to the drawing of a recorded run, each with what it does or waits for at one time. Such a component
 * is called an actor, and `run-cast.ts` has chosen which of them are shown.
 *
 * Ten seconds after node-1 has lost power, for example, the drawing gets a circle above the nodes that says "Node controller hears nothing
 * from node-1, gives up in 40 s", with a line to that node. Inside node-1, another circle says "kubelet is not running".
 *
 * The picture calls `roomIn` to learn how many actors fit, `speakersAt` to learn what they are doing, and `withActors` to add them.
 */
import { stateAt } from '#engine/check/model/runs/run-frames.ts'
import type { Subject } from '#engine/cluster/acts/act.ts'
import { type Millis, seconds } from '#engine/std/time.ts'
import type { ActListProps } from '../drawing/acts/act-list.ts'
import { type Activity, type DrawnActor, drawnActor, type ShownActor } from '../drawing/acts/drawn-actors.ts'
import { type Area, type Box, type Drawing, type Item, isArea, itemsOf } from '../drawing/model.ts'
import { DRAWING_STRINGS } from './drawing-strings.ts'
import { type DrawnFrame, faultOn, nodeIdOf } from './drawn-faults.ts'
import { versionOf } from './pod-revisions.ts'
import type { Room, RunCast } from './run-cast.ts'
import { podNameOf } from './short-names.ts'

export interface DrawnInstant extends DrawnFrame {
  /** From the time of the frame to just before that of the next. */
  readonly now: Millis
}

/** For so long after an act, its actor still points at its object. */
const ACTING: Millis = seconds(1)

/** In pixels. A narrower picture has room for one actor beside a Service. */
const WIDTH_FOR_TWO_ACTORS = 480
/** In pixels. A narrower node has no room for the messages of its kubelet. */
const NODE_WIDTH_FOR_KUBELET = 160

const isNode = (item: Item): item is Area => isArea(item) && item.kind === 'Node'

/** How many actors fit into a drawing. Kubelets are left out where Pods are tiles without names, because their messages name Pods. */
export function roomIn(drawing: Drawing, width: number): Room {
  const nodes = itemsOf(drawing).filter(isNode)
  if (nodes.length === 0) return { central: 0, hasKubelets: false }
  return {
    central: width < WIDTH_FOR_TWO_ACTORS ? 1 : 2,
    hasKubelets: width / nodes.length >= NODE_WIDTH_FOR_KUBELET && !nodes.some(({ isDense }) => isDense),
  }
}

/** What the actors have done up to now, and what they are waiting for. */
function activityAt(at: DrawnInstant, cast: RunCast): Activity {
  const { run, frame, now } = at
  // The first frame shows the cluster before anything has happened, even at time 0.
  const isBeforeRun = frame === 0 && now === 0
  const steps = isBeforeRun ? [] : cast.steps.filter((step) => step.at <= now)
  const stoppedNodes = run.frames.nodes.filter(
    (node) => stateAt(node, frame)?.isDown || faultOn(at, node.label) === 'KubeletCrash',
  )
  return {
    now,
    steps,
    isActing: steps.length > 0 && now - steps.at(-1)!.at < ACTING,
    waits: cast.waits.filter((wait) => wait.at <= now && now < wait.endedAt),
    stopped: stoppedNodes.map(({ label }) => label),
  }
}

/** What a message calls an object, such as `web A`, `node-1`, `Deployment web` or `the old ReplicaSet`. */
function nameOf(at: DrawnFrame, { kind, key }: Subject): string {
  if (kind === 'Pod') return podNameOf(key, at.run)
  if (kind === 'Node') return key
  if (kind !== 'ReplicaSet') return `${kind} ${key}`
  // The ReplicaSet `web-7d876db474` has the Pods of the revision `web 7d876db474`.
  const revision = key.replace(/-(?=[^-]*$)/, ' ')
  return DRAWING_STRINGS[at.language].replicaSet(versionOf(at, revision))
}

/** The actors of the drawing, and all that is needed to word their messages. They point at nodes and named boxes, but not at tiles. */
export function speakersAt(at: DrawnInstant, cast: RunCast, drawing: Drawing): ActListProps {
  const { run, language } = at
  const areas = itemsOf(drawing).filter(isArea)
  const named = areas.flatMap((area) => [area, ...(area.isDense ? [] : area.boxes)])
  const targetOf = ({ kind, key }: Subject): string | undefined => {
    const id = kind === 'Node' ? nodeIdOf(run, key) : key
    return named.find((item) => item?.id === id && item.kind === kind)?.id
  }
  const kubelets = areas.filter(isNode).map(({ name }): ShownActor => ({ name: 'kubelet', node: name }))
  return {
    actors: [...cast.central.map((name) => ({ name })), ...(cast.hasKubelets ? kubelets : [])],
    context: { language, activity: activityAt(at, cast), nameOf: (subject) => nameOf(at, subject), targetOf },
  }
}

/** An actor above the nodes appears when it first has something to say. */
const hiddenWhileIdle = (box: Box): Box => (box.actor!.state === 'idle' ? { ...box, emphasis: 'hidden' } : box)

/** Keeps the place of an actor, so that the picture stays as it is when another run has more of them. */
const freePlace = (index: number): Box => ({
  id: `Place of actor ${index}`,
  kind: 'Actor',
  name: '',
  emphasis: 'hidden',
  actor: { icon: '', state: 'idle' },
})

/** The edges of a row, as shares of its width. */
const LEFT = 0
const RIGHT = 1

/** The actors share the row above the nodes with a single box, such as a Service. Otherwise they get a row of their own. */
function withActorRow(rows: Drawing['rows'], actors: readonly Box[]): Drawing['rows'] {
  const [first, second] = actors
  if (!first) return rows
  const nodeRow = rows.findIndex((row) => row.some(isNode))
  const above = rows[nodeRow - 1]
  if (above?.length !== 1) return rows.toSpliced(nodeRow, 0, actors)
  const shared = second
    ? [{ ...first, at: LEFT }, ...above, { ...second, at: RIGHT }]
    : [...above, { ...first, at: RIGHT }]
  return rows.with(nodeRow - 1, shared)
}

/** Puts each kubelet into its node, and the other actors above the nodes, where at least `places` places are kept for them. */
export function withActors(drawing: Drawing, { actors, context }: ActListProps, places = 0): Drawing {
  const drawn = actors.map((shown): ShownActor & DrawnActor => ({ ...shown, ...drawnActor(context, shown) }))
  const central = drawn.filter(({ node }) => node === undefined).map(({ box }) => hiddenWhileIdle(box))
  const row = Array.from({ length: Math.max(places, central.length) }, (_, index) => central[index] ?? freePlace(index))
  const withKubelet = (item: Item): Item =>
    isNode(item) ? { ...item, resident: drawn.find(({ node }) => node === item.name)?.box } : item
  return {
    rows: withActorRow(drawing.rows, row).map((items) => items.map(withKubelet)),
    links: [...drawing.links, ...drawn.flatMap(({ links }) => links)],
  }
}
