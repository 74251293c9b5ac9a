/** A read-eval-print loop for line-oriented programs such as database clients. */
import { END_OF_INPUT } from '../std/control-keys.ts'
import type { Program, ProgramHost, ProgramOutput } from './program.ts'

export interface Speaker<State> {
  /** Handles the arguments. Returns the initial state, or the final output of a non-interactive run. */
  readonly begin: (host: ProgramHost) => { readonly state: State; readonly says?: string } | ProgramOutput
  readonly prompt: (state: State, host: ProgramHost) => string
  readonly hear: (state: State, line: string, host: ProgramHost) => readonly [State, ProgramOutput]
}

export interface Talk<State> {
  readonly state: State
  /** Input received since the last newline. */
  readonly unfinished: string
}

/** Prompts are printed only on a TTY. */
const shown = <State>({ prompt }: Speaker<State>, state: State, host: ProgramHost): string =>
  host.isAtTerminal ? prompt(state, host) : ''

function listen<State>(
  speaker: Speaker<State>,
  talk: Talk<State>,
  typed: string,
  host: ProgramHost,
): readonly [Talk<State>, ProgramOutput] {
  const [text = '', ...after] = (talk.unfinished + typed).split(END_OF_INPUT)
  const lines = text.split('\n')
  const unfinished = lines.pop()!
  const hasEnded = after.length > 0
  let [state, stdout, stderr] = [talk.state, '', '']
  for (const line of hasEnded && unfinished !== '' ? [...lines, unfinished] : lines) {
    const [next, output] = speaker.hear(state, line, host)
    state = next
    stdout += output.stdout ?? ''
    // A TTY interleaves stdout and stderr.
    if (host.isAtTerminal) stdout += output.stderr ?? ''
    else stderr += output.stderr ?? ''
    if (output.exit !== undefined) return [talk, { stdout, stderr, exit: output.exit }]
    stdout += shown(speaker, state, host)
  }
  return [
    { state, unfinished },
    { stdout, stderr, ...(hasEnded && { exit: 0 }) },
  ]
}

export const conversing = <State>(speaker: Speaker<State>): Program<Talk<State> | null> => ({
  reads: true,
  run: (talk, input, host) => {
    if (input.type === 'signal') return [null, { exit: 130 }]
    if (!talk) {
      const begun = speaker.begin(host)
      if (!('state' in begun)) return [null, begun]
      if (!host.hasInput) return [null, { exit: 0 }]
      const { state, says = '' } = begun
      return [{ state, unfinished: '' }, { stdout: (host.isAtTerminal ? says : '') + shown(speaker, state, host) }]
    }
    return input.type === 'stdin' ? listen(speaker, talk, input.text, host) : [talk, {}]
  },
})
