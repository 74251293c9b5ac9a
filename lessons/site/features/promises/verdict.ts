/** What the badge of a promise says while an attack is played. */
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { stateAt } from '#engine/check/model/runs/run-frames.ts'
import type { CardProps } from '#shared/player/card.ts'
import { propertyStateAt } from '#shared/player/run.ts'
import { PLAYER_STRINGS } from '#shared/player/strings.ts'
import { PROMISE_STRINGS } from './strings.ts'

const showsErrors = ({ frames }: RecordedRun, frame: number): boolean =>
  frames.parts.map((part) => stateAt(part, frame)).some((part) => part?.kind === 'Client' && part.status === 'bad')

/** A promise may allow some requests to fail. A green badge above a customer who gets errors would then contradict the picture. */
export function verdictAt(run: RecordedRun, frame: number, language: CardProps['language']): CardProps['verdict'] {
  const { states, despiteErrors } = PROMISE_STRINGS[language]
  const look = propertyStateAt(run.properties[0]!, frame).type
  if (look === 'broken') return { look, text: PLAYER_STRINGS[language].verdicts.broken }
  if (look === 'holds' && showsErrors(run, frame)) return { look: 'waiting', text: despiteErrors }
  return { look, text: states[look] }
}
