/** Gives each Pod with a generated name a short one, such as `web A`, which is the same in sentences, marks and the drawing. */
import { type ComponentChildren, h } from 'preact'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { RunFrames } from '#engine/check/model/runs/run-frames.ts'
import { memoize } from '#engine/std/cache.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { podLetters } from '../drawing/pod-letters.ts'
import { shortPodName } from '../drawing/short-pod-name.ts'

const withoutNamespace = (label: string): string => label.replace(/^[\w-]+\//, '')

/**
 * Maps each generated name to its short one. The letters follow the order of creation, so a fault later in the run changes no earlier name.
 * Pods that appear in the same frame are in the order of their nodes.
 */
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

/** Removes the backticks from a sentence, and shortens the name of a Pod that stands alone in them. A command keeps the whole name. */
export const withShortNames = (text: string, run: RecordedRun): string =>
  text.replace(CODE, (_all, code: string) => shortNameOf(code, run) ?? code)

/** Renders a sentence with its backticks as code. A Pod gets its short name, with the real one as a tooltip. */
export const proseWithPods = (text: string, run: RecordedRun): ComponentChildren =>
  text.split(CODE).map((part, index) => {
    if (index % 2 === 0) return part
    const short = shortNameOf(part, run)
    return short ? h('abbr', { class: 'player-pod-name', title: part }, short) : h('code', null, part)
  })
