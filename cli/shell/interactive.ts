/**
 * The interactive shell: line editing, history and completion, on a cluster that runs in real time.
 *
 * Left out: the window size; programs that read single keys.
 */

import { createInterface, type Interface } from 'node:readline'
import type { NoteReader } from '#shared/notes/notes.ts'
import { complete } from '../../engine/cluster/terminal/completion.ts'
import { type PrintedText, promptOf } from '../../engine/cluster/terminal/terminal.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import { NO_EDITOR_LINE } from '../../engine/shell/commands/editors.ts'
import { type Millis, seconds } from '../../engine/std/time.ts'
import { exitWhenOutputCloses } from '../process/standard-streams.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { type HostCommands, hostAnswer, lineFact } from './host-commands.ts'
import { isQuiet, lastCode, pendingPromptOf, printedReader, type Reader, TERMINAL, waitsForEditor } from './printed.ts'

/** The state of an interactive session. */
interface Session {
  readonly live: LiveWorld
  readonly reader: Reader
  readonly hostCommands: HostCommands | undefined
  readonly readNotes: NoteReader | undefined
  /** Ends the session with an exit code. */
  readonly exit: (code: number) => void
  editor: Interface | undefined
  history: string[]
  /** The prompt of the line that is being edited. */
  prompt: string | undefined
  /** The number of lines and keys that the editor has echoed and the simulated terminal has not. */
  shown: number
  /** When the open `vi` was told that there is no editor. */
  refusedAt?: Millis | undefined
}

const press = (session: Session, which: 'interrupt' | 'endOfInput'): void =>
  session.live.act({ type: 'key/pressed', terminal: TERMINAL, press: which })

/** The current prompt, of the terminal or of a shell in a container. */
const promptIn = (world: World): string | undefined =>
  isQuiet(world) ? promptOf(terminalOf(world, TERMINAL)) : pendingPromptOf(world)

const CLEAR_LINE = '\r\u001b[K'

function withNotes(
  pieces: readonly PrintedText[],
  readNotes: NoteReader | undefined,
  world: World,
): readonly PrintedText[] {
  const output = pieces.map(({ text }) => text).join('')
  const notes = readNotes?.(world, TERMINAL)
  if (!notes) return pieces
  const separator = output === '' || output.endsWith('\n') ? '' : '\n'
  return [...pieces, { at: world.now, stream: 'stderr', text: separator + notes }]
}

/** The line takes a moment to reach a remote editor, and must not be sent twice. */
function refuseEditor(session: Session, now: Millis): void {
  if (session.refusedAt !== undefined && now < session.refusedAt + seconds(1)) return
  session.refusedAt = now
  session.shown++
  session.live.act(lineFact(session.hostCommands, NO_EDITOR_LINE))
}

/** Prints what is new above the line that is being edited, and prompts when nothing runs. */
function show(session: Session): void {
  const world = session.live.now()
  const help = session.hostCommands?.answerHelp?.(world)
  const helpPieces: readonly PrintedText[] = help ? [{ at: world.now, stream: 'stdout', text: help }] : []
  const pieces = withNotes([...session.reader.take(world), ...helpPieces], session.readNotes, world)
  if (pieces.length > 0 && session.prompt !== undefined) process.stdout.write(CLEAR_LINE)
  for (const { stream, text } of pieces)
    (stream === 'stderr' || stream === 'note' ? process.stderr : process.stdout).write(text)
  if (pieces.length > 0) session.prompt = undefined
  if (waitsForEditor(world)) return refuseEditor(session, world.now)
  session.refusedAt = undefined
  const prompt = promptIn(world)
  if (prompt === undefined || prompt === session.prompt) return
  session.prompt = prompt
  session.editor?.setPrompt(prompt)
  session.editor?.prompt(true)
}

const EXIT_COMMAND = /^\s*(?:exit|logout)(?:\s+(\d+))?\s*$/

function onLine(session: Session, line: string): void {
  const world = session.live.now()
  const left = isQuiet(world) ? EXIT_COMMAND.exec(line) : null
  if (left) return session.exit(Number(left[1] ?? lastCode(world)))
  session.prompt = undefined
  const answer = hostAnswer(session.hostCommands, line, world)
  if (answer !== undefined) {
    process.stdout.write(answer)
    return show(session)
  }
  session.shown++
  session.editor?.setPrompt('')
  session.live.act(lineFact(session.hostCommands, line, process.stdout.columns))
  show(session)
}

/** Ctrl-D closes the input of the running program. At the prompt, it ends the session. */
function onClose(session: Session, closed: Interface): void {
  if (closed !== session.editor) return
  const world = session.live.now()
  if (isQuiet(world)) {
    process.stdout.write('\n')
    return session.exit(lastCode(world))
  }
  openEditor(session)
  process.stdout.write('\n')
  session.prompt = undefined
  press(session, 'endOfInput')
}

function onInterrupt(session: Session): void {
  process.stdout.write('^C\n')
  session.editor?.write(null, { ctrl: true, name: 'u' })
  session.prompt = undefined
  session.shown++
  press(session, 'interrupt')
  show(session)
}

const completions =
  ({ live, hostCommands }: Session) =>
  (line: string): [string[], string] => {
    const hostLines = line.includes(' ') ? hostCommands?.lines.filter((whole) => whole.startsWith(line)) : undefined
    if (hostLines?.length) return [hostLines, line]
    const { from, candidates: words, open } = complete(live.now(), line)
    return [words.map((word) => (words.length === 1 && !open ? `${word} ` : word)), line.slice(from)]
  }

const HISTORY_SIZE = 1000

function openEditor(session: Session): void {
  const { stdin: input, stdout: output } = process
  const { history } = session
  const completer = completions(session)
  const editor = createInterface({ input, output, completer, history, prompt: '', historySize: HISTORY_SIZE })
  session.editor = editor
  editor.on('line', (line) => onLine(session, line))
  editor.on('history', (lines) => {
    session.history = lines
  })
  editor.on('SIGINT', () => onInterrupt(session))
  editor.on('close', () => onClose(session, editor))
}

/** Resolves with the exit code of the shell. */
export function runInteractive(live: LiveWorld, hostCommands?: HostCommands, readNotes?: NoteReader): Promise<number> {
  exitWhenOutputCloses()
  return new Promise((resolve) => {
    const exit = (code: number): void => {
      stopListening()
      const { editor } = session
      session.editor = undefined
      editor?.close()
      resolve(code)
    }
    // Each line that the editor has already echoed is skipped once in the terminal's output.
    const reader = printedReader(live.now(), () => session.shown > 0 && session.shown-- > 0)
    const session: Session = {
      live,
      reader,
      hostCommands,
      readNotes,
      exit,
      editor: undefined,
      history: [],
      prompt: undefined,
      shown: 0,
    }
    const stopListening = live.listen(() => show(session))
    openEditor(session)
    show(session)
  })
}
