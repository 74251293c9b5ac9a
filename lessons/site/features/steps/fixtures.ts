/** The steps of a short lesson, and sessions that follow them or slip. */
import { beginHistory } from '#engine/cluster/history.ts'
import { presetWorld } from '#engine/cluster/presets/presets.ts'
import { advance, advanceUntilIdle, enter, newSession, type Session } from '../../session/worker/session.ts'
import { actionKey, type CommandStep, type LessonStep, type ProgressQuery } from './model.ts'
import { continueCatchUp } from './worker/catch-up.ts'
import { inputsOf } from './worker/inputs.ts'
import { beginPreparation, type Preparation, preparationFor } from './worker/preparation.ts'
import { progressOf } from './worker/progress.ts'

export const RUN = 'kubectl run web --image=nginx'
export const PHASE = 'kubectl get pod web -o jsonpath={.status.phase}'
export const APPEND = 'echo more >> notes.txt'

export const steps: LessonStep[] = [
  { type: 'command', command: RUN, output: 'pod/web created\n' },
  { type: 'pause', millis: 20_000 },
  { type: 'command', command: PHASE, output: 'Running' },
  { type: 'file', name: 'notes.txt', text: 'tea\n' },
  { type: 'command', command: APPEND, output: '' },
  { type: 'command', command: 'ssh node-1 hostname', output: 'node-1\n' },
]

export const START = beginHistory('one-node', 1, presetWorld('one-node', 1)!)

export const wait = (session: Session, millis = 100) =>
  advance(session, session.history.world.now + millis, () => false)
export const after = (...lines: readonly (string | number)[]) =>
  lines.reduce<Session>(
    (now, line) => (typeof line === 'number' ? wait(now, line) : wait(enter(now, [line]))),
    newSession(START),
  )
export const progress = ({ history }: Session) => progressOf(inputsOf(history), { steps, attention: {} })

/** A reader's session, and the steps whose buttons have entered its commands. */
export interface Reader {
  readonly session: Session
  readonly attention: ProgressQuery['attention']
  readonly preparation?: Preparation
}

/** Does what the page and its worker do when the button of a step is pressed. The command is entered, but has had no time to run. */
export function pressButton(reader: Reader, step: number, essay: readonly LessonStep[] = steps, start = START): Reader {
  const preparation = preparationFor(reader.session.history, { steps: essay, attention: reader.attention }, step)
  if (preparation.type === 'blocked' || preparation.type === 'already-running') return { ...reader, preparation }
  let session = beginPreparation(reader.session, preparation, { steps: essay, to: step }, () => start)
  while (session.catchUp) session = continueCatchUp(session, () => false)
  session = advanceUntilIdle(session, () => false)
  const key = actionKey(session.history.actions.length, session.history.world.now)
  return {
    session: enter(session, (essay[step] as CommandStep).command.split('\n')),
    attention: { ...reader.attention, [key]: { clicked: step, inView: [] } },
    preparation,
  }
}
