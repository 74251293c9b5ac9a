/** Reads the values of the diagrams `pipeline` and `store` from the cluster, and chooses the texts that apply to them. */
import { seconds } from '#engine/std/time.ts'
import { type Conditions, type Text, textIn } from '../file/figure.ts'
import { fillText } from '../file/placeholders.ts'
import type { Measures } from '../protocol.ts'
import { measuresOf } from '../run/measures.ts'
import type { FigureRun } from '../run/state.ts'
import { typeCommand } from '../run/terminals.ts'
import { isSetAndMet } from './triggers/matching.ts'

interface Case<State> {
  readonly when?: Conditions | undefined
  readonly is?: State | undefined
  readonly text?: Text | undefined
}

export interface Note<State = 'good' | 'bad'> {
  readonly is?: State
  readonly text: Text
}

const MAX_VALUE_LENGTH = 1000

/** Each command runs on a copy of the cluster. Its value is empty unless it succeeds within a second. */
export function measuresWith(run: FigureRun, commands: Readonly<Record<string, string>>): Measures {
  const values = Object.entries(commands).map(([name, command]) => {
    const { exitCode, output } = typeCommand(run.history, command, seconds(1))
    return [name, exitCode === 0 ? output.trim().slice(0, MAX_VALUE_LENGTH) : '']
  })
  return { ...measuresOf(run), ...Object.fromEntries(values) }
}

/** A text of which nothing is left is the empty string. */
export function filled(written: Text, measures: Measures): Text {
  const text = fillText(written, measures, '')
  return /^`*$/.test(textIn(text, 'en')) ? '' : text
}

/** The first case whose conditions hold. Without one, the text is empty. */
export function chosenCase<State>(cases: readonly Case<State>[], measures: Measures): Note<State> {
  const chosen = cases.find(({ when = {} }) => isSetAndMet(measures, when))
  return { text: filled(chosen?.text ?? '', measures), ...(chosen?.is !== undefined && { is: chosen.is }) }
}
