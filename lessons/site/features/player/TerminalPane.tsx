/** A terminal on a copy of the cluster at the current frame. At another frame, the same lines run again on a new copy. */
import { Fragment, type JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { formatDuration } from '#engine/std/duration.ts'
import { commonPrefix } from '../../ui/keyboard/line-editor.ts'
import { useAnswer } from './connection.ts'
import { Listing, type PaneProps, Waiting } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'

interface TerminalProps extends PaneProps {
  readonly lines: readonly string[]
  readonly setLines: (lines: readonly string[]) => void
}

const FIRST_PROMPT = '~$ '
const MAX_LINE_LENGTH = 10_000
const MAX_CANDIDATES = 30
const STARTERS = ['kubectl get pods -o wide', 'kubectl get nodes', 'kubectl events | tail', 'why'] as const

function CommandLine({
  ask,
  frame,
  language,
  lines,
  setLines,
  prompt,
}: TerminalProps & { readonly prompt: string }): JSX.Element {
  const strings = LIVE_STRINGS[language]
  const [text, setText] = useState('')
  const [offered, offer] = useState<{ readonly text: string; readonly candidates: readonly string[] }>()
  const stepsBack = useRef(0)
  const input = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => input.current!.focus({ preventScroll: true }), [])
  const complete = async (): Promise<void> => {
    const { from, candidates, open } = await ask('completion', frame, lines, language, text)
    const ending = candidates.length === 1 && !open ? ' ' : ''
    const completed = candidates.length === 0 ? text : text.slice(0, from) + commonPrefix(candidates) + ending
    setText((current) => (current === text ? completed : current))
    offer(candidates.length === 1 ? undefined : { text: completed, candidates })
  }
  const onKey = (event: KeyboardEvent): void => {
    const { key, shiftKey } = event
    // Tab leaves the field once there is nothing more to complete.
    if (key === 'Tab' && !shiftKey && text !== '' && text !== offered?.text)
      complete().catch(() => offer({ text, candidates: [] }))
    else if (key === 'ArrowUp' || key === 'ArrowDown') {
      stepsBack.current = Math.max(0, Math.min(lines.length, stepsBack.current + (key === 'ArrowUp' ? 1 : -1)))
      setText(lines[lines.length - stepsBack.current] ?? '')
    } else return
    event.preventDefault()
  }
  const submit = (event: Event): void => {
    event.preventDefault()
    if (text.trim() !== '') setLines(text.trim() === 'clear' ? [] : [...lines, text])
    stepsBack.current = 0
    setText('')
  }
  return (
    <form class="live-row" onSubmit={submit}>
      <code aria-hidden="true">{prompt}</code>
      <input
        ref={input}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
        onKeyDown={onKey}
        aria-label={strings.command}
        maxLength={MAX_LINE_LENGTH}
        autocapitalize="off"
        autocomplete="off"
        autocorrect="off"
        spellcheck={false}
      />
      <button type="submit">{strings.run}</button>
      <button type="button" onClick={() => setLines([])}>
        {strings.clear}
      </button>
      <output>{offered?.text === text && offered.candidates.slice(0, MAX_CANDIDATES).join('  ')}</output>
    </form>
  )
}

export function TerminalPane(props: TerminalProps): JSX.Element {
  const { ask, frame, language, lines, setLines } = props
  const strings = LIVE_STRINGS[language]
  const answer = useAnswer(() => ask('terminal', frame, lines, language), [ask, frame, lines])
  const results = answer.value ?? []
  const log = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const last = log.current?.querySelector<HTMLElement>('b:last-of-type')
    last?.parentElement?.scrollTo(0, last.offsetTop)
    log.current?.closest('.live-terminal:focus-within')?.scrollIntoView({ block: 'nearest' })
  }, [answer.value])
  return (
    <div class="live-terminal">
      <p class="live-note">{strings.terminalHelp}</p>
      <div role="log" ref={log} aria-busy={answer.isPending}>
        {results.length > 0 && (
          <Listing>
            {results.map(({ line, output, duration, isInterrupted }, index) => (
              <Fragment key={index}>
                <b>{(results[index - 1]?.prompt ?? FIRST_PROMPT) + line}</b>
                {output}
                {(isInterrupted || duration >= 1000) && (
                  <i lang={language}>
                    {(isInterrupted ? strings.interrupted : strings.took)(formatDuration(duration))}
                  </i>
                )}
              </Fragment>
            ))}
          </Listing>
        )}
      </div>
      {!answer.value && <Waiting answer={answer} language={language} />}
      <CommandLine {...props} prompt={results.at(-1)?.prompt ?? FIRST_PROMPT} />
      <div class="live-row">
        {STARTERS.map((line) => (
          <button key={line} type="button" class="live-chip" onClick={() => setLines([...lines, line])}>
            {line}
          </button>
        ))}
      </div>
    </div>
  )
}
