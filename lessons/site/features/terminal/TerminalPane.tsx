/** The workstation's two terminals, with a plain input line and extra keys for touch devices. */

import { signal } from '@preact/signals-core'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { watchTheme } from '../../platform/theme.ts'
import { useSignal } from '../../platform/use-signal.ts'
import { queriesOf, sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import { isOutsideExercise } from '../../session/clusters.ts'
import { offerFilesFor } from '../../session/file-offer.ts'
import { whenWorkspaceNeeded } from '../../session/follow-reader.ts'
import { changeHelpSettings } from '../../session/help.ts'
import type { TerminalName } from '../../session/messages.ts'
import { commandHistory } from '../../session/recording.ts'
import { getState, notify, select, subscribe } from '../../session/state.ts'
import {
  onCommandEntered,
  onCommandSuggested,
  onPrinted,
  onSecondTerminalWanted,
  printNote,
  suggestCommand,
} from '../../session/terminals.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import type { Scene } from '../../ui/cluster/scene.ts'
import { NotLoaded } from '../../ui/NotLoaded.tsx'
import type { Strings } from '../../ui/strings.ts'
import { listedTasks } from '../tasks/listed-tasks.ts'
import { hasAnswerCommand, resolveAnswers } from './answer-command.ts'
import { TerminalStatus } from './TerminalStatus.tsx'
import type { TerminalScreen } from './terminal-screen.ts'

const terminalQueries = queriesOf<typeof import('./queries.ts')>('terminal/queries')

const SCROLLED_UP = { main: signal(false), second: signal(false) }

function selectionFor(scene: Scene | undefined, word: string): { resource: string; key: string } | undefined {
  if (!scene) return undefined
  const named = <T extends { readonly name: string }>(list: readonly T[]) => list.find(({ name }) => name === word)
  const found = (
    [
      ['pods', named(scene.pods)],
      ['deployments.apps', named(scene.deployments)],
      ['replicasets.apps', named(scene.replicaSets)],
      ['services', named(scene.services)],
      ['ingresses.networking.k8s.io', named(scene.routes.filter(({ kind }) => kind === 'Ingress'))],
      ['httproutes.gateway.networking.k8s.io', named(scene.routes.filter(({ kind }) => kind === 'HTTPRoute'))],
    ] as const
  ).find(([, view]) => view)
  if (found) return { resource: found[0], key: found[1]!.key }
  return named(scene.nodes) && { resource: 'nodes', key: word }
}

/** Input is rejected with a notice while the user is viewing the past. */
function enter(terminal: TerminalName, lines: readonly string[], strings: Strings): boolean {
  const { frame } = getState()
  if (!frame) return false
  // Without the shell's main prompt, the lines may be the input of a program or of a here-document.
  const isCommand = (terminal === 'main' ? frame : frame.second).prompt.endsWith('$ ')
  const tasks = isCommand ? listedTasks().map(({ task }) => task) : []
  const { text, refusal: badTask } = resolveAnswers(lines.join('\n'), tasks, strings)
  const refusal = isCommand && isOutsideExercise() && hasAnswerCommand(text) ? strings.answerOutsideExercise : badTask
  if (frame.isViewingPast) notify(strings.pastReadOnly)
  // Printing redraws the prompt, which is emptied only after this function returns.
  else if (refusal) queueMicrotask(() => printNote(terminal, refusal))
  else sendCommand({ type: 'enter', lines: text.split('\n'), terminal })
  offerFilesFor(lines.join('\n'))
  return !frame.isViewingPast
}

/** Resolves with undefined if the terminal's code cannot be downloaded. */
async function open(
  element: HTMLElement,
  terminal: TerminalName,
  strings: Strings,
): Promise<TerminalScreen | undefined> {
  await whenWorkspaceNeeded()
  const code = await import('./terminal-screen.ts').catch(() => undefined)
  return code?.openTerminal(element, terminal, {
    label: terminal === 'main' ? strings.terminalLabel : strings.terminalLabel.replace(strings.terminal, '$& 2'),
    tooMuchOutput: strings.tooMuchOutput,
    history: commandHistory(),
    enter: (lines) => enter(terminal, lines, strings),
    press: (press) => sendCommand({ type: 'press', press, terminal }),
    pasted: offerFilesFor,
    refuse: (characters) => notify(strings.tooLong.replace('{size}', String(Math.round(characters / 1000)))),
    complete: (line) => terminalQueries.completion(line, terminal),
    resized: (width) => changeHelpSettings({ width }),
    scrolled: (isUp) => {
      SCROLLED_UP[terminal].value = isUp
    },
    isObjectName: (word) => selectionFor(getState().scene, word) !== undefined,
    select: (word) => select(selectionFor(getState().scene, word)),
  })
}

function connect(screen: TerminalScreen, terminal: TerminalName): () => void {
  const followPrompt = () => {
    const { frame } = getState()
    screen.setPrompt((terminal === 'main' ? frame : frame?.second)?.prompt ?? '')
  }
  const subscriptions = [onPrinted(terminal, screen.print), subscribe(followPrompt), watchTheme(screen.setDark)]
  if (terminal === 'main') subscriptions.push(onCommandEntered(screen.remember))
  followPrompt()
  return () => {
    for (const stop of subscriptions) stop()
    screen.dispose()
  }
}

/** Focus would open the keyboard of a touch device, and scroll the page around an embedded cluster. */
function focusWithMouse(screen: TerminalScreen | undefined): void {
  if (parent === window && matchMedia('(pointer: fine)').matches) screen?.focus()
}

/** Runs the command at the prompt. A command that is still running would take it as its input. */
async function runUnlessBusy(screen: TerminalScreen, terminal: TerminalName, strings: Strings): Promise<void> {
  // The page must first know of the files that were saved for this command.
  if (getState().frame) await sessionQueries.commandsApplied()
  const { frame } = getState()
  if ((terminal === 'main' ? frame : frame?.second)?.busy) notify(strings.terminalBusy)
  else screen.key('\r')
}

/** The plain field that takes the input until the terminal's code has loaded. */
const earlyField = (): HTMLTextAreaElement | null => document.querySelector('.screen.active .early-input')

function takeOver(field: HTMLTextAreaElement, screen: TerminalScreen): void {
  for (const data of field.value.match(/\n|.+/g) ?? []) screen.key(data)
  if (document.activeElement === field) screen.focus()
  else if (field.value !== '') focusWithMouse(screen)
}

const TOUCH_KEYS: readonly (readonly [label: string, data: string])[] = [
  ['Tab', '\t'],
  ['Ctrl-C', '\u0003'],
  ['↑', '\u001b[A'],
  ['↓', '\u001b[B'],
]

const TOUCH_SYMBOLS = ['|', '-', '/', '"', '>'] as const

interface TouchKeysProps {
  readonly press: (data: string) => void
  readonly insert: (symbol: string) => void
}

/** They appear while the user types, or may need Ctrl-C. They leave the focus in the field, so that the keyboard stays open. */
function TouchKeys({ press, insert }: TouchKeysProps) {
  const isBusy = useUiState(({ frame }) => frame?.busy || frame?.second.busy)
  const key = (label: string, onClick: () => void) => (
    <button key={label} type="button" onMouseDown={(event) => event.preventDefault()} onClick={onClick}>
      {label}
    </button>
  )
  return (
    <div class={isBusy ? 'touch-keys busy' : 'touch-keys'}>
      {TOUCH_KEYS.map(([label, data]) => key(label, () => press(data)))}
      {TOUCH_SYMBOLS.map((symbol) => key(symbol, () => insert(symbol)))}
    </div>
  )
}

/** Takes the focus when a command is suggested, because the terminal covers the tapped button, and a field would open the keyboard. */
function RunButton({ label }: { readonly label: string }) {
  const button = useRef<HTMLButtonElement>(null)
  const focus = (command: string) => {
    if (command !== '' && parent === window) requestAnimationFrame(() => button.current?.focus())
  }
  useEffect(() => onCommandSuggested(focus), [])
  return (
    <button type="submit" class="main" ref={button}>
      {label}
    </button>
  )
}

/** A command is either at the prompt or in this field, never in both. It moves here when the user starts to edit it. */
function TouchLine({
  strings,
  screen,
  terminal,
}: {
  readonly terminal: TerminalName
  readonly strings: Strings
  readonly screen: () => TerminalScreen | undefined
}) {
  const [text, setText] = useState('')
  useEffect(() => onCommandSuggested(() => setText('')), [])
  const edit = (suffix = ''): string => {
    const line = (screen()?.takeLine() ?? '') + text + suffix
    setText(line)
    return line
  }
  const press = (data: string) => {
    const target = screen()
    if (target) for (const keys of [text, data].filter(Boolean)) target.key(keys)
    else if (data === '\r') earlyField()!.value += `${text}\n`
    else return
    setText('')
  }
  const submit = (event: Event) => {
    event.preventDefault()
    press('\r')
  }
  return (
    <form class="touch-line" onSubmit={submit}>
      <TouchKeys
        press={(data) => (data === '\t' ? void completeTouch(terminal, edit(), setText) : press(data))}
        insert={edit}
      />
      <input
        value={text}
        onFocus={() => edit()}
        onClick={() => edit()}
        onInput={({ currentTarget, inputType }) => {
          setText(currentTarget.value)
          if (inputType === 'insertFromPaste') offerFilesFor(currentTarget.value)
        }}
        aria-label={strings.commandLine}
        placeholder={strings.commandHint}
        autocapitalize="off"
        autocomplete="off"
        autocorrect="off"
        spellcheck={false}
        enterkeyhint="go"
      />
      <RunButton label={strings.runCommand} />
    </form>
  )
}

async function completeTouch(terminal: TerminalName, text: string, setText: (text: string) => void): Promise<void> {
  const { from, candidates, open: isPartial } = await terminalQueries.completion(text, terminal)
  const { commonPrefix } = await import('../../ui/keyboard/line-editor.ts')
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
  const isUntouched = useUiState(
    ({ frame, dump }) => frame !== undefined && !dump && !frame.undoable && !frame.redoable,
  )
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

type Screens = { [name in TerminalName]?: TerminalScreen | undefined }

interface ScreenProps {
  readonly strings: Strings
  readonly name: TerminalName
  /** The open screens. This one is added while it is mounted. */
  readonly screens: Screens
  readonly isActive: boolean
  readonly activate: (name: TerminalName) => void
}

function Screen({ strings, name, screens, isActive, activate }: ScreenProps) {
  const element = useRef<HTMLDivElement>(null)
  const field = useRef<HTMLTextAreaElement>(null)
  const [screen, setScreen] = useState<TerminalScreen | undefined>(undefined)
  const [isMissing, setMissing] = useState(false)
  useEffect(() => {
    let stop: (() => void) | undefined
    let isUnmounted = false
    void open(element.current!, name, strings).then((opened) => {
      if (!opened) return setMissing(true)
      if (isUnmounted) return opened.dispose()
      stop = connect(opened, name)
      takeOver(field.current!, opened)
      screens[name] = opened
      setScreen(opened)
      if (isActive && name === 'second') focusWithMouse(opened)
    })
    return () => {
      isUnmounted = true
      screens[name] = undefined
      stop?.()
    }
  }, [])
  useLayoutEffect(() => {
    if (!isActive) return
    Object.assign(globalThis, { kubefoldTerminal: screen })
    return () => void (screens[name] || Object.assign(globalThis, { kubefoldTerminal: undefined }))
  }, [isActive, screen])
  return (
    <div class={isActive ? 'screen active' : 'screen'} ref={element} onFocusIn={() => activate(name)}>
      {isMissing && <NotLoaded />}
      {!screen && !isMissing && (
        <textarea
          class="early-input"
          ref={field}
          aria-label={strings.commandLine}
          placeholder={strings.opening}
          autocapitalize="off"
          spellcheck={false}
        />
      )}
    </div>
  )
}

interface TerminalTabsProps {
  readonly strings: Strings
  readonly active: TerminalName
  readonly show: (name: TerminalName) => void
  readonly hideSecond: () => void
}

function TerminalTabs({ strings, active, show, hideSecond }: TerminalTabsProps) {
  return (
    <div class="terminal-tabs">
      {(['main', 'second'] as const).map((name, index) => (
        <button key={name} type="button" aria-pressed={active === name} onClick={() => show(name)}>
          {strings.terminal} {index + 1}
        </button>
      ))}
      <button type="button" title={strings.hideTerminal} aria-label={strings.hideTerminal} onClick={hideSecond}>
        ×
      </button>
    </div>
  )
}

export function TerminalPane({ strings, free }: TerminalPaneProps) {
  const screens = useRef<Screens>({}).current
  const [active, setActive] = useState<TerminalName>('main')
  const [hasSecond, setHasSecond] = useState(false)
  const isSecondUsed = useUiState(({ frame }) => frame?.second.isUsed)
  const show = (name: TerminalName) => {
    setActive(name)
    if (name === 'second') setHasSecond(true)
    focusWithMouse(screens[name])
    // Where only one terminal fits, this one is hidden until the next frame.
    requestAnimationFrame(() => hasSecond && focusWithMouse(screens[name]))
  }
  const hideSecond = () => {
    setHasSecond(false)
    show('main')
  }
  const suggest = (screen: TerminalScreen | undefined, command: string, shouldRun: boolean) => {
    if (screen) screen.propose(command)
    else earlyField()!.value = shouldRun ? `${command}\n` : command
    if (screen && shouldRun) runUnlessBusy(screen, active, strings).catch(reportError)
  }
  useEffect(() => onSecondTerminalWanted(() => show('second')), [hasSecond])
  useEffect(() => void (isSecondUsed && setHasSecond(true)), [isSecondUsed])
  useLayoutEffect(
    () =>
      onCommandSuggested((command, shouldRun) => {
        suggest(screens[active], command, shouldRun)
        focusWithMouse(screens[active])
        // A full-height editor covers the terminal until the next frame.
        requestAnimationFrame(() => focusWithMouse(screens[active]))
      }),
    [active],
  )
  const isScrolledUp = { main: useSignal(SCROLLED_UP.main), second: useSignal(SCROLLED_UP.second) }
  const names: readonly TerminalName[] = hasSecond ? ['main', 'second'] : ['main']
  return (
    <section class="terminal-pane" aria-label={strings.terminal}>
      <div class="terminal-bar">
        {free && <Starters strings={strings} />}
        <TerminalStatus
          strings={strings}
          names={active === 'main' ? names : names.toReversed()}
          hasMoreBelow={isScrolledUp[active]}
        />
        {hasSecond && <TerminalTabs {...{ strings, active, show, hideSecond }} />}
      </div>
      <div class="screens" data-hint={strings.typeHere}>
        {names.map((name) => (
          <Screen key={name} {...{ strings, name, screens }} isActive={name === active} activate={setActive} />
        ))}
      </div>
      <TouchLine strings={strings} terminal={active} screen={() => screens[active]} />
    </section>
  )
}
