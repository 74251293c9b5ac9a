/** Attaches a command to a session in another process: forwards stdin and relays the output until the session exits. */
import type { CommandInput, CommandOutput } from '../../shell/command.ts'
import { END_OF_INPUT, INTERRUPT } from '../../std/control-keys.ts'
import type { Millis } from '../../std/time.ts'
import { onSessionClosed, onSessionTyped, sessionState } from '../session.ts'
import { keepRecord, recordOf, type Turn } from '../turn.ts'

export interface Talk {
  readonly pod: string
  readonly session: string
  /** The number of characters already relayed from each stream. */
  readonly told: { readonly stdout: number; readonly stderr: number }
  /** Whether a TTY is attached, so that Ctrl-C is forwarded. */
  readonly terminal: boolean
}

export const beginTalk = (turn: Turn, pod: string, session: string, terminal: boolean): Talked =>
  hear(turn, { pod, session, told: { stdout: 0, stderr: 0 }, terminal })

const PERIOD: Millis = 100

export type Talked = readonly [Talk | null, CommandOutput]

/** Relays new output, and the exit code if the session has ended. */
function hear(turn: Turn, talk: Talk): Talked {
  const { pod, session, told } = talk
  const { stdout, stderr, code } = sessionState(turn.machine, pod, session)
  const said = { stdout: stdout.slice(told.stdout), stderr: stderr.slice(told.stderr) }
  const next = { ...talk, told: { stdout: stdout.length, stderr: stderr.length } }
  if (code === undefined) return [next, { ...said, reads: true, wakeAt: turn.at.now + PERIOD }]
  keepRecord(turn, onSessionClosed(recordOf(turn, pod)!, session))
  return [null, { ...said, exit: code }]
}

const typedBy = (input: CommandInput): string => {
  if (input.type === 'signal') return INTERRUPT
  return input.type === 'input' ? input.text + (input.end ? END_OF_INPUT : '') : ''
}

/** Forwards input to the session, then polls its output. */
export function goOn(turn: Turn, talk: Talk, input: CommandInput): Talked {
  if (input.type === 'signal' && !talk.terminal) return [null, { exit: 130 }]
  const text = typedBy(input)
  if (text) keepRecord(turn, onSessionTyped(turn, recordOf(turn, talk.pod)!, talk.session, text))
  return hear(turn, talk)
}
