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
import { useUiState } from '../page/use-ui-state.ts'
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
function enter(lines: readonly string[], strings: Strings): boolean {
  const { frame } = getState()
  if (!frame) return false
  if (frame.isViewingPast) notify(strings.pastReadOnly)
  else sendCommand({ type: 'enter', lines })
  return !frame.isViewingPast
}

async function open(element: HTMLElement, strings: Strings): Promise<TerminalScreen> {
  const { openTerminal } = await import('../page/terminal-screen.ts')
  return openTerminal(element, {
    label: strings.terminalLabel,
    history: commandHistory(),
    enter: (lines) => enter(lines, strings),
    press: (press) => sendCommand({ type: 'press', press }),
    refuse: (characters) => notify(strings.tooLong.replace('{size}', String(Math.round(characters / 1000)))),
    complete: (line) => queryWorker({ type: 'completion', line }),
    isObjectName: (word) => selectionFor(getState().scene, word) !== undefined,
    select: (word) => select(selectionFor(getState().scene, word)),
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
      if (parent === window && matchMedia('(pointer: fine)').matches) screen.focus()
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

function TouchLine({
  strings,
  screen,
}: {
  readonly strings: Strings
  readonly screen: () => TerminalScreen | undefined
}) {
  const [text, setText] = useState('')
  useEffect(() => onCommandSuggested(setText), [])
  const submit = (event: Event) => {
    event.preventDefault()
    if (enter([text], strings)) setText('')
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
        aria-label={strings.commandLine}
        placeholder="kubectl get pods"
        autocapitalize="off"
        autocomplete="off"
        autocorrect="off"
        spellcheck={false}
        enterkeyhint="go"
      />
      <button type="submit" aria-label={strings.run}>
        ⏎
      </button>
    </form>
  )
}

async function completeTouch(text: string, setText: (text: string) => void): Promise<void> {
  const { from, candidates, open: isPartial } = await queryWorker({ type: 'completion', line: text })
  const { commonPrefix } = await import('../page/line-editor.ts')
  if (candidates.length > 0)
    setText(text.slice(0, from) + commonPrefix(candidates) + (candidates.length === 1 && !isPartial ? ' ' : ''))
}

const STARTER_COMMANDS = [
  'kubectl apply -f guestbook.yaml',
  'kubectl create deployment web --image=nginx --replicas=3',
  'kubectl get nodes',
] as const

/** Suggested first commands, shown until the user has done something. */
function Starters({ strings }: { readonly strings: Strings }) {
  const isUntouched = useUiState(({ frame }) => frame !== undefined && !frame.undoable && !frame.redoable)
  if (!isUntouched) return null
  return (
    <p class="starters">
      {strings.tryThis}
      {STARTER_COMMANDS.map((command) => (
        <button key={command} type="button" onClick={() => suggestCommand(command)}>
          <code>{command}</code>
        </button>
      ))}
    </p>
  )
}

interface TerminalPaneProps {
  readonly strings: Strings
  /** Playground mode, without a lesson. */
  readonly free: boolean
}

export function TerminalPane({ strings, free }: TerminalPaneProps) {
  const element = useRef<HTMLDivElement>(null)
  const screen = useRef<TerminalScreen | undefined>(undefined)
  useEffect(() => {
    let stop = () => {}
    let isUnmounted = false
    void open(element.current!, strings).then((opened) => {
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
    <section class="terminal-pane" aria-label={strings.terminal}>
      {free && <Starters strings={strings} />}
      <div class="screen" ref={element} />
      <TouchLine strings={strings} screen={() => screen.current} />
    </section>
  )
}
