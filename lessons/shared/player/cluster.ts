/** The cluster at the cursor. Everything that the run ever has gets its place in every frame. */
import { type ComponentChildren, h } from 'preact'
import { useMemo } from 'preact/hooks'
import type { MomentSubject, RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { RunFrames } from '#engine/check/model/run-frames.ts'
import { groupBy } from '#engine/std/group-by.ts'
import type { Millis } from '#engine/std/time.ts'
import { el } from '../markup.ts'
import { isNamedBy, nodeCard, pendingLine, type Scene, serviceCard, sourceCard, subjectCard } from './cards.ts'
import { sourceButton, type View } from './lane.ts'
import { classes, timeText } from './parts.ts'
import { podTonesOf } from './pod-names.ts'
import { podSlotsOf, UNSCHEDULED } from './pod-slots.ts'

/** More Services are shown without their endpoints, unless requests to them fail in some frame. */
const MAX_DETAILED_SERVICES = 2

/** Every new Pod is unscheduled for an instant. Only a longer wait gets a column beside the nodes. */
const SHORT_WAIT: Millis = 1000

const isRecorded = ({ nodes, pods, services }: RunFrames, subject: MomentSubject): boolean =>
  Object.entries({ Node: nodes, Pod: pods, Service: services }).some(([kind, tracks]) =>
    tracks.some(({ label }) => isNamedBy(subject, kind, label)),
  )

const idOf = ({ kind, key }: MomentSubject): string => `${kind} ${key}`

function subjectCards(view: View, scene: Scene): readonly ComponentChildren[] {
  const { run, cursor } = view
  const all = run.moments.flatMap(({ subjects }) => subjects).filter((subject) => !isRecorded(scene.frames, subject))
  const told = run.moments.slice(0, cursor.moment + 1).flatMap(({ subjects }) => subjects)
  return [...groupBy(all, idOf)].map(([id, mentions]) =>
    subjectCard(
      scene,
      mentions,
      told.findLast((one) => idOf(one) === id),
      sourceButton(view, mentions.findLast(({ detail }) => detail) ?? mentions[0]!, id),
    ),
  )
}

function serviceCards(scene: Scene): ComponentChildren {
  const { services } = scene.frames
  const detailed = services.filter(
    ({ changes }) =>
      services.length <= MAX_DETAILED_SERVICES || changes.some(({ state }) => state && state.type !== 'none'),
  )
  const others = services.filter((service) => !detailed.includes(service))
  return [
    detailed.map((one) => serviceCard(scene, one)),
    el(
      'div.player-cards',
      others.map((one) => serviceCard(scene, one)),
    ),
  ]
}

function omittedNote({ frames: { omitted }, strings }: Scene): ComponentChildren {
  const types = (Object.keys(strings.omitted) as (keyof typeof strings.omitted)[]).filter((type) => omitted[type] > 0)
  return (
    types.length > 0 &&
    el('p.player-note', `${strings.notShown} ${types.map((type) => strings.omitted[type](omitted[type])).join(' · ')}`)
  )
}

/** The state of a Service ignores NetworkPolicies, so it could contradict a story about one. */
function shownFrames({ frames, moments }: RecordedRun): RunFrames {
  const isAboutPolicy = moments.some(({ subjects }) => subjects.some(({ kind }) => kind === 'NetworkPolicy'))
  return isAboutPolicy ? { ...frames, services: [], omitted: { ...frames.omitted, services: 0 } } : frames
}

export function Cluster({ view }: { readonly view: View }): ComponentChildren {
  const { run, cursor, strings } = view
  const { moments } = run
  const frames = shownFrames(run)
  const slots = useMemo(
    () => podSlotsOf(frames, new Set(moments.flatMap(({ subjects }) => subjects.map(({ key }) => key)))),
    [run],
  )
  const since = moments[cursor.previous]?.frame ?? cursor.frame
  const scene = {
    frames,
    frame: cursor.frame,
    since,
    subjects: moments[cursor.moment]?.subjects ?? [],
    podTones: podTonesOf(frames),
    strings,
  }
  const pending = slots.get(UNSCHEDULED) ?? []
  const hasTray = pending
    .flat()
    .some(({ from, until }) => (frames.times[until] ?? until) - frames.times[from]! > SHORT_WAIT)
  const cards = subjectCards(view, scene)
  const hasNodes =
    frames.pods.length > 0 || cards.length === 0 || frames.nodes.some(({ changes }) => changes.length > 1)
  const nodes = [...slots].filter(([name]) => name !== UNSCHEDULED).map(([name, own]) => nodeCard(scene, name, own))
  // A repaired run may end before the former violation, at which the cursor stands.
  const title = strings.clusterAt(timeText(Math.min(cursor.instant, frames.times.at(-1)!)))
  const hasNotes = frames.pods.some(({ changes }) => changes.some(({ state }) => state?.note))
  const hasChanges = [...frames.nodes, ...frames.pods, ...frames.services].some(({ changes }) =>
    changes.some(({ frame }) => since < frame && frame <= cursor.frame),
  )
  return el(
    'div.player-cluster',
    el(
      'p.player-caption',
      el('b', title),
      hasChanges && el('span', el('span.player-changed'), strings.changedSince(cursor.previous + 1)),
    ),
    h(
      'div',
      {
        class: classes(
          'player-map',
          hasNotes && 'has-notes',
          moments[cursor.moment]?.type === 'violation' && 'shows-violation',
        ),
        role: 'group',
        tabIndex: 0,
        'aria-label': title,
      },
      frames.sources.map((source) => sourceCard(scene, source)),
      el('div.player-subjects', cards),
      serviceCards(scene),
      hasNodes && el('div.player-nodes', nodes, hasTray && nodeCard(scene, UNSCHEDULED, pending)),
      !hasTray && pending.length > 0 && pendingLine(scene, pending),
    ),
    omittedNote(scene),
  )
}
