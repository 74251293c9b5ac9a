/** Gives each Pod with a generated name a short one, such as `web A`, which is the same in sentences, marks and the drawing. */
import { type ComponentChildren, h } from 'preact'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { RunFrames } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { podLetters } from '../drawing/pod-letters.ts'
import { shortPodName } from '../drawing/short-pod-name.ts'

const withoutNamespace = (label: string): string => label.replace(/^[\w-]+\//, '')

/** The letters follow the order of creation, so a later fault changes none. The first Pods are in the order of their nodes. */
const shortNamesOf = memoize(({ pods }: RunFrames): ReadonlyMap<string, string> => {
  const generated = pods
    .flatMap(({ label, changes: [first] }) =>
      first?.state?.owner ? { label, frame: first.frame, ...first.state } : [],
    )
    .sort((one, other) => one.frame - other.frame || (one.node ?? '').localeCompare(other.node ?? '', 'en'))
  return new Map(
    [...groupBy(generated, ({ owner }) => owner!)].flatMap(([owner, group]) =>
      group.map(({ label }, index) => [withoutNamespace(label), `${owner} ${podLetters(index)}`]),
    ),
  )
})

/** Undefined unless this is the generated name of a Pod of the run, with or without its namespace. */
const shortNameOf = (name: string, { frames }: RecordedRun): string | undefined =>
  shortNamesOf(frames).get(withoutNamespace(name))

/** The name of a Pod in the drawing and in the messages of actors. A label may have a namespace before the name, and a node after it. */
export const podNameOf = (label: string, run: RecordedRun): string =>
  shortNameOf(label, run) ?? shortPodName(label.replace(/^.*\/| .*$/g, ''))

const CODE = /`([^`]+)`/g

/** A sentence as plain text. A command keeps the whole name of a Pod. */
export const withShortNames = (text: string, run: RecordedRun): string =>
  text.replace(CODE, (_all, code: string) => shortNameOf(code, run) ?? code)

/** A sentence with its code. The real name of a Pod is the title of its short one. */
export const proseWithPods = (text: string, run: RecordedRun): ComponentChildren =>
  text.split(CODE).map((part, index) => {
    if (index % 2 === 0) return part
    const short = shortNameOf(part, run)
    return short ? h('abbr', { class: 'player-pod-name', title: part }, short) : h('code', null, part)
  })
