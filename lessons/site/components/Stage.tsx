/**
 * The interactive panel next to a lesson: cluster map, terminal, files and time controls. All of them show one
 * simulated world, which runs in the web worker.
 */
import { useEffect, useState } from 'preact/hooks'
import {
  closeStage,
  dismissNotice,
  getState,
  openStage,
  type Pane,
  queryWorker,
  reopenWithoutLast,
  sendCommand,
  showPane,
  showSystem,
  startOver,
} from '../page/connection.ts'
import { sessionInUrl } from '../page/link.ts'
import { type Language, STRINGS, type StringKey, type Strings } from '../page/strings.ts'
import { useUiState } from '../page/use-shown.ts'
import type { LoadError, StageOrigin } from '../worker/messages.ts'
import { ClusterMap } from './ClusterMap.tsx'
import { FilesPane } from './FilesPane.tsx'
import { Inspector } from './Inspector.tsx'
import { KeyboardHelp } from './KeyboardHelp.tsx'
import { LawsPane } from './LawsPane.tsx'
import { LogPane } from './LogPane.tsx'
import { MembersPane } from './MembersPane.tsx'
import { TableTwin } from './TableTwin.tsx'
import { TerminalPane } from './TerminalPane.tsx'
import { TimeBar } from './TimeBar.tsx'

interface StageProps {
  /** The key under which the session is saved. */
  readonly name: string
  readonly language: Language
  readonly beginning: StageOrigin
  /** Playground mode, in which the user can switch presets. */
  readonly free?: boolean
  /** Exam mode hides the invariants and disables share links. */
  readonly exam?: boolean
}

const UPPER_PANES: readonly Pane[] = ['map', 'members', 'table', 'files', 'log', 'laws']
const NARROW_PANES: readonly Pane[] = ['lesson', 'map', 'terminal', 'files', 'log']

function UpperPane({ pane, words }: { readonly pane: Pane; readonly words: Strings }) {
  switch (pane) {
    case 'table':
      return <TableTwin words={words} />
    case 'files':
      return <FilesPane words={words} />
    case 'log':
      return <LogPane words={words} />
    case 'members':
      return <MembersPane words={words} />
    case 'laws':
      return <LawsPane words={words} />
    default:
      return <ClusterMap words={words} />
  }
}

const LOAD_ERROR_MESSAGES: Readonly<Record<LoadError, StringKey>> = {
  cut: 'linkCut',
  'other-version': 'linkOtherVersion',
  edited: 'linkEdited',
  'no-such-cluster': 'noSuchCluster',
  'no-texts': 'noTexts',
}

function Notices({ words }: { readonly words: Strings }) {
  const notice = useUiState((shown) => shown.notice)
  const loadError = useUiState((shown) => shown.refused)
  const restored = useUiState((shown) => shown.restored)
  const crashed = useUiState((shown) => shown.crashed)
  if (crashed !== undefined)
    return (
      <div class="notice crashed" role="alert">
        <p>
          <strong>{words.crashed}</strong> {words.crashedHelp} <code>{crashed}</code>
        </p>
        <button type="button" onClick={reopenWithoutLast}>
          {words.goOn}
        </button>
        <button type="button" onClick={() => startOver()}>
          {words.startOver}
        </button>
      </div>
    )
  const message = notice ?? (loadError ? words[LOAD_ERROR_MESSAGES[loadError]] : restored ? words.restored : undefined)
  if (message === undefined) return null
  return (
    <div class="notice" role="status">
      <p>{message}</p>
      {restored && (
        <button type="button" onClick={() => startOver()}>
          {words.startOver}
        </button>
      )}
      <button type="button" onClick={dismissNotice}>
        {words.dismiss}
      </button>
    </div>
  )
}

/** Shows the files pane when a terminal command opens an editor. */
function useShowEditor(): void {
  const editing = useUiState((shown) => shown.frame?.editing)
  useEffect(() => {
    if (editing !== undefined) showPane('files')
  }, [editing])
}

/** Exposes the active pane to the page's CSS, for the narrow layout. */
function usePaneAttribute(): void {
  const pane = useUiState((shown) => shown.pane)
  useEffect(() => {
    document.documentElement.dataset.pane = pane
  }, [pane])
}

/** Shows a pane and focuses its main control. */
const focusPane = (pane: Pane, selector: string) => (): void => {
  showPane(pane)
  requestAnimationFrame(() => document.querySelector<HTMLElement>(selector)?.focus())
}

