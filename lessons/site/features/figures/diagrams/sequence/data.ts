/** Finds which messages of a sequence diagram have been sent since the reader's last input, and in which order. */
import type { Pod } from '#engine/api/types.generated.ts'
import { valueAt, valueText } from '#engine/grading/selection.ts'
import type { Millis } from '#engine/std/time.ts'
import type { PictureInFigure } from '../../../pictures/picture.ts'
import { shortNameOf } from '../../../pictures/pod-choice.ts'
import type { Text } from '../../file/figure.ts'
import { fillText } from '../../file/placeholders.ts'
import type { Message } from '../../file/sequence-and-loop-schema.ts'
import type { Measures } from '../../protocol.ts'
import { measuresOf } from '../../run/measures.ts'
import type { FigureRun } from '../../run/state.ts'
import { isSetAndMet, isTriggeredBy } from '../triggers/matching.ts'
import { type Occurrence, occurrencesIn } from '../triggers/occurrences.ts'

interface Sent {
  /** Its index in the file's `messages`. */
  readonly id: number
  readonly name: string | undefined
  /** From the input until it was first sent. Undefined if its conditions held from the first frame on. */
  readonly at: Millis | undefined
  /** From the input until it was last sent. */
  readonly lastAt?: Millis | undefined
  readonly count: number
  /** With the values of the last time. */
  readonly text: Text
}

export interface SequenceRow extends Pick<Sent, 'id' | 'lastAt' | 'count' | 'text'> {
  readonly at?: Millis | undefined
  /** Indexes of actors. */
  readonly from: number
  readonly to: number
  readonly isBad: boolean
}

export interface Sequence {
  readonly actors: readonly { readonly label: Text; readonly note: Text; readonly isDown: boolean }[]
  readonly rows: readonly SequenceRow[]
  /** Oldest first. */
  readonly sent: readonly Sent[]
}

const valuesOf = ({ object: { path } }: Message, { object, value }: Occurrence): Measures => ({
  name: object?.kind === 'Pod' ? shortNameOf(object as Pod) : object?.metadata.name,
  value: object && path !== undefined ? valueText(valueAt(object, path)) : value,
})

function sentMessages(run: FigureRun, messages: readonly (Message & { readonly id: number })[]): readonly Sent[] {
  const measures = measuresOf(run)
  const earlier = run.ticksSinceInput === 0 ? [] : (run.picture!.data as Sequence).sent
  const sent = new Map(earlier.map((one) => [one.id, one]))
  const send = ({ id, name, after, text }: (typeof messages)[number], time?: Millis, values: Measures = {}): void => {
    if (after !== undefined && ![...sent.values()].some((one) => one.name === after)) return
    const { at = time, count = 0 } = sent.get(id) ?? {}
    sent.set(id, { id, name, at, lastAt: time, count: count + 1, text: fillText(text, { ...measures, ...values }) })
  }
  const possible = messages.filter(({ when = {} }) => isSetAndMet(measures, when))
  for (const occurrence of possible.some(({ on }) => on) ? occurrencesIn(run) : [])
    for (const message of possible)
      if (isTriggeredBy(message, occurrence))
        send(message, occurrence.at - run.lastInputAt, valuesOf(message, occurrence))
  const elapsed = run.ticksSinceInput === 0 ? undefined : run.history.world.now - run.lastInputAt
  for (const message of possible) if (!message.on && !sent.has(message.id)) send(message, elapsed)
  return [...sent.values()]
}

export function diagramData(run: FigureRun): Sequence {
  const { actors, messages } = run.figure.show.picture!.sequence!
  const measures = measuresOf(run)
  const shown = messages.map((message, id) => ({ ...message, id })).filter(({ only }) => isSetAndMet(measures, only))
  const sent = sentMessages(run, shown).filter(({ id }) => shown.some((message) => message.id === id))
  const column = (actor: string): number => actors.findIndex(({ name }) => name === actor)
  // A message without a time keeps its row. The others share the remaining rows in the order of time.
  const queue = sent.filter(({ at }) => at !== undefined)
  const rows = shown.map(({ id, text }) => {
    const own = sent.find((one) => one.id === id) ?? { id, at: undefined, count: 0, text: fillText(text, measures) }
    const row = own.at === undefined ? own : queue.shift()!
    const { from, to, bad } = messages[row.id]!
    return { ...row, from: column(from), to: column(to), isBad: bad }
  })
  return {
    actors: actors.map(({ label, note = '', downIf }) => ({
      label: fillText(label, measures),
      note: fillText(note, measures),
      isDown: isSetAndMet(measures, downIf),
    })),
    rows,
    sent,
  }
}

export const inFigure: PictureInFigure<Sequence> = {
  measures: ({ sent }) => ({ sent: sent.flatMap(({ name }) => name ?? []).join(' ') }),
}
