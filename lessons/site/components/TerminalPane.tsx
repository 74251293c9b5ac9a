/** The terminal, with a plain input line and extra keys for touch devices. */
import { useEffect, useRef, useState } from 'preact/hooks'
import {
  commandHistory,
  getState,
  notify,
  onCommandSuggested,
  onPrinted,
  queryWorker,
  select,
  sendCommand,
  subscribe,
  suggestCommand,
} from '../page/connection.ts'
import type { Strings } from '../page/strings.ts'
import type { TerminalScreen } from '../page/terminal-screen.ts'
import { watchTheme } from '../page/theme.ts'
import { useUiState } from '../page/use-shown.ts'
import type { Scene } from '../worker/scene.ts'

function selectionFor(scene: Scene | undefined, word: string): { resource: string; key: string } | undefined {
  if (!scene) return undefined
  const named = <T extends { readonly name: string }>(list: readonly T[]) => list.find(({ name }) => name === word)
  const found = (
    [
      ['pods', named(scene.pods)],
      ['deployments.apps', named(scene.deployments)],
      ['replicasets.apps', named(scene.replicaSets)],
      ['services', named(scene.services)],
      ['ingresses.networking.k8s.io', named(scene.ingresses)],
    ] as const
  ).find(([, view]) => view)
  if (found) return { resource: found[0], key: found[1]!.key }
  return named(scene.nodes) && { resource: 'nodes', key: word }
}

/** Input is rejected with a notice while the user is viewing the past. */
function enter(lines: readonly string[], words: Strings): boolean {
  const { frame } = getState()
  if (!frame) return false
  if (frame.looking) notify(words.past)
  else sendCommand({ order: 'enter', lines })
  return !frame.looking
}

async function open(element: HTMLElement, words: Strings): Promise<TerminalScreen> {
  const { openTerminal } = await import('../page/terminal-screen.ts')
  return openTerminal(element, {
    label: words.terminalLabel,
    typedBefore: commandHistory(),
    enter: (lines) => enter(lines, words),
    press: (press) => sendCommand({ order: 'press', press }),
    refuse: (characters) => notify(words.tooLong.replace('{size}', String(Math.round(characters / 1000)))),
    complete: (line) => queryWorker({ asks: 'completion', line }),
    knows: (word) => selectionFor(getState().scene, word) !== undefined,
    choose: (word) => select(selectionFor(getState().scene, word)),
  })
}

function connect(screen: TerminalScreen): () => void {
  const followPrompt = () => screen.setPrompt(getState().frame?.prompt ?? '')
  const subscriptions = [
    onPrinted(screen.print),
    subscribe(followPrompt),
    watchTheme(screen.setDark),
    onCommandSuggested((command) => {
      screen.propose(command)
      if (matchMedia('(pointer: fine)').matches) screen.focus()
    }),
  ]
  followPrompt()
  return () => {
    for (const stop of subscriptions) stop()
    screen.dispose()
  }
}

const TOUCH_KEYS: readonly (readonly [label: string, data: string])[] = [
  ['Tab', '\t'],
  ['Ctrl-C', '\u0003'],
  ['↑', '\u001b[A'],
  ['↓', '\u001b[B'],
]

const TOUCH_SYMBOLS = ['|', '-', '/', '"', '>'] as const

function TouchLine({ words, screen }: { readonly words: Strings; readonly screen: () => TerminalScreen | undefined }) {
  const [text, setText] = useState('')
  useEffect(() => onCommandSuggested(setText), [])
  const submit = (event: Event) => {
    event.preventDefault()
    if (enter([text], words)) setText('')
  }
  return (
    <form class="touch-line" onSubmit={submit}>
      <div class="touch-keys">
        {TOUCH_KEYS.map(([label, data]) => (
          <button
            key={label}
            type="button"
            onClick={() => (data === '\t' ? void completeTouch(text, setText) : screen()?.key(data))}
          >
            {label}
          </button>
        ))}
        {TOUCH_SYMBOLS.map((symbol) => (
          <button key={symbol} type="button" onClick={() => setText(text + symbol)}>
            {symbol}
          </button>
        ))}
      </div>
      <input
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
        aria-label={words.commandLine}
        placeholder="kubectl get pods"
        autocapitalize="off"
        autocomplete="off"
        autocorrect="off"
        spellcheck={false}
        enterkeyhint="go"
      />
      <button type="submit" aria-label={words.run}>
        ⏎
      </button>
    </form>
  )
}

async function completeTouch(text: string, setText: (text: string) => void): Promise<void> {
  const { from, words, open: isPartial } = await queryWorker({ asks: 'completion', line: text })
  const { commonPrefix: commonBeginning } = await import('../page/line-editor.ts')
  if (words.length > 0)
    setText(text.slice(0, from) + commonBeginning(words) + (words.length === 1 && !isPartial ? ' ' : ''))
}

const STARTER_COMMANDS = [
  'kubectl apply -f guestbook.yaml',
  'kubectl create deployment web --image=nginx --replicas=3',
  'kubectl get nodes',
] as const

/** Suggested first commands, shown until the user has done something. */
function Starters({ words }: { readonly words: Strings }) {
  const isUntouched = useUiState(({ frame }) => frame !== undefined && !frame.undoable && !frame.redoable)
  if (!isUntouched) return null
  return (
    <p class="starters">
      {words.tryThis}
      {STARTER_COMMANDS.map((command) => (
        <button key={command} type="button" onClick={() => suggestCommand(command)}>
          <code>{command}</code>
        </button>
      ))}
    </p>
  )
}

interface TerminalPaneProps {
  readonly words: Strings
  /** Playground mode, without a lesson. */
  readonly free: boolean
}

export function TerminalPane({ words, free }: TerminalPaneProps) {
  const element = useRef<HTMLDivElement>(null)
  const screen = useRef<TerminalScreen | undefined>(undefined)
  useEffect(() => {
    let stop = () => {}
    let isUnmounted = false
    void open(element.current!, words).then((opened) => {
      if (isUnmounted) return opened.dispose()
      screen.current = opened
      stop = connect(opened)
      Object.assign(globalThis, { kubefoldTerminal: opened })
    })
    return () => {
      isUnmounted = true
      stop()
      Object.assign(globalThis, { kubefoldTerminal: undefined })
    }
  }, [])
  return (
    <section class="terminal-pane" aria-label={words.terminal}>
      {free && <Starters words={words} />}
      <div class="screen" ref={element} />
      <TouchLine words={words} screen={() => screen.current} />
    </section>
  )
}