const ALT_KEYS: Readonly<Record<string, () => void>> = {
  Digit1: focusPane('lesson', '.lesson-page :is(h1, h2)'),
  Digit2: focusPane('map', '.stage .clickable'),
  Digit3: focusPane('terminal', '.xterm-helper-textarea'),
  Digit4: focusPane('files', '.file-list button'),
  KeyP: () => sendCommand({ order: 'pace', speed: getState().frame?.speed === 0 ? 1 : 0 }),
  KeyS: () => sendCommand({ order: 'step' }),
}

const isTyping = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement && (target.isContentEditable || /^(INPUT|TEXTAREA|SELECT)$/.test(target.tagName))

function useShortcuts(help: () => void): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const handler = event.altKey && !event.ctrlKey && !event.metaKey ? ALT_KEYS[event.code] : undefined
      if (handler) event.preventDefault()
      handler?.()
      if (event.key === '?' && !isTyping(event.target)) help()
    }
    addEventListener('keydown', onKey, { capture: true })
    return () => removeEventListener('keydown', onKey, { capture: true })
  }, [])
}

async function openForPage({ name, beginning, exam }: StageProps): Promise<void> {
  Object.assign(globalThis, { kubefoldHash: () => queryWorker({ asks: 'hash' }) })
  openStage({ name, beginning }, exam ? undefined : await sessionInUrl(location.href))
  if (exam) dismissNotice()
}

const PRESETS = [
  ['one-node', 'oneNode'],
  ['two-nodes', 'twoNodes'],
  ['three-nodes', 'threeNodes'],
  ['six-nodes', 'sixNodes'],
  ['control-plane', 'oneControlPlane'],
  ['three-control-planes', 'threeControlPlanes'],
] as const

function PresetSelect({ words, preset }: { readonly words: Strings; readonly preset: string }) {
  const [selected, setSelected] = useState(preset)
  return (
    <label class="preset">
      <span>{words.preset}</span>
      <select
        value={selected}
        onChange={({ currentTarget: { value } }) => {
          setSelected(value)
          startOver({ preset: value, seed: 1 })
        }}
      >
        {PRESETS.map(([name, labelKey]) => (
          <option key={name} value={name}>
            {words[labelKey]}
          </option>
        ))}
      </select>
    </label>
  )
}

export function Stage(props: StageProps) {
  const words = STRINGS[props.language]
  const [isHelpOpen, setHelpOpen] = useState(false)
  const upper = useUiState((shown) => shown.upper)
  const pane = useUiState((shown) => shown.pane)
  const system = useUiState((shown) => shown.system)
  const hasMembers = useUiState((shown) => shown.scene?.members !== undefined)
  useEffect(() => {
    void openForPage(props)
    return closeStage
  }, [])
  useEffect(() => {
    if (props.free && getState().pane === 'lesson') showPane('terminal')
  }, [])
  useShowEditor()
  usePaneAttribute()
  useShortcuts(() => setHelpOpen(true))
  const narrow = props.free ? NARROW_PANES.slice(1) : NARROW_PANES
  return (
    <div class="stage not-content">
      <Notices words={words} />
      <section class="upper" aria-label={words[upper as 'map']}>
        <div class="tabs">
          {UPPER_PANES.filter((tab) => (tab !== 'members' || hasMembers) && (tab !== 'laws' || !props.exam)).map(
            (tab) => (
              <button
                key={tab}
                type="button"
                class={NARROW_PANES.includes(tab) && tab !== 'map' ? 'below-too' : ''}
                aria-pressed={tab === upper}
                onClick={() => showPane(tab)}
              >
                {words[tab]}
              </button>
            ),
          )}
          <label class="system">
            <input
              type="checkbox"
              checked={system}
              onChange={({ currentTarget }) => showSystem(currentTarget.checked)}
            />
            {words.system}
          </label>
          {props.free && <PresetSelect words={words} preset={props.beginning.preset} />}
        </div>
        <div class="upper-body">
          <UpperPane pane={upper} words={words} />
          {upper !== 'files' && <Inspector words={words} />}
        </div>
      </section>
      <TerminalPane words={words} free={props.free ?? false} />
      <TimeBar words={words} help={() => setHelpOpen(true)} exam={props.exam ?? false} />
      <nav class="pane-bar" aria-label={words.lesson}>
        {narrow.map((tab) => (
          <button
            key={tab}
            type="button"
            aria-pressed={tab === pane || (tab === 'map' && !NARROW_PANES.includes(pane))}
            onClick={() => showPane(tab)}
          >
            {words[tab === 'log' ? 'logShort' : tab === 'lesson' && props.exam ? 'question' : tab]}
          </button>
        ))}
      </nav>
      <KeyboardHelp words={words} language={props.language} open={isHelpOpen} close={() => setHelpOpen(false)} />
    </div>
  )
}
